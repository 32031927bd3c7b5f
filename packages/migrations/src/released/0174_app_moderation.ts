/** Records which app has imposed a sanction, or acted as a moderator. The log has the name, since it outlives the app. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

const statements = [
  "ALTER TABLE sanctions ADD COLUMN app bigint",
  "ALTER TABLE moderation_log ADD COLUMN app_name text"
]

export default Effect.flatMap(
  SqlClient.SqlClient,
  (sql) => Effect.forEach(statements, (text) => sql.unsafe(text), { discard: true })
)
