/** Reads tokens with their owners. */
import { AccountId } from "@rookery/domain/ids/Ids"
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"
import * as AccountRows from "../accounts/AccountRows.ts"
import type { AccountRow } from "../accounts/AccountTypes.ts"
import { type Sql, texts } from "../db/Statement.ts"
import { isFrozen } from "../moderation/sanctions/Restrictions.ts"
import { recentInteractionsMax, type RecentInteractionsRow } from "../posts/PostTypes.ts"
import * as RecentInteractions from "../posts/RecentInteractions.ts"
import type { BlocksAndMutesRow } from "../relations/RelationTypes.ts"
import * as ViewerRelations from "../relations/ViewerRelations.ts"
import { waitsForSql } from "../signUp/Applications.ts"
import { type TokenInUse, webAppClientId } from "./OAuthTypes.ts"

interface TokenRow extends Omit<TokenInUse, "createdAt" | "usedAt"> {
  readonly createdAt: Date
  readonly usedAt: Date | null
}

const tokenColumns = `
  t.token_hash AS "tokenHash", t.app_id AS "appId", t.account, t.scopes, t.created_at AS "createdAt", t.used_at AS "usedAt",
  (SELECT redirect_uris FROM oauth_apps WHERE id = t.app_id) AS "redirectUris",
  t.app_id IS NOT DISTINCT FROM (SELECT id FROM oauth_apps WHERE client_id = '${webAppClientId}') AS "isWebApp",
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

/** Valid tokens, and what a page needs to know of their owners. Relations and followees only of those who have few. */
export interface Callers {
  readonly tokens: ReadonlyArray<TokenInUse>
  readonly accounts: ReadonlyArray<AccountRow>
  readonly relations: ReadonlyArray<BlocksAndMutesRow>
  /** As `FollowStore.followees` packs them. */
  readonly followees?: ReadonlyMap<AccountId, Uint8Array>
  readonly interactions?: ReadonlyArray<RecentInteractionsRow>
}

/** The account's columns are null if the token has no owner. */
interface CallerRow extends TokenRow, AccountRows.Row {
  /** JSON cannot hold ids as numbers. */
  readonly reasons: ReadonlyArray<Omit<ViewerRelations.Reason, "id"> & { readonly id: string | null }> | null
}

interface RareCallerRow extends CallerRow, RecentInteractionsRow {
  readonly followees: Uint8Array | null
}

/**
 * Somebody with more relations gets none here. They are read for each token, also if a front has them already, and an
 * account can have any number of tokens.
 */
export const relationsMax = 64
const limit = `LIMIT ${relationsMax + 1}`

/** Somebody who follows more is left out for the same reason. */
const followeesMax = 500

const followees = `CASE WHEN own.following + own."privateGroups" <= ${followeesMax} THEN (
  SELECT coalesce(string_agg(int8send(followee), '' ORDER BY followee), '') FROM follows WHERE follower = i.viewer AND active) END`

const selectCallers = (more: string): string => `
  SELECT ${tokenColumns}, own.*${more}, (
    SELECT json_agg(json_build_object('no', r.no, 'bits', r.bits, 'languages', r.languages, 'id', r.id::text))
    FROM (${ViewerRelations.reasons(limit)} ${limit}) r
  ) AS reasons
  FROM oauth_tokens t CROSS JOIN LATERAL (SELECT t.account AS viewer) i
  LEFT JOIN LATERAL (${AccountRows.selectAccounts} WHERE a.id = t.account LIMIT 1) own ON true`

const selectReturning = selectCallers("")
const selectRare = selectCallers(`, ${followees} AS followees, ${RecentInteractions.columns(recentInteractionsMax)}`)

const relationsOf = (viewer: AccountId, reasons: NonNullable<CallerRow["reasons"]>): BlocksAndMutesRow =>
  ViewerRelations.rowOf(
    viewer,
    reasons.map((one) => ({ ...one, id: one.id === null ? null : AccountId.make(BigInt(one.id)) }))
  )

const callersOf = (rows: ReadonlyArray<CallerRow | RareCallerRow>): Callers => {
  const found: Array<TokenInUse> = []
  const accounts = new Map<AccountId, AccountRow>()
  const relations: Array<BlocksAndMutesRow> = []
  const followed = new Map<AccountId, Uint8Array>()
  const interactions: Array<RecentInteractionsRow> = []
  for (const row of rows) {
    const { account, appId, createdAt, isWebApp, owner, reasons, redirectUris, scopes, tokenHash, usedAt } = row
    found.push(tokenOf({ tokenHash, appId, account, scopes, createdAt, usedAt, owner, redirectUris, isWebApp }))
    if (account === null || row.id !== account || accounts.has(account)) continue
    accounts.set(account, AccountRows.accountOf(row))
    if (reasons === null || reasons.length <= relationsMax) relations.push(relationsOf(account, reasons ?? []))
    if (!("viewer" in row)) continue
    const { bookmarked, emoji = null, liked, reposted, viewer, voted } = row
    interactions.push({ viewer, liked, reposted, bookmarked, voted, emoji })
    if (row.followees !== null) followed.set(account, row.followees)
  }
  return { tokens: found, accounts: [...accounts.values()], relations, followees: followed, interactions }
}

/** `areReturning` leaves out followees and interactions. */
export const callers = (
  sql: SqlClient.SqlClient,
  hashes: ReadonlyArray<string>,
  areReturning = false
): Sql<Callers> => {
  const select = sql.literal(areReturning ? selectReturning : selectRare)
  return Effect.map(sql<CallerRow | RareCallerRow>`${select} WHERE ${validAmong(sql, hashes)}`, callersOf)
}
