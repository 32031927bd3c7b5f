/**
 * Push subscriptions that were made with the key of an app. Its tokens are short-lived or shared by all devices, so
 * such a subscription belongs to an account and an endpoint. It ends with the key that saved it last.
 */
import type { AccountId } from "@rookery/domain/ids/Ids"
import { Effect } from "effect"
import type { SqlClient, Statement } from "effect/sql"
import { createHash } from "node:crypto"
import type { Sql } from "../db/Statement.ts"

/** What such a subscription has in place of the hash of a token. No hash looks like it. */
export const deviceName = (account: AccountId, endpoint: string): string =>
  `device:${account}:${createHash("sha256").update(endpoint).digest("hex")}`

/** Condition: the key has not expired, and its app may act for the account, which therefore has no role. */
export const mayReach = (key: string, account: string): string => `(
  EXISTS (SELECT FROM app_keys k WHERE k.id = ${key} AND (k.expires_at IS NULL OR k.expires_at > now()))
  AND NOT EXISTS (SELECT FROM account_roles r WHERE r.account = ${account}))`

/** Selects `account`, unless the key has ended. The lock waits for a revocation. */
export const ownerOf = (sql: SqlClient.SqlClient, key: string, account: AccountId): Statement.Fragment =>
  sql`SELECT a.id AS account FROM app_keys k, accounts a WHERE k.id = ${key} AND a.id = ${account} FOR KEY SHARE`

export const namesOf = (sql: SqlClient.SqlClient, account: AccountId): Sql<ReadonlyArray<string>> =>
  Effect.map(
    sql<{ name: string }>`
      SELECT token_hash AS name FROM push_subscriptions WHERE account = ${account} AND app_key IS NOT NULL`,
    (rows) => rows.map(({ name }) => name)
  )

/** Deletes at most `rows` subscriptions of expired keys. Returns how many. */
export const sweepExpired = (sql: SqlClient.SqlClient, rows: number): Sql<number> =>
  Effect.map(
    sql`
      DELETE FROM push_subscriptions WHERE id IN (
        SELECT s.id FROM app_keys k JOIN push_subscriptions s ON s.app_key = k.id WHERE k.expires_at < now()
        LIMIT ${rows} FOR UPDATE OF s SKIP LOCKED
      ) RETURNING 1`,
    (deleted) => deleted.length
  )
