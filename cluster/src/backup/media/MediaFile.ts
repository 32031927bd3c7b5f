/** Reads a file of the media store for a backup, and detects whether the file is missing, truncated or changed. */
import * as NodeStream from "@effect/platform-node/NodeStream"
import * as Media from "@rookery/domain/media/Media"
import { reasonOf } from "@rookery/observe/ReasonOf"
import type { Checksum, Known } from "@rookery/store/backup/MediaRecords"
import { type ByteRange, MediaStore, type Suffix } from "@rookery/store/media/MediaStore"
import { isTransient, withRetries } from "@rookery/store/s3/Requests"
import { Data, Effect, Stream } from "effect"
import { makeHasher } from "./Checksum.ts"
import * as Truncation from "./Truncation.ts"

const STALL_LIMIT = "2 minutes"
/** How often an interrupted download is resumed. */
const RESUMES_MAX = 3
/** A picture must fit into one line of a backup. Pictures that Rookery encodes are far smaller. */
const PICTURE_BYTES_MAX = 128 * 2 ** 20

/** `reason` continues a sentence that begins with the key. `unavailable` is a transient error of the store. */
export class Fault extends Data.TaggedError("Fault")<{
  readonly kind: "missing" | "damaged" | "unavailable"
  readonly reason: string
}> {}

const damaged = (reason: string): Fault => new Fault({ kind: "damaged", reason })

const unreadable = (cause: unknown, kind: Fault["kind"] = "damaged"): Fault =>
  new Fault({ kind, reason: `cannot be read (${reasonOf(cause).split(",", 1)[0]})` })

/** The content is open until the scope closes. */
const open = Effect.fnUntraced(function*(key: string, range?: ByteRange | Suffix) {
  const store = yield* MediaStore
  const getting = withRetries(store.get(key, range)).pipe(
    Effect.mapError((error) => unreadable(error, isTransient(error) ? "unavailable" : "damaged")),
    Effect.timeoutOrElse({ duration: STALL_LIMIT, orElse: () => unreadable(new Error("it stalls"), "unavailable") })
  )
  const object = yield* Effect.acquireRelease(getting, (found) => Effect.sync(() => found?.bytes.destroy()), {
    interruptible: true
  })
  return object ?? (yield* new Fault({ kind: "missing", reason: "was not found" }))
})

const requireSize = ({ checksum, key, uploadedSize }: Known, size: number): Effect.Effect<void, Fault> => {
  const expected = checksum?.size ?? uploadedSize
  // An attached file may be empty, and a report's copy of an attached file has no recorded size.
  if (size === expected || (expected === null && Media.isAsUploaded(key))) return Effect.void
  if (size === 0) return damaged("is empty")
  if (expected !== null) return damaged(`has ${size} bytes instead of ${expected}`)
  return Media.isPicture(key) && size > PICTURE_BYTES_MAX ? damaged("is too large for a picture") : Effect.void
}

/** Checks the file's size by downloading only the last byte. */
export const checkSize = (file: Known): Effect.Effect<void, Fault, MediaStore> =>
  Effect.scoped(Effect.flatMap(open(file.key, { last: 1 }), ({ total }) => requireSize(file, total)))

const bytesFrom = (file: Known, start: number, resumes: number): Stream.Stream<Buffer, Fault, MediaStore> =>
  Stream.unwrap(Effect.gen(function*() {
    const object = yield* open(file.key, start === 0 ? undefined : { start })
    yield* requireSize(file, object.total)
    if (object.start !== start) return yield* unreadable(new Error("it broke off"))
    let position = start
    return NodeStream.fromReadable<Buffer, Fault>({ evaluate: () => object.bytes, onError: unreadable }).pipe(
      Stream.timeoutOrElse({ duration: STALL_LIMIT, orElse: () => Stream.fail(unreadable(new Error("it stalls"))) }),
      Stream.tap((bytes) => Effect.sync(() => position += bytes.length)),
      Stream.onEnd(Effect.suspend(() => position < object.total ? unreadable(new Error("it broke off")) : Effect.void)),
      Stream.catch((fault) => resumes < RESUMES_MAX ? bytesFrom(file, position, resumes + 1) : Stream.fail(fault))
    )
  }))

export interface Content {
  /** Can be consumed only once. Fails for a damaged file, possibly only after the last byte. */
  readonly bytes: Stream.Stream<Buffer, Fault, MediaStore>
  /** Valid once `bytes` has ended. */
  readonly checksum: () => Checksum
}

export const read = (file: Known): Content => {
  const hasher = makeHasher()
  const truncation = file.checksum === null ? Truncation.makeDetector(file.key) : undefined
  const requireIntact = Effect.suspend(() => {
    const hasChanged = file.checksum !== null && file.checksum.sha256 !== hasher.result().sha256
    const fault = hasChanged ? "has changed since an earlier backup" : truncation?.fault()
    return fault === undefined ? Effect.void : damaged(fault)
  })
  const bytes = bytesFrom(file, 0, 0).pipe(
    Stream.tap((piece) =>
      Effect.sync(() => {
        hasher.add(piece)
        truncation?.add(piece)
      })
    ),
    Stream.onEnd(requireIntact)
  )
  return { bytes, checksum: hasher.result }
}
