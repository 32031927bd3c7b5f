/**
 * Corrects the hashtags of posts that an earlier version parsed. If a hashtag is now two, such as `ano` and `año`,
 * people who follow or feature it keep the posts that they had.
 */
import type { AccountId } from "@rookery/domain/ids/Ids"
import * as Limits from "@rookery/domain/Limits"
import * as Letters from "@rookery/domain/text/Letters"
import { Effect } from "effect"
import type { SqlClient, SqlError } from "effect/sql"
import { int2s, int8s, texts } from "../db/Statement.ts"
import { isOpen, stored } from "../posts/AudienceSql.ts"
import { reloadWindow } from "../timelines/WindowReload.ts"

type Sql<A> = Effect.Effect<A, SqlError.SqlError>

export interface ParsedPost {
  readonly id: bigint
  readonly author: bigint
  readonly visibility: number
  /** Its rows in `post_tags`. */
  readonly storedTags: ReadonlyArray<string> | null
  /** What they should be. */
  readonly tags: ReadonlyArray<string>
}

type PostTag = ParsedPost & { readonly tag: string }

const columnsOf = (
  sql: SqlClient.SqlClient,
  rows: ReadonlyArray<PostTag>
) => sql`unnest(${int8s(rows.map((row) => row.id))}, ${texts(rows.map((row) => row.tag))},
    ${int8s(rows.map((row) => row.author))}, ${int2s(rows.map((row) => row.visibility))},
    ${texts(rows.map((row) => Letters.outdatedTagKey(row.tag)))})
    AS c (post_id, tag, author, visibility, former)`

/**
 * Maximum new hashtags for the followers of one former hashtag. Anybody can invent more spellings, and would fill their
 * lists.
 */
const splitsMax = 4

/** Notes hashtags for `followSplitTag`, if somebody followed their former name. */
const noteSplits = (sql: SqlClient.SqlClient, used: ReadonlyArray<PostTag>) => sql`
    INSERT INTO split_tags (tag, former)
    SELECT tag, former FROM (
      SELECT tag, former, row_number() OVER (PARTITION BY former ORDER BY count(*) DESC, tag) AS place
      FROM ${columnsOf(sql, used)}
      WHERE EXISTS (SELECT FROM followed_tags f WHERE f.tag = c.former AND f.is_outdated)
        AND NOT EXISTS (SELECT FROM split_tags s WHERE s.tag = c.tag)
      GROUP BY tag, former
    ) n WHERE place + (SELECT count(*) FROM split_tags s WHERE s.former = n.former) <= ${splitsMax}`

/** Renames a featured hashtag when its owner has no post under the former name left. */
const moveFeatured = (sql: SqlClient.SqlClient, moved: ReadonlyArray<PostTag>) => sql`
    UPDATE featured_tags f SET tag = m.tag FROM (SELECT * FROM ${columnsOf(sql, moved)}) m
    WHERE f.account = m.author AND f.tag = m.former AND ${sql.literal(isOpen("m"))}
      AND NOT EXISTS (SELECT FROM post_tags t
        WHERE t.author = f.account AND t.tag = f.tag AND ${sql.literal(isOpen("t"))})
      AND NOT EXISTS (SELECT FROM featured_tags o WHERE o.account = f.account AND o.tag = m.tag)`

/**
 * Makes `post_tags` agree with the texts. For most posts this runs no statement. An edit or deletion may commit
 * meanwhile: the indexer then comes to that post again, and corrects it once more.
 */
export const retag = (sql: SqlClient.SqlClient, posts: ReadonlyArray<ParsedPost>): Sql<void> =>
  Effect.gen(function*() {
    const missing = (post: ParsedPost, wanted: ReadonlyArray<string> | null, among: ReadonlyArray<string> | null) =>
      (wanted ?? []).filter((tag) => among?.includes(tag) !== true).map((tag): PostTag => ({ ...post, tag }))
    const lost = posts.flatMap((post) => missing(post, post.storedTags, post.tags))
    const gained = posts.flatMap((post) => missing(post, post.tags, post.storedTags))
    const split = posts.flatMap((post) =>
      post.visibility === stored.public
        ? post.tags.filter((tag) => Letters.outdatedTagKey(tag) !== tag).map((tag) => ({ ...post, tag }))
        : []
    )
    if (split.length > 0) yield* noteSplits(sql, split)
    if (lost.length > 0) {
      yield* sql`DELETE FROM post_tags t USING ${columnsOf(sql, lost)} WHERE t.post_id = c.post_id AND t.tag = c.tag`
    }
    if (gained.length === 0) return
    yield* sql`
      INSERT INTO post_tags (post_id, tag, author, visibility)
      SELECT post_id, tag, author, visibility FROM ${columnsOf(sql, gained)} ORDER BY 1, 2 ON CONFLICT DO NOTHING`
    const moved = gained.filter(({ storedTags, tag }) => storedTags?.includes(Letters.outdatedTagKey(tag)) === true)
    if (moved.length > 0) yield* moveFeatured(sql, moved)
  })

/** Maximum followers in one step. */
const followersMax = 200

/**
 * Gives a new hashtag to the next followers of its former one, unless they are at their limit. Returns false if none is
 * waiting.
 */
export const followSplitTag = (sql: SqlClient.SqlClient): Sql<boolean> =>
  Effect.gen(function*() {
    const [split] = yield* sql<{ tag: string; former: string; doneTo: bigint }>`
      SELECT tag, former, done_to AS "doneTo" FROM split_tags WHERE done_to IS NOT NULL ORDER BY tag LIMIT 1`
    if (split === undefined) return false
    const follows = yield* sql<{ id: bigint; account: AccountId }>`
      SELECT id, account FROM followed_tags WHERE tag = ${split.former} AND is_outdated AND id > ${split.doneTo}
      ORDER BY id LIMIT ${followersMax}`
    const accounts = int8s(follows.map(({ account }) => account))
    // Following takes this lock too, so the count below stays valid.
    yield* sql`SELECT FROM readers WHERE account = ANY(${accounts}) ORDER BY account FOR UPDATE`
    const added = yield* sql<{ account: AccountId }>`
      INSERT INTO followed_tags (account, tag)
      SELECT f.account, ${split.tag} FROM followed_tags f WHERE f.account = ANY(${accounts}) AND f.tag = ${split.former}
        AND (SELECT count(*) FROM followed_tags o WHERE o.account = f.account) < ${Limits.followedTagsMax}
      ON CONFLICT DO NOTHING RETURNING account`
    yield* Effect.forEach(added, ({ account }) => reloadWindow(sql, account), { discard: true })
    const doneTo = follows.length < followersMax ? null : follows.at(-1)!.id
    yield* sql`UPDATE split_tags SET done_to = ${doneTo}::bigint WHERE tag = ${split.tag}`
    return true
  })
