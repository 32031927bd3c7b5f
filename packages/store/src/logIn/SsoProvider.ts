/** The provider for single sign-on, in a replicated table. */
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"
import { operations, type Sql } from "../db/Statement.ts"
import * as ModerationLog from "../moderation/ModerationLog.ts"
import type { AuditInfo } from "../moderation/ModerationStore.ts"
import * as Secrets from "../secrets/Secrets.ts"
import * as AccessMails from "./AccessMails.ts"
import type { Provider } from "./LogInTypes.ts"

const replace = Effect.fnUntraced(
  function*(sql: SqlClient.SqlClient, provider: Provider | undefined, audit: AuditInfo) {
    const [before] = yield* sql<{ issuer: string }>`SELECT issuer FROM sso_provider FOR UPDATE`
    if (before !== undefined && before.issuer !== provider?.issuer) {
      yield* AccessMails.queueProviderEnded(sql, before.issuer)
    }
    if (provider === undefined) {
      if ((yield* sql`DELETE FROM sso_provider RETURNING 1`).length === 0) return
    } else {
      const { admitsEverybody, clientId, issuer, name } = provider
      const clientSecret = yield* Secrets.seal(sql, Secrets.columns.clientSecret, provider.clientSecret)
      yield* sql`
      INSERT INTO sso_provider (name, issuer, client_id, client_secret, admits_everybody)
      VALUES (${name}, ${issuer}, ${clientId}, ${clientSecret}, ${admitsEverybody})
      ON CONFLICT (single) DO UPDATE SET name = excluded.name, issuer = excluded.issuer, client_id = excluded.client_id,
        client_secret = excluded.client_secret, admits_everybody = excluded.admits_everybody`
    }
    const value = provider === undefined ? "off" : `${provider.issuer}, admits_everybody = ${provider.admitsEverybody}`
    yield* ModerationLog.record(sql, audit, "change_settings", { subject: `sso = ${value}` })
  }
)

export const make = (sql: SqlClient.SqlClient) => operations("OAuthStore", {
  provider: Effect.flatMap(
    sql<Provider>`
      SELECT name, issuer, client_id AS "clientId", client_secret AS "clientSecret",
        admits_everybody AS "admitsEverybody"
      FROM sso_provider`,
    ([row]): Sql<Provider | undefined> =>
      row === undefined ? Effect.undefined : Effect.map(
        Secrets.open(sql, Secrets.columns.clientSecret, row.clientSecret),
        (clientSecret) => ({ ...row, clientSecret })
      )
  ),
  /** Undefined turns single sign-on off. Identities stay, and work again with the same issuer. */
  setProvider: (provider: Provider | undefined, audit: AuditInfo) => sql.withTransaction(replace(sql, provider, audit))
})
