/** Sends one file to the server, and waits until a post can use it. */
import type { ErrorBody, MediaAttachment } from "@rookery/client/Api"
import * as ErrorCodes from "@rookery/domain/errors/ErrorCodes"
import { type DraftPicture, pictureOf } from "../write/drafts/Draft.ts"

/** The server does not take the file. The message says why. */
export class Refused extends Error {}

interface Reply {
  readonly status: number
  readonly body: unknown
  readonly headers?: HeadersInit
}

export interface Sending {
  readonly token: string
  readonly signal: AbortSignal
  /** From 0 to 1. */
  readonly onProgress: (progress: number) => void
  /** The server has the file, and converts it. */
  readonly onConverting: () => void
}

/** The pause between two questions about a conversion grows to this, in milliseconds. */
const pauseMillisMax = 5_000
/** Questions in a row that may get no answer, as while the server restarts. */
const failuresMax = 24

/** Those that explain a failure. */
const headersOf = (request: XMLHttpRequest): HeadersInit =>
  [ErrorCodes.header, "retry-after"].map((name): [string, string] => [name, request.getResponseHeader(name) ?? ""])

/** `fetch` does not report how much it has sent. */
const post = (form: FormData, { onProgress, signal, token }: Sending): Promise<Reply> =>
  new Promise((resolve) => {
    signal.throwIfAborted()
    const request = new XMLHttpRequest()
    request.upload.addEventListener("progress", ({ loaded, total }) => onProgress(loaded / total))
    request.addEventListener(
      "loadend",
      () => resolve({ status: request.status, body: request.response, headers: headersOf(request) })
    )
    signal.addEventListener("abort", () => request.abort())
    request.open("POST", "/api/v2/media")
    request.responseType = "json"
    request.setRequestHeader("Authorization", `Bearer ${token}`)
    request.send(form)
  })

/** The status is 0 without an answer. */
const ask = (method: string, id: string, token: string): Promise<Reply> =>
  fetch(`/api/v1/media/${id}`, { method, headers: { authorization: `Bearer ${token}` } })
    .then(async (response): Promise<Reply> => ({
      status: response.status,
      body: await response.json(),
      headers: response.headers
    }))
    .catch(() => ({ status: 0, body: null }))

const converted = async (id: string, { signal, token }: Sending): Promise<Reply> => {
  for (let [pause, failures] = [500, 0];; pause = Math.min(pauseMillisMax, pause * 1.3)) {
    await new Promise((resolve) => setTimeout(resolve, pause))
    // The server then stops the conversion.
    if (signal.aborted) await ask("DELETE", id, token)
    signal.throwIfAborted()
    const reply = await ask("GET", id, token)
    failures = reply.status === 0 || reply.status === 429 || reply.status >= 500 ? failures + 1 : 0
    if (reply.status !== 206 && (failures === 0 || failures > failuresMax)) return reply
  }
}

export const sendFile = async (file: File, thumbnail: Blob | undefined, sending: Sending): Promise<DraftPicture> => {
  const form = new FormData()
  form.append("file", file)
  if (thumbnail !== undefined) form.append("thumbnail", thumbnail)
  const first = await post(form, sending)
  if (first.status === 202) sending.onConverting()
  const { body, headers = [], status } = first.status === 202
    ? await converted((first.body as MediaAttachment).id, sending)
    : first
  sending.signal.throwIfAborted()
  if (status >= 400) {
    const reason = (body as Partial<ErrorBody> | null)?.error?.replace(/^Validation failed: (?:File: )?/, "")
    const cause = new Response(null, { status, headers })
    throw [413, 422, 507].includes(status) ? new Refused(reason, { cause }) : new Error(reason, { cause })
  }
  if (status !== 200) throw new Error(`the upload ended with status ${status}`)
  return pictureOf({ ...body as MediaAttachment, previewUrl: (body as MediaAttachment).preview_url })
}
