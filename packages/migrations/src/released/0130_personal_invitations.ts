/** Whom an invitation is for, if the staff has made it for one person. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

const statements = [
  `CREATE TABLE personal_invitations (
     invitation bigint PRIMARY KEY,
     email text NOT NULL,
     email_key text NOT NULL,
     name text NOT NULL,
     is_mailed boolean NOT NULL
   )`,
  "CREATE INDEX personal_invitations_email ON personal_invitations (email_key)",
  "SELECT replicate_table('personal_invitations')"
]

export default Effect.flatMap(
  SqlClient.SqlClient,
  (sql) => Effect.forEach(statements, (text) => sql.unsafe(text), { discard: true })
)
