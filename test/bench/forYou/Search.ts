/**
 * Times the search of the recent engagement: in memory, and the same search with the same bounds in SQL. Both return
 * the best posts by their score. Loading, filtering and sending posts would cost the same after either.
 */
import * as Score from "@rookery/domain/forYou/Score"
import * as Candidates from "@rookery/graph/forYou/Candidates"
import * as EngagementLog from "@rookery/graph/forYou/EngagementLog"
import * as RecentEngagement from "@rookery/graph/forYou/RecentEngagement"
import { EngagementStore } from "@rookery/store/forYou/EngagementStore"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { say } from "../cluster/BenchCluster.ts"
import * as Histogram from "../harness/Histogram.ts"
import type { Person } from "./Data.ts"

const { bounds } = Candidates
const { fadeMillis, newAccountMillis, weights } = Score.defaults
const pageLength = 20

/** About this many engagements are read of a close person. It sets the number of people in SQL. */
const meanLength = 50

/** The slowest form of the query is measured for this many readers, and the others for ten times as many. */
const fewReaders = 10

const ageMillis = (now: number): string => `greatest(0, ${Math.floor(now / 60_000)} - at / 60000000) * 60000::float8`
const fade = (now: number, times = 1): string => `1 / (1 + ${ageMillis(now)} / ${times * fadeMillis})`
const sums = (now: number): string =>
  `count(*) AS count, sum(kind * power(2::float8, -${
    ageMillis(now)
  } / ${Score.popularityHalfLifeMillis})) AS popularity`

const prepare = (now: number): ReadonlyArray<string> => [
  "SET maintenance_work_mem = '512MB'",
  "CREATE INDEX bench_of_account ON engagements (account, at DESC) INCLUDE (post_id, kind)",
  "CREATE INDEX bench_of_post ON engagements (post_id, at DESC) INCLUDE (account, kind)",
  `CREATE TABLE bench_sums AS SELECT post_id, ${sums(now)} FROM engagements GROUP BY post_id`,
  "CREATE INDEX ON bench_sums (post_id) INCLUDE (count, popularity)",
  "CREATE INDEX ON bench_sums (popularity DESC) INCLUDE (post_id)",
  `CREATE TABLE bench_activity AS
    SELECT account, least(${bounds.ofPerson}, count(*))::int AS length FROM engagements GROUP BY account`,
  "CREATE INDEX ON bench_activity (account) INCLUDE (length)",
  "VACUUM (ANALYZE) bench_sums, bench_activity",
  "SET jit = off"
]

/**
 * `sumsOf` selects a post's count and popularity. The popular posts and the activity of accounts are always ready, as
 * they are in memory. `share` is the part of the bounds that a search may use.
 */
const query = (now: number, share: number, sumsOf: (post: string) => string): string => `
  WITH own AS MATERIALIZED (
    SELECT post_id, at FROM engagements WHERE account = $1 ORDER BY at DESC LIMIT ${bounds.own}
  ), seeds AS MATERIALIZED (
    SELECT post_id, 1 / (1 + (row_number() OVER (ORDER BY max(at) DESC) - 1) / ${Candidates.seedsHalf}::float8) AS recency
    FROM own GROUP BY post_id ORDER BY max(at) DESC LIMIT ${bounds.seeds}
  ), near AS MATERIALIZED (
    SELECT e.account, sum(ln(2::float8) / ln(2 + t.count::float8)) AS overlap,
      sum(recency / sqrt(t.count)) / (SELECT sum(recency) FROM seeds) AS cosine
    FROM seeds s, LATERAL (${sumsOf("s.post_id")}) t, LATERAL (
      SELECT account FROM engagements WHERE post_id = s.post_id ORDER BY at DESC
      LIMIT ${share * bounds.ofSeeds} / (SELECT count(*) FROM seeds)) e
    WHERE e.account <> $1 GROUP BY e.account
  ), people AS MATERIALIZED (
    SELECT account, (overlap / sqrt(length)) ^ 3 AS similarity, cosine / sqrt(length) AS cosine,
      CASE WHEN reads <= ${share * bounds.ofPeople} THEN ${bounds.ofPerson} ELSE ${bounds.ofOther} END AS depth
    FROM (
      SELECT *, sum(length) OVER (ORDER BY overlap / sqrt(length) DESC, account) AS reads
      FROM near n, LATERAL (SELECT length FROM bench_activity WHERE account = n.account LIMIT 1) a
    ) p ORDER BY reads LIMIT ${share * (bounds.others + bounds.ofPeople / meanLength)}
  ), followees AS MATERIALIZED (
    SELECT followee FROM follows WHERE follower = $1 AND active LIMIT ${bounds.followees}
  ), signals AS MATERIALIZED (
    SELECT post_id, sum(followees) AS followees, sum(alike) AS alike, sum(related) AS related FROM (
      SELECT post_id, kind * ${fade(now)} AS followees, 0 AS alike, 0 AS related FROM followees f, LATERAL (
        SELECT post_id, kind, at FROM engagements WHERE account = f.followee ORDER BY at DESC
        LIMIT least(${bounds.ofFollowee}, ${share * bounds.ofFollowees} / (SELECT count(*) FROM followees))) e
      UNION ALL SELECT post_id, 0, similarity * ${
        fade(now)
      } / (SELECT sum(similarity) + ${Candidates.priorSimilarity} FROM people),
        cosine * ${fade(now, Candidates.relatedSlowness)} FROM people p,
        LATERAL (SELECT post_id, at FROM engagements WHERE account = p.account ORDER BY at DESC LIMIT p.depth) e
      UNION ALL (SELECT post_id, 0, 0, 0 FROM bench_sums ORDER BY popularity DESC LIMIT ${bounds.popular})
    ) s WHERE post_id NOT IN (SELECT post_id FROM own) GROUP BY post_id
  )
  SELECT s.post_id AS id FROM signals s, LATERAL (${sumsOf("s.post_id")}) t
  ORDER BY ${weights.followees_engaged}::float8 * ln(1 + followees) / ln(2::float8) + ${weights.similar_likes}::float8 * sqrt(alike)
    + CASE WHEN t.count < ${Score.popularMin} THEN 0 ELSE ${weights.popular}::float8 * ln(1 + t.popularity) / ln(2::float8)
      + ${weights.related_posts}::float8 * sqrt(related / sqrt(t.count)) END DESC
  LIMIT ${bounds.results}`

