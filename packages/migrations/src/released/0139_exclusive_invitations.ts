/** Records which personal invitations are for their person alone. Those of 0.6 admit whoever has the link. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

// It may be null, since rows from datacenters of 0.6 lack it.
export default Effect.flatMap(
  SqlClient.SqlClient,
  (sql) => Effect.asVoid(sql`ALTER TABLE personal_invitations ADD COLUMN is_exclusive boolean`)
)
