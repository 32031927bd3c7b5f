/** Records on which days people use the server. */
import { Effect } from "effect"
import type { SqlClient, SqlError } from "effect/sql"

const monthsKept = 36

/** SQL that marks today for the accounts of a subquery. Sorted, since other fronts may mark the same ones. */
export const markActive = (accounts: string): string => `
  INSERT INTO active_days AS d
  SELECT id, date_trunc('month', today), 1 << (extract(day FROM today)::int - 1)
  FROM accounts, timezone('UTC', now()) today WHERE id = ANY(ARRAY(${accounts})) ORDER BY id
  ON CONFLICT (account, month) DO UPDATE SET days = d.days | excluded.days WHERE d.days & excluded.days = 0`

/** Returns how many rows it deleted. */
export const sweepActiveDays = (sql: SqlClient.SqlClient, limit: number): Effect.Effect<number, SqlError.SqlError> =>
  Effect.map(
    sql`
      DELETE FROM active_days WHERE ctid = ANY(ARRAY(
        SELECT ctid FROM active_days WHERE month < current_date - ${monthsKept}::int * interval '1 month'
        LIMIT ${limit} FOR UPDATE SKIP LOCKED
      )) RETURNING 1`,
    (rows) => rows.length
  )
