/**
 * Trending tags and posts, as last computed. They survive restarts. The queries sum up recent use and interactions;
 * domain/trends/Trends.ts computes the scores.
 */
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as Trends from "@rookery/domain/trends/Trends"
import { Context, Effect } from "effect"
import { SqlClient } from "effect/sql"
import { float8s, int4s, int8s, operations, type Sql, type Stored, texts } from "../db/Statement.ts"
import { isFeed } from "../feeds/FeedSql.ts"
import { accountsPerDay, isByActiveAuthor, tagUsages, withOthers } from "../hashtags/TagUsage.ts"
import { refreshLinks, usedLinks } from "../links/LinkTrendStore.ts"
import { isKeptOutOfTrends } from "../moderation/sanctions/Restrictions.ts"
import { isPublic } from "../posts/AudienceSql.ts"
import * as Share from "../posts/Share.ts"
import { hasReplicas, heavyRead, preferReplica } from "../replicas/Routing.ts"
import { byDiscounted, discountedAccounts, isCountedUse, sanctionedAmong } from "./Exclusions.ts"
import { sourceWrites } from "./IdleTrends.ts"
import type { TrendRules } from "./TrendCandidates.ts"
import * as TrendCandidates from "./TrendCandidates.ts"
import { mayTrend } from "./TrendReviewStore.ts"

export type { TrendRules } from "./TrendCandidates.ts"

/** A tag with its score at the time of the computation. */
export interface TrendingTag {
  readonly tag: string
  readonly score: number
  readonly accounts: number
}

export interface TrendingPost {
  readonly id: PostId
  readonly author: AccountId
  readonly score: number
}

/** Maximum number of stored trends of each kind. */
const trendsMax = 100
/** Maximum number of trending posts of one author. */
const postsPerAuthorMax = 2

/**
 * How far back the queries look, in half-lives. Older uses of a tag would weigh 6 % at most, and older posts almost
 * nothing.
 */
const tagWindow = 4
const postWindow = 12
/**
 * Maximum number of tag uses and of post counters to read, newest first. If there are more, the time covered becomes
 * shorter.
 */
const usesMax = 100_000
const countsMax = 100_000
/** Maximum number of tags and of posts that get a score. */
const candidatesMax = 100
const postCandidatesMax = 200
/** With more posts than these candidates, communities get their trends only this often: that looks up every post. */
const communitiesMillis = 600_000
/** Maximum number of candidates for the trends of one community, and of all communities together. */
const communityPostsMax = 20
const allCandidatesMax = 1_000
/** If a post has more interactions than this, the query uses its counters instead of counting accounts. */
const interactionsMax = 1_000

interface PostRow extends TrendCandidates.LikedPost {
  /** The author's community and its run. Null if the author has none. */
  readonly community: number | null
  readonly run: bigint | null
}

type ScoredPost = PostRow & TrendingPost

const publishedRun = "(SELECT id FROM graph_runs WHERE published_at IS NOT NULL)"

/**
 * Returns the most used tags by weight. Counts each account's latest use of a tag, in public posts that are not
 * sensitive.
 */
const usedTags = (
  sql: SqlClient.SqlClient,
  now: number,
  { halfLifeMillis }: TrendRules,
  share: Share.Share,
  { accountsMin, limit }: TrendCandidates.Cut
) => sql<TrendCandidates.Used>`
  WITH recent AS MATERIALIZED (
    SELECT post_id, tag, author FROM post_tags
    WHERE post_id >= ${Snowflake.floorAt(now - tagWindow * halfLifeMillis)} AND post_id < ${
      Snowflake.floorAt(now + 1)
    } AND ${sql.literal(isPublic())} AND ${sql.literal(Share.isIn(share, "post_id"))}
      AND NOT ${sql.literal(isFeed("tag"))}
    ORDER BY post_id DESC LIMIT ${usesMax}
  ), used AS MATERIALIZED (
    SELECT r.tag, r.author, ((max(r.post_id) >> 22) + ${BigInt(Snowflake.epochMillis)})::float8 AS at
    FROM recent r WHERE ${sql.literal(isCountedUse)}
    GROUP BY r.tag, r.author
  )
  SELECT tag AS key, count(*)::int AS accounts, sum(power(2::float8, (at - ${now}::float8) / ${halfLifeMillis}::float8)) AS weight
  FROM used GROUP BY tag HAVING count(*) >= ${accountsMin} ORDER BY weight DESC LIMIT ${limit}`

