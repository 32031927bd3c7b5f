/**
 * Converts stored hashtags to `Letters.mergedTag`, and search words to `Letters.merged` (migration 0170).
 * Only the last step needs texts, so the others also cover remote posts.
 */
import * as Feeds from "@rookery/domain/feeds/Feeds"
import type { AccountId } from "@rookery/domain/ids/Ids"
import * as IndexTerms from "@rookery/domain/search/IndexTerms"
import * as Letters from "@rookery/domain/text/Letters"
import { Effect } from "effect"
import type { SqlClient, Statement } from "effect/sql"
import { int8s, type Sql, texts } from "../db/Statement.ts"
import { stored } from "../posts/AudienceSql.ts"
import { reloadWindow } from "../timelines/WindowReload.ts"
import { addReadings } from "./SearchRows.ts"
import { moveCounts } from "./SearchTags.ts"
import { isCurrent, languageIn, vectorOfTerms } from "./SearchWords.ts"
import * as Stemmers from "./Stemmers.ts"

/** Converts the rows with ids from `from` on and below `below`. */
type Convert = (sql: SqlClient.SqlClient, from: bigint, below: bigint) => Sql<void>

const variant = Letters.mayMergeInPostgres

/** Selects the hashtags in the column `tag` of `rows` that change. Returns them as the table `k (former, tag)`. */
const renamesIn = (sql: SqlClient.SqlClient, rows: Statement.Fragment) =>
  Effect.map(sql<{ tag: string }>`SELECT DISTINCT tag FROM ${rows} AND tag ~ ${variant}`, (found) => {
    const former = found.map(({ tag }) => tag).filter((tag) => !Feeds.isTag(tag) && Letters.mergedTag(tag) !== tag)
    return former.length === 0
      ? undefined
      : sql`unnest(${texts(former)}, ${texts(former.map(Letters.mergedTag))}) AS k (former, tag)`
  })

const convertPostTags: Convert = Effect.fnUntraced(function*(sql, from, below) {
  const isInRange = sql`post_id >= ${from} AND post_id < ${below}`
  const renames = yield* renamesIn(sql, sql`post_tags WHERE ${isInRange}`)
  if (renames === undefined) return
  yield* sql`
    WITH former AS (
      DELETE FROM post_tags t USING ${renames} WHERE ${isInRange} AND t.tag = k.former
      RETURNING post_id, k.tag, author, visibility
    )
    INSERT INTO post_tags (post_id, tag, author, visibility) SELECT * FROM former ORDER BY 1, 2 ON CONFLICT DO NOTHING`
})

/** Renames the hashtags in a table of accounts' hashtags. Of several spellings, one stays. Returns who had any. */
const renameOwn = Effect.fnUntraced(function*(sql: SqlClient.SqlClient, name: string, isInRange: Statement.Fragment) {
  const table = sql.literal(name)
  const renames = yield* renamesIn(sql, sql`${table} WHERE ${isInRange}`)
  if (renames === undefined) return []
  const renamed = yield* sql<{ account: AccountId }>`
    UPDATE ${table} t SET tag = n.tag FROM (
      SELECT DISTINCT ON (f.account, k.tag) f.account, k.former, k.tag FROM ${table} f JOIN ${renames} ON f.tag = k.former
      WHERE ${isInRange} AND NOT EXISTS (SELECT FROM ${table} o WHERE o.account = f.account AND o.tag = k.tag)
      ORDER BY f.account, k.tag, f.id
    ) n WHERE t.account = n.account AND t.tag = n.former RETURNING t.account`
  const dropped = yield* sql<{ account: AccountId }>`
    DELETE FROM ${table} t USING ${renames} WHERE ${isInRange} AND t.tag = k.former RETURNING account`
  return [...new Set([...renamed, ...dropped].map(({ account }) => account))]
})

const convertAccounts: Convert = Effect.fnUntraced(function*(sql, from, below) {
  const isInRange = sql`account >= ${from} AND account < ${below}`
  const followers = yield* renameOwn(sql, "followed_tags", isInRange)
  yield* Effect.forEach(followers, (account) => reloadWindow(sql, account), { discard: true })
  yield* renameOwn(sql, "featured_tags", isInRange)
  const renames = yield* renamesIn(sql, sql`for_you_less, unnest(tags) tag WHERE ${isInRange}`)
  if (renames === undefined) return
  yield* sql`
    UPDATE for_you_less SET tags = ARRAY(
      SELECT DISTINCT coalesce(k.tag, own) FROM unnest(tags) own LEFT JOIN ${renames} ON k.former = own)
    WHERE ${isInRange} AND tags::text ~ ${variant}`
})

