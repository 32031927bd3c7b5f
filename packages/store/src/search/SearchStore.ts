/**
 * Search for posts by words, people by name, and tags by prefix. Posts enter the index shortly after their commit. The
 * index can be rebuilt from the other tables at any time. The word index has no order, so the search goes through
 * slices of time, the nearest first.
 */
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import * as IndexTerms from "@rookery/domain/search/IndexTerms"
import type { Condition } from "@rookery/domain/search/SearchQuery"
import * as SearchText from "@rookery/domain/search/SearchText"
import * as Stems from "@rookery/domain/search/Stems"
import { Context, Effect } from "effect"
import { SqlClient, type SqlError } from "effect/sql"
import { allFollowers } from "../accounts/FollowerSql.ts"
import { hasRow } from "../db/Lookups.ts"
import { operation, operations, storable, type Stored } from "../db/Statement.ts"
import { isSuspended } from "../moderation/sanctions/Restrictions.ts"
import { follows, groupOf, isMember, isOpen, isOpenToFollowers, isPublic } from "../posts/AudienceSql.ts"
import { followeesOf } from "../relations/FolloweeSql.ts"
import { heavyRead } from "../replicas/Routing.ts"
import { index } from "./SearchIndex.ts"
import { type CountedTag, recentTags, type SpelledTag, spellingsOf, tagsBeginning } from "./SearchTags.ts"
import { beginningsOf, queryOf, wholeWordsOf } from "./SearchWords.ts"
import * as Stemmers from "./Stemmers.ts"

export type { CountedTag, SpelledTag } from "./SearchTags.ts"

export interface PostSearch {
  readonly conditions: ReadonlyArray<Condition>
  /** Finds posts that are not public only if this viewer may see them. */
  readonly viewer: AccountId
  /** Both exclusive. */
  readonly above: bigint
  readonly below: bigint
  /** Whether to search from `above` towards newer posts. Otherwise the search goes from `below` towards older ones. */
  readonly upwards: boolean
  readonly limit: number
  /** Time limit in milliseconds. */
  readonly millis: number
  /** Set if another datacenter asks. It gets only posts of this one, and none of a private group. */
  readonly isForOthers?: boolean
  /** Finds only posts of this group. A member finds all of them, also those that another datacenter has indexed. */
  readonly group?: { readonly id: AccountId; readonly isMember: boolean }
}

/** A post that matches, and the version that was searched. */
export interface PostHit {
  readonly id: PostId
  readonly version: number
}

export interface PostHits {
  /** In the order of the search. */
  readonly hits: ReadonlyArray<PostHit>
  /** The search covered everything between its start and this id (exclusive). */
  readonly reached: bigint
  /** Whether the search reached the end. */
  readonly isWhole: boolean
  /** Whether another datacenter was asked and did not answer. */
  readonly isPartial?: boolean
}

/**
 * Limits of one search for names: matches considered, and milliseconds. A search that exceeds them has too few letters.
 */
const namesMax = 10_000
const namesMillisMax = 2_000

/** So many followees are cheaper to read than the index of names, which has many pages for a short prefix. */
const fewFollowees = 200

/**
 * Weight of influence beside the number of followers, both as logarithms. With 0.5, an account that is four times as
 * influential as another one comes first if it has more than half as many followers.
 */
const influenceWeight = 0.5

interface Span {
  readonly oldest: bigint | null
  readonly newest: bigint | null
}

interface IdRow {
  readonly id: AccountId
}

const isForOthers = `AND NOT is_remote(h.post_id)
  AND (${isOpen("h")} OR (SELECT ${groupOf("p")} IS NULL FROM posts p WHERE p.id = h.post_id))`

/**
 * Leaves out most posts that the row `viewer` may not read, since removing them later leaves gaps in pages. The visibility
 * rules make the final decision. Posts of authors who are not indexable are found like unlisted ones.
 */
const readable = `((${isPublic("h")} AND NOT EXISTS (SELECT FROM accounts a WHERE a.id = h.author AND NOT a.indexable))
  OR h.author = viewer.id OR (${isOpenToFollowers("h")} AND ${follows("viewer.id", "h.author")})
  OR EXISTS (SELECT FROM post_mentions m WHERE m.account = viewer.id AND m.post_id = h.post_id)
  OR (EXISTS (SELECT FROM groups) AND ${
    hasRow("posts p", `p.id = h.post_id AND ${isMember("viewer.id", groupOf("p"))}`)
  }))`

