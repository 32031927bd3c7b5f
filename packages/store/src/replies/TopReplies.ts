/** Reads candidates for the replies that a thread begins with (domain/replies/TopOrder.ts). A part of `PostStore`. */
import type { AccountId, PostId } from "@rookery/domain/internal/ids/Ids"
import { type Candidate, candidatesMax } from "@rookery/domain/internal/replies/TopOrder"
import type { SqlClient } from "effect/sql"
import type * as TableFill from "../db/online/TableFill.ts"
import type { Sql } from "../db/Statement.ts"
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

/** The author's latest answers to others, and the most liked direct replies. */
export const forAll = (
  sql: SqlClient.SqlClient,
  post: PostId,
  author: AccountId
): Sql<ReadonlyArray<Candidate>> => sql<Candidate>`
  (SELECT id, 'answer' AS reason, 0 AS likes FROM (
    SELECT id, reply_to_author ${repliesBy(sql, author, post, sql`id >= ${floorOf(post)}`)} LIMIT ${writtenMax}
  ) written WHERE reply_to_author <> ${author} LIMIT ${candidatesMax.answer})
  UNION ALL
  (SELECT id, 'liked', likes FROM (
    (SELECT post_id AS id FROM liked_replies WHERE parent = ${post} ORDER BY likes DESC LIMIT ${
      2 * candidatesMax.liked
    })
    UNION
    (SELECT id ${repliesTo(sql, post, floorOf(post))} LIMIT ${firstRepliesMax})
  ) reply CROSS JOIN LATERAL (SELECT likes FROM post_counts WHERE post_id = reply.id OFFSET 0) counted
  WHERE likes > 0 ORDER BY likes DESC, id LIMIT ${candidatesMax.liked})`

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
      SELECT id, reply_to ${repliesBy(sql, followees, post, isLater)} LIMIT ${writtenMax}
    ) written WHERE reply_to = ${post} LIMIT ${candidatesMax.followed})`
}
