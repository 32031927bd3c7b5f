/** Reads whole request bodies up to a size limit. Parses JSON, url-encoded forms and multipart. */
import { Effect } from "effect"
import { isUtf8 } from "node:buffer"
import type { IncomingMessage } from "node:http"
import { ApiError, badRequest, invalid } from "../Errors.ts"
import * as Fields from "./Fields.ts"
import * as Json from "./Json.ts"

export const hasBody = (request: IncomingMessage): boolean => {
  const length = request.headers["content-length"]
  return (length !== undefined && length !== "0") || request.headers["transfer-encoding"] !== undefined
}

const tooLarge = new ApiError({
  status: 413,
  error: "The body is too large, or sent in too many small pieces",
  close: true
})
const tooManyBytes = new ApiError({
  status: 503,
  error: "The server receives too much data at the moment, try again shortly",
  retryAfter: 5,
  close: true
})

const encoded = new ApiError({ status: 415, error: "Send the body without a content encoding" })
const notUtf8 = new ApiError({ status: 415, error: "Send the body in UTF-8" })

/** Accepted charsets. ASCII is a subset of UTF-8. */
const charsets: ReadonlySet<string | undefined> = new Set([undefined, "utf-8", "utf8", "us-ascii"])
const charsetPattern = /;\s*charset\s*=\s*"?([^\s;"]*)/

/** Returns 415 for a body that we would misread: one with a content encoding, or in another charset than UTF-8. */
export const refusalOf = ({ headers }: IncomingMessage): ApiError | undefined => {
  const encoding = headers["content-encoding"]
  if (encoding !== undefined && encoding.toLowerCase() !== "identity") return encoded
  return charsets.has(charsetPattern.exec((headers["content-type"] ?? "").toLowerCase())?.[1]) ? undefined : notUtf8
}

/**
 * Returns what a piece of a body counts for, in bytes. Each piece costs some hundred bytes besides its content, and
 * clients choose its size.
 */
export const costOf = (piece: Buffer): number => Math.max(piece.length, 512)

/** Counts the bytes of an arriving body. Returns false if that exceeds a limit. */
type OnChunk = (bytes: number) => boolean

/**
 * Reads the whole body and passes it to `done`, or an error: 413 over `bytesMax`, 415 for an unsupported encoding or
 * charset, 503 if `onChunk` returns false, 400 if the client disconnects.
 */
export const receive = (
  request: IncomingMessage,
  bytesMax: number,
  onChunk: OnChunk,
  done: (body: Buffer | ApiError) => void
): void => {
  const refusal = refusalOf(request) ??
    (Number(request.headers["content-length"] ?? 0) > bytesMax ? tooLarge : undefined)
  if (refusal !== undefined) return done(refusal)
  const chunks: Array<Buffer> = []
  let size = 0
  const stop = (error: ApiError): void => {
    request.off("data", take)
    request.off("end", end)
    done(error)
  }
  const take = (chunk: Buffer): void => {
    const cost = costOf(chunk)
    size += cost
    if (size > bytesMax) stop(tooLarge)
    else if (!onChunk(cost)) stop(tooManyBytes)
    else chunks.push(chunk)
  }
  const end = (): void => done(chunks.length === 1 ? chunks[0]! : Buffer.concat(chunks))
  request.on("data", take)
  request.on("end", end)
  request.on("error", () => done(badRequest("The body was cut short")))
}

/** Maximum number of bytes that we read and discard of a refused body, and the time for them in milliseconds. */
const discardedMax = 1024 * 1024
const discardMillisMax = 120_000

/**
 * Reads and discards the rest of a body. Closing at once would reset the connection before the client has read the
 * answer.
 */
export const discard = (request: IncomingMessage): void => {
  if (request.complete || !hasBody(request)) return
  let left = discardedMax
  request.on("data", (chunk: Buffer) => {
    left -= costOf(chunk)
    if (left < 0) request.destroy()
  })
  const { socket } = request
  const timer = setTimeout(() => socket.destroy(), discardMillisMax).unref()
  const done = (): void => {
    clearTimeout(timer)
    socket.off("close", done)
  }
  socket.once("close", done)
  request.once("end", done).resume()
}

/**
 * Parses the fields of a body. Fails with 400 (malformed), 415 (unsupported content type, or not UTF-8) or 422 (too
 * many values, or nested too deeply). In percent escapes and multipart fields, Node's parsers turn bad bytes into U+FFFD.
 */
export const parse = (bytes: Buffer, contentType: string): Effect.Effect<Fields.Fields, ApiError> => {
  const type = contentType.split(";", 1)[0]!.trim().toLowerCase()
  if (bytes.length === 0) return Effect.succeed(Fields.empty)
  if (type === "application/json" || type.endsWith("+json")) return parseJson(bytes)
  if (type === "multipart/form-data") return parseMultipart(bytes, contentType)
  if (type === "application/x-www-form-urlencoded" || type === "") {
    if (!isUtf8(bytes)) return Effect.fail(notUtf8)
    const form = bytes.toString("utf8")
    return form.split("&", fieldsMax + 1).length > fieldsMax
      ? Effect.fail(unbounded)
      : Effect.succeed(Fields.ofQuery(form))
  }
  return Effect.fail(new ApiError({ status: 415, error: "Send JSON, a url-encoded form or multipart/form-data" }))
}

/** Maximum number of fields in a url-encoded form. */
const fieldsMax = 1_000

export const unbounded = invalid("Validation failed: The body has too many values, or is nested too deeply")

const parseJson = (bytes: Buffer): Effect.Effect<Fields.Fields, ApiError> =>
  Effect.suspend((): Effect.Effect<Fields.Fields, ApiError> => {
    if (!isUtf8(bytes)) return Effect.fail(notUtf8)
    if (!Json.isBounded(bytes)) return Effect.fail(unbounded)
    const value = Json.parseLossless(bytes.toString("utf8"))
    if (value === null) return Effect.succeed(Fields.empty)
    return typeof value === "object" && !Array.isArray(value)
      ? Effect.succeed(value as Fields.Fields)
      : Effect.fail(badRequest("The body must be a JSON object"))
  }).pipe(Effect.catchDefect(() => Effect.fail(badRequest("The body is not valid JSON"))))

/** Maximum number of parts in a multipart body. A part takes more time than ten fields of a url-encoded form. */
const partsMax = 1_000

const hasTooManyParts = (bytes: Buffer, contentType: string): boolean => {
  const boundary = /;\s*boundary="?([^";]{1,70})/i.exec(contentType)?.[1]
  if (boundary === undefined) return false
  let at = -1
  for (let parts = 0; parts <= partsMax; parts++) {
    at = bytes.indexOf(`--${boundary}`, at + 1)
    if (at === -1) return false
  }
  return true
}

/** Parses the fields with Node's own form parser. A route refuses a file in place of one of its fields. */
const parseMultipart = (bytes: Buffer, contentType: string): Effect.Effect<Fields.Fields, ApiError> =>
  Effect.suspend(() =>
    hasTooManyParts(bytes, contentType) ? Effect.fail(unbounded) : Effect.tryPromise({
      try: () => new Response(new Uint8Array(bytes), { headers: { "content-type": contentType } }).formData(),
      catch: () => badRequest("The multipart body is malformed")
    })
  ).pipe(
    Effect.map((form) => Fields.collect([...form].filter(([, value]) => typeof value === "string" || value.size > 0)))
  )
