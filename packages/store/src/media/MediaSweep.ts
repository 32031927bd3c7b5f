/**
 * Deletes pictures that no post or profile shows. It deletes a row after its objects, so the next sweep continues
 * interrupted work. Several processes may sweep at once.
 */
import { Effect } from "effect"
import type { StoreError } from "../StoreError.ts"
import { AttachmentStore } from "./AttachmentStore.ts"
import { MediaStore } from "./MediaStore.ts"

/** Pictures in one step, and steps in one sweep. The next sweep does the rest. */
const perStep = 100
const stepsMax = 100

/** Returns how many pictures were deleted. Run it every few minutes. */
export const sweepMedia: Effect.Effect<number, StoreError, AttachmentStore | MediaStore> = Effect.gen(function*() {
  const attachments = yield* AttachmentStore
  const objects = yield* MediaStore
  let deleted = 0
  for (let step = 0; step < stepsMax; step++) {
    const expired = yield* attachments.markExpired(perStep)
    yield* objects.remove(expired.flatMap((one) => one.objects))
    yield* attachments.deleteExpired(expired.map((one) => one.id))
    deleted += expired.length
    if (expired.length < perStep) break
  }
  return deleted
})
