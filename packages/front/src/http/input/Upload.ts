/**
 * Parses multipart bodies with files while they arrive. Keeps only the files that the route takes. Memory is limited
 * for each file and for all uploads together, and an upload waits until there is room for it. A route may have large files written to disk instead (Spool.ts).
 */
import { Busboy, type BusboyInstance } from "@fastify/busboy"
import { Effect } from "effect"
import { rm } from "node:fs/promises"
import type { IncomingMessage } from "node:http"
import type { Readable } from "node:stream"
import * as UploadTurns from "../../admission/UploadTurns.ts"
import { ApiError, badRequest, requestTooSlow } from "../Errors.ts"
import { costOf, refusalOf, unbounded } from "./Body.ts"
import type * as Fields from "./Fields.ts"
import * as Spool from "./Spool.ts"
import * as StructuredParts from "./StructuredParts.ts"

/** Names of the files that a route takes. Others are discarded while they arrive. */
export type FileNames = ReadonlyArray<string>

export interface Uploaded {
  readonly fields: Fields.Fields
  readonly files: ReadonlyMap<string, Buffer>
  /** What the client calls each of `files`. */
  readonly fileNames?: ReadonlyMap<string, string> | undefined
  readonly spooled?: Spool.SpooledFile | undefined
}

export interface UploadLimits {
  readonly fileBytesMax: number
  /** Maximum bytes of all fields together, multipart headers included. */
  readonly fieldBytesMax: number
  /** Maximum bytes of files in memory, for all requests together. */
  readonly bufferedBytesMax: number
  /** Maximum bytes of all bodies of one address, which `Sender.takeBytes` enforces. */
  readonly addressBytesMax?: number
  /** How long an upload waits for memory, in milliseconds. */
  readonly waitMillisMax?: number
}

/** A limit that a route has for some kinds of files, and checks itself. Refusals of much larger files name it. */
export interface KindLimit {
  /** Such as `documents`. */
  readonly kinds: string
  readonly bytesMax: () => number
  readonly appliesTo: (head: Buffer) => boolean
}

export interface Sender {
  readonly account: bigint | undefined
  /** Undefined if it is exempt from limits. */
  readonly address?: string | undefined
  /** Counts bytes for the client's address. Returns false if it may not send more. */
  readonly takeBytes: (bytes: number) => boolean
  /** Gives the request more time, or takes some back. */
  readonly addMillis?: (millis: number) => void
}

export interface Uploads {
  /** Reads the body and passes it to `use`. The files count as used memory until `use` has ended. */
  readonly read: <A, E>(
    request: IncomingMessage,
    names: FileNames,
    sender: Sender,
    use: (uploaded: Uploaded) => Effect.Effect<A, E>,
    spool?: Spool.Spool,
    kindLimit?: KindLimit
  ) => Effect.Effect<A, E | ApiError>
}

const fieldsMax = 100
/** Maximum number of simultaneous uploads of one person, so that nobody fills the memory that all share. */
const perSenderMax = 6
/** Seconds after which the client may try again. */
const retryAfter = 5

/** The part of a limit that can be reserved. The rest is for other bodies, and for thumbnails of clips. */
const reservable = 0.9
/** An upload that others wait for must send 16 kB a second, measured over this part of the longest wait. */
const slowestBytesPerMilli = 16
const checksPerWait = 12

const megabytes = (bytes: number): string => `${Number((bytes / 1024 / 1024).toFixed(2))} MB`
export const exceeds = (what: string, bytesMax: number): ApiError =>
  new ApiError({ status: 413, error: `${what} too large (maximum is ${megabytes(bytesMax)})`, close: true })
const full = new ApiError({
  status: 503,
  error: "Too many concurrent uploads, try again shortly",
  retryAfter,
  close: true
})
const repeated = (name: string): ApiError =>
  new ApiError({ status: 422, error: `Validation failed: ${name} takes only one file in a request`, close: true })
const cutShort = badRequest("The body was cut short")
const malformed = badRequest("The multipart body is malformed")

export const isMultipart = (request: IncomingMessage): boolean =>
  /^multipart\/form-data *;/i.test(request.headers["content-type"] ?? "")

/** Memory and disk space that one request takes from the shared limits. */
interface Share {
  readonly sender: Sender
  readonly spool: Spool.Spool | undefined
  readonly kindLimit: KindLimit | undefined
  readonly reservation: UploadTurns.Reservation
  bytes: number
  diskBytes: number
  writing?: Spool.Writing
  isOver: boolean
}

interface Parts {
  readonly entries: Array<readonly [string, string]>
  readonly files: Map<string, Buffer>
  readonly fileNames: Map<string, string>
}

/** Other errors than `ApiError` come from the disk. */
type Fail = (error: Error) => void

