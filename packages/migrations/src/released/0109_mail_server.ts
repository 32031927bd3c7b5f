/** The mail server that the owner has set up, and the time before which a new member gets no digest. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

const statements = [
  // `username` and `password` are empty if it wants no login.
  `CREATE TABLE mail_server (
    single boolean PRIMARY KEY DEFAULT true CHECK (single),
    host text NOT NULL,
    port integer NOT NULL,
    username text NOT NULL,
    password text NOT NULL,
    sender text NOT NULL
  )`,
  "SELECT replicate_table('mail_server')",
  `CREATE FUNCTION begin_digests() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO mail_progress (account, digest_at) SELECT id, now() FROM accounts WHERE id = NEW.account
  ON CONFLICT (account) DO UPDATE SET digest_at = excluded.digest_at;
  RETURN NULL;
END $$`,
  `CREATE TRIGGER begin_digests AFTER UPDATE ON sign_ups FOR EACH ROW WHEN (OLD.pending AND NOT NEW.pending)
   EXECUTE FUNCTION begin_digests()`
]

export default Effect.flatMap(
  SqlClient.SqlClient,
  (sql) => Effect.forEach(statements, (statement) => sql.unsafe(statement), { discard: true })
)
