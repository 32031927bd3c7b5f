/**
 * Indexes for deleting an account: its deleted posts, and ended follows of it. Without them, the deletion reads both
 * tables completely.
 */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

export default Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  yield* sql`CREATE INDEX posts_gone_of_author ON posts (author, id) WHERE deleted_at IS NOT NULL`
  yield* sql`CREATE INDEX follows_ended_of_followee ON follows (followee) WHERE NOT active`
})
