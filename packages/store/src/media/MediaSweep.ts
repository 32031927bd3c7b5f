/**
 * Deletes pictures that no post or profile shows. It deletes a row after its objects, so the next sweep continues
 * interrupted work. Several processes may sweep at once.
 */
import { Effect } from "effect"
import { createWriteStream } from "node:fs"
import { mkdtemp, rm } from "node:fs/promises"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { pipeline } from "node:stream/promises"
import { StoreError } from "../StoreError.ts"
import { AttachmentStore } from "./AttachmentStore.ts"
import { MediaStore } from "./MediaStore.ts"

/** Pictures in one step, and steps in one sweep. The next sweep does the rest. */
const perStep = 100
const stepsMax = 100

const onDisk = <A>(run: () => Promise<A>): Effect.Effect<A, StoreError> =>
  Effect.tryPromise({ try: run, catch: (cause) => new StoreError({ operation: "MediaSweep.copy", cause }) })

/** Goes through a file, since a clip may be large. If the object is missing, an earlier sweep has copied it. */
const copyObject = (objects: MediaStore["Service"], from: string, to: string): Effect.Effect<void, StoreError> =>
  Effect.acquireUseRelease(
    onDisk(() => mkdtemp(join(tmpdir(), "rookery-copy-"))),
    Effect.fnUntraced(function*(folder) {
      const found = yield* objects.get(from)
      if (found === undefined) return
      const path = join(folder, "object")
      yield* onDisk(() => pipeline(found.bytes, createWriteStream(path)))
      yield* objects.putFile(to, path)
    }),
    (folder) => onDisk(() => rm(folder, { force: true, recursive: true }))
  )

type Sweep = Effect.Effect<number, StoreError, AttachmentStore | MediaStore>

/** Deletes the pictures that expired at least this long ago, and returns how many. Reported ones are copied first. */
export const sweepMediaAfter = (minutes: number): Sweep => Effect.gen(function*() {
  const attachments = yield* AttachmentStore
  const objects = yield* MediaStore
  let deleted = 0
  for (let step = 0; step < stepsMax; step++) {
    const expired = yield* attachments.markExpired(perStep, minutes)
    for (const { copy, key } of expired.flatMap(({ copies = [] }) => copies)) yield* copyObject(objects, key, copy)
    yield* objects.remove(expired.flatMap((one) => one.objects))
    yield* attachments.deleteExpired(expired.map((one) => one.id))
    deleted += expired.length
    if (expired.length < perStep) break
  }
  return deleted
})

/** Deletes all expired pictures now. */
export const sweepMedia: Sweep = sweepMediaAfter(0)
