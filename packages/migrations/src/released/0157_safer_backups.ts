/** Which backups are not nightly ones, which machine makes them, and what the overview may say of them. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

const statements = [
  "ALTER TABLE scheduled_backups ADD COLUMN is_extra boolean NOT NULL DEFAULT false",
  "ALTER TABLE backup_schedule ADD COLUMN machine text[], ADD COLUMN local_at timestamptz",
  "ALTER TABLE last_backup ADD COLUMN name text"
]

export default Effect.flatMap(
  SqlClient.SqlClient,
  (sql) => Effect.forEach(statements, (text) => sql.unsafe(text), { discard: true })
)
