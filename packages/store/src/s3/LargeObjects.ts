/** Writes and reads objects of any size, with one part in memory at a time. */
import { Effect, Option, Schedule, Stream } from "effect"
import { StoreError } from "../StoreError.ts"
import { type Ask, askText, discard, operationMillisMax, refusalOf } from "./Requests.ts"
import { textOf } from "./Xml.ts"

/** The limit of S3. */
export const partsMax = 10_000
/** About 0.25 Mbit/s: a server may be behind a home connection. */
const slowestBytesPerMilli = 32
/** Some stores copy all parts when they join them. */
const joinMillisMax = 1_800_000
const rangeBytes = 8 * 2 ** 20

/** An hour of uploading must not be lost because the store was away for some seconds. */
const patiently = <A>(request: Effect.Effect<A, StoreError>): Effect.Effect<A, StoreError> =>
  Effect.retry(request, {
    while: (error) => (refusalOf(error).status ?? 500) >= 500,
    times: 4,
    schedule: Schedule.exponential("2 seconds")
  })

const failure = (operation: string, reason: string) => new StoreError({ operation, cause: new Error(reason) })

const escaped = (text: string): string => text.replaceAll("&", "&amp;").replaceAll("<", "&lt;")

const uploadAt = (key: string, id: string): string => `${key}?uploadId=${encodeURIComponent(id)}`

const join = Effect.fnUntraced(function*(ask: Ask, upload: string, tags: ReadonlyArray<string>) {
  const parts = tags.map((tag, i) => `<Part><PartNumber>${i + 1}</PartNumber><ETag>${escaped(tag)}</ETag></Part>`)
  const answer = yield* askText(ask, "finishing the upload", {
    method: "POST",
    key: upload,
    headers: { "content-type": "application/xml" },
    body: new TextEncoder().encode(`<CompleteMultipartUpload>${parts.join("")}</CompleteMultipartUpload>`),
    moreMillis: joinMillisMax
  })
  // The status is sent before the work is done, so an error comes with 200.
  const code = textOf(answer, "Code")
  if (code !== undefined) return yield* failure("finishing the upload", `${code}: ${textOf(answer, "Message") ?? ""}`)
})

/**
 * The object appears at once, when all is there. After a failure the parts stay, and cost money, until
 * {@link abortUploads}. `tooLarge` is the error for more than `partsMax` parts.
 */
export const write = Effect.fnUntraced(function*<E, R>(
  ask: Ask,
  key: string,
  bytes: Stream.Stream<Uint8Array, E, R>,
  { partBytes, tooLarge }: { readonly partBytes: number; readonly tooLarge: string }
) {
  const id = textOf(yield* askText(ask, "beginning the upload", { method: "POST", key: `${key}?uploads=` }), "UploadId")
  if (id === undefined) return yield* failure("beginning the upload", "the answer has no UploadId")
  const part = new Uint8Array(partBytes)
  const tags: Array<string> = []
  let filled = 0
  const send = Effect.gen(function*() {
    if (tags.length === partsMax) return yield* failure("uploading", tooLarge)
    const response = yield* patiently(ask("uploading", {
      method: "PUT",
      key: `${uploadAt(key, id)}&partNumber=${tags.length + 1}`,
      body: part.subarray(0, filled),
      moreMillis: filled / slowestBytesPerMilli
    }))
    yield* discard(response)
    tags.push(response.headers.get("etag") ?? "")
    filled = 0
  })
  yield* Stream.runForEach(
    bytes,
    Effect.fnUntraced(function*(chunk) {
      for (let at = 0; at < chunk.length;) {
        if (filled === partBytes) yield* send
        const piece = chunk.subarray(at, at + partBytes - filled)
        part.set(piece, filled)
        filled += piece.length
        at += piece.length
      }
    })
  )
  yield* send
  yield* join(ask, uploadAt(key, id), tags)
})

/** Aborts the unfinished uploads of this key, whichever process began them. */
export const abortUploads = Effect.fnUntraced(function*(ask: Ask, key: string) {
  const operation = "aborting an upload"
  const xml = yield* askText(ask, operation, { method: "GET", key: `?uploads=&prefix=${encodeURIComponent(key)}` })
  for (const upload of xml.split("<Upload>").slice(1).filter((one) => textOf(one, "Key") === key)) {
    yield* ask(operation, { method: "DELETE", key: uploadAt(key, textOf(upload, "UploadId") ?? "") }).pipe(
      Effect.flatMap(discard),
      Effect.catchIf((error) => refusalOf(error).code === "NoSuchUpload", () => Effect.void)
    )
  }
})

/** Reads range by range, so that a slow reader keeps no connection open, and a broken one costs only its range. */
export const read = (ask: Ask, key: string, size: number): Stream.Stream<Uint8Array, StoreError> => {
  const operation = "downloading"
  const readRange = Effect.fnUntraced(function*(start: number) {
    const end = Math.min(size, start + rangeBytes)
    const response = yield* ask(operation, { method: "GET", key, headers: { range: `bytes=${start}-${end - 1}` } })
    if (response.status !== 206 && end - start < size) {
      return yield* Effect.andThen(discard(response), Effect.fail(failure(operation, "the store ignores ranges")))
    }
    const bytes = yield* Effect.tryPromise(() => response.bytes()).pipe(
      Effect.timeout(operationMillisMax + rangeBytes / slowestBytesPerMilli),
      Effect.mapError((cause) => new StoreError({ operation, cause }))
    )
    return [[bytes], end < size ? Option.some(end) : Option.none()] as const
  }, patiently)
  return size === 0 ? Stream.empty : Stream.paginate(0, readRange)
}