interface IndexRow {
  readonly id: bigint
  readonly visibility: number
  /** Without hashtags and stems, which are converted in other ways. */
  readonly vector: string
  readonly words: ReadonlyArray<string>
}

const tagsAmong = (words: ReadonlyArray<string>): ReadonlyArray<string> =>
  words.filter((word) => word.startsWith(IndexTerms.tag(""))).map((word) => word.slice(1))

const without = (sql: SqlClient.SqlClient, vector: string, sign: string): Statement.Fragment =>
  sql`ts_delete(${sql(vector)}, ARRAY(SELECT lexeme FROM unnest(${sql(vector)}) WHERE starts_with(lexeme, ${sign})))`

/** Rows from before migration 0054 are left to SearchReindex.ts. */
const convertWords: Convert = Effect.fnUntraced(function*(sql, from, below) {
  const rows = yield* sql<IndexRow>`
    SELECT post_id AS id, visibility, ${without(sql, "plain", IndexTerms.tag(""))}::text AS vector,
      tsvector_to_array(plain) AS words
    FROM post_search, ${without(sql, "words", IndexTerms.stemSign)} plain
    WHERE post_id >= ${from} AND post_id < ${below} AND ${isCurrent(sql)} AND words::text ~ ${variant}`
  if (rows.length === 0) return
  const stems = yield* Stemmers.termsOf(
    sql,
    rows.map(({ words }) => ({ words: words.map(Letters.merged), language: languageIn(words) }))
  )
  const vectors = rows.map(({ vector, words }, i) => {
    const tags = tagsAmong(words).map((tag) => IndexTerms.tag(Letters.mergedTag(tag)))
    return `${Letters.merged(vector)} ${vectorOfTerms([...tags, ...stems[i]!])}`
  })
  yield* sql`
    UPDATE post_search s SET words = r.words::tsvector
    FROM unnest(${int8s(rows.map(({ id }) => id))}, ${texts(vectors)}) AS r (id, words) WHERE s.post_id = r.id`
  const counted = rows.filter(({ visibility }) => visibility === stored.public).map(({ words }) => tagsAmong(words))
  yield* moveCounts(sql, counted, Letters.mergedTag)
})

/** In scripts such as Persian, 0.10 took each invisible character for the end of a word. Only the text shows where. */
const joinWords: Convert = Effect.fnUntraced(function*(sql, from, below) {
  const rows = yield* sql<{ id: bigint }>`
    SELECT post_id AS id FROM post_search WHERE post_id >= ${from} AND post_id < ${below} AND words::text ~ '[^ -~]'`
  yield* addReadings(sql, rows.map(({ id }) => id))
})

/**
 * In the order of `search_variants.step`. Posts have their hashtags before the followers' timelines are loaded again.
 * `size` is the number of rows of `table` in one transaction.
 */
const steps = [
  { table: "post_tags", id: "post_id", size: 5_000, convert: convertPostTags },
  { table: "accounts", id: "id", size: 500, convert: convertAccounts },
  { table: "post_search", id: "post_id", size: 500, convert: convertWords },
  { table: "post_search", id: "post_id", size: 500, convert: joinWords }
]

/** Converts the next rows, the newest first. The caller holds the lock on `search_progress`. Returns false if none was left. */
export const mergeVariants = Effect.fnUntraced(function*(sql: SqlClient.SqlClient) {
  const [at] = yield* sql<{ step: number; below: bigint }>`
    SELECT step, below FROM search_variants ORDER BY step LIMIT 1`
  if (at === undefined) return false
  const { convert, id, size, table } = steps[at.step]!
  const [last] = yield* sql<{ id: bigint }>`
    SELECT ${sql(id)} AS id FROM ${sql(table)} WHERE ${sql(id)} < ${at.below} ORDER BY 1 DESC OFFSET ${size} LIMIT 1`
  yield* convert(sql, last?.id ?? 0n, at.below)
  yield* last === undefined
    ? sql`DELETE FROM search_variants WHERE step = ${at.step}`
    : sql`UPDATE search_variants SET below = ${last.id} WHERE step = ${at.step}`
  return true
})
