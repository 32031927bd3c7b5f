/** Authorization codes, and browser logins. */
import type { AccountId } from "@rookery/domain/ids/Ids"
import { Effect } from "effect"
import type { SqlClient, SqlError } from "effect/sql"
import { operations, type Sql, storable } from "../db/Statement.ts"
import { isFrozen } from "../moderation/sanctions/Restrictions.ts"
import type { OAuthCode, Redeemed, Redemption } from "./OAuthTypes.ts"

const refused: Redeemed = { _tag: "Refused" }

/**
 * Uses the code and creates the token in one statement. If the code arrives twice at the same time, the second request
 * finds it used.
 */
const useCode = (sql: SqlClient.SqlClient, redemption: Redemption) => sql<{ account: AccountId; scopes: string }>`
  WITH used AS (
    UPDATE oauth_codes c SET used_at = now() FROM accounts a
    WHERE c.code_hash = ${redemption.codeHash} AND c.app_id = ${redemption.appId}
      AND c.redirect_uri = ${storable(redemption.redirectUri)}
      AND c.challenge IS NOT DISTINCT FROM ${redemption.challenge}::text
      AND c.used_at IS NULL AND c.expires_at > now() AND a.id = c.account AND a.disabled_at IS NULL
    RETURNING c.code_hash, c.app_id, c.account, c.scopes
  )
  INSERT INTO oauth_tokens (token_hash, app_id, account, scopes, created_at, code_hash)
  SELECT ${redemption.tokenHash}, app_id, account, scopes, ${new Date(redemption.createdAt)}, code_hash FROM used
  RETURNING account, scopes`

/**
 * Revokes the tokens of a code that is used again, since somebody must have stolen the code. Only the app that owns the
 * code can trigger this.
 */
const takeBack = (
  sql: SqlClient.SqlClient,
  { appId, codeHash }: Redemption
): Effect.Effect<Redeemed, SqlError.SqlError> =>
  Effect.gen(function*() {
    const used = yield* sql`
      SELECT 1 FROM oauth_codes WHERE code_hash = ${codeHash} AND app_id = ${appId} AND used_at IS NOT NULL`
    if (used.length === 0) return refused
    const revoked = yield* sql<{ tokenHash: string }>`
      UPDATE oauth_tokens SET revoked_at = now() WHERE code_hash = ${codeHash} AND revoked_at IS NULL
      RETURNING token_hash AS "tokenHash"`
    return { _tag: "Reused", revoked: revoked.map((row) => row.tokenHash) }
  })

const redeem = (sql: SqlClient.SqlClient, redemption: Redemption): Effect.Effect<Redeemed, SqlError.SqlError> =>
  Effect.flatMap(
    useCode(sql, redemption),
    ([granted]) =>
      granted === undefined ? takeBack(sql, redemption) : Effect.succeed<Redeemed>({ _tag: "Granted", ...granted })
  )

const createCode = (sql: SqlClient.SqlClient, code: OAuthCode) => sql`
  INSERT INTO oauth_codes (code_hash, app_id, account, redirect_uri, challenge, scopes, expires_at)
  VALUES (${code.codeHash}, ${code.appId}, ${code.account}, ${storable(code.redirectUri)}, ${code.challenge},
    ${storable(code.scopes)}, ${new Date(code.expiresAt)})`

const login = (sql: SqlClient.SqlClient, loginHash: string) =>
  Effect.map(
    sql<{ account: AccountId }>`
      SELECT l.account FROM oauth_logins l JOIN accounts a ON a.id = l.account
      WHERE l.login_hash = ${loginHash} AND l.expires_at > now() AND a.disabled_at IS NULL
        AND NOT ${sql.literal(isFrozen("a.id"))}`,
    ([row]) => row?.account
  )

export const make = (sql: SqlClient.SqlClient) => operations("OAuthStore", {
  createCode: (code: OAuthCode) => Effect.asVoid(createCode(sql, code)),
  /**
   * Uses up the code and creates the token, or does neither. Refuses a request that differs from the data of the
   * code.
   */
  redeem: (redemption: Redemption) => redeem(sql, redemption),
  /** Remembers that a browser is logged in, until `expiresAt` (milliseconds since 1970). */
  createLogin: (loginHash: string, account: AccountId, expiresAt: number) =>
    Effect.asVoid(sql`
      INSERT INTO oauth_logins (login_hash, account, expires_at)
      VALUES (${loginHash}, ${account}, ${new Date(expiresAt)})`),
  /** Returns the logged-in account. Undefined if the login expired or the account is suspended or frozen. */
  login: (loginHash: string): Sql<AccountId | undefined> => login(sql, loginHash),
  endLogin: (loginHash: string) => Effect.asVoid(sql`DELETE FROM oauth_logins WHERE login_hash = ${loginHash}`)
})

/** Deletes expired logins, and codes a day after they expired. At most `rows` of each. Returns how many. */
export const sweepExpired = (sql: SqlClient.SqlClient, rows: number): Effect.Effect<number, SqlError.SqlError> =>
  Effect.gen(function*() {
    const codes = yield* sql`
      DELETE FROM oauth_codes WHERE code_hash = ANY(ARRAY(
        SELECT code_hash FROM oauth_codes WHERE expires_at < now() - interval '1 day' LIMIT ${rows} FOR UPDATE SKIP LOCKED
      )) RETURNING 1`
    const logins = yield* sql`
      DELETE FROM oauth_logins WHERE login_hash = ANY(ARRAY(
        SELECT login_hash FROM oauth_logins WHERE expires_at < now() LIMIT ${rows} FOR UPDATE SKIP LOCKED
      )) RETURNING 1`
    return codes.length + logins.length
  })
