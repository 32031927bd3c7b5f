/** Marks the invitations that are the join link of a group. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

export default Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  yield* sql`ALTER TABLE invitations ADD COLUMN group_id bigint`
  yield* sql`CREATE INDEX invitations_of_group ON invitations (group_id) WHERE group_id IS NOT NULL AND NOT revoked`
})
