/**
 * Mails about unread notifications, and digests. They have a queue of their own: earlier versions claim every row of
 * `mails` and drop the kinds that they do not know, and mails about passwords must not wait behind digests.
 */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

const account = "account bigint PRIMARY KEY REFERENCES accounts ON DELETE CASCADE"

const statements = [
  // Null stands for the server's default.
  `CREATE TABLE mail_choices (
    ${account}, mentions boolean, messages boolean, follow_requests boolean, digest text, language text
  )`,
  `CREATE TABLE mail_progress (
    ${account},
    due_at timestamptz,
    attempts smallint NOT NULL DEFAULT 0,
    notified_up_to bigint NOT NULL DEFAULT 0,
    notified_at timestamptz,
    digest_at timestamptz,
    refused_address text
  ) WITH (fillfactor = 80)`,
  "CREATE INDEX mail_progress_due ON mail_progress (due_at) WHERE due_at IS NOT NULL",
  `CREATE TABLE mail_search (
    single boolean PRIMARY KEY DEFAULT true CHECK (single), after bigint NOT NULL DEFAULT 0, due_at timestamptz NOT NULL
  )`
]

export default Effect.flatMap(
  SqlClient.SqlClient,
  (sql) => Effect.forEach(statements, (statement) => sql.unsafe(statement), { discard: true })
)