/** Names the limit for a file that begins with `head`. Before that has arrived, it names both limits. */
const fileTooLarge = ({ kindLimit }: Pick<Share, "kindLimit">, bytesMax: number, head?: Buffer): ApiError => {
  const lower = kindLimit?.bytesMax() ?? bytesMax
  if (kindLimit === undefined || lower >= bytesMax) return exceeds("The file is", bytesMax)
  if (head !== undefined) return exceeds("The file is", kindLimit.appliesTo(head) ? lower : bytesMax)
  const both = `${megabytes(lower)} for ${kindLimit.kinds}, and at most ${megabytes(bytesMax)} for other media`
  return new ApiError({ status: 413, error: `The file is too large (maximum is ${both})`, close: true })
}

const parserOf = (request: IncomingMessage, limits: UploadLimits): BusboyInstance | undefined => {
  try {
    return new Busboy({
      headers: request.headers as { readonly "content-type": string },
      isPartAFile: StructuredParts.isFile,
      limits: {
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
  const fieldsTooLarge = exceeds("The fields are", limits.fieldBytesMax)
  let buffered = 0
  let onDisk = 0
  const sending = new Map<bigint, number>()
  const bodyBytesMax = (names: FileNames) => names.length * limits.fileBytesMax + limits.fieldBytesMax
  const { addressBytesMax = Infinity, waitMillisMax = 120_000 } = limits
  const checkMillis = Math.max(1_000, waitMillisMax / checksPerWait)
  const reserve = UploadTurns.make({
    bytes: reservable * limits.bufferedBytesMax,
    bytesPerAddress: reservable * addressBytesMax
  })

  /** Counts a piece of a file in memory. Returns the limit that it exceeds. */
  const hold = (share: Share, piece: Buffer, size: number, head: Buffer): ApiError | undefined => {
    if (size > limits.fileBytesMax) return fileTooLarge(share, limits.fileBytesMax, head)
    const cost = costOf(piece)
    share.bytes += cost
    buffered += cost
    return buffered > limits.bufferedBytesMax || !share.sender.takeBytes(cost) ? full : undefined
  }

  /** The same for a file on disk. */
  const holdOnDisk = (share: Share, spool: Spool.Spool, size: number): ApiError | undefined => {
    if (size > spool.bytesMax) return exceeds("The file is", spool.bytesMax)
    share.sender.addMillis?.((size - share.diskBytes) / Spool.bytesPerMilli)
    onDisk += size - share.diskBytes
    share.diskBytes = size
    return onDisk > spool.totalBytesMax ? full : undefined
  }

  /** Reads a file into memory, until its first bytes show that `spool` takes it. */
  const readFile = (
    stream: Readable,
    spool: Spool.Spool | undefined,
    share: Share,
    { done, fail }: { readonly done: (file: Buffer) => void; readonly fail: Fail }
  ): void => {
    const pieces: Array<Buffer> = []
    let size = 0
    let taker: Spool.Spool | undefined
    stream.on("data", (piece: Buffer) => {
      if (share.isOver) return
      const completesHead = size < Spool.headBytes && size + piece.length >= Spool.headBytes
      size += piece.length
      if (completesHead && spool?.takes(Buffer.concat([...pieces, piece], Spool.headBytes)) === true) {
        taker = spool
        share.reservation.release()
        share.writing = Spool.write(spool.newPath(), Buffer.concat([...pieces.splice(0), piece]), stream, spool.reserve)
        void share.writing.ended.then((error) => error && fail(error))
      }
      const refusal = taker === undefined
        ? hold(share, piece, size, pieces[0] ?? piece)
        : holdOnDisk(share, taker, size)
      if (refusal !== undefined) fail(refusal)
      else if (taker === undefined) pieces.push(piece)
    })
    stream.on("end", () => done(Buffer.concat(pieces)))
  }

  /** Collects the files that the route takes. A second one of the same name is refused, since it would be lost. */
  const collect = (parser: BusboyInstance, names: FileNames, share: Share, parts: Parts, fail: Fail): void => {
    parser.on("file", (name, stream, fileName: string | undefined) => {
      // When the parser stops, each of its file streams fails too.
      stream.on("error", () => fail(malformed))
      if (parts.files.has(name)) fail(repeated(name))
      if (!names.includes(name) || parts.files.has(name)) return void stream.resume()
      parts.files.set(name, Buffer.alloc(0))
      // Browsers send a quotation mark like this, and leave percent signs as they are.
      parts.fileNames.set(name, fileName?.replaceAll("%22", '"') ?? "")
      const spool = name === share.spool?.name ? share.spool : undefined
      readFile(stream, spool, share, { done: (file) => parts.files.set(name, file), fail })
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
      const spoolBytesMax = share.spool?.bytesMax ?? 0
      if (request.destroyed) return resume(Effect.fail(cutShort))
      const parser = parserOf(request, limits)
      if (parser === undefined) return resume(Effect.fail(malformed))
      const parts: Parts = { entries: [], files: new Map(), fileNames: new Map() }
      let size = 0
      let checkedSize = 0
      // Announcing a size costs nothing, so a reservation must be used.
      const check = setInterval(() => {
        const isSlow = size - checkedSize < checkMillis * slowestBytesPerMilli
        checkedSize = size
        if (isSlow && share.reservation.isInTheWay()) fail(requestTooSlow)
      }, checkMillis)
      const stop = (): void => {
        clearInterval(check)
        request.unpipe(parser)
      }
      const fail = (error: Error): void => {
        stop()
        resume(error instanceof ApiError ? Effect.fail(error) : Effect.die(error))
      }
      const count = (chunk: Buffer): void => {
        size += costOf(chunk)
        if (size <= bodyBytesMax(names) + (share.writing === undefined ? 0 : spoolBytesMax)) return
        request.off("data", count)
        fail(fileTooLarge(share, limits.fileBytesMax))
      }
      collect(parser, names, share, parts, fail)
      parser.on("fieldsLimit", () => fail(unbounded)).on("partsLimit", () => fail(unbounded))
      parser.on("error", () => fail(malformed))
      parser.on("finish", () => {
        clearInterval(check)
        const { writing } = share
        const { entries, fileNames, files } = parts
        const uploaded = { fields: StructuredParts.fieldsOf(entries), files, fileNames, spooled: writing?.file }
        if (writing === undefined) resume(Effect.succeed(uploaded))
        else void writing.ended.then((error) => error ?? resume(Effect.succeed(uploaded)))
      })
      request.on("data", count)
      request.on("error", () => fail(cutShort))
      request.pipe(parser)
      return Effect.sync(stop)
    })

  /** The body stays unread meanwhile, and the time does not count for the request's deadline. */
  const awaitTurn = (request: IncomingMessage, { reservation, sender }: Share): Effect.Effect<void, ApiError> =>
    Effect.suspend(() => {
      const since = performance.now()
      const gone = Effect.callback<never, ApiError>((resume) => {
        const onClose = () => resume(Effect.fail(cutShort))
        request.once("close", onClose)
        return Effect.sync(() => void request.off("close", onClose))
      })
      sender.addMillis?.(waitMillisMax)
      return Effect.raceFirst(reservation.granted, gone).pipe(
        Effect.timeoutOrElse({ duration: waitMillisMax, orElse: () => Effect.fail(full) }),
        Effect.map(() => sender.addMillis?.(performance.now() - since - waitMillisMax))
      )
    })

  const begin = (sender: Sender, bytes: number, spool: Spool.Spool | undefined, kindLimit: KindLimit | undefined) =>
    Effect.suspend(() => {
      const { account = 0n } = sender
      const others = sending.get(account) ?? 0
      if (others >= perSenderMax) return Effect.fail(full)
      sending.set(account, others + 1)
      const reservation = reserve({ account: sender.account, address: sender.address, bytes })
      return Effect.succeed<Share>({ sender, spool, kindLimit, reservation, bytes: 0, diskBytes: 0, isOver: false })
    })

  const end = (share: Share) =>
    Effect.suspend(() => {
      const { sender: { account = 0n }, writing } = share
      share.isOver = true
      buffered -= share.bytes
      const others = sending.get(account)! - 1
      if (others === 0) sending.delete(account)
      else sending.set(account, others)
      onDisk -= share.diskBytes
      // The address gets its bytes back when the request has ended, which is after this.
      setImmediate(share.reservation.release)
      writing?.stop()
      return writing === undefined
        ? Effect.void
        : Effect.promise(() => writing.ended.then(() => rm(writing.file.path, { force: true })))
    })

  return {
    read: (request, names, sender, use, spool, kindLimit) => {
      const refusal = refusalOf(request)
      if (refusal !== undefined) return Effect.fail(refusal)
      const length = Number(request.headers["content-length"] ?? limits.fileBytesMax)
      if (length > bodyBytesMax(names) + (spool?.bytesMax ?? 0)) {
        return Effect.fail(fileTooLarge({ kindLimit }, Math.max(limits.fileBytesMax, spool?.bytesMax ?? 0)))
      }
      // A longer body is a clip, which goes to disk.
      const bytes = spool === undefined ? length : Math.min(length, limits.fileBytesMax + limits.fieldBytesMax)
      return Effect.acquireUseRelease(
        begin(sender, bytes, spool, kindLimit),
        (share) => awaitTurn(request, share).pipe(Effect.andThen(receive(request, names, share)), Effect.flatMap(use)),
        end
      )
    }
  }
}