export interface Timed {
  readonly latency: Histogram.Summary
  /** The first page of each reader. */
  readonly pages: ReadonlyArray<ReadonlyArray<bigint>>
}

/** The first pass warms up. */
const time = <A, E>(readers: ReadonlyArray<A>, search: (reader: A) => Effect.Effect<ReadonlyArray<bigint>, E>) =>
  Effect.gen(function*() {
    yield* Effect.forEach(readers, search)
    const histogram = Histogram.make()
    const pages: Array<ReadonlyArray<bigint>> = []
    for (const reader of readers) {
      const start = performance.now()
      pages.push((yield* search(reader)).slice(0, pageLength))
      Histogram.record(histogram, performance.now() - start)
    }
    return { latency: Histogram.summary(histogram), pages } satisfies Timed
  })

const inMemory = Effect.fnUntraced(function*(readers: ReadonlyArray<Person>, now: number) {
  const sql = yield* SqlClient.SqlClient
  const store = yield* EngagementStore.make
  const log = EngagementLog.make(1024 ** 3, fadeMillis)
  const shards = (yield* sql<{ shard: number }>`SELECT DISTINCT shard FROM accounts`).map(({ shard }) => shard)
  const to = yield* store.position
  let after: bigint | undefined
  do {
    const page = yield* store.read({ shards, from: undefined, to, after, newAccountMillis })
    RecentEngagement.apply(log, page.words)
    after = page.next
  } while (after !== undefined)
  const candidates = Candidates.make(log, Score.defaults)
  const askers = yield* Effect.forEach(readers, ({ id, no }) =>
    Effect.map(
      sql<{ no: number }>`SELECT followee_no AS no FROM follows WHERE follower = ${id} AND active`,
      (rows) => ({ reader: no, followees: Uint32Array.from(rows, (row) => row.no) })
    ))
  return yield* time(askers, (asker) =>
    Effect.sync(() => {
      const own = candidates.ownOf(asker.reader)
      const found = candidates.find({ ...asker, seeds: Candidates.seedsFrom(own, []), offered: [], excluded: own }, now)
      return Candidates.merge([found])
        .map((one) => ({ id: one.id, score: Score.sumOf(Score.signalsOf([], one, 0, Score.defaults), Score.defaults) }))
        .sort((a, b) => b.score - a.score).map(({ id }) => id)
    }))
})

export interface Searches {
  readonly memory: Timed
  /** Sums the engagements of each candidate when it is asked. */
  readonly sql: Timed
  /** Reads these sums from a table, which every like would have to update. */
  readonly sqlWithSums: Timed
}

/** Needs a pool of one connection, since it changes the session's settings. */
export const measure = Effect.fnUntraced(function*(all: ReadonlyArray<Person>, engagements: number) {
  const share = Candidates.depthOf(engagements)
  const sql = yield* SqlClient.SqlClient
  const now = Date.now()
  // Steps of the golden ratio make the first few a fair sample too.
  const readers = Array.from({ length: 10 * fewReaders }, (_, i) => all[Math.floor(i * 0.618 % 1 * all.length)]!)
  const inSql = (some: ReadonlyArray<Person>, sumsOf: (post: string) => string) =>
    time(
      some,
      (reader) =>
        Effect.map(
          sql.unsafe<{ id: bigint }>(query(now, share, sumsOf), [reader.id]),
          (rows) => rows.map(({ id }) => id)
        )
    )
  yield* say("searching in memory")
  const memory = yield* inMemory(readers, now)
  yield* say("searching in SQL")
  for (const statement of prepare(now)) yield* sql.unsafe(statement)
  const searches: Searches = {
    memory,
    sql: yield* inSql(
      readers.slice(0, fewReaders),
      (post) => `SELECT ${sums(now)} FROM engagements WHERE post_id = ${post}`
    ),
    sqlWithSums: yield* inSql(
      readers,
      (post) => `SELECT count, popularity FROM bench_sums WHERE post_id = ${post} LIMIT 1`
    )
  }
  yield* sql`DROP INDEX bench_of_account, bench_of_post`
  return searches
})

/** The share of the posts on the first pages of `other` that the search in memory has there too. */
export const agreement = (memory: Timed, other: Timed): number =>
  other.pages.flatMap((page, i) => page.filter((id) => memory.pages[i]!.includes(id))).length /
  other.pages.flat().length
