/** The ids of remote posts whose rows have expired, one row for each step of the expiry. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

export default Effect.flatMap(
  SqlClient.SqlClient,
  (sql) => Effect.asVoid(sql.unsafe("CREATE TABLE expired_posts (highest bigint PRIMARY KEY, ids bigint[] NOT NULL)"))
)
