/** Builds the indexes and fills the tables that an upgrade has left. Every runner tries, but only one works at a time. */
import * as Jobs from "@rookery/observe/internal/Jobs"
import * as Metrics from "@rookery/observe/internal/Metrics"
import * as OnlineChanges from "@rookery/store/internal/db/online/OnlineChanges"
import { Effect, Layer } from "effect"
import { SqlClient } from "effect/sql"

/** Between checks while nothing is pending, and while another session is in the way. */
const INTERVAL_MS = 3_600_000
const HELD_UP_MS = 5_000
const LOG_INTERVAL_MS = 30_000
const FAILURE = "Building an index or filling a table failed; trying again later"

export const layer: Layer.Layer<never, never, SqlClient.SqlClient> = Layer.effectDiscard(Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  let loggedAt: number | undefined
  const round = Effect.gen(function*() {
    const pending = yield* OnlineChanges.pending(sql)
    Metrics.schemaChangesPending.value = pending.length
    if (pending.length === 0) {
      if (loggedAt !== undefined) yield* Effect.logInfo("the schema is complete")
      loggedAt = undefined
      return
    }
    if (loggedAt === undefined || performance.now() - loggedAt > LOG_INTERVAL_MS) {
      loggedAt = performance.now()
      yield* Effect.logInfo(`building in the background: ${pending.map(OnlineChanges.describe).join(", ")}`)
    }
    // An index takes as long as its table is large, and waits for a backup to end.
    return Jobs.after((yield* Jobs.idle(pending[0]!.step(sql))) ? OnlineChanges.pauseMillis : HELD_UP_MS)
  })
  yield* Jobs.start({ name: "schema-changes", everyMillis: INTERVAL_MS, retryMillis: 30_000, failure: FAILURE }, round)
}))
