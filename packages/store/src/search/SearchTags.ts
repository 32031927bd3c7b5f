/**
 * The table `tags`, which counts the public posts of each hashtag and keeps its spelling, and the search for hashtags.
 */
import * as PostText from "@rookery/domain/formatting/PostText"
import { Effect } from "effect"
import type { SqlClient, SqlError } from "effect/sql"
import { int8s, texts } from "../db/Statement.ts"
import { isSuspended } from "../moderation/sanctions/Restrictions.ts"
import { isPublic } from "../posts/AudienceSql.ts"

export interface CountedTag {
  readonly tag: string
  /** Public posts in this datacenter's index. */
  readonly posts: number
}

/** A normalised tag, and how people wrote it: `cafe` and `Café`. */
export interface SpelledTag {
  readonly tag: string
  readonly spelling: string
}

type Sql<A> = Effect.Effect<A, SqlError.SqlError>

/** Limits of one search: most used tags considered, and tags with the prefix considered. */
const topTagsMax = 2_000
const prefixTagsMax = 2_000

/** Limits of one search for new tags: the latest uses of any tag, and the latest edits, that are considered. */
const recentUsesMax = 5_000
const recentChangesMax = 200

/** Sorts after every text that continues the prefix, in byte order. */
const prefixEnd = "\u{10ffff}"

/** Returns how a text writes each of its hashtags, the first time. */
const spellingsIn = (post: PostText.Source): ReadonlyMap<string, string> =>
  new Map(
    PostText.read(post).tokens.toReversed().flatMap((part) =>
      part.kind === "tag" ? [[part.tag, part.written] as const] : []
    )
  )

/** A public post. Its text is empty if it is not in this datacenter. */
export interface TaggedPost extends PostText.Source {
  readonly id: bigint
  readonly tags: ReadonlyArray<string>
}

interface Use {
  posts: bigint
  spelling: string | null
  spelledIn: bigint | null
}

const usesOf = (posts: ReadonlyArray<TaggedPost>): ReadonlyMap<string, Use> => {
  const uses = new Map<string, Use>()
  for (const post of posts) {
    const { id, tags } = post
    if (tags.length === 0) continue
    const spellings = spellingsIn(post)
    for (const tag of tags) {
      const use = uses.get(tag) ?? { posts: 0n, spelling: null, spelledIn: null }
      const spelling = spellings.get(tag)
      const isFirst = spelling !== undefined && (use.spelledIn === null || id < use.spelledIn)
      uses.set(tag, { ...use, posts: use.posts + 1n, ...(isFirst ? { spelling, spelledIn: id } : {}) })
    }
  }
  return uses
}

/**
 * The oldest post decides the spelling, also when it is edited. A hashtag whose posts were all deleted starts afresh.
 */
const isRespelled = "(t.posts = 0 OR t.spelled_in IS NULL OR excluded.spelled_in <= t.spelled_in)"

const addToCount = `ON CONFLICT (tag) DO UPDATE SET posts = t.posts + excluded.posts,
  spelling = CASE WHEN ${isRespelled} THEN excluded.spelling ELSE t.spelling END,
  spelled_in = CASE WHEN ${isRespelled} THEN excluded.spelled_in ELSE t.spelled_in END`

/** Adds posts to `tags`. */
export const countTags = (sql: SqlClient.SqlClient, posts: ReadonlyArray<TaggedPost>): Sql<void> => {
  const uses = usesOf(posts)
  const all = [...uses.values()]
  return uses.size === 0 ? Effect.void : Effect.asVoid(sql`
    INSERT INTO tags AS t (tag, posts, spelling, spelled_in)
    SELECT * FROM unnest(${texts([...uses.keys()])}, ${int8s(all.map((use) => use.posts))},
      ${texts(all.map((use) => use.spelling))}, ${int8s(all.map((use) => use.spelledIn))}) ORDER BY 1
    ${sql.literal(addToCount)}`)
}

/** Counts posts under the new keys of their hashtags, which take over the oldest spelling. `posts` has the former keys of each. */
export const moveCounts = (
  sql: SqlClient.SqlClient,
  posts: ReadonlyArray<ReadonlyArray<string>>,
  keyOf: (former: string) => string
): Sql<void> => {
  const changes = posts.flatMap((tags) => {
    const counted = new Set(tags)
    return tags.filter((former) => keyOf(former) !== former).flatMap((former) => {
      const tag = keyOf(former)
      const gain = counted.has(tag) ? 0n : 1n
      counted.add(tag)
      return [{ tag: former, former, change: -1n }, { tag, former, change: gain }]
    })
  })
  return changes.length === 0 ? Effect.void : Effect.asVoid(sql`
    INSERT INTO tags AS t (tag, posts, spelling, spelled_in)
    SELECT c.tag, sum(c.change), (array_agg(o.spelling ORDER BY o.spelled_in))[1], min(o.spelled_in)
    FROM unnest(${texts(changes.map(({ tag }) => tag))}, ${texts(changes.map(({ former }) => former))},
      ${int8s(changes.map(({ change }) => change))}) AS c (tag, former, change)
    LEFT JOIN tags o ON o.tag = c.former GROUP BY 1 ORDER BY 1
    ${sql.literal(addToCount)}`)
}

