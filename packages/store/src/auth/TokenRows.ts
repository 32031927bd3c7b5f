/** Reads tokens with their owners. */
import { AccountId } from "@rookery/domain/internal/ids/Ids"
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"
import * as AccountRows from "../accounts/AccountRows.ts"
import type { AccountRow } from "../accounts/AccountTypes.ts"
import { type Sql, texts } from "../db/Statement.ts"
import { isFrozen } from "../moderation/sanctions/Restrictions.ts"
import type { BlocksAndMutesRow } from "../relations/RelationTypes.ts"
import * as ViewerRelations from "../relations/ViewerRelations.ts"
import { waitsForSql } from "../signUp/Applications.ts"
import type { TokenInUse } from "./OAuthTypes.ts"

interface TokenRow extends Omit<TokenInUse, "createdAt" | "usedAt"> {
  readonly createdAt: Date
  readonly usedAt: Date | null
}

const tokenColumns = `
  t.token_hash AS "tokenHash", t.app_id AS "appId", t.account, t.scopes, t.created_at AS "createdAt", t.used_at AS "usedAt",
  (SELECT json_build_object('no', no, 'shard', shard, 'username', username,
    'waitsFor', CASE WHEN disabled_at IS NOT NULL THEN ${waitsForSql("accounts.id")} END,
    'isSuspended', disabled_at IS NOT NULL OR ${isFrozen("t.account")}) FROM accounts WHERE id = t.account) AS owner`

const validAmong = (sql: SqlClient.SqlClient, hashes: ReadonlyArray<string>) =>
  sql`t.token_hash = ANY(${texts(hashes)}) AND t.revoked_at IS NULL`

const tokenOf = (row: TokenRow): TokenInUse => ({
  ...row,
  createdAt: row.createdAt.getTime(),
  usedAt: row.usedAt?.getTime() ?? null
})

export const tokens = (sql: SqlClient.SqlClient, hashes: ReadonlyArray<string>): Sql<ReadonlyArray<TokenInUse>> =>
  Effect.map(
    sql<TokenRow>`SELECT ${sql.literal(tokenColumns)} FROM oauth_tokens t WHERE ${validAmong(sql, hashes)}`,
    (rows) => rows.map(tokenOf)
  )

/** Valid tokens, and the accounts and relations of those that belong to people. */
export interface Callers {
  readonly tokens: ReadonlyArray<TokenInUse>
  readonly accounts: ReadonlyArray<AccountRow>
  readonly relations: ReadonlyArray<BlocksAndMutesRow>
}

/** The account's columns are null if the token has no owner. */
interface CallerRow extends TokenRow, AccountRows.Row {
  /** JSON cannot hold ids as numbers. */
  readonly reasons: ReadonlyArray<Omit<ViewerRelations.Reason, "id"> & { readonly id: string | null }> | null
}

const selectCallers = `
  SELECT ${tokenColumns}, own.*, (
    SELECT json_agg(json_build_object('no', r.no, 'bits', r.bits, 'languages', r.languages, 'id', r.id::text))
    FROM (SELECT t.account AS viewer) i CROSS JOIN LATERAL (${ViewerRelations.limitedReasons}) r
  ) AS reasons
  FROM oauth_tokens t LEFT JOIN LATERAL (${AccountRows.selectAccounts} WHERE a.id = t.account LIMIT 1) own ON true`

const callersOf = (rows: ReadonlyArray<CallerRow>): Callers => {
  const found = {
    tokens: [] as Array<TokenInUse>,
    accounts: [] as Array<AccountRow>,
    relations: [] as Array<BlocksAndMutesRow>
  }
  for (const { account, appId, createdAt, owner, reasons, scopes, tokenHash, usedAt, ...own } of rows) {
    found.tokens.push(tokenOf({ tokenHash, appId, account, scopes, createdAt, usedAt, owner }))
    if (account === null || own.id !== account) continue
    found.accounts.push(AccountRows.accountOf(own))
    const withIds = (reasons ?? []).map((one) => ({
      ...one,
      id: one.id === null ? null : AccountId.make(BigInt(one.id))
    }))
    found.relations.push(ViewerRelations.rowOf(own.id, withIds))
  }
  return found
}

export const callers = (sql: SqlClient.SqlClient, hashes: ReadonlyArray<string>): Sql<Callers> =>
  Effect.map(sql<CallerRow>`${sql.literal(selectCallers)} WHERE ${validAmong(sql, hashes)}`, callersOf)
