/** Uploads pictures and clips while somebody writes, with their progress. */
import { useEffect, useEffectEvent, useRef, useState } from "react"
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

let count = 0

/** The server lets only a few pictures of one account wait, and a thread can have more. */
const atOnce = 4

/**
 * Uploads end when the component does. `onDone` gets each picture that the server has. With `sendsPreviews`, the
 * browser makes the previews of videos.
 */
export const useUploads = (
  token: string,
  onDone: (picture: DraftPicture, upload: Upload) => void,
  sendsPreviews = false
) => {
  const [uploads, setUploads] = useState<ReadonlyArray<Upload>>([])
  const stops = useRef(new Map<number, () => void>())
  const waiting = useRef<Array<Upload>>([])
  const change = (id: number, changes: Partial<Upload>): void =>
    setUploads((current) => current.map((upload) => upload.id === id ? { ...upload, ...changes } : upload))
  const remove = ({ id, url }: Pick<Upload, "id" | "url">): void => {
    waiting.current = waiting.current.filter((upload) => upload.id !== id)
    stops.current.get(id)?.()
    setUploads((current) => current.filter((upload) => upload.id !== id))
    URL.revokeObjectURL(url)
  }
  const stopAll = useEffectEvent(() => {
    for (const { id } of waiting.current.splice(0)) change(id, { hasFailed: true })
    for (const stop of stops.current.values()) stop()
  })
  useEffect(() => () => stopAll(), [])
  const startNext = (): void => {
    const upload = stops.current.size < atOnce ? waiting.current.shift() : undefined
    if (upload === undefined) return
    const { file, id, url } = upload
    const stopper = new AbortController()
    stops.current.set(id, () => stopper.abort())
    const preview = sendsPreviews && file.type.startsWith("video/") ? firstFrameOf(url) : Promise.resolve(undefined)
    preview.then((thumbnail) =>
      sendFile(file, thumbnail, {
        token,
        signal: stopper.signal,
        onProgress: (progress) => change(id, { progress }),
        onConverting: () => change(id, { isConverting: true })
      })
    ).then((picture) => {
      onDone(picture, upload)
      remove(upload)
    }, (error: unknown) => {
      // An upload that somebody stopped is no longer there.
      change(id, { hasFailed: true, failure: error, refusal: error instanceof Refused ? error.message : undefined })
    }).finally(() => {
      stops.current.delete(id)
      startNext()
    })
  }
  const start = (upload: Upload): void => {
    waiting.current.push(upload)
    startNext()
  }
  return {
    uploads,
    remove,
    add: (file: File, part?: string): void => {
      const upload = {
        id: ++count,
        part,
        file,
        name: file.name,
        url: URL.createObjectURL(file),
        progress: 0,
        hasFailed: false
      }
      setUploads((current) => [...current, upload])
      start(upload)
    },
    retry: (upload: Upload): void => {
      change(upload.id, { hasFailed: false, refusal: undefined, progress: 0, isConverting: false })
      start(upload)
    }
  }
}
