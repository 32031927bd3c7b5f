/** Deletes expired rows regularly. Every runner does it; it is safe to repeat. */
import type { Configuration } from "@rookery/config/Load"
import { sweep } from "@rookery/store/db/Sweep"
import { Effect, Layer, Schedule } from "effect"
import type { SqlClient } from "effect/sql"

const INTERVAL = "5 minutes"
const LIMIT = "4 minutes"

export const layer = ({ notificationDays }: Configuration): Layer.Layer<never, never, SqlClient.SqlClient> =>
  Layer.effectDiscard(
    sweep({ notificationDays }).pipe(
      Effect.timeout(LIMIT),
      Effect.catchCause((cause) => Effect.logWarning("Housekeeping failed; trying again later", cause)),
      // Jitter, so that runners that start together take turns.
      Effect.repeat(Schedule.jittered(Schedule.spaced(INTERVAL))),
      Effect.forkScoped
    )
  )