const scoredTags = (sql: SqlClient.SqlClient, now: number, rules: TrendRules, elsewhere: TrendCandidates.Elsewhere) =>
  Effect.gen(function*() {
    const cut = { accountsMin: rules.accountsMin, limit: candidatesMax }
    const others = elsewhere.candidates.flatMap(({ tags }) => tags)
    const local = usedTags(sql, now, rules, "unasked", others.length === 0 ? cut : TrendCandidates.wide)
    const rows = TrendCandidates.sum([...(yield* preferReplica(sql, local)), ...others], cut)
    const tags = rows.map(({ key }) => key)
    const usages = withOthers(
      yield* preferReplica(sql, tagUsages(sql, tags, now, "unasked", isByActiveAuthor.inBulk)),
      yield* elsewhere.usages("tags", tags)
    )
    const judged = rows.map(({ accounts, key: tag, weight }): TrendingTag => {
      const usual = Trends.expected(accountsPerDay(usages.get(tag) ?? []), rules.halfLifeMillis)
      return { tag, accounts, score: Trends.surprise(weight, usual) }
    })
    return Trends.rank(judged, ({ tag }) => tag, 1, trendsMax)
  })

/** Joins the community of the account `a` as `s`. It says something about follows, so those who hide them have none. */
const withCommunity = `LEFT JOIN LATERAL (
  SELECT run, community FROM graph_scores
  WHERE run = ${publishedRun} AND account_no = a.no AND NOT a.hide_collections AND NOT a.locked LIMIT 1
) s ON true`

const discountedInteractions = byDiscounted(`
  SELECT post_id, -1, 0, 0 FROM likes WHERE account = newcomer
  UNION ALL SELECT post_id, -1, 0, 0 FROM remote_likes WHERE account = newcomer AND active AND place IS NOT NULL
  UNION ALL SELECT post_id, 0, -1, 0 FROM reposts WHERE account = newcomer`)

/**
 * Returns candidates with the number of accounts that liked or reposted them. Only public posts that reply to nobody
 * else, by discoverable authors. It looks up posts in the order of their counters, less the part of discounted
 * accounts, until it has `eligibleMax`.
 */
const postsWithInteractions = (
  sql: SqlClient.SqlClient,
  now: number,
  { accountsMin, halfLifeMillis }: TrendRules,
  share: Share.Share,
  eligibleMax: number
) => sql<PostRow>`
  WITH recent AS MATERIALIZED (
    SELECT post_id, likes, reposts FROM post_counts
    WHERE post_id >= ${Snowflake.floorAt(now - postWindow * halfLifeMillis)} AND post_id < ${Snowflake.floorAt(now + 1)}
      AND ${sql.literal(Share.isIn(share, "post_id"))}
    ORDER BY post_id DESC LIMIT ${countsMax}
  ), counted AS MATERIALIZED (
    SELECT post_id, sum(likes)::int AS likes, sum(reposts)::int AS reposts, sum(interactions) AS interactions FROM (
      SELECT *, likes + reposts AS interactions FROM recent WHERE likes + reposts >= ${accountsMin}
      UNION ALL ${sql.literal(discountedInteractions)}
    ) parts GROUP BY post_id
  ), ranked AS MATERIALIZED (
    SELECT * FROM counted WHERE likes + reposts >= ${accountsMin}
    ORDER BY ln(likes + reposts) * 2 + ln(2::float8) * (post_id >> 22)::float8 / ${halfLifeMillis}::float8 DESC
  ), eligible AS MATERIALIZED (
    SELECT one.*, r.likes, r.reposts, r.interactions, row_number() OVER (ROWS UNBOUNDED PRECEDING) AS rank FROM ranked r CROSS JOIN LATERAL (
      SELECT p.id, p.author, s.run, s.community FROM posts p JOIN accounts a ON a.id = p.author ${
        sql.literal(withCommunity)
      }
      WHERE p.id = r.post_id AND p.deleted_at IS NULL AND ${
        sql.literal(isPublic("p"))
      } AND NOT p.sensitive AND p.spoiler = ''
        AND p.repost_of IS NULL AND (p.reply_to IS NULL OR p.reply_to_author = p.author)
        AND a.disabled_at IS NULL AND a.discoverable AND NOT ${sql.literal(isKeptOutOfTrends("a.id"))} LIMIT 1
    ) one LIMIT ${eligibleMax}
  ), candidate AS MATERIALIZED (
    SELECT * FROM (SELECT *, row_number() OVER (PARTITION BY community ORDER BY rank) AS rank_in_community FROM eligible) e
    WHERE rank <= ${postCandidatesMax} OR rank_in_community <= ${communityPostsMax} ORDER BY rank LIMIT ${allCandidatesMax}
  )
  SELECT c.id, c.author, c.run, c.community, CASE WHEN c.interactions > ${interactionsMax} THEN greatest(c.likes, c.reposts) ELSE (
    SELECT cardinality(people) - (SELECT count(*)::int FROM (${sql.literal(sanctionedAmong("people", "limited"))}) s)
    FROM (SELECT ARRAY(SELECT account FROM (
      SELECT account FROM likes WHERE post_id = c.id UNION SELECT account FROM reposts WHERE post_id = c.id
      UNION ${sql.literal(Share.remoteLikers(share, "c.id"))} EXCEPT SELECT c.author
    ) everyone WHERE account NOT IN (${sql.literal(discountedAccounts)})) AS people OFFSET 0) m
  ) END AS accounts
  FROM candidate c`

