/** Tells a database the topology. The first call adds triggers, while the earlier processes may still serve. */
import * as MigrationLocks from "@rookery/store/db/MigrationLocks"
import { operation, type Stored, texts } from "@rookery/store/db/Statement"
import { Effect } from "effect"
import { type SqlClient, SqlError } from "effect/sql"
import type { Datacenters } from "../Datacenters.ts"
import * as MachineNumbers from "../postgres/MachineNumbers.ts"
import * as Switch from "../split/Switch.ts"

/** The tables to which `gossip_start` adds triggers. */
const replicated = [
  "accounts",
  "authors",
  "blocks",
  "follow_requests",
  "follows",
  "likes",
  "post_counts",
  "posts",
  "readers"
]

/** A failed attempt keeps the other processes out for so long, so that their attempts leave time for writes. */
const restMillis = 2_000

/** Writes queue behind `CREATE TRIGGER`, so its locks are taken first, with the short waits of a migration. */
const attempt = Effect.fnUntraced(function*(sql: SqlClient.SqlClient, datacenters: Datacenters) {
  // Serializes processes that start together. A lock timeout is retried, unlike the timeout of the operation.
  yield* sql`SET LOCAL lock_timeout = '3s'`
  yield* sql`LOCK TABLE gossip_datacenters IN SHARE ROW EXCLUSIVE MODE`
  if ((yield* sql`SELECT FROM pg_trigger WHERE tgname = 'gossip_posted'`).length === 0) {
    yield* Effect.catchTag(
      MigrationLocks.lockTables(sql, { mode: "SHARE ROW EXCLUSIVE", only: replicated }),
      "MigrationError",
      ({ cause }) =>
        Effect.delay(
          Effect.fail(new SqlError.SqlError({ reason: new SqlError.LockTimeoutError({ cause }) })),
          restMillis
        )
    )
  }
  const problem = yield* Switch.problemOf(sql, datacenters)
  if (problem !== undefined) {
    return yield* new SqlError.SqlError({ reason: new SqlError.UnknownError({ cause: problem, message: problem }) })
  }
  const enable = sql`SELECT gossip_enable(${texts(datacenters.names)}, ${MachineNumbers.argumentsOf(sql, datacenters)})`
  yield* Switch.enableWithSplits(sql, datacenters, enable)
})

export const enableOn = (sql: SqlClient.SqlClient, datacenters: Datacenters): Stored<void> =>
  MigrationLocks.retried(operation("GossipStore.enable", sql.withTransaction(attempt(sql, datacenters))))
