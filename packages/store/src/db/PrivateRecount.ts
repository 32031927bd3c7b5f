/**
 * Corrects old counters that still include private posts (migration 0033). It checks all posts
 * once, in short transactions, while people go on writing.
 */
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import { Effect } from "effect"
import type { SqlClient, SqlError } from "effect/sql"
import * as CacheChanges from "../cache/CacheChanges.ts"
import { isComment, isFollowersOnly, isOpen } from "../posts/AudienceSql.ts"
import { int8s } from "./Statement.ts"

/** Maximum number of posts in one transaction. */
const postsPerStep = 2_000

interface PrivatePost {
  readonly id: bigint
  readonly author: bigint
  readonly replyTo: bigint | null
  readonly repostOf: bigint | null
}

/**
 * Recounts the posts of authors while it locks their rows. Writers wait for the lock, and then count their own change.
 */
const recountAuthors = (sql: SqlClient.SqlClient, ids: ReadonlyArray<bigint>) =>
  Effect.gen(function*() {
    const authors = int8s(ids)
    yield* sql`SELECT account FROM authors WHERE account = ANY(${authors}) ORDER BY account FOR UPDATE`
    yield* sql`
      UPDATE authors a SET statuses = open.posts, last_status_at = CASE WHEN open.newest IS NOT NULL
        THEN to_timestamp(((open.newest >> 22) + ${BigInt(Snowflake.epochMillis)}) / 1000.0) END
      FROM unnest(${authors}) AS i (account) CROSS JOIN LATERAL (
        SELECT count(*) AS posts, max(p.id) AS newest FROM posts p
        WHERE p.author = i.account AND p.deleted_at IS NULL AND ${sql.literal(isOpen("p"))}
      ) open WHERE a.account = i.account`
    yield* CacheChanges.log(sql, "counters", ids)
  })

/** Recounts replies and reposts. Counts from other datacenters are in `post_counts_elsewhere`. */
const recountPosts = (sql: SqlClient.SqlClient, ids: ReadonlyArray<bigint>) =>
  Effect.gen(function*() {
    const posts = int8s(ids)
    yield* sql`SELECT post_id FROM post_counts WHERE post_id = ANY(${posts}) ORDER BY post_id FOR UPDATE`
    yield* sql`
      UPDATE post_counts c SET replies = own.replies + remote.replies, reposts = own.reposts + remote.reposts,
        private_reposts = own.private_reposts
      FROM unnest(${posts}) AS i (post_id) CROSS JOIN LATERAL (
        SELECT (
          SELECT count(*) FROM posts q
          WHERE q.reply_to = i.post_id AND q.deleted_at IS NULL AND ${
            sql.literal(`(${isOpen("q")} OR ${isComment("q")})`)
          } AND NOT is_remote(q.id)
        ) AS replies, count(*) FILTER (WHERE NOT r.private) AS reposts, count(*) FILTER (WHERE r.private) AS private_reposts
        FROM reposts r WHERE r.post_id = i.post_id AND NOT is_remote(r.account)
      ) own CROSS JOIN LATERAL (
        SELECT coalesce(sum(e.replies), 0) AS replies, coalesce(sum(e.reposts), 0) AS reposts FROM post_counts_elsewhere e
        WHERE e.post_id = i.post_id AND e.datacenter NOT IN (SELECT number FROM gossip_datacenters WHERE own)
      ) remote WHERE c.post_id = i.post_id`
    yield* CacheChanges.log(sql, "post", ids)
  })

const recount = (sql: SqlClient.SqlClient, found: ReadonlyArray<PrivatePost>) =>
  Effect.gen(function*() {
    if (found.length === 0) return
    const reposts = found.filter((post) => post.repostOf !== null)
    yield* recountAuthors(sql, [...new Set(found.map((post) => post.author))])
    yield* sql`
      UPDATE reposts r SET private = true
      FROM unnest(${int8s(reposts.map((post) => post.author))}, ${int8s(reposts.map((post) => post.repostOf))},
        ${int8s(reposts.map((post) => post.id))}) AS i (account, post_id, wrapper)
      WHERE r.account = i.account AND r.post_id = i.post_id AND r.wrapper = i.wrapper`
    yield* recountPosts(sql, [...new Set(found.flatMap((post) => post.repostOf ?? post.replyTo ?? []))])
  })

/** Adds older posts to the table of migration 0032. */
const fillMentions = (sql: SqlClient.SqlClient, above: bigint, upTo: bigint) => sql`
    INSERT INTO private_mentions (account, author, post_id)
    SELECT DISTINCT (m->>'id')::bigint, p.author, p.id FROM posts p CROSS JOIN LATERAL jsonb_array_elements(p.mentions) m
    WHERE p.id > ${above} AND p.id <= ${upTo} AND ${sql.literal(isFollowersOnly("p"))}
      AND p.deleted_at IS NULL ON CONFLICT DO NOTHING`

/**
 * Runs one step. Returns the number of posts that it checked; 0 if none are left, or if another process is working on
 * it.
 */
export const recountPrivate = (sql: SqlClient.SqlClient): Effect.Effect<number, SqlError.SqlError> =>
  sql.withTransaction(Effect.gen(function*() {
    const [at] = yield* sql<{ doneTo: bigint; endId: bigint }>`
      SELECT done_to AS "doneTo", end_id AS "endId" FROM private_recount FOR UPDATE SKIP LOCKED`
    if (at === undefined) return 0
    // Include deleted posts: if they were deleted after the migration, the trigger cancelled the subtraction from their
    // counters.
    const rows = yield* sql<PrivatePost & { readonly isPrivate: boolean }>`
      SELECT id, author, reply_to AS "replyTo", repost_of AS "repostOf", NOT ${sql.literal(isOpen())}
        AND NOT is_remote(id) AS "isPrivate"
      FROM posts WHERE id > ${at.doneTo} AND id < ${at.endId} ORDER BY id LIMIT ${postsPerStep}`
    yield* recount(sql, rows.filter((row) => row.isPrivate))
    const last = rows.at(-1)
    if (last !== undefined) yield* fillMentions(sql, at.doneTo, last.id)
    yield* rows.length < postsPerStep || last === undefined
      ? sql`DELETE FROM private_recount`
      : sql`UPDATE private_recount SET done_to = ${last.id}`
    return rows.length
  }))
