/** The statistics of a real server, for tests and benches that load their rows at once. */
import * as ParentStatistics from "@rookery/store/db/ParentStatistics"
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"

/** The default of `autovacuum_analyze_threshold`. */
const rowsMin = 50

type Command = "ANALYZE" | "VACUUM (ANALYZE)"

/** Vacuums and analyzes what autovacuum would: no partitioned parent, and no table with few rows. */
export const run = Effect.fnUntraced(function*(sql: SqlClient.SqlClient, command: Command = "VACUUM (ANALYZE)") {
  const tables = yield* sql<{ name: string }>`
    SELECT oid::regclass::text AS name FROM pg_class
    WHERE relkind = 'r' AND relnamespace = current_schema()::regnamespace AND pg_relation_size(oid) > 0`
  for (const { name } of tables) {
    const beyond = yield* sql.unsafe(`SELECT FROM ${name} OFFSET ${rowsMin} LIMIT 1`).unprepared
    if (beyond.length > 0) yield* sql.unsafe(`${command} ${name}`).unprepared
  }
})

/** Also analyzes what housekeeping would. */
export const withHousekeeping = (sql: SqlClient.SqlClient, command?: Command) =>
  Effect.andThen(run(sql, command), ParentStatistics.refresh(sql))
