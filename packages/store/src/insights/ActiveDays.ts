/** Records on which days people use the server. */
import { Effect } from "effect"
import type { SqlClient, SqlError } from "effect/sql"

const monthsKept = 36

/** The days with a login token, and those with an app's key or signed token. */
export type ActivityTable = "active_days" | "app_active_days"

/** SQL condition: today is marked for this account. */
export const isActiveToday = (account: string, table: ActivityTable): string => `EXISTS (
  SELECT FROM ${table} d, timezone('UTC', now()) today WHERE d.account = ${account}
    AND d.month = date_trunc('month', today)::date AND (d.days >> (extract(day FROM today)::int - 1)) & 1 = 1 OFFSET 0)`

/** SQL that marks today for the accounts of a subquery. Sorted, since other fronts may mark the same ones. */
export const markActive = (accounts: string, table: ActivityTable = "active_days"): string => `
  INSERT INTO ${table} AS d
  SELECT id, date_trunc('month', today), 1 << (extract(day FROM today)::int - 1)
  FROM accounts, timezone('UTC', now()) today WHERE id = ANY(ARRAY(${accounts})) ORDER BY id
  ON CONFLICT (account, month) DO UPDATE SET days = d.days | excluded.days WHERE d.days & excluded.days = 0`

/** Returns how many rows it deleted. */
export const sweepActiveDays = (
  sql: SqlClient.SqlClient,
  limit: number,
  table: ActivityTable = "active_days"
): Effect.Effect<number, SqlError.SqlError> =>
  Effect.map(
    sql`
      DELETE FROM ${sql.literal(table)} WHERE ctid = ANY(ARRAY(
        SELECT ctid FROM ${sql.literal(table)} WHERE month < current_date - ${monthsKept}::int * interval '1 month'
        LIMIT ${limit} FOR UPDATE SKIP LOCKED
      )) RETURNING 1`,
    (rows) => rows.length
  )