export const make = Effect.map(SqlClient.SqlClient, (sql) => {
  const span = Effect.map(
    sql<
      Span
    >`SELECT (SELECT min(post_id) FROM post_search) AS oldest, (SELECT max(post_id) FROM post_search) AS newest`,
    ([row]) => row!
  )

  const endAfter = (millis: number) =>
    sql`SELECT set_config('statement_timeout', ${String(Math.max(1, Math.ceil(millis)))}::text, true)`

  /** Only the viewer's datacenter knows whether they are a member, so the others take its word. */
  const findable = ({ group, isForOthers: isAsked = false }: PostSearch, above: bigint, below: bigint) => {
    const usual = sql.literal(`${readable} ${isAsked ? isForOthers : ""}`)
    return group === undefined ? usual : sql`h.post_id IN (
        SELECT p.id FROM posts p WHERE ${sql.literal(groupOf("p"))} = ${group.id} AND p.deleted_at IS NULL
          AND p.id > ${above} AND p.id < ${below})
      AND ${group.isMember ? sql`NOT (${isAsked} AND is_remote(h.post_id))` : usual}`
  }

  /** `MATERIALIZED` makes Postgres use the word index instead of the id order. */
  const slice = (
    search: PostSearch,
    stemOf: Stems.StemOf,
    { above, below, times }: IndexTerms.Slice,
    limit: number
  ) => sql<PostHit>`
    WITH h AS MATERIALIZED (
      SELECT post_id, author, visibility, version FROM post_search
      WHERE words @@ ${queryOf(search.conditions, times, stemOf)}::text::tsquery
    )
    SELECT h.post_id AS id, h.version FROM h, (SELECT ${search.viewer}::bigint AS id) viewer
    WHERE h.post_id > ${above} AND h.post_id < ${below} AND ${findable(search, above, below)}
      AND NOT ${sql.literal(isSuspended("h.author"))}
    ORDER BY h.post_id ${sql.literal(search.upwards ? "ASC" : "DESC")} LIMIT ${limit}`

  /** Searches slice after slice and adds the results to `found`. Ends when the page is full or no slice is left. */
  const walk = (search: PostSearch, found: Found) =>
    sql.withTransaction(Effect.gen(function*() {
      const until = performance.now() + search.millis
      yield* endAfter(search.millis)
      const { newest, oldest } = yield* span
      if (oldest === null || newest === null) return found.end()
      const above = larger(search.above, oldest - 1n)
      const below = smaller(search.below, newest + 1n)
      const words = search.conditions.flatMap((one) => Stems.wordOf(one) ?? [])
      const stemOf = yield* Stemmers.stemsOf(sql, words, { twice: true })
      for (const part of search.upwards ? IndexTerms.upwards(above, below) : IndexTerms.downwards(above, below)) {
        const left = until - performance.now()
        if (left <= 0 && found.hasBegun()) return
        yield* endAfter(left)
        found.add(part, yield* slice(search, stemOf, part, search.limit - found.hits.length))
        if (found.isFull()) return
      }
      found.end()
    }))

  const posts = (search: PostSearch): Effect.Effect<PostHits, SqlError.SqlError> =>
    Effect.suspend(() => {
      const found = makeFound(search)
      return walk(search, found).pipe(
        // After a timeout, keep what was found before.
        Effect.catch((error) =>
          error.reason._tag === "StatementTimeoutError" && found.hasBegun() ? Effect.void : Effect.fail(error)
        ),
        Effect.map(found.result)
      )
    })

  const bounded = <A>(effect: Effect.Effect<A, SqlError.SqlError>) =>
    sql.withTransaction(Effect.andThen(endAfter(namesMillisMax), effect))

  const accounts = (words: ReadonlyArray<string>, limit: number) => sql<IdRow>`
    WITH named AS MATERIALIZED (
      SELECT id, no, remote FROM accounts WHERE name_words @@ ${
        beginningsOf(words)
      }::text::tsquery AND disabled_at IS NULL LIMIT ${namesMax}
    ), top AS MATERIALIZED (
      SELECT n.id, n.no, ${sql.literal(allFollowers("n"))} AS followers FROM named n JOIN authors w ON w.account = n.id
      ORDER BY 3 DESC, n.id LIMIT ${limit}
    )
    SELECT t.id FROM top t
    LEFT JOIN graph_scores s ON s.run = (SELECT id FROM graph_runs WHERE published_at IS NOT NULL) AND s.account_no = t.no
    ORDER BY ln(1 + t.followers) + ${influenceWeight}::float8 * ln(1 + coalesce(s.influence, 0)) DESC, t.id`

  /** Folding is slow, so the length leaves out most other names first. Accents may double the length of a name. */
  const named = (name: string, words: ReadonlyArray<string>, limit: number) => sql<IdRow>`
    WITH named AS MATERIALIZED (
      SELECT id, display_name, remote FROM accounts
      WHERE name_words @@ ${wholeWordsOf(words)}::text::tsquery AND disabled_at IS NULL
        AND length(display_name) <= 2 * length(${name}::text) LIMIT ${namesMax}
    )
    SELECT n.id FROM named n JOIN authors w ON w.account = n.id
    WHERE btrim(CASE WHEN n.display_name ~ '[^ -~]' THEN search_form(n.display_name)
      ELSE lower(n.display_name COLLATE pg_c_utf8) END) = search_form(${name}::text)
    ORDER BY lower(n.display_name COLLATE pg_c_utf8) = lower(${name}::text COLLATE pg_c_utf8) DESC,
      ${sql.literal(allFollowers("n"))} DESC, n.id LIMIT ${limit}`

  /**
   * Reads the accounts that match if they are far fewer than the followees, and otherwise the followees' accounts. The
   * planner cannot make that choice, since one plan serves all viewers and words.
   */
  const followees = (viewer: AccountId, words: ReadonlyArray<string>, limit: number) => {
    const isMatch = sql`name_words @@ (SELECT ${beginningsOf(words)}::text::tsquery) AND disabled_at IS NULL`
    return sql<IdRow>`
      WITH followed AS MATERIALIZED (SELECT ${followeesOf(sql, viewer)} AS ids),
      budget AS MATERIALIZED (
        SELECT CASE WHEN cardinality(ids) > ${fewFollowees} THEN cardinality(ids) / 2 ELSE 0 END FROM followed
      ), named AS MATERIALIZED (SELECT id FROM accounts WHERE ${isMatch} LIMIT (TABLE budget))
      SELECT w.account AS id FROM authors w, LATERAL (SELECT is_remote(w.account) AS remote) a
      WHERE w.account = ANY(CASE WHEN (SELECT count(*) FROM named) < (TABLE budget)
        THEN ARRAY(SELECT id FROM named INTERSECT SELECT unnest(ids) FROM followed)
        ELSE ARRAY(
          SELECT id FROM (SELECT * FROM accounts WHERE id = ANY((TABLE followed)::bigint[]) OFFSET 0) a WHERE ${isMatch})
        END)
      ORDER BY ${sql.literal(allFollowers("a"))} DESC, w.account LIMIT ${limit}`
  }

  const idsOf = (rows: ReadonlyArray<IdRow>) => rows.map((row) => row.id)

  return {
    ...operations("SearchStore", {
      formsIn: (found: ReadonlyArray<Stems.Words>, searched: ReadonlyArray<string>) =>
        Stemmers.formsIn(sql, found, searched),
      /** For a person of this datacenter. */
      isInGroup: (viewer: AccountId, group: AccountId) =>
        Effect.map(
          sql<{ active: boolean }>`SELECT active FROM follows WHERE follower = ${viewer} AND followee = ${group}`,
          ([row]) => row?.active === true
        ),
      /** Whether a public post has the normalised tag. Unlike `tags`, this knows posts that are not indexed yet. */
      hasTag: (tag: string) =>
        Effect.map(
          sql`SELECT FROM post_tags WHERE tag = ${tag} AND ${sql.literal(isPublic())} LIMIT 1`,
          (rows) => rows.length > 0
        )
    }),
    /** Fails only if `millis` is too short to search the first slice of time. */
    posts: (search: PostSearch): Stored<PostHits> => heavyRead(sql, "SearchStore.posts", posts(search)),
    /**
     * Returns accounts whose names have words that start with each of `words`, most followers first. Influence
     * (`GraphRunStore.ts`) changes the order a little. If more than about 10,000 match, considers only some of them.
     */
    accounts: (words: ReadonlyArray<string>, limit: number): Stored<ReadonlyArray<AccountId>> =>
      words.length === 0
        ? Effect.succeed([])
        : heavyRead(sql, "SearchStore.accounts", Effect.map(bounded(accounts(words, limit)), idsOf)),
    /** Searches only the followees of `viewer`. */
    followees: (viewer: AccountId, words: ReadonlyArray<string>, limit: number): Stored<ReadonlyArray<AccountId>> =>
      words.length === 0
        ? Effect.succeed([])
        : heavyRead(sql, "SearchStore.followees", Effect.map(bounded(followees(viewer, words, limit)), idsOf)),
    /**
     * Returns accounts with exactly this display name, then those whose name differs only by accents. Each group is
     * sorted by followers.
     */
    named: (name: string, limit: number): Stored<ReadonlyArray<AccountId>> => {
      const words = SearchText.namesOf(name)
      return words.length === 0
        ? Effect.succeed([])
        : heavyRead(sql, "SearchStore.named", Effect.map(bounded(named(storable(name), words, limit)), idsOf))
    },
    /**
     * Returns normalised tags that start with `prefix`: the exact match first, then those with the most public posts.
     */
    tags: (prefix: string, limit: number): Stored<ReadonlyArray<string>> =>
      heavyRead(
        sql,
        "SearchStore.tags",
        Effect.map(tagsBeginning(sql, prefix, limit), (all) => all.map(({ tag }) => tag))
      ),
    /** The same in a form that can be merged with the lists of other datacenters. */
    countedTags: (prefix: string, limit: number): Stored<ReadonlyArray<CountedTag>> =>
      heavyRead(sql, "SearchStore.countedTags", tagsBeginning(sql, prefix, limit)),
    /** Like `tags`, among the public posts that were written or edited last, indexed or not. */
    recentTags: (prefix: string, limit: number): Stored<ReadonlyArray<SpelledTag>> =>
      heavyRead(sql, "SearchStore.recentTags", recentTags(sql, prefix, limit)),
    /** Returns how the first public post wrote each normalised tag. Leaves out tags that are not indexed yet. */
    spellings: (tags: ReadonlyArray<string>): Stored<ReadonlyArray<SpelledTag>> =>
      tags.length === 0 ? Effect.succeed([]) : operation("SearchStore.spellings", spellingsOf(sql, tags)),
    /**
     * Indexes posts that were published, edited or deleted since the last run, and then some of those that an earlier
     * version indexed. Returns undefined while another process does this.
     */
    index: index(sql, (step) => operation("SearchStore.index", step))
  }
})

/** Results of a search so far. They survive a statement that times out. */
const makeFound = (search: PostSearch) => {
  const hits: Array<{ readonly id: PostId; readonly version: number }> = []
  let reached = search.upwards ? search.above : search.below
  let begun = false
  let isWhole = false
  const isFull = () => hits.length >= search.limit
  return {
    hits,
    isFull,
    hasBegun: () => begun,
    add: (part: IndexTerms.Slice, more: ReadonlyArray<PostHit>): void => {
      begun = true
      hits.push(...more)
      const last = hits[hits.length - 1]
      // If the slice filled the page, it may have more matches after the last one.
      reached = isFull() && last !== undefined ? last.id : search.upwards ? part.below - 1n : part.above + 1n
    },
    end: (): void => {
      isWhole = true
      reached = search.upwards ? search.below : search.above
    },
    result: (): PostHits => ({ hits, reached, isWhole })
  }
}
type Found = ReturnType<typeof makeFound>

const larger = (a: bigint, b: bigint): bigint => a > b ? a : b
const smaller = (a: bigint, b: bigint): bigint => a < b ? a : b

export class SearchStore extends Context.Service<SearchStore>()("rookery/store/SearchStore", { make }) {}
