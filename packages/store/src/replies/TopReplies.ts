/** Reads candidates for the replies that a thread begins with (domain/replies/TopOrder.ts). A part of `PostStore`. */
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import { type Candidate, candidatesMax } from "@rookery/domain/replies/TopOrder"
import type { SqlClient } from "effect/sql"
import type * as TableFill from "../db/online/TableFill.ts"
import type { Sql } from "../db/Statement.ts"
import { isLimited, isSuspended } from "../moderation/sanctions/Restrictions.ts"
import { floorOf } from "../posts/EarlyReplies.ts"
import { repliesBy, repliesTo } from "./ReplyLookups.ts"

/** The triggers of `liked_replies` have the same number. Most posts never get there, so their likes cost nothing more. */
const likesMin = 4
/** A reply with fewer likes is found only among so many first ones. */
const firstRepliesMax = 100
/** Only the viewer's latest follows count. */
const followeesMax = 300
/** Replies of the author, or of followed people, that are looked through. */
const writtenMax = 200

/** Its numbers are within a factor of two of the counters. An index on those would slow down every like. */
export const table: TableFill.Definition = {
  name: "liked_replies",
  source: "posts",
  fill: (sql, above, upTo) => sql`
    INSERT INTO liked_replies SELECT c.post_id, p.reply_to, c.likes FROM post_counts c
    CROSS JOIN LATERAL (SELECT reply_to FROM posts WHERE id = c.post_id OFFSET 0) p
    WHERE c.post_id > ${above} AND c.post_id <= ${upTo} AND c.likes >= ${likesMin}::int AND p.reply_to IS NOT NULL
    ORDER BY c.post_id ON CONFLICT DO NOTHING`
}

/** Replies that are read to get past those of suspended accounts and newcomers. */
const scannedMax = 1_000
/** So many of a reply's first likes, and of its last, are checked for newcomers. */
const sampleSize = 50

/** Accounts that are older than all suspended ones need no lookup. Postgres finds that bound once for a statement. */
const isActive = (account: string): string =>
  `CASE WHEN ${account} >= (SELECT min(account) FROM authors WHERE disabled) THEN NOT ${
    isSuspended(account)
  } ELSE true END`

const answers = (sql: SqlClient.SqlClient, post: PostId, author: AccountId) => sql`
  SELECT id, 'answer' AS reason, 0 AS likes FROM (
    SELECT id, reply_to_author ${repliesBy(sql, author, post, sql`id >= ${floorOf(post)}`)} LIMIT ${writtenMax}
  ) written WHERE reply_to_author <> ${author} AND ${sql.literal(isActive("reply_to_author"))}
  LIMIT ${candidatesMax.answer}`

const isShown = `deleted_at IS NULL AND ${isActive("author")}`

const firstReplies = (sql: SqlClient.SqlClient, post: PostId) => sql`
  SELECT id, author FROM (SELECT id, author, deleted_at ${
    repliesTo(sql, post, floorOf(post))
  } LIMIT ${scannedMax}) oldest
  WHERE ${sql.literal(isShown)}`

/** The author's latest answers to others, and the most liked direct replies. */
export const forAll = (
  sql: SqlClient.SqlClient,
  post: PostId,
  author: AccountId
): Sql<ReadonlyArray<Candidate>> => sql<Candidate>`
  (${answers(sql, post, author)})
  UNION ALL
  (SELECT id, 'liked', likes FROM (
    (SELECT post_id AS id FROM liked_replies WHERE parent = ${post} ORDER BY likes DESC LIMIT ${
      2 * candidatesMax.liked
    })
    UNION
    (SELECT id FROM (${firstReplies(sql, post)}) shown LIMIT ${firstRepliesMax})
  ) reply CROSS JOIN LATERAL (SELECT likes FROM post_counts WHERE post_id = reply.id OFFSET 0) counted
  WHERE likes > 0 ORDER BY likes DESC, id LIMIT ${candidatesMax.liked})`

/** Selects some of the people who like the row `reply`. */
const sampledLikers = ["ASC", "DESC"].flatMap((direction) => [
  `(SELECT account FROM likes WHERE post_id = reply.id ORDER BY id ${direction} LIMIT (SELECT ${sampleSize}))`,
  `(SELECT account FROM remote_likes WHERE post_id = reply.id AND active AND place IS NOT NULL
    ORDER BY place ${direction} LIMIT (SELECT ${sampleSize}))`
]).join(" UNION ")

