/** Statements that compute all counters, for rows that were written without triggers. */
import * as FanoutMode from "@rookery/domain/timelines/FanoutMode"
import { groupOf, isInGroup, isOpen } from "@rookery/store/posts/AudienceSql"

/** Authors with `pulledFrom` followers are pulled. */
export const recount = (pulledFrom: number): ReadonlyArray<string> => [
  "TRUNCATE authors, readers, post_counts, liked_replies, quote_counts, group_counts",
  `INSERT INTO authors (account, no, mode, heading, edge_sequence, followers, statuses, last_status_at)
   SELECT id, no, (followers >= ${pulledFrom})::int * ${
     FanoutMode.modes.indexOf("pull")
   }, (followers >= ${pulledFrom})::int,
     followers, followers, coalesce(p.count, 0), CASE WHEN p.count > 0 THEN now() END
   FROM accounts LEFT JOIN (SELECT followee AS id, count(*) FROM follows GROUP BY 1) f USING (id)
   LEFT JOIN (SELECT author AS id, count(*) FROM posts WHERE ${isOpen()} GROUP BY 1) p USING (id),
   coalesce(f.count, 0) followers ORDER BY id`,
  `INSERT INTO readers (account, following, private_groups)
   SELECT a.id, count(followee), count(*) FILTER (WHERE g.private)
   FROM accounts a LEFT JOIN follows ON follower = a.id LEFT JOIN groups g ON g.account = followee GROUP BY 1 ORDER BY 1`,
  `INSERT INTO post_counts (post_id, likes, reposts, replies, bookmarks, polled)
   SELECT post_id, sum((what = 'like')::int), sum((what = 'repost')::int), sum((what = 'reply')::int),
     sum((what = 'bookmark')::int), bool_or(what = 'poll')
   FROM (
     SELECT post_id, 'like' AS what FROM likes UNION ALL SELECT post_id, 'repost' FROM reposts
     UNION ALL SELECT post_id, 'bookmark' FROM bookmarks UNION ALL SELECT post_id, 'poll' FROM polls
     UNION ALL SELECT reply_to, 'reply' FROM posts WHERE reply_to IS NOT NULL AND ${isOpen()}
   ) counted GROUP BY 1 ORDER BY 1`,
  `INSERT INTO liked_replies SELECT id, reply_to, likes FROM post_counts JOIN posts ON id = post_id
   WHERE likes >= 4 AND reply_to IS NOT NULL`,
  `UPDATE post_counts c SET reactions = r.reactions FROM (
     SELECT post_id, jsonb_object_agg(emoji, count) AS reactions
     FROM (SELECT post_id, emoji, count(*) FROM likes WHERE emoji IS NOT NULL GROUP BY 1, 2) e GROUP BY 1
   ) r WHERE r.post_id = c.post_id`,
  "INSERT INTO quote_counts SELECT quoted, count(*) FROM quotes GROUP BY 1",
  `INSERT INTO group_counts (group_id, posts, last_post)
   SELECT ${groupOf("p")}, count(*), max(id) FROM posts p WHERE ${isInGroup("p")} AND ${isOpen()} GROUP BY 1`
]
