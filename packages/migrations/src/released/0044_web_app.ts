/** The web app as a client. Its secret is empty, which no client can present, since the table holds hashes. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

const clientId = "web"

export default Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  yield* sql`
    INSERT INTO oauth_apps (client_id, secret_hash, name, website, redirect_uris, scopes)
    VALUES (${clientId}, '', 'Web', NULL, '{}', 'read write follow push admin:read admin:write') ON CONFLICT DO NOTHING`
})
