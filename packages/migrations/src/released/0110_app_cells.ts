/** Lets an app spread its accounts over the cells of its site (docs/decisions/0211). */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { lockWriters } from "./lockWriters.ts"

/** No secret has this hash and no address is allowed, so OAuth gives these clients no tokens. */
const addClients = (
  apps: string
): string => `INSERT INTO oauth_apps (client_id, secret_hash, name, redirect_uris, scopes)
    SELECT 'app:' || a.id, repeat('0', 64), a.name, '{}', '' FROM ${apps} a
    WHERE NOT EXISTS (SELECT FROM oauth_apps WHERE client_id = 'app:' || a.id)`

const statements = [
  // Not a column of `apps`: a change of that row would bring back an app that another datacenter has removed.
  "CREATE TABLE app_placements (app bigint PRIMARY KEY, spreads boolean NOT NULL)",
  "SELECT replicate_table('app_placements')",
  // Only in the app's datacenter. A row never changes, so only one cell ever writes the id's row of `app_accounts`.
  "CREATE TABLE app_account_cells (app bigint, id_hash text, cell smallint NOT NULL, PRIMARY KEY (app, id_hash))",
  `CREATE FUNCTION app_added_or_removed() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF TG_OP = 'DELETE' THEN
    DELETE FROM app_account_cells WHERE app = OLD.id;
  ELSE
    ${addClients("(SELECT NEW.id, NEW.name)")};
  END IF;
  RETURN NULL;
END $$`,
  `CREATE TRIGGER added_or_removed AFTER INSERT OR DELETE ON apps FOR EACH ROW
   EXECUTE FUNCTION app_added_or_removed()`,
  addClients("apps")
]

export default Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  yield* lockWriters(sql)
  yield* Effect.forEach(statements, (text) => sql.unsafe(text), { discard: true })
})
