/**
 * Parses multipart bodies with files while they arrive. Keeps only the files that the route takes. Memory is limited
 * for each file and for all uploads together.
 */
import { Busboy, type BusboyInstance } from "@fastify/busboy"
import { Effect } from "effect"
import type { IncomingMessage } from "node:http"
import { ApiError, badRequest } from "../Errors.ts"
import { costOf, refusalOf } from "./Body.ts"
import * as Fields from "./Fields.ts"

/** Names of the files that a route takes. Others are discarded while they arrive. */
export type FileNames = ReadonlyArray<string>

export interface Uploaded {
  readonly fields: Fields.Fields
  readonly files: ReadonlyMap<string, Buffer>
}

export interface UploadLimits {
  readonly fileBytesMax: number
  /** Maximum bytes of all fields together, multipart headers included. */
  readonly fieldBytesMax: number
  /** Maximum bytes of files in memory, for all requests together. */
  readonly bufferedBytesMax: number
}

export interface Sender {
  readonly account: bigint | undefined
  /** Counts bytes for the client's address. Returns false if it may not send more. */
  readonly takeBytes: (bytes: number) => boolean
}

export interface Uploads {
  /** Reads the body and passes it to `use`. The files count as used memory until `use` has ended. */
  readonly read: <A, E>(
    request: IncomingMessage,
    names: FileNames,
    sender: Sender,
    use: (uploaded: Uploaded) => Effect.Effect<A, E>
  ) => Effect.Effect<A, E | ApiError>
}

const fieldsMax = 100
/** Maximum number of simultaneous uploads of one person, so that nobody fills the memory that all share. */
const perSenderMax = 6
/** Seconds after which the client may try again. */
const retryAfter = 5

const megabytes = (bytes: number): string => `${Number((bytes / 1024 / 1024).toFixed(2))} MB`
const exceeds = (what: string, bytesMax: number): ApiError =>
  new ApiError({ status: 413, error: `${what} too large (maximum is ${megabytes(bytesMax)})`, close: true })
const full = new ApiError({
  status: 503,
  error: "Too many uploads at once, try again shortly",
  retryAfter,
  close: true
})
const malformed = badRequest("The multipart body is malformed")

export const isMultipart = (request: IncomingMessage): boolean =>
  /^multipart\/form-data *;/i.test(request.headers["content-type"] ?? "")

/** Memory that one request takes from the shared limit. */
interface Share {
  readonly takeBytes: Sender["takeBytes"]
  bytes: number
  isOver: boolean
}

interface Parts {
  readonly entries: Array<readonly [string, string]>
  readonly files: Map<string, Buffer>
}

const parserOf = (request: IncomingMessage, limits: UploadLimits): BusboyInstance | undefined => {
  try {
    return new Busboy({
      headers: request.headers as { readonly "content-type": string },
      limits: {
        fileSize: limits.fileBytesMax,
        fieldSize: limits.fieldBytesMax,
        fields: fieldsMax,
        parts: 2 * fieldsMax,
        headerPairs: 32
      }
    })
  } catch {
    return undefined
  }
}

export const make = (limits: UploadLimits): Uploads => {
  const tooLarge = exceeds("The file is", limits.fileBytesMax)
  const fieldsTooLarge = exceeds("The fields are", limits.fieldBytesMax)
  let buffered = 0
  const sending = new Map<bigint, number>()
  const bodyBytesMax = (names: FileNames) => names.length * limits.fileBytesMax + limits.fieldBytesMax

  /** Collects the files that the route takes. If two have the same name, the first counts. */
  const collect = (
    parser: BusboyInstance,
    names: FileNames,
    share: Share,
    parts: Parts,
    fail: (error: ApiError) => void
  ): void => {
    parser.on("file", (name, stream) => {
      // When the parser stops, each of its file streams fails too.
      stream.on("error", () => fail(malformed))
      if (!names.includes(name) || parts.files.has(name)) return void stream.resume()
      const chunks: Array<Buffer> = []
      parts.files.set(name, Buffer.alloc(0))
      stream.on("limit", () => fail(tooLarge))
      stream.on("data", (chunk: Buffer) => {
        if (share.isOver) return
        const cost = costOf(chunk)
        share.bytes += cost
        buffered += cost
        if (buffered > limits.bufferedBytesMax || !share.takeBytes(cost)) fail(full)
        else chunks.push(chunk)
      })
      stream.on("end", () => parts.files.set(name, Buffer.concat(chunks)))
    })
    let fieldCharacters = 0
    parser.on("field", (name, value, _, truncated) => {
      fieldCharacters += value.length
      if (truncated || fieldCharacters > limits.fieldBytesMax) fail(fieldsTooLarge)
      else parts.entries.push([name, value])
    })
  }

  const receive = (request: IncomingMessage, names: FileNames, share: Share): Effect.Effect<Uploaded, ApiError> =>
    Effect.callback((resume) => {
      if (Number(request.headers["content-length"] ?? 0) > bodyBytesMax(names)) return resume(Effect.fail(tooLarge))
      const parser = parserOf(request, limits)
      if (parser === undefined) return resume(Effect.fail(malformed))
      const parts: Parts = { entries: [], files: new Map() }
      let size = 0
      const stop = () => void request.unpipe(parser)
      const fail = (error: ApiError): void => {
        stop()
        resume(Effect.fail(error))
      }
      const count = (chunk: Buffer): void => {
        size += costOf(chunk)
        if (size <= bodyBytesMax(names)) return
        request.off("data", count)
        fail(tooLarge)
      }
      collect(parser, names, share, parts, fail)
      parser.on("error", () => fail(malformed))
      parser.on("finish", () => resume(Effect.succeed({ fields: Fields.collect(parts.entries), files: parts.files })))
      request.on("data", count)
      request.on("error", () => fail(badRequest("The body was cut short")))
      request.pipe(parser)
      return Effect.sync(stop)
    })

  const begin = ({ account = 0n, takeBytes }: Sender) =>
    Effect.suspend(() => {
      const others = sending.get(account) ?? 0
      if (others >= perSenderMax) return Effect.fail(full)
      sending.set(account, others + 1)
      return Effect.succeed<Share>({ takeBytes, bytes: 0, isOver: false })
    })

  const end = ({ account = 0n }: Sender, share: Share) =>
    Effect.sync(() => {
      share.isOver = true
      buffered -= share.bytes
      const others = sending.get(account)! - 1
      if (others === 0) sending.delete(account)
      else sending.set(account, others)
    })

  return {
    read: (request, names, sender, use) => {
      const refusal = refusalOf(request)
      if (refusal !== undefined) return Effect.fail(refusal)
      return Effect.acquireUseRelease(
        begin(sender),
        (share) => Effect.flatMap(receive(request, names, share), use),
        (share) => end(sender, share)
      )
    }
  }
}
