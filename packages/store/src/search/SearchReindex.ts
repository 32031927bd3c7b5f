/**
 * Indexes again what an earlier version indexed (migration 0054): names first, then variants of letters, then
 * posts from the newest to the oldest, then their stems, then words between invisible characters. Each step commits together with its
 * progress, so any runner can continue after a crash.
 */
import * as PostText from "@rookery/domain/formatting/PostText"
import * as IndexTerms from "@rookery/domain/search/IndexTerms"
import { tagsMax } from "@rookery/domain/text/TextTokens"
import { Effect } from "effect"
import type { SqlClient, SqlError } from "effect/sql"
import { textLocations } from "../archive/Reader.ts"
import { int2s, int8s, texts } from "../db/Statement.ts"
import { followSplitTag } from "./SearchRetag.ts"
import { addReadings, replace, rowsOf } from "./SearchRows.ts"
import { mergeVariants } from "./SearchVariants.ts"
import { isCurrent, languageIn, vectorOfTerms } from "./SearchWords.ts"
import * as Stemmers from "./Stemmers.ts"

type Sql<A> = Effect.Effect<A, SqlError.SqlError>

/** Maximum rows in one step. Their texts are split without a pause, and the runner serves timelines too. */
const stepMax = 500

/** Both exclusive. */
interface Range {
  readonly subject: "accounts" | "posts" | "tags"
  readonly above: bigint
  readonly below: bigint
}

/** Condition: `reindexStep` has work. */
export const hasBacklog = `(EXISTS (SELECT FROM search_reindex) OR EXISTS (SELECT FROM search_unstemmed)
  OR EXISTS (SELECT FROM split_tags WHERE done_to IS NOT NULL) OR EXISTS (SELECT FROM search_unseparated)
  OR EXISTS (SELECT FROM search_variants))`

/**
 * Computes the stored column `name_words` again. This is not replicated, since other datacenters do the same. Returns
 * the ids checked.
 */
const reindexNames = (sql: SqlClient.SqlClient, { above, below }: Range) =>
  Effect.gen(function*() {
    yield* sql`SELECT set_config('rookery.quiet', 'on', true)`
    return yield* sql<{ id: bigint }>`
      WITH part AS MATERIALIZED (
        SELECT id FROM accounts WHERE id > ${above} AND id < ${below} ORDER BY id DESC LIMIT ${stepMax}
      ), changed AS (
        UPDATE accounts SET display_name = display_name
        WHERE id = ANY(ARRAY(SELECT id FROM part)) AND display_name ~ '[^ -~]'
      )
      SELECT id FROM part ORDER BY id DESC`
  })

/**
 * A row whose text is not here keeps its words. The text of a recent remote post is fetched again. Returns the ids
 * checked.
 */
const reindexPosts = (sql: SqlClient.SqlClient, { above, below }: Range) =>
  Effect.gen(function*() {
    const part = yield* sql<{ id: bigint; isCurrent: boolean }>`
      SELECT post_id AS id, ${isCurrent(sql)} AS "isCurrent" FROM post_search
      WHERE post_id > ${above} AND post_id < ${below} ORDER BY post_id DESC LIMIT ${stepMax}`
    const rows = yield* rowsOf(sql, part.filter((row) => !row.isCurrent).map((row) => row.id))
    yield* replace(sql, rows.filter((row) => row.isGone || row.content !== textLocations.remote))
    const wanted = rows.flatMap(({ id, wordsAt }) => wordsAt === null ? [] : [{ id, wordsAt }])
    if (wanted.length > 0) {
      yield* sql`
        UPDATE post_search s SET words_at = w.datacenter
        FROM unnest(${int8s(wanted.map((row) => row.id))}, ${int2s(wanted.map((row) => row.wordsAt))})
          AS w (id, datacenter)
        WHERE s.post_id = w.id AND s.words_at IS NULL`
    }
    return part
  })

/**
 * Adds the hashtags that formatted posts show now, such as `garden` for `_in the #garden_`. They keep those under which
 * they were found before. Returns the ids checked.
 */
