/** Keeps imported rows from being announced to webhooks. It needs no table, so it works with every schema. */
import { Effect } from "effect"
import type { SqlClient, SqlError } from "effect/sql"

/** Runs writes in a transaction whose new accounts, posts, follows and likes cause no events. */
export const withoutWebhooks = <A, E, R>(
  sql: SqlClient.SqlClient,
  writes: Effect.Effect<A, E, R>
): Effect.Effect<A, E | SqlError.SqlError, R> =>
  sql.withTransaction(Effect.andThen(sql`SELECT set_config('rookery.importing', 'on', true)`, writes))
