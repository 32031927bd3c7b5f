/**
 * Uploads the pictures and clips of drafts, with their progress. An upload belongs to its draft, and goes on when the
 * form closes.
 */
import type { DraftPicture } from "../write/drafts/Draft.ts"
import { firstFrameOf } from "./FirstFrame.ts"
import { Refused, sendFile } from "./SendFile.ts"

export interface Upload {
  /** Grows with each file that is chosen. */
  readonly id: number
  /** The id of the post in its thread. */
  readonly part?: string | undefined
  readonly name: string
  /** Shows the picture before it is on the server. */
  readonly url: string
  /** From 0 to 1. */
  readonly progress: number
  /** Whether the server has the file, and converts it. */
  readonly isConverting?: boolean
  readonly hasFailed: boolean
  /** Why the server refused the file, such as the limit that it exceeds. */
  readonly refusal?: string | undefined
  /** The error of the last attempt. */
  readonly failure?: unknown
  readonly file: File
}

/** The form that has last shown a draft. */
export interface Owner {
  readonly token: string
  /** Whether the browser makes the previews of videos. */
  readonly sendsPreviews: boolean
  readonly onDone: (picture: DraftPicture, upload: Upload) => void
  readonly onFailed: (upload: Upload) => void
}

let count = 0

/** The server lets only a few pictures of one account wait, and a thread can have more. */
const atOnce = 4

/** By the key of the draft. Only drafts with uploads are here. */
const drafts = new Map<string, { owner: Owner; uploads: ReadonlyArray<Upload> }>()
const running = new Map<number, AbortController>()
const listeners = new Set<() => void>()
const none: ReadonlyArray<Upload> = []

export const uploadsOf = (key: string): ReadonlyArray<Upload> => drafts.get(key)?.uploads ?? none

export const subscribe = (listener: () => void): () => void => {
  listeners.add(listener)
  return () => void listeners.delete(listener)
}

/** Only the tab has the files, so the browser asks before it closes. */
const askBeforeLeaving = (event: BeforeUnloadEvent): void => event.preventDefault()

const setUploads = (key: string, uploads: ReadonlyArray<Upload>): void => {
  if (uploads.length === 0) drafts.delete(key)
  else drafts.get(key)!.uploads = uploads
  for (const listener of listeners) listener()
}

const change = (key: string, id: number, changes: Partial<Upload>): void =>
  setUploads(key, uploadsOf(key).map((upload) => upload.id === id ? { ...upload, ...changes } : upload))

/** Stops an upload, and forgets it. */
export const remove = (key: string, { id, url }: Pick<Upload, "id" | "url">): void => {
  running.get(id)?.abort()
  setUploads(key, uploadsOf(key).filter((upload) => upload.id !== id))
  URL.revokeObjectURL(url)
}

export const removeAll = (key: string): void => uploadsOf(key).forEach((upload) => remove(key, upload))

const run = async (key: string, upload: Upload, signal: AbortSignal): Promise<void> => {
  const { file, id, url } = upload
  const { sendsPreviews, token } = drafts.get(key)!.owner
  try {
    const thumbnail = sendsPreviews && file.type.startsWith("video/") ? await firstFrameOf(url) : undefined
    const picture = await sendFile(file, thumbnail, {
      token,
      signal,
      onProgress: (progress) => change(key, id, { progress }),
      onConverting: () => change(key, id, { isConverting: true })
    })
    drafts.get(key)!.owner.onDone(picture, upload)
    remove(key, upload)
  } catch (error) {
    if (signal.aborted) return
    change(key, id, { hasFailed: true, failure: error, refusal: error instanceof Refused ? error.message : undefined })
    drafts.get(key)!.owner.onFailed(upload)
  }
}

const startWaiting = (): void => {
  for (const [key, { uploads }] of drafts) {
    for (const upload of uploads) {
      if (upload.hasFailed || running.has(upload.id) || running.size >= atOnce) continue
      const stopper = new AbortController()
      running.set(upload.id, stopper)
      void run(key, upload, stopper.signal).finally(() => (running.delete(upload.id), startWaiting()))
    }
  }
  if (running.size > 0) window.addEventListener("beforeunload", askBeforeLeaving)
  else window.removeEventListener("beforeunload", askBeforeLeaving)
}

/** A form that opens takes over the uploads of its draft. */
export const takeOver = (key: string, owner: Owner): void => {
  const draft = drafts.get(key)
  if (draft !== undefined) draft.owner = owner
}

export const add = (key: string, owner: Owner, file: File, part: string | undefined): void => {
  const url = URL.createObjectURL(file)
  const upload = { id: ++count, part, file, name: file.name, url, progress: 0, hasFailed: false }
  const uploads = [...uploadsOf(key), upload]
  drafts.set(key, { owner, uploads })
  setUploads(key, uploads)
  startWaiting()
}

export const retry = (key: string, { id }: Upload): void => {
  change(key, id, { hasFailed: false, refusal: undefined, progress: 0, isConverting: false })
  startWaiting()
}
