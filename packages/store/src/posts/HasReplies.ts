/**
 * Whether any row replies to a post, so that an empty thread needs no statement. The counter cannot tell: it leaves out
 * private replies, and deleted ones that others have answered.
 */
import type { PostId } from "@rookery/domain/ids/Ids"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import type { SqlClient, Statement } from "effect/sql"
import { repliesTo } from "../replies/ReplyLookups.ts"
import * as EarlyReplies from "./EarlyReplies.ts"

/** Older posts are not checked, since each would take a lookup in every later partition. */
const ageMillisMax = 7 * 86_400_000
/** A front keeps a loaded post for up to a week. One more day covers the processes' clocks being apart. */
const slackMillis = 8 * 86_400_000

const floorAt = (millis: number): bigint => EarlyReplies.floorOf(Snowflake.floorAt(millis))

/**
 * An expression for `posts p LEFT JOIN post_counts c`. NULL if the answer is not known, or if replies of other
 * datacenters could change it without an announcement.
 */
export const column = (sql: SqlClient.SqlClient): Statement.Fragment => {
  const floor = floorAt(Date.now() - ageMillisMax)
  return sql`CASE WHEN EXISTS (SELECT FROM gossip_datacenters WHERE NOT own) THEN NULL
    WHEN c.replies > 0 THEN true
    WHEN p.id >= ${floor} AND p.repost_of IS NULL
      AND (SELECT NOT ${sql.literal(EarlyReplies.mayCross("floor"))} FROM (SELECT ${floor}::bigint AS floor) given)
    THEN (SELECT true ${repliesTo(sql, sql`p.id`, floor)} LIMIT 1) IS NOT NULL END`
}

/** Whether a front may have the answer for this post in its cache. */
export const isChecked = (post: PostId): boolean => post >= floorAt(Date.now() - ageMillisMax - slackMillis)
