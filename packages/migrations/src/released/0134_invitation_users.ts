/** Records that an existing account with another address has used a personal invitation. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

// It may be null, since rows from datacenters of 0.6 lack it.
export default Effect.flatMap(
  SqlClient.SqlClient,
  (sql) => Effect.asVoid(sql`ALTER TABLE personal_invitations ADD COLUMN used_by_other boolean`)
)
