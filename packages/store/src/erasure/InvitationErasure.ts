/** Erases the personal invitations of a deleted account, which have its address and name (I22). */
import { keyOf } from "@rookery/domain/accounts/EmailSpellings"
import type { AccountId } from "@rookery/domain/ids/Ids"
import { epochMillis } from "@rookery/domain/ids/Snowflake"
import { Effect } from "effect"
import type { SqlClient, Statement } from "effect/sql"
import { type Sql, texts } from "../db/Statement.ts"

/** The key of the account's address, if it is confirmed: anybody can enter somebody else's. */
const keysOf = (sql: SqlClient.SqlClient, account: AccountId): Sql<ReadonlyArray<string>> =>
  Effect.map(
    sql<{ email: string }>`
      SELECT email FROM accounts WHERE id = ${account} AND email IS NOT NULL
        AND NOT EXISTS (SELECT FROM sign_ups WHERE account = ${account} AND NOT confirmed)`,
    (rows) => rows.map(({ email }) => keyOf(email))
  )

/** Their uses are left to `Leftovers.ts`: in a datacenter that lost the use first, the link would work again. */
const eraseWhere = (sql: SqlClient.SqlClient, condition: Statement.Fragment): Sql<unknown> => sql`
  WITH erased AS (DELETE FROM personal_invitations t WHERE ${condition} RETURNING invitation)
  DELETE FROM invitations WHERE id = ANY(ARRAY(TABLE erased))`

/** Deletes those to its address, those that it used, and earlier ones to the addresses of these. */
export const erase = (sql: SqlClient.SqlClient, account: AccountId): Sql<unknown> =>
  Effect.flatMap(keysOf(sql, account), (keys) =>
    eraseWhere(
      sql,
      sql`email_key = ANY(${texts(keys)}) OR invitation = ANY(ARRAY(
        SELECT e.invitation FROM personal_invitations p
        JOIN invitation_uses u ON u.invitation = p.invitation AND u.account = ${account}
        JOIN personal_invitations e ON e.email_key = p.email_key AND e.invitation <= p.invitation))`
    ))

/** Call it before an address changes to `next`. It deletes those that nothing would connect with the account then. */
export const eraseForOldAddress = (sql: SqlClient.SqlClient, account: AccountId, next: string): Sql<unknown> =>
  Effect.flatMap(keysOf(sql, account), (keys) =>
    eraseWhere(
      sql,
      sql`email_key = ANY(${texts(keys)}) AND email_key <> ${keyOf(next)}
        AND NOT EXISTS (SELECT FROM invitation_uses WHERE invitation = t.invitation AND account = ${account})`
    ))

/** A sign-up takes its use before it makes the account. */
const signUpMillis = 600_000

/** Condition for the invitation `t`: it is personal, and its account was deleted without it, as release 0.6 did. */
export const isLeftOver = `EXISTS (
  SELECT FROM personal_invitations p JOIN invitation_uses u USING (invitation)
  WHERE invitation = t.id AND NOT is_remote(u.account) AND NOT EXISTS (SELECT FROM accounts WHERE id = u.account OFFSET 0)
    AND u.account >> 22 < millis_of(now()) - ${epochMillis + signUpMillis} OFFSET 0)`
