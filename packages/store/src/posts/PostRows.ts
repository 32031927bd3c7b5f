/** Columns of posts, and their conversion. */
import type { AccountId, AppId, LocalNo, PostId } from "@rookery/domain/ids/Ids"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import type { Poll } from "@rookery/domain/polls/Poll"
import * as PartsBlob from "@rookery/domain/posts/PartsBlob"
import { type Post, visibilities } from "@rookery/domain/posts/Post"
import * as Reactions from "@rookery/domain/reactions/Reactions"
import { Effect } from "effect"
import type { SqlClient, SqlError, Statement } from "effect/sql"
import { chunkColumn, restoreTexts, textLocations } from "../archive/Reader.ts"
import { int8s } from "../db/Statement.ts"
import { mediaOf, type StoredMedia } from "../media/MediaRows.ts"
import * as HasReplies from "./HasReplies.ts"
import { isAmong, rangeOf, recentMillis } from "./RecentPosts.ts"

/** Mentions as stored in the database, with ids as decimal strings. */
export type StoredMentions = ReadonlyArray<{ readonly id: string; readonly username: string }> | null

export const mentionsOf = (stored: StoredMentions): Post["mentions"] =>
  (stored ?? []).map(({ id, username }) => ({ id: BigInt(id) as AccountId, username }))

interface PostRow {
  readonly id: PostId
  readonly author: AccountId
  readonly authorNo: LocalNo
  readonly text: string
  readonly spoiler: string
  readonly sensitive: boolean
  readonly visibility: number
  readonly language: string | null
  readonly replyTo: PostId | null
  readonly replyToAuthor: AccountId | null
  readonly repostOf: PostId | null
  readonly editedAt: Date | null
  readonly version: number
  readonly likes: number
  readonly reactions: Reactions.Stored
  readonly reposts: number
  readonly replies: number
  readonly bookmarks: number
  readonly pinned: boolean
  readonly mentions: StoredMentions
  readonly media: StoredMedia
  readonly app: AppId | null
  readonly poll: Poll | null
  readonly parts: unknown
  readonly quotes: number | null
  readonly isQuoteRevoked: boolean | null
  /** Where the text is (archive/Reader.ts). */
  readonly content: number
  readonly chunk: bigint | null
}

/** The poll of the post `p`, as domain/polls/Poll.ts describes it. */
export const pollOf = `
  SELECT json_build_object('options', q.options, 'multiple', q.multiple, 'hideTotals', q.hide_totals, 'expiresAt', millis_of(q.expires_at),
    'votes', q.votes, 'voters', q.voters) FROM polls q WHERE q.post_id = p.id`

/** SQL for the options of the current poll of a post. NULL if it has none. */
export const pollOptionsOf = (post: string): string =>
  `(SELECT q.options FROM post_counts n JOIN polls q ON q.post_id = n.post_id WHERE n.post_id = ${post}.id AND n.polled)`

/** Columns of `posts p LEFT JOIN post_counts c`. */
const postColumns = `
  p.id, p.author, p.author_no AS "authorNo", p.text, p.spoiler, p.sensitive, p.visibility, p.language,
  p.reply_to AS "replyTo", p.reply_to_author AS "replyToAuthor", p.repost_of AS "repostOf",
  p.edited_at AS "editedAt", p.version,
  coalesce(c.likes, 0) AS likes, c.reactions, coalesce(c.reposts, 0) AS reposts, coalesce(c.replies, 0) AS replies,
  coalesce(c.bookmarks + c.private_reposts, 0) AS bookmarks, coalesce(c.pinned, false) AS pinned, p.mentions, p.media, p.app, p.parts, p.content, ${chunkColumn},
  CASE WHEN c.polled THEN (${pollOf}) END AS poll,
  (SELECT nullif(k.quotes, 0) FROM quote_counts k WHERE k.post_id = p.id) AS quotes,
  CASE WHEN p.parts IS NOT NULL OR p.content = ${textLocations.remote}
    THEN (SELECT k.revoked FROM quotes k WHERE k.post_id = p.id) END AS "isQuoteRevoked"`

/** With a plain join, a plan that was made while there were few counters would go on reading all of them. */
const withCounters = "LEFT JOIN LATERAL (SELECT * FROM post_counts WHERE post_id = p.id LIMIT 1) c ON true"
const selectPosts = `SELECT ${postColumns} FROM posts p ${withCounters}`

/** Copies field by field. With thousands of rows a second, spreading objects is too slow. */
const wholeOf = (row: PostRow): Post => ({
  id: row.id,
  author: row.author,
  authorNo: row.authorNo,
  text: row.text,
  spoiler: row.spoiler,
  sensitive: row.sensitive,
  visibility: visibilities[row.visibility]!,
  language: row.language,
  replyTo: row.replyTo,
  replyToAuthor: row.replyToAuthor,
  repostOf: row.repostOf,
  editedAt: row.editedAt?.getTime() ?? null,
  version: row.version,
  likes: row.likes,
  reposts: row.reposts,
  replies: row.replies,
  bookmarks: row.bookmarks,
  pinned: row.pinned,
  mentions: mentionsOf(row.mentions),
  media: mediaOf(row.media),
  app: row.app
})

