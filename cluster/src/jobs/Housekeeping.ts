/** Deletes expired rows regularly. Every runner does it; it is safe to repeat. */
import type { Configuration } from "@rookery/config/internal/Load"
import * as Jobs from "@rookery/observe/internal/Jobs"
import { sweep } from "@rookery/store/internal/db/Sweep"
import { Effect, Layer } from "effect"
import type { SqlClient } from "effect/sql"

const INTERVAL_MS = 300_000
const FAILURE = "Housekeeping failed; trying again later"
const LIMIT = "4 minutes"

export const layer = ({ notificationDays }: Configuration): Layer.Layer<never, never, SqlClient.SqlClient> =>
  Layer.effectDiscard(Jobs.start(
    { name: "housekeeping", everyMillis: INTERVAL_MS, hasJitter: true, failure: FAILURE },
    Effect.timeout(sweep({ notificationDays }), LIMIT)
  ))
