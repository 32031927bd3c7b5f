/** The backups that this server has made by itself, and how the last attempt ended. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

const statements = [
  "CREATE TABLE scheduled_backups (name text PRIMARY KEY, is_stored boolean NOT NULL DEFAULT false)",
  `CREATE TABLE backup_schedule (
    single boolean PRIMARY KEY DEFAULT true CHECK (single),
    began_at timestamptz,
    setup text,
    failure text,
    failed_at timestamptz
  )`
]

export default Effect.flatMap(
  SqlClient.SqlClient,
  (sql) => Effect.forEach(statements, (text) => sql.unsafe(text), { discard: true })
)