const addTags = (sql: SqlClient.SqlClient, { above, below }: Range) =>
  Effect.gen(function*() {
    const part = yield* sql<{ id: bigint; format: string | null }>`
      SELECT post_id AS id, (SELECT parts ->> 'format' FROM posts WHERE id = post_id) AS format FROM post_search
      WHERE post_id > ${above} AND post_id < ${below} ORDER BY post_id DESC LIMIT ${stepMax}`
    const rows = yield* rowsOf(sql, part.filter(({ format }) => format === "markdown").map(({ id }) => id))
    const changed = rows.flatMap((row) => {
      const stored = row.storedTags ?? []
      const announcedTags = [...new Set([...stored, ...PostText.tagsOf(row)])].slice(0, tagsMax)
      return announcedTags.length > stored.length ? [{ ...row, announcedTags }] : []
    })
    yield* replace(sql, changed)
    return part
  })

/** Stems the words of the rows themselves, so archived and remote posts need no text. Returns false if none was left. */
const addStems = Effect.fnUntraced(function*(sql: SqlClient.SqlClient) {
  const [range] = yield* sql<Omit<Range, "subject">>`SELECT above, below FROM search_unstemmed`
  if (range === undefined) return false
  const part = yield* sql<{ id: bigint; words: ReadonlyArray<string> }>`
    SELECT post_id AS id, tsvector_to_array(words) AS words FROM post_search
    WHERE post_id > ${range.above} AND post_id < ${range.below} ORDER BY post_id DESC LIMIT ${stepMax}`
  const rows = part.filter(({ words }) => !words.some((word) => word.startsWith(IndexTerms.stemSign)))
  const stems = yield* Stemmers.termsOf(sql, rows.map(({ words }) => ({ words, language: languageIn(words) })))
  const [ids, vectors] = [int8s(rows.map(({ id }) => id)), texts(stems.map(vectorOfTerms))]
  yield* sql`
    UPDATE post_search s SET words = s.words || r.stems::tsvector FROM unnest(${ids}, ${vectors}) AS r (id, stems)
    WHERE s.post_id = r.id`
  yield* part.length < stepMax
    ? sql`DELETE FROM search_unstemmed`
    : sql`UPDATE search_unstemmed SET below = ${part.at(-1)!.id}`
  return true
})

/** Rewrites only the posts with two readings. A row whose text is not here keeps its words. Returns false if none was left. */
const addSeparatedWords = Effect.fnUntraced(function*(sql: SqlClient.SqlClient) {
  const [range] = yield* sql<Pick<Range, "below">>`SELECT below FROM search_unseparated`
  if (range === undefined) return false
  const part = yield* sql<{ id: bigint }>`
    SELECT post_id AS id FROM post_search WHERE post_id < ${range.below} ORDER BY post_id DESC LIMIT ${stepMax}`
  yield* addReadings(sql, part.map(({ id }) => id))
  yield* part.length < stepMax
    ? sql`DELETE FROM search_unseparated`
    : sql`UPDATE search_unseparated SET below = ${part.at(-1)!.id}`
  return true
})

/** Runs one step. Returns false if there was nothing to do, or if another process is indexing. */
export const reindexStep = (sql: SqlClient.SqlClient): Sql<boolean> =>
  sql.withTransaction(Effect.gen(function*() {
    const locked = yield* sql`SELECT FROM search_progress FOR UPDATE SKIP LOCKED`
    if (locked.length === 0) return false
    if (yield* followSplitTag(sql)) return true
    const [range] = yield* sql<Range>`SELECT subject, above, below FROM search_reindex ORDER BY subject LIMIT 1`
    if (range?.subject !== "accounts" && (yield* mergeVariants(sql))) return true
    if (range === undefined) return (yield* addStems(sql)) || (yield* addSeparatedWords(sql))
    const checked: ReadonlyArray<{ readonly id: bigint }> = range.subject === "accounts"
      ? yield* reindexNames(sql, range)
      : range.subject === "tags"
      ? yield* addTags(sql, range)
      : yield* reindexPosts(sql, range)
    yield* checked.length < stepMax
      ? sql`DELETE FROM search_reindex WHERE subject = ${range.subject}`
      : sql`UPDATE search_reindex SET below = ${checked.at(-1)!.id} WHERE subject = ${range.subject}`
    return true
  }))
