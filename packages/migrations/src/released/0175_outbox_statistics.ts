/**
 * Analyzes the outbox only as often as it is vacuumed: 5,000 rows are 10,000 changes. Each analysis makes every connection
 * plan the statements for posts and likes again, which takes up to 20 ms for each. By default, a busy server did so every minute.
 */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

export default Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  yield* sql`ALTER TABLE outbox SET (autovacuum_analyze_threshold = 10000)`
})
