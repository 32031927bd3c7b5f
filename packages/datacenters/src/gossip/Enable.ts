/** Tells a database the topology. The first call adds triggers, while the earlier processes may still serve. */
import * as MigrationLocks from "@rookery/store/internal/db/MigrationLocks"
import { operation, type Stored, texts } from "@rookery/store/internal/db/Statement"
import { Effect } from "effect"
import { type SqlClient, SqlError } from "effect/sql"
import type { Datacenters } from "../Datacenters.ts"
import * as MachineNumbers from "../postgres/MachineNumbers.ts"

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

/** Writes queue behind `CREATE TRIGGER`, so its locks are taken first, with the short waits of a migration. */
const attempt = Effect.fnUntraced(function*(sql: SqlClient.SqlClient, datacenters: Datacenters) {
  // Serializes processes that start together.
  yield* sql`LOCK TABLE gossip_datacenters IN SHARE ROW EXCLUSIVE MODE`
  if ((yield* sql`SELECT FROM pg_trigger WHERE tgname = 'gossip_posted'`).length === 0) {
    yield* Effect.catchTag(
      MigrationLocks.lockTables(sql, { mode: "SHARE ROW EXCLUSIVE", only: replicated }),
      "MigrationError",
      ({ cause }) => Effect.fail(new SqlError.SqlError({ reason: new SqlError.LockTimeoutError({ cause }) }))
    )
  }
  yield* sql`SELECT gossip_enable(${texts(datacenters.names)}, ${MachineNumbers.argumentsOf(sql, datacenters)})`
})

export const enableOn = (sql: SqlClient.SqlClient, datacenters: Datacenters): Stored<void> =>
  MigrationLocks.retried(operation("GossipStore.enable", sql.withTransaction(attempt(sql, datacenters))))
