/**
 * The local interests that make remote posts need rows: followed hashtags, lists and group memberships. Other
 * datacenters do not know these interests.
 */
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import { int8s, type Sql } from "@rookery/store/db/Statement"
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"
import { accountsMax, tagsMax } from "../messages/requests/ReadRequests.ts"

/** As much as fits into one request. */
export interface Followed {
  readonly authors: ReadonlyArray<AccountId>
  readonly tags: ReadonlyArray<string>
}

/** Every datacenter may own posts of a group. Listed authors with a follower here are known to their owner. */
const authorsAfter = (sql: SqlClient.SqlClient, owner: number, after: bigint) => sql<{ account: AccountId }>`
    (SELECT account FROM groups g
     WHERE account > ${after} AND is_remote(account) AND (
       EXISTS (SELECT FROM authors a WHERE a.account = g.account AND a.followers > 0)
       OR EXISTS (SELECT FROM list_members m WHERE m.account = g.account))
     ORDER BY 1 LIMIT ${accountsMax})
    UNION
    (SELECT DISTINCT account FROM list_members m
     WHERE account > ${after} AND home_of(account) = ${owner}::smallint
       AND NOT EXISTS (SELECT FROM authors a WHERE a.account = m.account AND a.followers > 0)
     ORDER BY 1 LIMIT ${accountsMax})
    ORDER BY 1 LIMIT ${accountsMax}`

/** Returns the next page for the posts of `owner`. Each of the two lists goes on after its cursor. */
export const page = (sql: SqlClient.SqlClient, owner: number, author: bigint, tag: string): Sql<Followed> =>
  Effect.all({
    authors: Effect.map(authorsAfter(sql, owner, author), (rows) => rows.map(({ account }) => account)),
    tags: Effect.map(
      sql<{ tag: string }>`SELECT DISTINCT tag FROM followed_tags WHERE tag > ${tag} ORDER BY 1 LIMIT ${tagsMax}`,
      (rows) => rows.map((row) => row.tag)
    )
  })

/** A tombstone counts as a row. */
export const withoutRow = (sql: SqlClient.SqlClient, ids: ReadonlyArray<PostId>): Sql<ReadonlyArray<PostId>> =>
  Effect.map(
    sql<{ id: PostId }>`
      SELECT i.id FROM unnest(${int8s(ids)}) AS i (id) WHERE NOT EXISTS (SELECT FROM posts p WHERE p.id = i.id)`,
    (rows) => rows.map(({ id }) => id)
  )
