/**
 * Pauses deletion by age after the clock has jumped forward. The server cannot tell a wrong clock from a long time
 * without power. But once it has run for as long as something is kept, all that was there before the jump is old enough
 * by any clock. So each deletion resumes by itself, and the owner can end the pause earlier.
 */
import { Effect } from "effect"
import type { SqlClient, Statement } from "effect/sql"
import { nowMillis } from "../db/Moments.ts"
import type { Sql } from "../db/Statement.ts"

export const dayMillis = 86_400_000

/** A longer gap between two looks at the clock is a jump. */
export const jumpMillis = 7 * dayMillis

/** The pause of all that is kept for longer, so that a server which nobody looks after still deletes. */
export const pauseMillisMax = 30 * dayMillis

/**
 * Condition: what is kept for `keptMillis` may be deleted now. It also sees a jump that nobody has recorded yet, and
 * one of this process's own clock.
 */
export const allowsSql = (sql: SqlClient.SqlClient, keptMillis = pauseMillisMax): Statement.Fragment => sql`
  NOT EXISTS (
    SELECT FROM clock_state, (SELECT ${sql.literal(nowMillis)} AS now) clock
    WHERE greatest(now, ${BigInt(Date.now())}) > seen_at + ${BigInt(jumpMillis)}
      OR now < jumped_to + ${BigInt(Math.ceil(Math.min(keptMillis, pauseMillisMax)))})`

export const allows = (sql: SqlClient.SqlClient, keptMillis?: number): Sql<boolean> =>
  Effect.map(sql`SELECT WHERE ${allowsSql(sql, keptMillis)}`, (rows) => rows.length > 0)
