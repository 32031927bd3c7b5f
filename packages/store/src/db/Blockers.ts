/** Names the sessions that are in the way, for an operator who may have to end them. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import type { Sql } from "./Statement.ts"

/** Describes the oldest of the sessions that the query `pids` selects; empty if there are none. Statements may have private text, and are left out. */
export const describe = (sql: SqlClient.SqlClient, pids: string): Sql<string> =>
  Effect.map(
    Effect.andThen(
      sql`SELECT FROM pg_stat_clear_snapshot()`,
      sql.unsafe<{ session: string }>(`
        SELECT format('%s (%s)', coalesce(nullif(application_name, ''), backend_type, 'a session'), concat_ws(', ',
          'process ' || pid, state, 'for ' || round(date_part('epoch', clock_timestamp() - xact_start)) || ' s')) AS session
        FROM pg_stat_activity WHERE datname = current_database() AND pid <> pg_backend_pid() AND pid IN (${pids})
        ORDER BY xact_start LIMIT 3`)
    ),
    (rows) => rows.map(({ session }) => session).join(", ")
  )

/** The timeout for locks behind which no request waits. Autovacuum only yields after a second. */
export const patientMillis = 1_500

/** Condition on `pg_locks`. */
export const isAdvisory = (key: bigint): string =>
  `locktype = 'advisory' AND (classid::bigint << 32) + objid::bigint = ${key}`

/** `lock` is a condition on `pg_locks`. */
export const holdersOf = (sql: SqlClient.SqlClient, lock: string): Sql<string> =>
  Effect.map(
    describe(sql, `SELECT pid FROM pg_locks WHERE granted AND ${lock}`),
    (holders) => holders || "short transactions"
  )

const blockingThisProgram = `
  SELECT unnest(pg_blocking_pids(pid)) FROM pg_stat_activity
  WHERE application_name = current_setting('application_name') AND wait_event_type = 'Lock'`

/** Logs whose locks `start` waits for: after 3 s, and then twice a minute. It needs a second connection. */
export const logDuring = <A, E, R>(start: Effect.Effect<A, E, R>): Effect.Effect<A, E, R | SqlClient.SqlClient> => {
  const log = SqlClient.SqlClient.use((sql) => describe(sql, blockingThisProgram)).pipe(
    Effect.flatMap((blockers) =>
      blockers === ""
        ? Effect.void
        : Effect.andThen(Effect.logWarning(`the start waits for ${blockers}`), Effect.sleep("27 seconds"))
    ),
    // `start` reports a server that does not answer.
    Effect.catch((error) => Effect.logDebug("the blocking sessions could not be read", error))
  )
  return Effect.raceFirst(start, Effect.forever(Effect.delay(log, "3 seconds")))
}
