/** Reads a file of the media store for a backup, and finds out whether it is still what was uploaded. */
import * as NodeStream from "@effect/platform-node/NodeStream"
import * as Media from "@rookery/domain/internal/media/Media"
import { reasonOf } from "@rookery/observe/internal/ReasonOf"
import type { Checksum, Known } from "@rookery/store/internal/backup/MediaRecords"
import { type ByteRange, MediaStore, type Suffix } from "@rookery/store/internal/media/MediaStore"
import { isTransient, patiently } from "@rookery/store/internal/s3/Requests"
import { Data, Effect, Stream } from "effect"
import { makeSummer } from "./Checksum.ts"
import * as Shape from "./Shape.ts"

const STALL_LIMIT = "2 minutes"
/** How often a file is opened again where it broke off. */
const RESUMES_MAX = 3
/** A picture must fit into one line of a backup. None of ours comes near. */
const PICTURE_BYTES_MAX = 128 * 2 ** 20

/** `reason` continues a sentence that begins with the key. `unavailable` says more of the store than of the file. */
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
  const getting = patiently(store.get(key, range)).pipe(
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
  // An attached file may be empty, and the copy that a report keeps of it has no row.
  if (size === expected || (expected === null && Media.isAsUploaded(key))) return Effect.void
  if (size === 0) return damaged("is empty")
  if (expected !== null) return damaged(`has ${size} bytes instead of ${expected}`)
  return Media.isPicture(key) && size > PICTURE_BYTES_MAX ? damaged("is too large for a picture") : Effect.void
}

/** Reads no more than a byte. */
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
  /** To be read once. If the file is damaged, it fails, at the latest at its end. */
  readonly bytes: Stream.Stream<Buffer, Fault, MediaStore>
  /** After the last bytes. */
  readonly checksum: () => Checksum
}

export const read = (file: Known): Content => {
  const summer = makeSummer()
  const shape = file.checksum === null ? Shape.watch(file.key) : undefined
  const requireWhole = Effect.suspend(() => {
    const hasChanged = file.checksum !== null && file.checksum.sha256 !== summer.result().sha256
    const fault = hasChanged ? "has changed since an earlier backup" : shape?.fault()
    return fault === undefined ? Effect.void : damaged(fault)
  })
  const bytes = bytesFrom(file, 0, 0).pipe(
    Stream.tap((piece) =>
      Effect.sync(() => {
        summer.add(piece)
        shape?.add(piece)
      })
    ),
    Stream.onEnd(requireWhole)
  )
  return { bytes, checksum: summer.result }
}
