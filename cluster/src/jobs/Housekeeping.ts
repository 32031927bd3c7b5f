/** Deletes expired rows regularly. Every runner does it; it is safe to repeat. */
import type { Configuration } from "@rookery/config/Load"
import * as Jobs from "@rookery/observe/Jobs"
import * as IndependentSteps from "@rookery/store/db/IndependentSteps"
import { sweep } from "@rookery/store/db/Sweep"
import * as PostErasure from "@rookery/store/erasure/PostErasure"
import { Clock, Effect, Layer } from "effect"
import { SqlClient } from "effect/sql"
import * as Scratch from "../backup/restore/Scratch.ts"
import * as Upkeep from "../backup/scheduled/Upkeep.ts"
import * as SavedRows from "../upgrade/SavedRows.ts"

const INTERVAL_MS = 300_000
const FAILURE = "Housekeeping failed; trying again later"
const LIMIT = "4 minutes"

const warnOfBacklog = Effect.gen(function*() {
  const at = yield* PostErasure.backlogStart(yield* SqlClient.SqlClient)
  if (at === undefined) return
  yield* Effect.logWarning(
    `From ${
      at.toISOString().slice(0, 10)
    } on, the content of posts that were deleted before the upgrade will be erased ` +
      "for good. To keep it, make a backup or raise DELETED_CONTENT_HOURS"
  )
}).pipe(Effect.catch((error) => Effect.logWarning("the date of the first erasure could not be read", error)))

export const layer = (
  configuration: Configuration,
  dropCopies?: PostErasure.Options["dropCopies"]
): Layer.Layer<never, never, SqlClient.SqlClient> =>
  Layer.effectDiscard(Effect.andThen(
    warnOfBacklog,
    Jobs.start(
      { name: "housekeeping", everyMillis: INTERVAL_MS, hasJitter: true, failure: FAILURE },
      Effect.gen(function*() {
        const { dataDir, deletedContentHours, notificationDays } = configuration
        const { attempt, finish } = IndependentSteps.make<unknown>()
        yield* attempt(SavedRows.expireUnlessPaused(dataDir))
        yield* attempt(Upkeep.expireLocal(configuration, yield* Clock.currentTimeMillis))
        yield* attempt(Scratch.removeAbandoned(dataDir))
        yield* attempt(Effect.timeout(sweep({ deletedContentHours, dropCopies, notificationDays }), LIMIT))
        yield* finish
      })
    )
  ))
