/** Writes and reads objects of any size, with one part in memory at a time. Transient errors are retried. */
import { Effect, Option, Stream } from "effect"
import { StoreError } from "../StoreError.ts"
import {
  discard,
  operationMillisMax,
  refusalOf,
  requestXml,
  type S3Client,
  truncatedResponse,
  withRetries
} from "./Requests.ts"
import { textOf } from "./Xml.ts"

/** The most parts that S3 allows in a multipart upload. */
export const partsMax = 10_000
/** About 0.25 Mbit/s: a server may be behind a home connection. */
const slowestBytesPerMilli = 32
/** Timeout for completing a multipart upload. Some stores copy all parts in that step. */
const completeMillisMax = 1_800_000
const rangeBytes = 8 * 2 ** 20

const failure = (operation: string, reason: string) => new StoreError({ operation, cause: new Error(reason) })

const escaped = (text: string): string => text.replaceAll("&", "&amp;").replaceAll("<", "&lt;")

const uploadPath = (key: string, id: string): string => `${key}?uploadId=${encodeURIComponent(id)}`

const isUploadGone = (error: StoreError): boolean => refusalOf(error).code === "NoSuchUpload"

/** Returns the bytes from `start`, at most `length`, and the size of the whole object. */
const readRange = Effect.fnUntraced(function*(s3: S3Client, key: string, start: number, length: number) {
  const operation = "downloading"
  const range = `bytes=${start}-${start + length - 1}`
  const response = yield* Effect.catchIf(
    s3(operation, { method: "GET", key, headers: { range } }),
    // An empty object has no range.
    (error) => start === 0 && refusalOf(error).status === 416,
    () => Effect.succeed(new Response())
  )
  const { headers, status } = response
  const size = Number(status === 206 ? headers.get("content-range")?.split("/")[1] : headers.get("content-length"))
  if (status !== 206 && (start > 0 || size > rangeBytes)) {
    return yield* Effect.andThen(discard(response), failure(operation, "the store ignores ranges"))
  }
  const bytes = yield* Effect.tryPromise(() => response.bytes()).pipe(
    Effect.timeout(operationMillisMax + length / slowestBytesPerMilli),
    Effect.mapError((cause) => truncatedResponse(operation, cause))
  )
  if (status !== 206) return { bytes, size: bytes.length }
  return bytes.length === Math.min(length, size - start) ? { bytes, size } : yield* truncatedResponse(operation)
}, withRetries)

/** Reads range by range, so that a slow reader keeps no connection open, and a retry repeats only a range. */
export const read = (s3: S3Client, key: string): Stream.Stream<{ bytes: Uint8Array; size: number }, StoreError> =>
  Stream.paginate(0, (start) =>
    Effect.map(readRange(s3, key, start, rangeBytes), (range) => {
      const end = start + range.bytes.length
      return [[range], end < range.size ? Option.some(end) : Option.none()] as const
    }))

const begin = Effect.fnUntraced(function*(s3: S3Client, key: string) {
  const operation = "beginning the upload"
  const xml = yield* requestXml(
    s3,
    operation,
    { method: "POST", key: `${key}?uploads=` },
    "InitiateMultipartUploadResult"
  )
  const id = textOf(xml, "UploadId")
  return id === undefined ? yield* failure(operation, "the answer has no UploadId") : uploadPath(key, id)
}, withRetries)

/** Returns the ETag. */
const put = Effect.fnUntraced(function*(s3: S3Client, key: string, body: Uint8Array<ArrayBuffer>) {
  const response = yield* s3("uploading", { method: "PUT", key, body, moreMillis: body.length / slowestBytesPerMilli })
  yield* discard(response)
  return response.headers.get("etag") ?? ""
}, withRetries)

const complete = (s3: S3Client, upload: string, etags: ReadonlyArray<string>) => {
  const parts = etags.map((tag, i) => `<Part><PartNumber>${i + 1}</PartNumber><ETag>${escaped(tag)}</ETag></Part>`)
  return withRetries(requestXml(s3, "finishing the upload", {
    method: "POST",
    key: upload,
    headers: { "content-type": "application/xml" },
    body: new TextEncoder().encode(`<CompleteMultipartUpload>${parts.join("")}</CompleteMultipartUpload>`),
    moreMillis: completeMillisMax
  }, "CompleteMultipartUploadResult"))
}

/**
 * Uploads an object, which appears atomically. After a failure the parts stay, and cost money, until {@link
 * abortUploads}. `tooLarge` is the error for more than `partsMax` parts.
 */
export const write = Effect.fnUntraced(function*<E, R>(
  s3: S3Client,
  key: string,
  bytes: Stream.Stream<Uint8Array, E, R>,
  { partBytes, tooLarge }: { readonly partBytes: number; readonly tooLarge: string }
) {
  const beginOnce = yield* Effect.cached(begin(s3, key))
  const etags: Array<string> = []
  const pieces: Array<Uint8Array> = []
  let size = 0
  const bytesLeftInPart = (): number => (etags.length + 1) * partBytes - size
  const sendPart = Effect.gen(function*() {
    if (etags.length === partsMax) return yield* failure("uploading", tooLarge)
    etags.push(yield* put(s3, `${yield* beginOnce}&partNumber=${etags.length + 1}`, Buffer.concat(pieces.splice(0))))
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
  if (etags.length === 0) return yield* Effect.asVoid(put(s3, key, Buffer.concat(pieces)))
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
  const request = { method: "GET", key: `?uploads=&prefix=${encodeURIComponent(key)}` } as const
  const xml = yield* requestXml(s3, operation, request, "ListMultipartUploadsResult")
  for (const upload of xml.split("<Upload>").slice(1)) {
    const found = textOf(upload, "Key") ?? ""
    if (key.endsWith("/") ? !found.startsWith(key) : found !== key) continue
    yield* s3(operation, { method: "DELETE", key: uploadPath(found, textOf(upload, "UploadId") ?? "") }).pipe(
      Effect.flatMap(discard),
      Effect.catchIf(isUploadGone, () => Effect.void)
    )
  }
}, withRetries)
