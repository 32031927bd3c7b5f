/** Presence by choice, the reason why a scheduled post failed, and pauses between the attempts of waiting gossip. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

const statements = [
  // It begins empty, since `presence_hidden` cannot tell a member's choice from the old default.
  "CREATE TABLE presence_shown (account bigint PRIMARY KEY REFERENCES accounts ON DELETE CASCADE)",
  "ALTER TABLE scheduled_posts ADD COLUMN failure text",
  "ALTER TABLE gossip_waiting ADD COLUMN retry_at timestamptz"
]

export default Effect.flatMap(
  SqlClient.SqlClient,
  (sql) => Effect.forEach(statements, (text) => sql.unsafe(text), { discard: true })
)