/**
 * Like `forAll`, but costs more. It returns up to `limit` liked replies, skips deleted ones and those of sanctioned
 * accounts, and leaves out the likes of discounted newcomers, except in a newcomer's own thread. A full sample stands
 * for all likes of a reply if most of the sample counts.
 */
export const screened = (
  sql: SqlClient.SqlClient,
  post: PostId,
  author: AccountId,
  limit: number
): Sql<ReadonlyArray<Candidate>> => sql<Candidate>`
  WITH discounts AS MATERIALIZED (
    SELECT discounts_newcomers() AND NOT is_newcomer(${author})
  ), most_liked AS MATERIALIZED (
    SELECT p.id, p.author FROM (
      SELECT post_id FROM liked_replies WHERE parent = ${post} ORDER BY likes DESC LIMIT ${scannedMax}
    ) l CROSS JOIN LATERAL (SELECT id, author, deleted_at FROM posts WHERE id = l.post_id OFFSET 0) p
    WHERE ${sql.literal(`${isShown} AND (SELECT NOT ${isLimited("p.author")})`)}
  ), earliest AS MATERIALIZED (
    ${firstReplies(sql, post)}
  ), reply AS MATERIALIZED (
    SELECT id, likes FROM (
      (SELECT id FROM most_liked LIMIT ${limit + candidatesMax.liked})
      UNION (SELECT id FROM earliest LIMIT ${limit + candidatesMax.liked})
      UNION (SELECT id FROM most_liked WHERE (TABLE discounts) AND NOT is_newcomer(author) LIMIT ${limit})
      UNION (SELECT id FROM earliest WHERE (TABLE discounts) AND NOT is_newcomer(author) LIMIT ${firstRepliesMax})
    ) chosen CROSS JOIN LATERAL (SELECT likes FROM post_counts WHERE post_id = chosen.id OFFSET 0) counted WHERE likes > 0
  ), sample AS MATERIALIZED (
    SELECT reply.*, account FROM reply CROSS JOIN LATERAL (${sql.literal(sampledLikers)}) liker WHERE (TABLE discounts)
  ), judged AS (
    SELECT id, likes, count(*) AS size, count(*) FILTER (WHERE account NOT IN (
      SELECT account FROM (SELECT DISTINCT account FROM sample OFFSET 0) liker WHERE is_newcomer(account)
    )) AS established FROM sample GROUP BY id, likes
  )
  (${answers(sql, post, author)})
  UNION ALL
  (SELECT id, 'liked', likes::int FROM (
    SELECT id, likes FROM reply WHERE NOT (TABLE discounts)
    UNION ALL
    SELECT id, CASE WHEN size >= ${2 * sampleSize}::int AND 2 * established > size THEN likes * established / size
      ELSE established END FROM judged
  ) ranked WHERE likes > 0 ORDER BY likes DESC, id LIMIT ${limit})`

/** The viewer's latest replies, and direct replies of people whom they follow. The author's count as neither. */
export const forViewer = (
  sql: SqlClient.SqlClient,
  post: PostId,
  author: AccountId,
  viewer: AccountId
): Sql<ReadonlyArray<Candidate>> => {
  const isLater = sql`id >= ${floorOf(post)}`
  const followees = sql`array_remove(ARRAY(
    SELECT followee FROM follows WHERE follower = ${viewer} AND active ORDER BY id DESC LIMIT ${followeesMax}
  ), ${author}::bigint)`
  return sql<Candidate>`
    (SELECT id, 'own' AS reason, 0 AS likes ${repliesBy(sql, viewer, post, isLater)}
      LIMIT ${viewer === author ? 0 : candidatesMax.own})
    UNION ALL
    (SELECT id, 'followed', 0 FROM (
      SELECT id, author, reply_to ${repliesBy(sql, followees, post, isLater)} LIMIT ${writtenMax}
    ) written WHERE reply_to = ${post} AND ${sql.literal(isActive("author"))}
    LIMIT ${candidatesMax.followed})`
}
