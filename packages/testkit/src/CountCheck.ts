/** Checks in the database that each counter equals the size of the set that it counts. */
import { groupOf, isInGroup, isOpen } from "@rookery/store/posts/AudienceSql"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

/** A wrong counter: its value (`counted`), and the real size of the set (`there`). */
export interface Difference {
  readonly what: string
  readonly id: string
  readonly counted: number
  readonly there: number
}

const ofPosts = (
  count: string,
  set: string
) => `SELECT 'post ${count}' AS what, c.post_id::text AS id, c.${count} AS counted, (${set})::integer AS there
   FROM post_counts c JOIN posts p ON p.id = c.post_id WHERE p.deleted_at IS NULL`

const ofAuthors = (count: string, set: string) =>
  `SELECT 'author ${count}' AS what, a.account::text AS id, a.${count} AS counted, (${set})::integer AS there FROM authors a`

const all = [
  ofPosts("likes", "SELECT count(*) FROM likes l WHERE l.post_id = c.post_id"),
  `SELECT 'post reactions ' || emoji, post_id::text, coalesce(counted, 0), coalesce(there, 0)::integer
   FROM (SELECT post_id, key AS emoji, value::int AS counted FROM post_counts, jsonb_each(reactions)) c
   FULL JOIN (SELECT post_id, emoji, count(*) AS there FROM likes WHERE emoji IS NOT NULL GROUP BY 1, 2) l USING (post_id, emoji)`,
  ofPosts("reposts", "SELECT count(*) FROM reposts r WHERE r.post_id = c.post_id AND NOT r.private"),
  ofPosts("private_reposts", "SELECT count(*) FROM reposts r WHERE r.post_id = c.post_id AND r.private"),
  ofPosts(
    "replies",
    `SELECT count(*) FROM posts q
      WHERE q.reply_to = c.post_id AND q.deleted_at IS NULL AND (${isOpen("q")} OR ${isInGroup("q")})`
  ),
  ofPosts("bookmarks", "SELECT count(*) FROM bookmarks b WHERE b.post_id = c.post_id"),
  `SELECT 'post quotes', coalesce(c.post_id, q.id)::text, coalesce(c.quotes, 0), coalesce(q.quotes, 0)::integer
   FROM quote_counts c FULL JOIN (
     SELECT (parts ->> 'quote')::bigint AS id, count(*) AS quotes FROM posts p
     WHERE parts ->> 'quote' IS NOT NULL AND deleted_at IS NULL AND ${isOpen()}
       AND NOT EXISTS (SELECT FROM quotes r WHERE r.post_id = p.id AND r.revoked) GROUP BY 1
   ) q ON q.id = c.post_id`,
  `SELECT 'group statuses', account::text, (SELECT coalesce(sum(posts), 0) FROM group_counts WHERE group_id = account)::integer,
     (SELECT count(*) FROM posts p WHERE ${groupOf("p")} = account AND p.deleted_at IS NULL AND ${isOpen("p")})::integer
   FROM groups`,
  ofAuthors("followers", "SELECT count(*) FROM follows f WHERE f.followee = a.account AND f.active"),
  ofAuthors(
    "statuses",
    `SELECT count(*) FROM posts p WHERE p.author = a.account AND p.deleted_at IS NULL AND ${isOpen("p")}`
  )
].join(" UNION ALL ")

/** Returns all wrong counters. Reads every row, so use it only on test databases. */
export const differences = Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  return yield* sql.unsafe<Difference>(`SELECT * FROM (${all}) AS counts WHERE counted <> there`)
})
