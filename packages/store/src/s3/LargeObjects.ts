/** Writes and reads objects of any size, with one part in memory at a time. Transient errors are retried. */
import { Effect, Option, Stream } from "effect"
import { addAbortSignal } from "node:stream"
import { buffer } from "node:stream/consumers"
import { StoreError } from "../StoreError.ts"
import * as Bodies from "./Bodies.ts"
import { bodyOf, operationMillisMax, refusalOf, type S3Client, truncatedResponse, withRetries } from "./Requests.ts"

/** The most parts that S3 allows in a multipart upload. */
export const partsMax = 10_000
/** About 0.25 Mbit/s: a server may be behind a home connection. */
const slowestBytesPerMilli = 32
/** Timeout for completing a multipart upload. Some stores copy all parts in that step. */
const completeMillisMax = 1_800_000
const rangeBytes = 8 * 2 ** 20

const failure = (operation: string, reason: string) => new StoreError({ operation, cause: new Error(reason) })

const isUploadGone = (error: StoreError): boolean => refusalOf(error).code === "NoSuchUpload"

/** Returns the bytes from `start`, at most `length`, and the size of the whole object. */
const readRange = Effect.fnUntraced(function*(s3: S3Client, key: string, start: number, length: number) {
  const operation = "downloading"
  const response = yield* Effect.catchIf(
    s3(operation, "GetObject", { Key: key, Range: `bytes=${start}-${start + length - 1}` }),
    // An empty object has no range.
    (error) => start === 0 && refusalOf(error).status === 416,
    () => Effect.undefined
  )
  if (response === undefined) return { bytes: new Uint8Array(), size: 0 }
  const { ContentLength, ContentRange } = response
  const body = bodyOf(response)
  const size = Number(ContentRange?.split("/")[1] ?? ContentLength)
  if (ContentRange === undefined && (start > 0 || size > rangeBytes)) {
    body.destroy()
    return yield* failure(operation, "the store ignores ranges")
  }
  const bytes = yield* Effect.tryPromise((signal) => buffer(addAbortSignal(signal, body))).pipe(
    Effect.timeout(operationMillisMax + length / slowestBytesPerMilli),
    Effect.mapError((cause) => truncatedResponse(operation, cause))
  )
  if (ContentRange === undefined) return { bytes, size: bytes.length }
  return bytes.length === Math.min(length, size - start) ? { bytes, size } : yield* truncatedResponse(operation)
}, withRetries)

/** Reads range by range, so that a slow reader keeps no connection open, and a retry repeats only a range. */
export const read = (s3: S3Client, key: string): Stream.Stream<{ bytes: Uint8Array; size: number }, StoreError> =>
  Stream.paginate(0, (start) =>
    Effect.map(readRange(s3, key, start, rangeBytes), (range) => {
      const end = start + range.bytes.length
      return [[range], end < range.size ? Option.some(end) : Option.none()] as const
    }))

interface Upload {
  readonly Key: string
  readonly UploadId: string
}

const begin = Effect.fnUntraced(function*(s3: S3Client, Key: string) {
  const operation = "beginning the upload"
  const { UploadId } = yield* s3(operation, "CreateMultipartUpload", { Key })
  return UploadId === undefined ? yield* truncatedResponse(operation) : { Key, UploadId }
}, withRetries)

const complete = Effect.fnUntraced(function*(s3: S3Client, upload: Upload, etags: ReadonlyArray<string | undefined>) {
  const operation = "finishing the upload"
  const MultipartUpload = { Parts: etags.map((ETag, i) => ({ ETag, PartNumber: i + 1 })) }
  const done = yield* s3(operation, "CompleteMultipartUpload", { ...upload, MultipartUpload }, completeMillisMax)
  // A store may send the status 200 before the work is done, and the SDK accepts a response that ends there.
  if ((done.Key ?? done.ETag) === undefined) return yield* truncatedResponse(operation)
}, withRetries)

/**
 * Uploads an object, which appears atomically. After a failure the parts stay, and cost money, until {@link
 * abortUploads}. `tooLarge` is the error for more than `partsMax` parts. The SDK's own uploader would send the parts
 * without an MD5, and past the breaker.
 */
export const write = Effect.fnUntraced(function*<E, R>(
  s3: S3Client,
  key: string,
  bytes: Stream.Stream<Uint8Array, E, R>,
  { partBytes, tooLarge }: { readonly partBytes: number; readonly tooLarge: string }
) {
  const beginOnce = yield* Effect.cached(begin(s3, key))
  const etags: Array<string | undefined> = []
  const pieces: Array<Uint8Array> = []
  let size = 0
  const bytesLeftInPart = (): number => (etags.length + 1) * partBytes - size
  const takePieces = (): Bodies.Body => Bodies.ofBytes(Buffer.concat(pieces.splice(0)))
  const moreMillis = (): number => Math.min(size, partBytes) / slowestBytesPerMilli
  const sendPart = Effect.gen(function*() {
    if (etags.length === partsMax) return yield* failure("uploading", tooLarge)
    const part = { ...yield* beginOnce, ...takePieces(), PartNumber: etags.length + 1 }
    etags.push((yield* withRetries(s3("uploading", "UploadPart", part, moreMillis()))).ETag)
  })
  yield* Stream.runForEach(
    bytes,
    Effect.fnUntraced(function*(chunk) {
      for (let at = 0; at < chunk.length;) {
        if (bytesLeftInPart() === 0) yield* sendPart
        const piece = chunk.subarray(at, at + bytesLeftInPart())
        pieces.push(piece)
        size += piece.length
        at += piece.length
      }
    })
  )
  if (etags.length === 0) {
    return yield* Effect.asVoid(withRetries(s3("uploading", "PutObject", { Key: key, ...takePieces() }, moreMillis())))
  }
  yield* sendPart
  // An attempt whose response was lost may have finished the upload.
  yield* Effect.catchIf(
    complete(s3, yield* beginOnce, etags),
    isUploadGone,
    (error) =>
      Effect.matchEffect(readRange(s3, key, 0, 1), {
        onSuccess: (found) => found.size === size ? Effect.void : error,
        onFailure: () => error
      })
  )
})

/** Aborts the unfinished multipart uploads of a key, by any client. A key that ends with a slash is a prefix. */
export const abortUploads = Effect.fnUntraced(function*(s3: S3Client, key: string) {
  const operation = "aborting an upload"
  const { Uploads = [] } = yield* s3(operation, "ListMultipartUploads", { Prefix: key })
  for (const { Key = "", UploadId } of Uploads) {
    if (key.endsWith("/") ? !Key.startsWith(key) : Key !== key) continue
    yield* Effect.catchIf(s3(operation, "AbortMultipartUpload", { Key, UploadId }), isUploadGone, () => Effect.void)
  }
}, withRetries)
