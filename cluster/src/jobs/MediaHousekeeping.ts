/** Deletes pictures that nothing refers to any more. Every runner does it; it is safe to repeat. */
import { graceMinutes } from "@rookery/domain/reports/Reports"
import { sweepMediaAfter } from "@rookery/store/media/MediaSweep"
import { Effect, Layer, Schedule } from "effect"

const INTERVAL = "5 minutes"
const LIMIT = "4 minutes"

export const layer = Layer.effectDiscard(
  // A report may follow the deletion of a post, or still be on its way from another datacenter.
  sweepMediaAfter(graceMinutes + 1).pipe(
    Effect.timeout(LIMIT),
    Effect.catchCause((cause) => Effect.logWarning("Deleting unused pictures failed; trying again later", cause)),
    // Jitter, so that runners that start together take turns.
    Effect.repeat(Schedule.jittered(Schedule.spaced(INTERVAL))),
    Effect.forkScoped
  )
)