/** Adds what few posts have. */
const withRareFields = (post: Post, { isQuoteRevoked, quotes, reactions }: PostRow): Post => {
  const reacted = reactions === null ? post : { ...post, ...Reactions.fieldOf(reactions) }
  const counted = quotes === null ? reacted : { ...reacted, quotes }
  return isQuoteRevoked === true ? { ...counted, isQuoteRevoked } : counted
}

const postOf = (row: PostRow): Post => {
  const core = withRareFields(row.poll === null ? wholeOf(row) : { ...wholeOf(row), poll: row.poll }, row)
  const post = row.parts === null ? core : PartsBlob.attach(core, PartsBlob.ofJson(row.parts))
  return row.content === textLocations.remote && row.chunk === null ? { ...post, absent: true } : post
}

/** Reads posts by id, including archived texts. Includes deleted posts unless the condition `also` excludes them. */
export const postsOf = (
  sql: SqlClient.SqlClient,
  ids: ReadonlyArray<PostId>,
  also: Statement.Fragment = sql``
): Effect.Effect<ReadonlyArray<Post>, SqlError.SqlError> => {
  const read = (wanted: ReadonlyArray<bigint>) =>
    sql<PostRow>`${sql.literal(selectPosts)} WHERE ${isAmong(sql, "p.id", wanted)} ${also}`
  return Effect.map(Effect.flatMap(read(ids), (rows) => restoreTexts(sql, rows, read)), (rows) => rows.map(postOf))
}

/** Reads the posts that are not deleted, each with further `columns` of `posts p LEFT JOIN post_counts c`. */
export const postsWith = <Columns extends object>(
  sql: SqlClient.SqlClient,
  ids: ReadonlyArray<PostId>,
  columns: Statement.Fragment
): Effect.Effect<ReadonlyArray<readonly [Post, Columns]>, SqlError.SqlError> => {
  const read = (wanted: ReadonlyArray<bigint>) => sql<PostRow & Columns>`
    SELECT ${sql.literal(postColumns)}, ${columns} FROM posts p ${sql.literal(withCounters)}
    WHERE ${isAmong(sql, "p.id", wanted)} AND p.deleted_at IS NULL`
  const restored = Effect.flatMap(read(ids), (rows) => restoreTexts(sql, rows, read))
  return Effect.map(restored, (rows) => rows.map((row) => [postOf(row), row]))
}

export interface PagePost extends Post {
  /** Everybody who has reposted it. Missing if those are none, or many. */
  readonly reposters?: ReadonlyArray<AccountId>
}

interface PageRow extends PostRow {
  readonly reposters: ReadonlyArray<AccountId> | null
  readonly hasReplies: boolean | null
}

const repostersMax = 128

const pagePostOf = (row: PageRow): PagePost => {
  const { hasReplies, reposters } = row
  const post = hasReplies === null ? postOf(row) : Object.assign(postOf(row), { hasReplies })
  return reposters === null || reposters.length > repostersMax ? post : Object.assign(post, { reposters })
}

const selectForPage = `SELECT ${postColumns}, CASE WHEN c.reposts + c.private_reposts BETWEEN 1 AND ${repostersMax}
  THEN ARRAY(SELECT account FROM reposts WHERE post_id = p.id ORDER BY wrapper DESC LIMIT ${
    repostersMax + 1
  }) END AS reposters`

/** Also returns the posts that these repost, unless they are remote or much older. */
export const forPage = (
  sql: SqlClient.SqlClient,
  ids: ReadonlyArray<PostId>
): Effect.Effect<ReadonlyArray<PagePost>, SqlError.SqlError> => {
  const read = (wanted: ReadonlyArray<bigint>) => {
    const [lowest, highest] = rangeOf(wanted)
    return sql<PageRow>`
      WITH asked AS MATERIALIZED (SELECT * FROM posts WHERE ${isAmong(sql, "id", wanted)} AND deleted_at IS NULL)
      ${sql.literal(selectForPage)}, ${HasReplies.column(sql)} AS "hasReplies" FROM (
        SELECT * FROM asked
        UNION ALL
        SELECT * FROM posts WHERE id BETWEEN ${
          Snowflake.floorAt(Snowflake.millisOf(lowest) - recentMillis)
        } AND ${highest}
          AND deleted_at IS NULL AND id = ANY(ARRAY(
            SELECT repost_of FROM asked WHERE repost_of <> ALL(${int8s(wanted)}) AND NOT is_remote(repost_of)))
      ) p ${sql.literal(withCounters)}`
  }
  return Effect.map(Effect.flatMap(read(ids), (rows) => restoreTexts(sql, rows, read)), (rows) => rows.map(pagePostOf))
}

/**
 * Condition `column = value` that uses the index but avoids pruning partitions row by row. Such pruning crashes
 * PostgreSQL 18 (seen on 18.4) in a statement that also locks rows. When a lock meets a concurrent update, the recheck
 * initialises and frees the pruning data of all parts of the statement. Parts that run later then use freed memory.
 */
export const unprunedMatch = (column: string, value: string): string =>
  `${column} = ANY(array_append(NULL::bigint[], ${value}))`

/** Condition for a row of `posts`. With `IS NOT NULL`, the planner may read the index of all deleted posts instead. */
export const isDeletedAmong = (sql: SqlClient.SqlClient, ids: ReadonlyArray<PostId>): Statement.Fragment =>
  sql`id = ANY(${int8s(ids)}) AND num_nonnulls(deleted_at) = 1`
