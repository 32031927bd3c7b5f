/** Tells a held message that its recipient has discarded from one whose notification was only cleared. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

const statements = [
  "ALTER TABLE notifications ADD COLUMN discarded boolean NOT NULL DEFAULT false"
]

export default Effect.flatMap(
  SqlClient.SqlClient,
  (sql) => Effect.forEach(statements, (text) => sql.unsafe(text), { discard: true })
)