/** Each datacenter finds its own communities. */
const withCommunities = (
  sql: SqlClient.SqlClient,
  posts: ReadonlyArray<TrendCandidates.LikedPost>
): Sql<ReadonlyArray<PostRow>> =>
  posts.length === 0 ? Effect.succeed([]) : sql<PostRow>`
    SELECT p.*, s.run, s.community
    FROM unnest(${int8s(posts.map((one) => one.id))}, ${int8s(posts.map((one) => one.author))},
      ${int4s(posts.map((one) => one.accounts))}) AS p (id, author, accounts)
    JOIN accounts a ON a.id = p.author ${sql.literal(withCommunity)}`

/** Whether there are communities, and their trends are from an earlier period or run. */
const areCommunitiesDue = (sql: SqlClient.SqlClient, now: number): Sql<boolean> =>
  Effect.map(
    sql`SELECT FROM trend_progress, graph_runs WHERE published_at IS NOT NULL
      AND computed_at < greatest(published_at, to_timestamp(${(now - now % communitiesMillis) / 1_000}::float8))`,
    (rows) => rows.length > 0
  )

/** `coversCommunities` is false if posts that only trend in their community may be missing. */
const scoredPosts = Effect.fnUntraced(
  function*(sql: SqlClient.SqlClient, now: number, rules: TrendRules, { candidates }: TrendCandidates.Elsewhere) {
    const eligibleMax = (yield* areCommunitiesDue(sql, now)) ? countsMax : postCandidatesMax
    const local = yield* postsWithInteractions(sql, now, rules, "unasked", eligibleMax)
    const others = yield* withCommunities(sql, candidates.flatMap(({ posts }) => posts))
    const scored = [...local, ...others].filter((row) => row.accounts >= rules.accountsMin).map((row): ScoredPost =>
      Object.assign(row, {
        score: Trends.postScore(row.accounts, now - Snowflake.millisOf(row.id), rules.halfLifeMillis)
      })
    )
    return { scored, coversCommunities: local.length < eligibleMax }
  }
)

/** The trends of an account's community, best first. Also a part of other statements. */
export const communityPosts = (sql: SqlClient.SqlClient, accountNo: number) => sql<{ id: PostId }>`
  SELECT post_id AS id FROM community_trends
  WHERE ${sql.literal(mayTrend("status", "post_id"))} AND run = ${sql.literal(publishedRun)}
    AND community = (SELECT community FROM graph_scores WHERE run = ${
      sql.literal(publishedRun)
    } AND account_no = ${accountNo})
  ORDER BY score DESC, post_id DESC`

const saveCommunities = (sql: SqlClient.SqlClient, ranked: ReadonlyArray<ScoredPost>) => {
  const posts = Trends.rank(
    ranked.filter(({ run }) => run !== null),
    ({ community }) => community,
    communityPostsMax,
    allCandidatesMax
  )
  return Effect.andThen(
    sql`DELETE FROM community_trends`,
    sql`
    INSERT INTO community_trends (run, community, post_id, score)
    SELECT * FROM unnest(${int8s(posts.map((one) => one.run))}, ${int4s(posts.map((one) => one.community!))},
      ${int8s(posts.map((one) => one.id))}, ${float8s(posts.map((one) => one.score))})`
  )
}

