/** The row of `split_sweep`, which exists from the cut until this half has shed the other's data. */
import type { Sql } from "@rookery/store/db/Statement"
import { Effect, Schedule } from "effect"
import { SqlClient } from "effect/sql"

export interface SweepState {
  /** The number of the other half. */
  readonly other: number
  /** The name of the current step. */
  readonly step: string
  /** Where the step goes on. Null at its start. */
  readonly position: bigint | null
  /** Whether the current pass over a table's pages has changed a row. */
  readonly hasChanged: boolean
}

/** SQL for the number of the other half. Null if no sweep is under way. */
export const otherHalf = "(SELECT other FROM split_sweep)"

export const firstStep = "counters of posts"

/** The same, but null once the counters of posts are separated. */
export const otherHalfInCounters = `(SELECT other FROM split_sweep WHERE step = '${firstStep}')`

export const select = `SELECT other, step, position, has_changed AS "hasChanged" FROM split_sweep`

export const read = (sql: SqlClient.SqlClient): Sql<SweepState | undefined> =>
  Effect.map(sql.unsafe<SweepState>(select), ([row]) => row)

const pollMillis = 5_000

/** Waits while this half is sweeping the data of `datacenter`. Repair would fetch every record that the sweep derives. */
export const awaitEnd = (datacenter: number): Effect.Effect<unknown, never, SqlClient.SqlClient> =>
  Effect.flatMap(SqlClient.SqlClient, read).pipe(
    Effect.map((state) => state?.other !== datacenter),
    // The jobs report a database that is unavailable.
    Effect.orElseSucceed(() => false),
    Effect.repeat({ until: (hasEnded) => hasEnded, schedule: Schedule.spaced(pollMillis) })
  )

/**
 * Runs statements of the current transaction without triggers, so that they tell nobody and count nothing. Foreign keys
 * are off too. The connection then plans all its statements again.
 */
export const withoutTriggers = <A>(sql: SqlClient.SqlClient, statements: Sql<A>): Sql<A> =>
  sql`SET LOCAL session_replication_role = replica`.pipe(
    Effect.andThen(statements),
    Effect.tap(sql`SET LOCAL session_replication_role = origin`)
  )

/** Lifts the time limits of the current transaction. */
export const withoutTimeLimit = (sql: SqlClient.SqlClient): Sql<unknown> =>
  sql`SELECT set_config('transaction_timeout', '0', true), set_config('statement_timeout', '0', true)`
