/** Reads pages of list timelines from the posts of the list's members. */
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import type { RepliesPolicy } from "@rookery/domain/lists/Lists"
import type { PageQuery } from "@rookery/domain/timelines/TimelinePage"
import { Effect } from "effect"
import type { SqlClient, Statement } from "effect/sql"
import { boundsOf, idMax } from "../db/Paging.ts"
import { deliveredBy } from "../groups/GroupSql.ts"
import type { WithShownTo } from "../posts/ShownTo.ts"
import { onlyVisible } from "../posts/ShownToSql.ts"

export interface ListSettings {
  readonly title: string
  readonly repliesPolicy: RepliesPolicy
  /** Whether posts of the members are left out of the owner's home timeline. */
  readonly exclusive: boolean
}

export interface List extends ListSettings {
  readonly id: bigint
  readonly owner: AccountId
}

/** Condition: the list may show the post `p`, which is a reply to somebody other than its owner. */
const mayShowReply = (
  sql: SqlClient.SqlClient,
  { id, owner, repliesPolicy }: List,
  { shownTo }: WithShownTo
): Statement.Fragment => {
  switch (repliesPolicy) {
    case "list":
      return sql`EXISTS (SELECT FROM list_members a WHERE a.list = ${id} AND a.account = p.reply_to_author)`
    case "followed":
      return shownTo === undefined
        ? sql`true`
        : sql`EXISTS (SELECT FROM follows a WHERE a.follower = ${owner} AND a.followee = p.reply_to_author AND a.active)`
    case "none":
      return sql`false`
  }
}

/**
 * Returns a page, newest first. A short page is the end. First reads only the nearest post of each member, as home
 * timelines do (TimelineStore.ts).
 */
export const page = (sql: SqlClient.SqlClient, list: List, query: PageQuery & WithShownTo) => {
  const { above, below, upwards } = boundsOf(query)
  const order = sql.literal(`ORDER BY id ${upwards ? "ASC" : "DESC"}`)
  const conditions = sql`AND p.id > ${above} AND p.id < ${below}
      AND (p.reply_to IS NULL OR p.author = ${list.owner} OR p.reply_to_author IN (p.author, ${list.owner}) OR ${
        mayShowReply(sql, list, query)
      })
      ${onlyVisible(sql, query.shownTo, "p.id")}`
  const listed = (end: Statement.Fragment) => deliveredBy(sql, { source: "m.account", rest: sql`${conditions} ${end}` })
  return Effect.map(
    sql<{ id: PostId }>`
      WITH boundary AS MATERIALIZED (
        SELECT count(*) AS n, ${sql.literal(upwards ? "max(id)" : "min(id)")} AS id FROM (
          SELECT e.id FROM list_members m CROSS JOIN LATERAL (${listed(sql`${order} LIMIT 1`)}) e
          WHERE m.list = ${list.id} ${order} LIMIT ${query.limit}
        ) nearest
      ), edge AS MATERIALIZED (
        SELECT CASE WHEN n = ${query.limit} THEN id ELSE ${upwards ? idMax : 0n} END AS id FROM boundary
      )
      SELECT e.id FROM list_members m CROSS JOIN LATERAL (
        ${
          listed(
            sql`AND p.id ${sql.literal(upwards ? "<=" : ">=")} (SELECT id FROM edge) ${order} LIMIT ${query.limit}`
          )
        }
      ) e
      WHERE m.list = ${list.id} ${order} LIMIT ${query.limit}`,
    (rows) => (upwards ? rows.toReversed() : rows).map((row) => row.id)
  )
}
