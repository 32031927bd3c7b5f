/** Names the sessions that are in the way, for an operator who may have to end them. */
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"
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
