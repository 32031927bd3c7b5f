/** Records until when the pictures of a deleted open post need no signed URL, so that apps can redraft the post. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

export default Effect.flatMap(
  SqlClient.SqlClient,
  (sql) => Effect.asVoid(sql`ALTER TABLE media ADD COLUMN open_until timestamptz`)
)
