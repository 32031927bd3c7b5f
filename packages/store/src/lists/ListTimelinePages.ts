/** Reads pages of list timelines from the posts of the list's members. */
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import type { RepliesPolicy } from "@rookery/domain/lists/Lists"
import type { PageQuery } from "@rookery/domain/timelines/TimelinePage"
import { Effect } from "effect"
import type { SqlClient, Statement } from "effect/sql"
import type { Sql } from "../db/Statement.ts"
import type { WithShownTo } from "../posts/ShownTo.ts"
import * as ShownPages from "../timelines/ShownPages.ts"
import * as SourcePages from "../timelines/SourcePages.ts"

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

/**
 * Condition: the list may show the post `p`, which is a reply to somebody other than its owner. It takes a lookup, since
 * a set would be read anew for each partition of `posts`.
 */
const mayShowReply = (
  sql: SqlClient.SqlClient,
  { id, owner, repliesPolicy }: List,
  { shownTo }: WithShownTo
): Statement.Fragment => {
  switch (repliesPolicy) {
    case "list":
      return sql`EXISTS (SELECT FROM list_members WHERE list = ${id} AND account = p.reply_to_author OFFSET 0)`
    case "followed":
      return shownTo === undefined
        ? sql`true`
        : sql`(SELECT active FROM follows WHERE follower = ${owner} AND followee = p.reply_to_author) IS TRUE`
    case "none":
      return sql`false`
  }
}

/** Returns a page, newest first. A short page is the end. */
export const page = (
  sql: SqlClient.SqlClient,
  list: List,
  query: PageQuery & WithShownTo
): Sql<ReadonlyArray<PostId>> => {
  const members: SourcePages.Sources = {
    accounts: sql`SELECT account FROM list_members WHERE list = ${list.id}`,
    condition: sql`AND (p.reply_to IS NULL OR p.author = ${list.owner} OR p.reply_to_author IN (p.author, ${list.owner})
      OR ${mayShowReply(sql, list, query)})`,
    isForIdsOnly: true
  }
  return Effect.map(
    ShownPages.page(sql, query, (part) => SourcePages.page(sql, members, part)),
    (entries) => entries.map(({ id }) => id as PostId)
  )
}
