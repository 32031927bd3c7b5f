/** Second factors, passkeys and single sign-on. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

/**
 * What `secret` and `counter` hold depends on the kind (logIn/LoginMethods.ts). `handle` finds the account without a
 * username. `failures` counts wrong codes since the last right one.
 */
const methods = [
  `CREATE TABLE login_methods (
    id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    account bigint NOT NULL REFERENCES accounts ON DELETE CASCADE,
    kind text NOT NULL,
    secret text NOT NULL,
    name text NOT NULL DEFAULT '',
    public_key text,
    handle text UNIQUE,
    counter bigint NOT NULL DEFAULT 0,
    failures integer NOT NULL DEFAULT 0,
    blocked_until timestamptz,
    created_at timestamptz NOT NULL DEFAULT now(),
    used_at timestamptz,
    UNIQUE (account, kind, secret)
  )`,
  "CREATE UNIQUE INDEX login_methods_single ON login_methods (account, kind) WHERE kind IN ('totp', 'sso')"
]

/** `data` is JSON. It is text, since `jsonb` refuses some characters that a provider may send. */
const pending = [
  `CREATE TABLE pending_logins (
    key_hash text PRIMARY KEY,
    step text NOT NULL,
    holder_hash text NOT NULL,
    account bigint REFERENCES accounts ON DELETE CASCADE,
    data text NOT NULL,
    expires_at timestamptz NOT NULL
  )`,
  "CREATE INDEX pending_logins_account ON pending_logins (account)",
  "CREATE INDEX pending_logins_expiry ON pending_logins (expires_at)"
]

const factors = [
  `CREATE FUNCTION has_second_factor(who bigint) RETURNS boolean LANGUAGE sql STABLE AS $$
   SELECT EXISTS (SELECT FROM login_methods WHERE account = who AND kind IN ('totp', 'passkey')) $$`,
  `CREATE FUNCTION needs_second_factor(who bigint) RETURNS boolean LANGUAGE sql STABLE AS $$
   SELECT EXISTS (SELECT FROM server_options WHERE name = 'staff_second_factor' AND value = 'true')
     AND EXISTS (SELECT FROM accounts WHERE id = who AND (admin OR role IS NOT NULL)) $$`
]

const provider = [
  `CREATE TABLE sso_provider (
    single boolean PRIMARY KEY DEFAULT true CHECK (single),
    name text NOT NULL,
    issuer text NOT NULL,
    client_id text NOT NULL,
    client_secret text NOT NULL,
    admits_everybody boolean NOT NULL
  )`,
  "SELECT replicate_table('sso_provider')"
]

export default Effect.flatMap(
  SqlClient.SqlClient,
  (sql) =>
    Effect.forEach([...methods, ...pending, ...factors, ...provider], (text) => sql.unsafe(text), { discard: true })
)
