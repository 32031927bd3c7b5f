/** Registered client apps and their tokens. Secrets are stored as hashes. */
import type { AccountId } from "@rookery/domain/ids/Ids"
import { Context, Effect } from "effect"
import { SqlClient } from "effect/sql"
import { operations, type Sql, storable, texts } from "../db/Statement.ts"
import * as KnownPlaces from "../logIn/KnownPlaces.ts"
import * as Lockouts from "../logIn/Lockouts.ts"
import * as LoginMethodsPostgres from "../logIn/LoginMethods.ts"
import * as PendingLoginsPostgres from "../logIn/PendingLogins.ts"
import * as SsoProviderPostgres from "../logIn/SsoProvider.ts"
import { isLockedOut } from "../moderation/sanctions/Restrictions.ts"
import * as Logins from "./Logins.ts"
import * as OAuthCodes from "./OAuthCodes.ts"
import type { NewToken, OAuthApp, OAuthToken, TokenInUse } from "./OAuthTypes.ts"
import * as TokenRows from "./TokenRows.ts"

export * from "./OAuthTypes.ts"

const appColumns = `
  id, client_id AS "clientId", secret_hash AS "secretHash", name, website, redirect_uris AS "redirectUris", scopes`

export const make = Effect.map(SqlClient.SqlClient, (sql) => {
  const columns = sql.literal(appColumns)

  const insertApp = (app: Omit<OAuthApp, "id">) => sql<OAuthApp>`
    INSERT INTO oauth_apps (client_id, secret_hash, name, website, redirect_uris, scopes)
    VALUES (${app.clientId}, ${app.secretHash}, ${storable(app.name)},
      ${app.website === null ? null : storable(app.website)}, ${texts(app.redirectUris.map(storable))},
      ${storable(app.scopes)})
    ON CONFLICT (client_id) DO NOTHING RETURNING ${columns}`

  return {
    ...operations("OAuthStore", {
      createApp: (app: Omit<OAuthApp, "id">): Sql<OAuthApp> => Effect.map(insertApp(app), ([row]) => row!),
      /** Whether a sanction keeps the person from using their account: a suspension or a freeze. */
      isLockedOut: (account: AccountId) =>
        Effect.map(
          sql`SELECT 1 FROM accounts a WHERE a.id = ${account} AND ${sql.literal(isLockedOut("a.id"))}`,
          (rows) => rows.length > 0
        ),
      /** Returns the account of a login that `login` refuses because of a sanction. */
      lockedOutLogin: (loginHash: string): Sql<AccountId | undefined> =>
        Effect.map(
          sql<{ account: AccountId }>`
            SELECT l.account FROM oauth_logins l
            WHERE l.login_hash = ${loginHash} AND l.expires_at > now() AND ${sql.literal(isLockedOut("l.account"))}`,
          ([row]) => row?.account
        ),
      /** Saves an app that was registered in another datacenter. Does nothing if the app is known. */
      saveRemoteApp: (app: Omit<OAuthApp, "id">) => Effect.asVoid(insertApp(app)),
      appByClientId: (clientId: string): Sql<OAuthApp | undefined> =>
        Effect.map(
          sql<OAuthApp>`SELECT ${columns} FROM oauth_apps WHERE client_id = ${storable(clientId)}`,
          ([row]) => row
        ),
      appById: (id: bigint): Sql<OAuthApp | undefined> =>
        Effect.map(sql<OAuthApp>`SELECT ${columns} FROM oauth_apps WHERE id = ${id}`, ([row]) => row),
      createToken: (row: NewToken) =>
        Effect.asVoid(sql`
          INSERT INTO oauth_tokens (token_hash, app_id, account, scopes, created_at, device)
          VALUES (${row.tokenHash}, ${row.appId}, ${row.account}, ${row.scopes}, ${new Date(row.createdAt)},
            ${row.device === undefined ? null : storable(row.device)})`),
      /**
       * Returns the token unless it was revoked or its account was deleted. Tokens of suspended accounts are included.
       */
      token: (tokenHash: string): Sql<OAuthToken | undefined> =>
        Effect.map(TokenRows.tokens(sql, [tokenHash]), ([token]) => token),
      /** Returns the valid tokens among many, in any order. At most 1,000. */
      tokens: (tokenHashes: ReadonlyArray<string>): Sql<ReadonlyArray<TokenInUse>> =>
        TokenRows.tokens(sql, tokenHashes),
      /** Like `tokens`, with what the next request of each owner will need. */
      callers: (tokenHashes: ReadonlyArray<string>, areReturning?: boolean) =>
        TokenRows.callers(sql, tokenHashes, areReturning),
      revoke: (tokenHash: string) =>
        Effect.map(
          sql`UPDATE oauth_tokens SET revoked_at = now()
              WHERE token_hash = ${tokenHash} AND revoked_at IS NULL RETURNING 1`,
          (rows) => rows.length > 0
        )
    }),
    ...OAuthCodes.make(sql),
    ...KnownPlaces.make(sql),
    ...LoginMethodsPostgres.make(sql),
    ...PendingLoginsPostgres.make(sql),
    ...Lockouts.make(sql),
    ...SsoProviderPostgres.make(sql),
    ...Logins.make(sql)
  }
})

export class OAuthStore extends Context.Service<OAuthStore>()("rookery/store/OAuthStore", { make }) {}