const save = (sql: SqlClient.SqlClient, tags: ReadonlyArray<TrendingTag>, posts: ReadonlyArray<TrendingPost>) =>
  Effect.gen(function*() {
    yield* sql`DELETE FROM trending_tags`
    yield* sql`DELETE FROM trending_posts`
    yield* sql`
      INSERT INTO trending_tags (tag, score, accounts)
      SELECT * FROM unnest(${texts(tags.map((one) => one.tag))}, ${float8s(tags.map((one) => one.score))}, ${
        int4s(tags.map((one) => one.accounts))
      })`
    yield* sql`
      INSERT INTO trending_posts (post_id, author, score)
      SELECT * FROM unnest(${int8s(posts.map((one) => one.id))}, ${int8s(posts.map((one) => one.author))}, ${
        float8s(posts.map((one) => one.score))
      })`
  })

export const make = Effect.map(SqlClient.SqlClient, (sql) => {
  const due = (now: number, everyMillis: number) =>
    sql`SELECT FROM trend_progress WHERE computed_at <= to_timestamp(${(now - everyMillis) / 1_000}::float8)`

  /** Returns false at once while another process computes. */
  const claim = (now: number, everyMillis: number) =>
    Effect.map(sql`${due(now, everyMillis)} FOR UPDATE SKIP LOCKED`, (rows) => rows.length > 0)

  /**
   * Computes all lists as of `now` (milliseconds since 1970). Returns false if another process is doing it, or did it
   * within `everyMillis`.
   */
  const refresh = (now: number, rules: TrendRules, elsewhere = TrendCandidates.nowhere): Sql<boolean> =>
    sql.withTransaction(Effect.gen(function*() {
      if (!(yield* claim(now, rules.everyMillis))) return false
      // This transaction is idle while a replica or another datacenter computes. Its own time limit still holds.
      if (hasReplicas(sql) || elsewhere !== TrendCandidates.nowhere) {
        yield* sql`SET LOCAL idle_in_transaction_session_timeout = 0`
      }
      const { coversCommunities, scored } = yield* preferReplica(sql, scoredPosts(sql, now, rules, elsewhere))
      const posts = Trends.rank(scored, ({ author }) => author, postsPerAuthorMax, allCandidatesMax)
      yield* save(sql, yield* scoredTags(sql, now, rules, elsewhere), posts.slice(0, trendsMax))
      if (coversCommunities) yield* saveCommunities(sql, posts)
      yield* refreshLinks(sql, now, rules, elsewhere)
      yield* sql`UPDATE trend_progress SET computed_at = to_timestamp(${
        now / 1_000
      }::float8), is_partial = ${elsewhere.isPartial()}`
      return true
    }))

  const [allowedTag, allowedPost] = [sql.literal(mayTrend("tag", "tag")), sql.literal(mayTrend("status", "post_id"))]

  /** What may trend among the posts of this datacenter, for another one. */
  const candidates = (now: number, rules: TrendRules): Stored<TrendCandidates.Candidates> =>
    heavyRead(
      sql,
      "TrendStore.candidates",
      Effect.all({
        tags: usedTags(sql, now, rules, "own", TrendCandidates.wide),
        links: usedLinks(sql, now, rules, "own", TrendCandidates.wide),
        posts: postsWithInteractions(sql, now, rules, "own", allCandidatesMax)
      })
    )

  const stored = operations("TrendStore", {
    /** The highest score first. Only what the review allows (TrendReviewStore.ts). */
    tags: sql<TrendingTag>`SELECT tag, score, accounts FROM trending_tags WHERE ${allowedTag} ORDER BY score DESC, tag`,
    posts: sql<TrendingPost>`SELECT post_id AS id, author, score FROM trending_posts WHERE ${allowedPost}
        ORDER BY score DESC, post_id DESC`,
    /**
     * Returns trending posts by people in the community of this account, at most 20. Empty if it has no community yet.
     */
    communityPosts: (accountNo: number): Sql<ReadonlyArray<PostId>> =>
      Effect.map(communityPosts(sql, accountNo), (rows) => rows.map(({ id }) => id)),
    /** Whether `refresh` would compute now. */
    isDue: (now: number, everyMillis: number): Sql<boolean> =>
      Effect.map(due(now, everyMillis), (rows) => rows.length > 0),
    /** Whether a datacenter was missing in the last computation. */
    isPartial: Effect.map(sql`SELECT FROM trend_progress WHERE is_partial`, (rows) => rows.length > 0),
    sourceWrites: sourceWrites(sql),
    refresh
  })
  return { ...stored, candidates }
})

export class TrendStore extends Context.Service<TrendStore>()("rookery/store/TrendStore", { make }) {}
