/** The queue of new members who will follow their inviter, and the time of the last backup. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

const statements = [
  `CREATE TABLE inviter_follows (
    account bigint PRIMARY KEY REFERENCES accounts ON DELETE CASCADE,
    inviter bigint NOT NULL,
    due_at timestamptz NOT NULL DEFAULT now()
  )`,
  "CREATE TABLE last_backup (single boolean PRIMARY KEY DEFAULT true CHECK (single), written_at timestamptz NOT NULL)"
]

export default Effect.flatMap(
  SqlClient.SqlClient,
  (sql) => Effect.forEach(statements, (text) => sql.unsafe(text), { discard: true })
)
