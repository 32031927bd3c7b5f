/** Deletes pictures that nothing refers to any more, and measures new ones. Every runner does it; it is safe to repeat. */
import { graceMinutes } from "@rookery/domain/moderation/Reports"
import * as Jobs from "@rookery/observe/Jobs"
import * as MediaSizes from "@rookery/store/media/MediaSizes"
import { sweepMediaAfter } from "@rookery/store/media/MediaSweep"
import { Effect, Layer } from "effect"

const INTERVAL_MS = 300_000
const FAILURE = "Deleting unused pictures failed; trying again later"
const LIMIT = "4 minutes"

export const layer = Layer.effectDiscard(Jobs.start(
  { name: "media-housekeeping", everyMillis: INTERVAL_MS, hasJitter: true, failure: FAILURE },
  // A report may follow the deletion of a post, or still be on its way from another datacenter.
  Effect.timeout(Effect.andThen(sweepMediaAfter(graceMinutes + 1), MediaSizes.measureSome), LIMIT)
))
