/** Uploads pictures while somebody writes, with their progress. */
import { useEffect, useEffectEvent, useRef, useState } from "react"
import { type DraftPicture, pictureOf } from "../write/drafts/Draft.ts"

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
  readonly hasFailed: boolean
  /** Why the server refused the file, such as the limit that it exceeds. */
  readonly refusal?: string | undefined
  readonly file: File
}

class Refused extends Error {}

/** `fetch` does not report how much it has sent. */
const send = (file: File, token: string, onProgress: (progress: number) => void) => {
  const request = new XMLHttpRequest()
  const done = new Promise<DraftPicture>((resolve, reject) => {
    const fail = (): void => reject(new Error(`the upload ended with status ${request.status}`))
    request.upload.addEventListener("progress", ({ loaded, total }) => onProgress(loaded / total))
    request.addEventListener("load", () => {
      const reason = (request.response as { readonly error?: string } | null)?.error
      const isRefused = request.status === 413 || request.status === 422
      if (isRefused && reason !== undefined) {
        return reject(new Refused(reason.replace(/^Validation failed: (?:File: )?/, "")))
      }
      if (request.status !== 200) return fail()
      const { description, id, meta, preview_url: previewUrl, url } = request.response as
        & Parameters<typeof pictureOf>[0]
        & { readonly preview_url: string }
      resolve(pictureOf({ description, id, meta, previewUrl, url } as Parameters<typeof pictureOf>[0]))
    })
    request.addEventListener("error", fail)
    request.addEventListener("abort", fail)
  })
  const form = new FormData()
  form.append("file", file)
  request.open("POST", "/api/v2/media")
  request.responseType = "json"
  request.setRequestHeader("Authorization", `Bearer ${token}`)
  request.send(form)
  return { done, stop: () => request.abort() }
}

let count = 0

/** The server lets only a few pictures of one account wait, and a thread can have more. */
const atOnce = 4

/** Uploads end when the component does. `onDone` gets each picture that the server has. */
export const useUploads = (token: string, onDone: (picture: DraftPicture, upload: Upload) => void) => {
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
    const { file, id } = upload
    const { done, stop } = send(file, token, (progress) => change(id, { progress }))
    stops.current.set(id, stop)
    done.then((picture) => {
      onDone(picture, upload)
      remove(upload)
    }, (error: unknown) => {
      // An upload that somebody stopped is no longer there.
      change(id, { hasFailed: true, refusal: error instanceof Refused ? error.message : undefined })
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
      change(upload.id, { hasFailed: false, refusal: undefined, progress: 0 })
      start(upload)
    }
  }
}
