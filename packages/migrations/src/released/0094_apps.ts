/** Apps with accounts of their own, and their keys (docs/decisions/0211). */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { lockWriters } from "./lockWriters.ts"

const statements = [
  `CREATE TABLE apps (
    id bigint PRIMARY KEY DEFAULT global_id(),
    name text NOT NULL,
    datacenter smallint NOT NULL DEFAULT own_datacenter(),
    created_at timestamptz NOT NULL DEFAULT now()
  )`,
  // `verifier` is the SHA-256 of a server key, or the public half of a signing key.
  `CREATE TABLE app_keys (
    id text PRIMARY KEY,
    app bigint NOT NULL,
    kind text NOT NULL,
    verifier text NOT NULL,
    scopes text NOT NULL,
    requests_per_minute integer,
    expires_at timestamptz,
    created_at timestamptz NOT NULL DEFAULT now()
  )`,
  // Only the app's datacenter writes these rows, so the primary key decides between concurrent creations.
  `CREATE TABLE app_accounts (
    app bigint, id_hash text, external_id text, account bigint, PRIMARY KEY (app, id_hash)
  )`,
  "CREATE INDEX app_accounts_of_account ON app_accounts (account)",
  `CREATE FUNCTION external_id_hash(external_id text) RETURNS text LANGUAGE sql IMMUTABLE AS $$
   SELECT encode(substr(sha256(convert_to(external_id, 'UTF8')), 1, 18), 'base64') $$`,
  `CREATE FUNCTION app_account_erased() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  UPDATE app_accounts SET external_id = NULL, account = NULL WHERE account = OLD.id;
  RETURN NULL;
END $$`,
  `CREATE TRIGGER app_account_erased AFTER DELETE ON accounts FOR EACH ROW WHEN (NOT OLD.remote)
   EXECUTE FUNCTION app_account_erased()`,
  ...["apps", "app_keys", "app_accounts"].map((table) => `SELECT replicate_table('${table}')`)
]

export default Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  yield* lockWriters(sql)
  yield* Effect.forEach(statements, (text) => sql.unsafe(text), { discard: true })
})
