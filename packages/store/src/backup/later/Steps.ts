/** Shared by the steps that apply later changes to a restored database. */
import { Effect } from "effect"
import type { SqlClient, Statement } from "effect/sql"
import type { Sql } from "../../db/Statement.ts"
import type { AuditInfo } from "../../moderation/ModerationLog.ts"

/** By this reason, the trigger `notify_of_log_entry` knows that people were told the first time. */
export const audit: AuditInfo = { by: null, reason: "kept by a restore" }

const rowsPerPage = 500

/** Runs a statement that has `RETURNING`, and returns the number of its rows. */
export const count = (sql: SqlClient.SqlClient, statement: Statement.Fragment): Sql<number> =>
  Effect.map(
    sql<{ count: number }>`WITH changed AS (${statement}) SELECT count(*)::int AS count FROM changed`,
    ([row]) => row!.count
  )

/**
 * Passes the rows of a query to `apply`, a page at a time, and returns how many. `apply` declares their type, and may
 * change the tables of the query.
 */
export const forEachPage = Effect.fnUntraced(function*(
  sql: SqlClient.SqlClient,
  query: Statement.Fragment,
  apply: (rows: ReadonlyArray<never>) => Sql<unknown>
) {
  yield* sql`DECLARE later_changes NO SCROLL CURSOR FOR ${query}`.unprepared
  let total = 0
  while (true) {
    const rows = yield* sql.unsafe<never>(`FETCH ${rowsPerPage} FROM later_changes`).unprepared
    if (rows.length === 0) break
    yield* apply(rows)
    total += rows.length
  }
  yield* sql.unsafe("CLOSE later_changes").unprepared
  return total
})

/** SQL condition for the row `t`: the copy of its table has no row with the same values in these columns. */
export const isGone = (table: string, ...key: ReadonlyArray<string>): string =>
  `NOT EXISTS (SELECT FROM newer_${table} n WHERE ${key.map((column) => `n.${column} = t.${column}`).join(" AND ")})`

/** Deletes the restored rows that the newer database lacks. Returns how many. */
export const deleteGone = (sql: SqlClient.SqlClient, table: string, ...key: ReadonlyArray<string>): Sql<number> =>
  count(sql, sql`DELETE FROM ${sql(table)} t WHERE ${sql.literal(isGone(table, ...key))} RETURNING 1`)
