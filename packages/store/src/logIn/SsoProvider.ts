/** The provider for single sign-on, in a replicated table. */
import type { AccountId } from "@rookery/domain/ids/Ids"
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"
import { operations, type Sql } from "../db/Statement.ts"
import * as ModerationLog from "../moderation/ModerationLog.ts"
import type { AuditInfo } from "../moderation/ModerationStore.ts"
import * as Secrets from "../secrets/Secrets.ts"
import * as AccessMails from "./AccessMails.ts"
import type { Provider, ProviderRule } from "./LogInTypes.ts"

type Settings = Omit<Provider, "isRequired">

/**
 * Condition: the account has an identity that the present provider is known to accept. Some providers give each client
 * other identities, so a link from before a change of the client counts only once it has been used again.
 */
export const isLinkedSql = (account: string): string => `EXISTS (
  SELECT FROM login_methods m JOIN sso_provider p ON p.issuer = m.name
  WHERE m.account = ${account} AND m.kind = 'sso'
    AND coalesce(m.used_at, m.created_at) >= coalesce(p.client_since, '-infinity'))`

const setRequired = Effect.fnUntraced(function*(sql: SqlClient.SqlClient, issuer: string | null, audit: AuditInfo) {
  const isRequired = issuer !== null
  const changed = yield* sql`
    UPDATE sso_provider SET required = ${isRequired}
    WHERE (required IS TRUE) <> ${isRequired} AND issuer = coalesce(${issuer}::text, issuer) RETURNING 1`
  if (changed.length === 0) return false
  yield* ModerationLog.record(sql, audit, "change_settings", { subject: `sso_required = ${isRequired}` })
  return true
})

const replace = Effect.fnUntraced(
  function*(sql: SqlClient.SqlClient, provider: Settings | undefined, audit: AuditInfo) {
    const [before] = yield* sql<Pick<Provider, "clientId" | "clientSecret" | "issuer">>`
      SELECT issuer, client_id AS "clientId", client_secret AS "clientSecret" FROM sso_provider FOR UPDATE`
    const isOther = before?.issuer !== provider?.issuer || before?.clientId !== provider?.clientId
    if (isOther) yield* setRequired(sql, null, audit)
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
      if (isOther) yield* sql`UPDATE sso_provider SET client_since = now()`
      else if (
        provider.clientSecret !== (yield* Secrets.open(sql, Secrets.columns.clientSecret, before!.clientSecret))
      ) {
        yield* sql`UPDATE sso_provider SET secret_since = now()`
      }
    }
    const value = provider === undefined ? "off" : `${provider.issuer}, admits_everybody = ${provider.admitsEverybody}`
    yield* ModerationLog.record(sql, audit, "change_settings", { subject: `sso = ${value}` })
  }
)

export const make = (sql: SqlClient.SqlClient) => operations("OAuthStore", {
  provider: Effect.flatMap(
    sql<Provider>`
      SELECT name, issuer, client_id AS "clientId", client_secret AS "clientSecret",
        admits_everybody AS "admitsEverybody", required IS TRUE AS "isRequired"
      FROM sso_provider`,
    ([row]): Sql<Provider | undefined> =>
      row === undefined ? Effect.undefined : Effect.map(
        Secrets.open(sql, Secrets.columns.clientSecret, row.clientSecret),
        (clientSecret) => ({ ...row, clientSecret })
      )
  ),
  isLinked: (account: AccountId): Sql<boolean> =>
    Effect.map(
      sql`SELECT 1 FROM accounts a WHERE a.id = ${account} AND ${sql.literal(isLinkedSql("a.id"))}`,
      (rows) => rows.length > 0
    ),
  /** Whether the provider has accepted the account's identity with the present secret, within an hour. Secrets expire. */
  hasUsedSecret: (account: AccountId): Sql<boolean> =>
    Effect.map(
      sql`
        SELECT FROM login_methods m JOIN sso_provider p ON p.issuer = m.name
        WHERE m.account = ${account} AND m.kind = 'sso'
          AND coalesce(m.used_at, m.created_at) >= greatest(p.secret_since, now() - interval '1 hour')`,
      (rows) => rows.length > 0
    ),
  /** Records that the provider has just accepted the account's identity. */
  useIdentity: (account: AccountId) =>
    Effect.asVoid(sql`UPDATE login_methods SET used_at = now() WHERE account = ${account} AND kind = 'sso'`),
  providerRule: Effect.map(
    sql<ProviderRule>`SELECT name, issuer, required IS TRUE AS "isRequired" FROM sso_provider`,
    ([row]): ProviderRule | undefined => row
  ),
  /**
   * Undefined turns single sign-on off. Identities stay, and work again with the same issuer. Another issuer or client
   * is not required, since it may know nobody by their linked identity.
   */
  setProvider: (provider: Settings | undefined, audit: AuditInfo) => sql.withTransaction(replace(sql, provider, audit)),
  /** Does nothing if the provider has another issuer by now. */
  requireProvider: (issuer: string, audit: AuditInfo) => sql.withTransaction(setRequired(sql, issuer, audit)),
  /** Returns false if single sign-on was not required. */
  allowPasswords: (audit: AuditInfo) => sql.withTransaction(setRequired(sql, null, audit))
})
