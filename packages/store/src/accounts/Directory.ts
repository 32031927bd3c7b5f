/**
 * The directory of people. An index on the time of an account's last post would make each new post slower. So this
 * finds active accounts through the newest public posts. After them come the newest accounts, which may not have posted
 * yet.
 */
import type { AccountId } from "@rookery/domain/ids/Ids"
import type { Effect } from "effect"
import type { SqlClient, SqlError } from "effect/sql"
import { isPerson } from "../groups/GroupSql.ts"
import { isLimited } from "../moderation/sanctions/Restrictions.ts"
import { isPublic } from "../posts/AudienceSql.ts"
import * as Share from "../posts/Share.ts"
import type { DirectoryOrder } from "./AccountTypes.ts"

/** Maximum number of posts to search for active accounts. */
const postsMax = 20_000

export interface DirectoryQuery {
  readonly order: DirectoryOrder
  /** Leaves out the accounts of other datacenters, except those of `cells`. */
  readonly isLocal: boolean
  readonly cells?: ReadonlyArray<number>
  /** Applies to the order `active`, which needs posts. Every datacenter has all profiles. */
  readonly share?: Share.Share
  readonly limit: number
}

export interface DirectoryEntry {
  readonly id: AccountId
  /** In the order `active`: the time of the last post, in milliseconds since 1970. Otherwise 0. */
  readonly at: number
}

/** Returns the people in order, without suspended and limited ones, and those that do not want to be found. */
export const directory = (
  sql: SqlClient.SqlClient,
  { cells = [], isLocal, limit, order, share = "unasked" }: DirectoryQuery
): Effect.Effect<ReadonlyArray<DirectoryEntry>, SqlError.SqlError> => {
  const isShown = sql`a.discoverable AND a.disabled_at IS NULL AND NOT ${sql.literal(isLimited("a.id"))}
    AND ${sql.literal(isPerson("a.id"))} AND ${isLocal ? Share.isAtSite(sql, "a.id", cells) : sql`true`}
    AND ${sql.literal(order === "new" ? "true" : Share.isIn(share, "a.id"))}`
  const newest = sql`SELECT a.id FROM accounts a WHERE ${isShown} ORDER BY a.id DESC LIMIT ${limit}`
  return order === "new" ?
    sql<DirectoryEntry>`SELECT id, 0 AS at FROM (${newest}) n ORDER BY id DESC` :
    sql<DirectoryEntry>`
    WITH recent AS MATERIALIZED (
      SELECT author FROM posts
      WHERE deleted_at IS NULL AND ${sql.literal(isPublic())} AND repost_of IS NULL AND (reply_to IS NULL
        OR reply_to_author = author)
        AND ${sql.literal(Share.isIn(share, "id"))}
      ORDER BY id DESC LIMIT ${postsMax}
    )
    SELECT a.id, coalesce(date_part('epoch', w.last_status_at) * 1000, 0) AS at FROM accounts a JOIN authors w ON w.account = a.id
    WHERE a.id IN (SELECT author FROM recent UNION (${newest})) AND ${isShown}
    ORDER BY w.last_status_at DESC NULLS LAST, a.id DESC LIMIT ${limit}`
}
