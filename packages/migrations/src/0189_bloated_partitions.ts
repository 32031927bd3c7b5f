/** The archive's job rewrites the months of posts that a split has emptied. Only a split fills the queue. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

const statements = [
  "CREATE TABLE bloated_partitions (name text PRIMARY KEY)",
  // A month that is archived already has a second row while it is rewritten.
  "ALTER TABLE past_parts ADD COLUMN is_rewrite boolean NOT NULL DEFAULT false, DROP CONSTRAINT past_parts_name_key"
]

export default Effect.flatMap(
  SqlClient.SqlClient,
  (sql) => Effect.forEach(statements, (text) => sql.unsafe(text), { discard: true })
)
