/** Number of attempts to get the locks. */
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"

const tries = 10

/**
 * Locks the tables of posts and their counters, for a migration that changes several of them. This can deadlock with a
 * writer, and Postgres then aborts one of the two. So we try again, and a savepoint releases the locks before each
 * attempt.
 */
export const lockWriters = (sql: SqlClient.SqlClient) =>
  Effect.retry(sql.withTransaction(sql`LOCK TABLE posts, reposts, post_counts IN SHARE MODE`), { times: tries })
