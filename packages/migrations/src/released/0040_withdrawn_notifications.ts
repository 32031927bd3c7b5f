/**
 * Keeps notifications whose cause was taken back, so that repeating the action does not notify again. They are also
 * `dismissed`, which hides them from older processes during an upgrade.
 */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

export default Effect.flatMap(
  SqlClient.SqlClient,
  (sql) => sql`ALTER TABLE notifications ADD COLUMN withdrawn boolean NOT NULL DEFAULT false`
)
