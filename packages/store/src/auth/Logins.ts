/** The apps and browsers that are logged in to an account, and one-time keys for links. */
import type { AccountId } from "@rookery/domain/ids/Ids"
import { Effect } from "effect"
import type { SqlClient, SqlError } from "effect/sql"
import { operations, type Sql, storable, texts } from "../db/Statement.ts"
import { markActive } from "../insights/ActiveDays.ts"
import * as AccessMails from "../logIn/AccessMails.ts"
import * as OtherWays from "../logIn/OtherWays.ts"
import { isLockedOut } from "../moderation/sanctions/Restrictions.ts"
import { type KeyPurpose, type Login, loginsMax, type NewKey } from "./OAuthTypes.ts"

interface LoginRow extends Omit<Login, "createdAt" | "usedAt"> {
  readonly createdAt: Date
  readonly usedAt: Date | null
}

const list = (sql: SqlClient.SqlClient, account: AccountId) =>
  Effect.map(
    sql<LoginRow>`
      SELECT t.token_hash AS "tokenHash", p.name AS app, p.website, t.device, t.created_at AS "createdAt", t.used_at AS "usedAt"
      FROM oauth_tokens t JOIN oauth_apps p ON p.id = t.app_id
      WHERE t.account = ${account} AND t.revoked_at IS NULL ORDER BY coalesce(t.used_at, t.created_at) DESC, t.token_hash LIMIT ${loginsMax}`,
    (rows) =>
      rows.map((row): Login => ({ ...row, createdAt: row.createdAt.getTime(), usedAt: row.usedAt?.getTime() ?? null }))
  )

/**
 * Ends everything except the token `keep`. A browser that is logged in on the authorize page could get a new token, so
 * that ends too.
 */
const setPassword = (sql: SqlClient.SqlClient, account: AccountId, passwordHash: string, keep: string) =>
  Effect.map(
    sql`
      WITH changed AS (UPDATE accounts SET password_hash = ${passwordHash} WHERE id = ${account} AND NOT remote RETURNING id),
      tokens AS (
        UPDATE oauth_tokens t SET revoked_at = now() FROM changed
        WHERE t.account = changed.id AND t.revoked_at IS NULL AND t.token_hash <> ${keep}
      ),
      codes AS (DELETE FROM oauth_codes c USING changed WHERE c.account = changed.id),
      logins AS (DELETE FROM oauth_logins l USING changed WHERE l.account = changed.id),
      pending AS (DELETE FROM pending_logins p USING changed WHERE p.account = changed.id),
      known_places_deleted AS (DELETE FROM known_places p USING changed WHERE p.account = changed.id),
      keys AS (DELETE FROM account_keys k USING changed WHERE k.account = changed.id)
      SELECT 1 FROM changed`,
    (rows) => rows.length > 0
  )

export const endLogins = (
  sql: SqlClient.SqlClient,
  account: AccountId,
  { except, only }: { readonly except: string; readonly only?: string }
): Effect.Effect<number, SqlError.SqlError> =>
  Effect.map(
    sql`
      WITH codes AS (DELETE FROM oauth_codes WHERE account = ${account}),
      logins AS (DELETE FROM oauth_logins WHERE account = ${account}),
      pending AS (DELETE FROM pending_logins WHERE account = ${account} AND holder_hash <> ${except}),
      keys AS (DELETE FROM account_keys WHERE account = ${account} AND purpose = 'archive')
      UPDATE oauth_tokens SET revoked_at = now() WHERE account = ${account} AND revoked_at IS NULL
        AND token_hash <> ${except} AND starts_with(token_hash, ${only ?? ""}) RETURNING 1`,
    (rows) => rows.length
  )

/** Suspended people need links too: to their data, and to a password with which they can appeal or leave. */
const owner = (sql: SqlClient.SqlClient, keyHash: string, purpose: string) =>
  Effect.map(
    sql<{ account: AccountId }>`
      SELECT k.account FROM account_keys k JOIN accounts a ON a.id = k.account
      WHERE k.key_hash = ${keyHash} AND k.purpose = ${purpose} AND k.expires_at > now()
        AND (a.disabled_at IS NULL OR ${sql.literal(isLockedOut("a.id"))})
      FOR UPDATE OF k`,
    ([row]) => row?.account
  )

export const make = (sql: SqlClient.SqlClient) => operations("OAuthStore", {
  /** Returns the apps and browsers that are logged in to an account. The last used one comes first. */
  logins: (account: AccountId): Sql<ReadonlyArray<Login>> => list(sql, account),
  /**
   * Revokes the account's tokens, except one. `only` limits this to tokens whose hash begins with this text. Also
   * ends the account's logins on the authorize page, which could create new tokens, and the links to download its
   * data. Returns the number of revoked tokens.
   */
  endLogins: (account: AccountId, which: { readonly except: string; readonly only?: string }) =>
    endLogins(sql, account, which),
  /** Records that tokens are in use. Call it once a day for each token. */
  markUsed: (tokenHashes: ReadonlyArray<string>) =>
    // Other fronts may mark the same tokens now, in another order.
    Effect.asVoid(sql`
      WITH used AS (
        UPDATE oauth_tokens SET used_at = now() WHERE token_hash = ANY(ARRAY(
          SELECT token_hash FROM oauth_tokens WHERE token_hash = ANY(${texts(tokenHashes)}) FOR UPDATE SKIP LOCKED
        )) RETURNING account
      ) ${sql.literal(markActive("SELECT account FROM used"))}`),
  /**
   * Sets a new password, and deletes the account's tokens, codes, logins, keys and known places. `keep` is the hash
   * of a token that stays. Returns false if the account does not exist.
   */
  setPassword: (account: AccountId, passwordHash: string, keep: string = ""): Sql<boolean> =>
    setPassword(sql, account, passwordHash, keep),
  createKey: ({ account, expiresAt, keyHash, purpose }: NewKey) =>
    Effect.asVoid(sql`
      INSERT INTO account_keys (key_hash, account, purpose, expires_at) VALUES (${keyHash}, ${account}, ${
        storable(purpose)
      }, ${new Date(expiresAt)})`),
  /** Returns the account of a key. Undefined if the key expired or was used, or if the account is being deleted. */
  keyOwner: (keyHash: string, purpose: KeyPurpose): Sql<AccountId | undefined> => owner(sql, keyHash, purpose),
  /**
   * Uses up a `password` key, and does the same as `setPassword`. Also ends the methods `ended` (logIn/OtherWays.ts),
   * and queues the mails. Returns the account; undefined if the key is not valid.
   */
  resetPassword: (
    keyHash: string,
    passwordHash: string,
    ended: ReadonlyArray<bigint> = []
  ): Sql<AccountId | undefined> =>
    sql.withTransaction(Effect.gen(function*() {
      const account = yield* owner(sql, keyHash, "password")
      if (account === undefined) return undefined
      // This also deletes the key.
      yield* setPassword(sql, account, passwordHash, "")
      yield* AccessMails.queue(sql, account, "password-changed")
      yield* OtherWays.end(sql, account, ended)
      return account
    }))
})

/** Deletes at most `rows` expired keys. Returns how many. */
export const sweepKeys = (sql: SqlClient.SqlClient, rows: number): Effect.Effect<number, SqlError.SqlError> =>
  Effect.map(
    sql`
      DELETE FROM account_keys WHERE key_hash = ANY(ARRAY(
        SELECT key_hash FROM account_keys WHERE expires_at < now() LIMIT ${rows} FOR UPDATE SKIP LOCKED
      )) RETURNING 1`,
    (deleted) => deleted.length
  )
