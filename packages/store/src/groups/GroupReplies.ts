/** Reads the replies of many threads of a group in one statement. A part of `GroupStore`. */
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import type { SqlClient } from "effect/sql"
import { int8s, type Sql } from "../db/Statement.ts"
import { groupOf } from "../posts/AudienceSql.ts"
import * as EarlyReplies from "../posts/EarlyReplies.ts"
import { onlyVisible } from "../posts/ShownToSql.ts"
import { repliesTo } from "../replies/ReplyLookups.ts"

/** Deleted replies and those that the viewer may not see are included, since others hang below them. */
export interface GroupReply {
  /** The first post. */
  readonly thread: PostId
  readonly id: PostId
  readonly parent: PostId
  readonly author: AccountId
  /** It is in the group, and only the viewer's filters may still hide it. */
  readonly isVisible: boolean
}

export interface RepliesQuery {
  readonly group: AccountId
  readonly viewer: AccountId | undefined
  /** First posts. */
  readonly threads: ReadonlyArray<PostId>
  /** Most rows of each thread. */
  readonly size: number
}

/**
 * Reads each thread level by level, the newest siblings first. Postgres stops the recursion at the limit, and skips
 * the partitions below `floor`.
 */
export const read = (
  sql: SqlClient.SqlClient,
  { group, size, threads, viewer }: RepliesQuery
): Sql<ReadonlyArray<GroupReply>> => {
  const answering = (parent: string) => sql`
    SELECT id, reply_to, author, ${sql.literal(groupOf("posts"))}
    ${repliesTo(sql, sql.literal(parent), sql`top.floor`, "DESC")} LIMIT ${size}`
  return sql<GroupReply>`
    WITH top AS MATERIALIZED (
      SELECT id, CASE WHEN ${sql.literal(EarlyReplies.mayCross("usual"))} THEN 0 ELSE usual END AS floor
      FROM unnest(${int8s(threads)}, ${int8s(threads.map(EarlyReplies.floorOf))}) AS given (id, usual)
    )
    SELECT top.id AS thread, one.id, one.parent, one.author, (one.place = ${group} ${
      onlyVisible(sql, { viewer, context: "offered", visits: group }, "one.id")
    }) IS TRUE AS "isVisible"
    FROM top CROSS JOIN LATERAL (
      WITH RECURSIVE below (id, parent, author, place) AS (
        (${answering("top.id")})
        UNION ALL
        SELECT p.* FROM below CROSS JOIN LATERAL (${answering("below.id")}) p
      )
      SELECT * FROM below LIMIT ${size}
    ) one`
}
