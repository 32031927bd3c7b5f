/**
 * What people need to look after their own accounts: one-time links, mails that wait to be sent, deletions, and the
 * last use of log-ins.
 */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

/** `login` is the username or e-mail address as the person typed it. Nobody has looked yet whether it exists. */
const mails = `
CREATE TABLE mails (
  id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
  kind text NOT NULL,
  login text NOT NULL,
  language text NOT NULL,
  created_at timestamptz NOT NULL DEFAULT now(),
  attempt_at timestamptz NOT NULL DEFAULT now()
)`

const statements = [
  `CREATE TABLE account_keys (
    key_hash text PRIMARY KEY,
    account bigint NOT NULL REFERENCES accounts ON DELETE CASCADE,
    purpose text NOT NULL,
    expires_at timestamptz NOT NULL
  )`,
  "CREATE INDEX account_keys_account ON account_keys (account)",
  "CREATE INDEX account_keys_expiry ON account_keys (expires_at)",
  mails,
  "CREATE INDEX mails_due ON mails (attempt_at)",
  // `tried_at` puts an account whose deletion failed behind the others.
  `CREATE TABLE account_removals (
    account bigint PRIMARY KEY REFERENCES accounts ON DELETE CASCADE,
    tried_at timestamptz NOT NULL DEFAULT now()
  )`,
  "ALTER TABLE oauth_tokens ADD COLUMN device text, ADD COLUMN used_at timestamptz"
]

export default Effect.flatMap(
  SqlClient.SqlClient,
  (sql) => Effect.forEach(statements, (text) => sql.unsafe(text), { discard: true })
)
