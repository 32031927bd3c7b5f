/** Keeps who a batch has rejected, since their accounts are deleted, and which text of an announcement was dismissed. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

const statements = [
  `CREATE TABLE rejected_applicants (
    batch bigint NOT NULL,
    account bigint NOT NULL,
    username text NOT NULL,
    email text,
    reason text NOT NULL,
    PRIMARY KEY (batch, account)
  )`,
  "SELECT replicate_table('rejected_applicants')",
  "ALTER TABLE announcement_dismissals ADD COLUMN text_hash text",
  "UPDATE announcement_dismissals SET text_hash = md5(a.text) FROM announcements a WHERE a.id = announcement"
]

export default Effect.flatMap(
  SqlClient.SqlClient,
  (sql) => Effect.forEach(statements, (text) => sql.unsafe(text), { discard: true })
)
