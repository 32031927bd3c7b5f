/** Finds forgotten transactions and replication slots in Postgres. */
import * as Problems from "@rookery/domain/health/Problems"
import * as Holdbacks from "@rookery/store/health/Holdbacks"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import type { Check } from "./Check.ts"

/** A backup may read for hours, and a standby may be down for its maintenance. */
const defaults = { writerMillis: 300_000, readerMillis: 12 * 3_600_000, slotMillis: 3_600_000, slotBytes: 2 ** 32 }

export const find = Effect.fnUntraced(function*(limits: typeof defaults = defaults) {
  const sql = yield* SqlClient.SqlClient
  const open = yield* Holdbacks.transactions(sql, limits.writerMillis, limits.readerMillis)
  const blockers = yield* Holdbacks.hiddenPartitionBlockers(sql)
  const prepared = yield* Holdbacks.preparedTransactions(sql, limits.writerMillis)
  const slots = yield* Holdbacks.slots(sql, limits.slotMillis, limits.slotBytes)
  return [
    ...open.map(({ hasWritten, ...facts }) =>
      Problems.make(hasWritten ? "writer-open" : "reader-open", facts, facts.pid)
    ),
    ...blockers.map((facts) => Problems.make("partition-blocked", facts, `partition ${facts.pid}`)),
    ...prepared.map((facts) => Problems.make("transaction-prepared", facts, `prepared ${facts.name}`)),
    ...slots.map(({ isActive, ...facts }) =>
      Problems.make(isActive ? "slot-lags" : "slot-unused", facts, `slot ${facts.name}`)
    )
  ]
})

export const check: Check = {
  name: "transactions",
  title: "Transactions",
  fine: "none that Rookery's role can see is old, and no replication slot is stale",
  needs: "database",
  run: find()
}
