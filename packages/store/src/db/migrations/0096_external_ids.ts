/**
 * Request keys that start with `x:` hold an app's own id for a post, and never expire. They leave the index by which
 * the sweep finds old keys, and get one by which an import finds a post without knowing its author.
 */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

const statements = [
  "DROP INDEX write_keys_age",
  "CREATE INDEX write_keys_age ON write_keys (post_id) WHERE key NOT LIKE 'x:%'",
  "CREATE INDEX write_keys_external ON write_keys (key) WHERE key LIKE 'x:%'"
]

export default Effect.flatMap(
  SqlClient.SqlClient,
  (sql) => Effect.forEach(statements, (statement) => sql.unsafe(statement), { discard: true })
)
