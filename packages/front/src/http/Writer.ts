/** Writes answers and errors to Node's responses. */
import * as ErrorCodes from "@rookery/domain/errors/ErrorCodes"
import type { ServerResponse } from "node:http"
import type { Answer } from "./Answer.ts"
import * as BufferPool from "./BufferPool.ts"
import * as Cors from "./Cors.ts"
import { type ApiError, bodyOf } from "./Errors.ts"
import * as SecurityHeaders from "./SecurityHeaders.ts"
import * as StreamedBody from "./StreamedBody.ts"
import * as RequestId from "./telemetry/RequestId.ts"
import * as Vary from "./Vary.ts"

const jsonType = "application/json; charset=utf-8"

const base: ReadonlyArray<string> = [...Cors.headers, ...SecurityHeaders.headers]

const none: ReadonlyArray<string> = []

const sizeOf = ({ body, stream }: Answer): number | undefined =>
  stream !== undefined ? stream.size : typeof body === "string" ? Buffer.byteLength(body) : body.byteLength

/**
 * Ends the response. Releases a pooled body once the kernel has taken all its bytes. After an error the kernel may
 * still read them.
 *
 * The kernel usually takes them at once, but Node calls back only later. Until then a batch of hundreds of pages would
 * need as many buffers, more than the pool and the processor's cache hold.
 */
const end = (response: ServerResponse, { body, isPooled }: Answer, head: boolean): void => {
  if (head) return void response.end()
  if (isPooled !== true || typeof body === "string") return void response.end(body)
  // Only once: afterwards the memory belongs to another answer.
  let isReleased = false
  const release = (error?: Error | null): void => {
    if (isReleased || (error !== undefined && error !== null)) return
    isReleased = true
    BufferPool.release(body)
  }
  response.end(body, release)
  if (response.writableLength === 0 && response.socket?.destroyed === false) release()
}

/**
 * Writes status, headers and body in one call; `head` leaves out the body. Does nothing if the client has disconnected.
 * `own` are headers for this client only. They are left out if shared caches may store the answer.
 */
export const answer = (
  response: ServerResponse,
  all: Answer,
  head: boolean,
  own: ReadonlyArray<string> = none
): void => {
  const isGone = response.destroyed || response.headersSent
  if (!isGone) writeHead(response, all, own)
  if (all.stream === undefined) return isGone ? undefined : end(response, all, head)
  if (!isGone && !head) return StreamedBody.send(response, all.stream.bytes, StreamedBody.patienceFor(all.stream.size))
  all.stream.bytes.destroy()
  if (!isGone) response.end()
}

const writeHead = (response: ServerResponse, answer: Answer, own: ReadonlyArray<string>): void => {
  const { cache, headers, link, status, type } = answer
  const size = sizeOf(answer)
  // Pages have their own policy. They get no CORS headers, so other sites cannot read them.
  const isPage = headers?.includes(SecurityHeaders.policyName) === true
  const all = [...(isPage ? SecurityHeaders.noSniff : base), "cache-control", cache ?? "private, no-store"]
  all.push(RequestId.header, RequestId.of(response.req))
  // A 304 has no body, and the client already knows the type and length.
  if (status !== 304) all.push("content-type", type ?? jsonType)
  if (status !== 304 && size !== undefined) all.push("content-length", String(size))
  if (link !== undefined) all.push("link", link)
  if (headers !== undefined) all.push(...headers)
  if (cache?.startsWith("public") !== true) all.push(...own)
  response.writeHead(status, Vary.inOneLine(all))
}

export const error = (
  response: ServerResponse,
  failure: ApiError,
  head: boolean,
  own: ReadonlyArray<string> = none
): void => {
  const headers: Array<string> = []
  if (failure.status >= 400) headers.push(ErrorCodes.header, failure.code ?? ErrorCodes.ofStatus(failure.status))
  if (failure.retryAfter !== undefined) headers.push("retry-after", String(failure.retryAfter))
  if (failure.allow !== undefined) headers.push("allow", failure.allow)
  if (failure.status === 401 && failure.headers?.[0] !== "www-authenticate") {
    headers.push("www-authenticate", 'Bearer realm="Rookery"')
  }
  if (failure.headers !== undefined) headers.push(...failure.headers)
  if (failure.close === true) headers.push("connection", "close")
  answer(response, { status: failure.status, body: bodyOf(failure), headers }, head, own)
}

export const preflight = (response: ServerResponse): void => {
  response.writeHead(204, [...Cors.preflight, ...SecurityHeaders.headers, RequestId.header, RequestId.of(response.req)])
  response.end()
}

/** Returns a raw HTTP answer, for a request so malformed that Node makes no response object for it. */
export const brokenRequest = (status: number, reason: string): string => {
  const body = JSON.stringify({ error: reason })
  return `HTTP/1.1 ${status} ${
    status === 431 ? "Request Header Fields Too Large" : status === 408 ? "Request Timeout" : "Bad Request"
  }\r\n` +
    `${SecurityHeaders.lines}content-type: ${jsonType}\r\ncontent-length: ${
      Buffer.byteLength(body)
    }\r\nconnection: close\r\n\r\n${body}`
}