/** Limits of one search: tags of suspended accounts that it skips, and uses that it checks at each end of a tag. */
const skippedTagsMax = 200
const checkedUsesMax = 200

const firstUses = (order: "ASC" | "DESC"): string => `(
  SELECT author FROM post_tags WHERE tag = ANY(ARRAY[f.tag COLLATE "default"]) AND ${isPublic()}
  ORDER BY tag ${order === "ASC" ? "DESC" : "ASC"}, post_id ${order} LIMIT ${checkedUsesMax})`

/**
 * Whether the tag `f` is not only that of suspended accounts. The oldest uses keep a tag that a wave has flooded. A tag
 * whose uses this datacenter no longer stores stays too.
 */
const isOffered = `(EXISTS (
    SELECT FROM (${firstUses("DESC")} UNION ALL ${firstUses("ASC")}) used WHERE NOT ${isSuspended("used.author")})
  OR NOT EXISTS (SELECT FROM ${firstUses("DESC")} used))`

export const tagsBeginning = (
  sql: SqlClient.SqlClient,
  prefix: string,
  limit: number
): Sql<ReadonlyArray<CountedTag>> => sql<CountedTag>`
      WITH top AS MATERIALIZED (
        SELECT tag, posts FROM tags ORDER BY posts DESC LIMIT ${topTagsMax}
      ), begun AS MATERIALIZED (
        SELECT tag, posts FROM tags WHERE tag >= ${prefix} AND tag <= ${prefix + prefixEnd}
        ORDER BY tag LIMIT ${prefixTagsMax}
      ), found AS (
        SELECT * FROM top WHERE starts_with(tag, ${prefix}) UNION SELECT * FROM begun
      )
      SELECT tag, posts::float8 FROM (
        SELECT *, tag = ${prefix} AS is_exact FROM found WHERE posts > 0
        ORDER BY is_exact DESC, posts DESC, tag LIMIT ${limit + skippedTagsMax}
      ) f WHERE ${sql.literal(isOffered)} ORDER BY is_exact DESC, f.posts DESC, tag LIMIT ${limit}`

/**
 * `posts_to` stays `Limits.overlapMillis` behind the clock, so this also covers results of `tagsBeginning` that fronts
 * have cached.
 */
export const recentTags = (sql: SqlClient.SqlClient, prefix: string, limit: number): Sql<ReadonlyArray<SpelledTag>> =>
  Effect.map(
    sql<{ tag: string; text: string | null; parts: string | null }>`
      WITH used AS MATERIALIZED (
        (SELECT post_id, tag, visibility, author FROM post_tags WHERE post_id > (SELECT posts_to FROM search_progress)
          ORDER BY post_id DESC LIMIT ${recentUsesMax})
        UNION ALL
        SELECT post_id, tag, visibility, author FROM post_tags WHERE post_id = ANY(ARRAY(
          SELECT post_id FROM post_changes ORDER BY id DESC LIMIT ${recentChangesMax}))
      ), found AS MATERIALIZED (
        SELECT tag, min(post_id) AS first, count(DISTINCT post_id) AS posts FROM used
        WHERE ${sql.literal(isPublic())} AND starts_with(tag, ${prefix}) AND NOT ${
          sql.literal(isSuspended("used.author"))
        }
        GROUP BY tag ORDER BY posts DESC, tag LIMIT ${limit}
      )
      SELECT f.tag, (SELECT text FROM post_by_id(f.first)) AS text,
        (SELECT parts::text FROM post_by_id(f.first)) AS parts
      FROM found f ORDER BY f.posts DESC, f.tag`,
    (rows) =>
      rows.map(({ parts, tag, text }) => ({ tag, spelling: spellingsIn({ text: text ?? "", parts }).get(tag) ?? tag }))
  )

export const spellingsOf = (sql: SqlClient.SqlClient, tags: ReadonlyArray<string>): Sql<ReadonlyArray<SpelledTag>> =>
  sql<SpelledTag>`SELECT tag, spelling FROM tags WHERE tag = ANY(${texts(tags)}) AND posts > 0 AND spelling IS NOT NULL`

/** Deletes hashtags that no post has any more. Returns how many. */
export const sweepUnusedTags = (sql: SqlClient.SqlClient, limit: number): Sql<number> =>
  Effect.map(
    sql`DELETE FROM tags WHERE tag = ANY(ARRAY(SELECT tag FROM tags WHERE posts = 0 LIMIT ${limit} FOR UPDATE SKIP LOCKED)) RETURNING 1`,
    (rows) => rows.length
  )
