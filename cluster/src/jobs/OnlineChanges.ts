/** Builds the indexes and fills the tables that an upgrade has left. Every runner tries, but only one works at a time. */
import * as Jobs from "@rookery/observe/Jobs"
import * as Metrics from "@rookery/observe/Metrics"
import * as OnlineChanges from "@rookery/store/db/online/OnlineChanges"
import { Effect, Layer, Schedule } from "effect"
import { SqlClient } from "effect/sql"

const INTERVAL_MS = 3_600_000
/** The pause while another session is in the way. */
const HELD_UP_MS = 5_000
const LOG_INTERVAL_MS = 30_000
const FAILURE = "Building an index or filling a table failed; trying again later"

const round = Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  const next = Effect.map(OnlineChanges.pending(sql), (pending) => {
    Metrics.schemaChangesPending.value = pending.length
    // An index that is built may wait a whole roll for the drop of the index that it replaces.
    return pending.find(({ share }) => share < 1) ?? pending[0]
  })
  let change = yield* next
  if (change === undefined) return
  yield* OnlineChanges.report(sql).pipe(
    Effect.flatMap(Effect.forEach((line) => Effect.logInfo(line))),
    Effect.ignore({ log: "Warn" }),
    Effect.repeat(Schedule.spaced(LOG_INTERVAL_MS)),
    Effect.forkScoped
  )
  for (; change !== undefined; change = yield* next) {
    // An index takes as long as its table is large, and waits for a backup to end.
    const hasWorked = yield* Jobs.idle(change.step(sql))
    yield* Jobs.progress
    yield* Effect.sleep(hasWorked ? OnlineChanges.pauseMillis : HELD_UP_MS)
  }
  yield* Effect.logInfo("the schema is complete")
}).pipe(Effect.scoped)

export const layer: Layer.Layer<never, never, SqlClient.SqlClient> = Layer.effectDiscard(
  Jobs.start({ name: "schema-changes", everyMillis: INTERVAL_MS, retryMillis: 30_000, failure: FAILURE }, round)
)
