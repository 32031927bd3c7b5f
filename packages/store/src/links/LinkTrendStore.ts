/**
 * Which links people share in public posts, in all datacenters. `TrendStore.refresh` computes the trends. Links are
 * scored like hashtags.
 */
import type { PostId } from "@rookery/domain/ids/Ids"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import { boundsOf, type PageQuery } from "@rookery/domain/timelines/TimelinePage"
import * as Trends from "@rookery/domain/trends/Trends"
import { Context, Effect } from "effect"
import { SqlClient, type SqlError } from "effect/sql"
import { float8s, int8s, operation, operations, type Stored, texts } from "../db/Statement.ts"
import { accountsPerDay, dailyUsages, withOthers } from "../hashtags/TagUsage.ts"
import { isKeptOutOfTrends } from "../moderation/sanctions/Restrictions.ts"
import * as Share from "../posts/Share.ts"
import type { WithShownTo } from "../posts/ShownTo.ts"
import { onlyVisible } from "../posts/ShownToSql.ts"
import { heavyRead, preferReplica } from "../replicas/Routing.ts"
import type { TagUsageDay, Usages } from "../timelines/PublicTimelineStore.ts"
import { isByDiscoverable, isCountedUse } from "../trends/Exclusions.ts"
import type { TrendRules } from "../trends/TrendCandidates.ts"
import * as TrendCandidates from "../trends/TrendCandidates.ts"
import { type Candidate, decision, mayTrend } from "../trends/TrendReviewStore.ts"

export interface SharedLink {
  /** A decimal number that follows from the URL. */
  readonly id: string
  /** A few of the newest posts with its card. */
  readonly posts: ReadonlyArray<PostId>
  readonly days: ReadonlyArray<TagUsageDay>
}

/** How far back uses count, in half-lives, and how many of the newest are read. */
const halfLives = 4
const usesMax = 100_000
const trendsMax = 100
/** So that one site cannot fill the list. */
const perHostMax = 5
export const samplesMax = 3

/** Conditions on the row `t` of `post_links`. */
const isDiscoverable = "(SELECT a.discoverable AND a.disabled_at IS NULL FROM accounts a WHERE a.id = t.author)"
const counts = `${isDiscoverable} AND NOT ${isKeptOutOfTrends("t.author")}
  AND (SELECT p.deleted_at IS NULL AND NOT p.sensitive FROM posts p WHERE p.id = t.post_id)`

const usages = (sql: SqlClient.SqlClient, ids: ReadonlyArray<string>, now: number, share?: Share.Share) =>
  dailyUsages(sql, ids, now, "post_links t WHERE t.link = w.tag::bigint", share)

export const usedLinks = (
  sql: SqlClient.SqlClient,
  now: number,
  { halfLifeMillis }: TrendRules,
  share: Share.Share,
  { accountsMin, limit }: TrendCandidates.Cut
) => sql<TrendCandidates.UsedLink>`
  WITH recent AS MATERIALIZED (
    SELECT * FROM post_links
    WHERE post_id >= ${Snowflake.floorAt(now - halfLives * halfLifeMillis)} AND post_id < ${Snowflake.floorAt(now + 1)}
      AND ${sql.literal(Share.isIn(share, "post_id"))}
    ORDER BY post_id DESC LIMIT ${usesMax}
  ), used AS (
    SELECT link, host, ((max(post_id) >> 22) + ${BigInt(Snowflake.epochMillis)})::float8 AS at
    FROM recent WHERE ${sql.literal(`${isCountedUse} AND ${isByDiscoverable}`)} GROUP BY link, host, author
  )
  SELECT link::text AS key, host, count(*)::int AS accounts,
    sum(power(2::float8, (at - ${now}::float8) / ${halfLifeMillis}::float8)) AS weight
  FROM used GROUP BY link, host HAVING count(*) >= ${accountsMin} ORDER BY weight DESC LIMIT ${limit}`

const scored = Effect.fnUntraced(
  function*(sql: SqlClient.SqlClient, now: number, rules: TrendRules, elsewhere: TrendCandidates.Elsewhere) {
    const cut = { accountsMin: rules.accountsMin, limit: 2 * trendsMax }
    const others = elsewhere.candidates.flatMap(({ links }) => links)
    const local = usedLinks(sql, now, rules, "unasked", others.length === 0 ? cut : TrendCandidates.wide)
    const rows = TrendCandidates.sum([...(yield* preferReplica(sql, local)), ...others], cut)
    const ids = rows.map(({ key }) => key)
    const days = withOthers(yield* preferReplica(sql, usages(sql, ids, now)), yield* elsewhere.usages("links", ids))
    const usual = (id: string) => Trends.expected(accountsPerDay(days.get(id) ?? []), rules.halfLifeMillis)
    const all = rows.map(({ host, key, weight }) => ({ id: key, host, score: Trends.surprise(weight, usual(key)) }))
    return Trends.rank(all, ({ host }) => host, perHostMax, trendsMax)
  }
)

/** Replaces the trending links. Call it in the transaction that computes all trends. */
export const refreshLinks = (
  sql: SqlClient.SqlClient,
  now: number,
  rules: TrendRules,
  elsewhere = TrendCandidates.nowhere
): Effect.Effect<void, SqlError.SqlError> =>
  Effect.gen(function*() {
    const links = yield* scored(sql, now, rules, elsewhere)
    yield* sql`DELETE FROM trending_links`
    yield* sql`
      INSERT INTO trending_links SELECT * FROM unnest(${int8s(links.map(({ id }) => BigInt(id)))},
        ${texts(links.map(({ host }) => host))}, ${float8s(links.map(({ score }) => score))})`
  })

export const make = Effect.map(SqlClient.SqlClient, (sql) => {
  const describe = Effect.fnUntraced(function*(ids: ReadonlyArray<string>, share: Share.Share) {
    const samples = yield* sql<{ id: string; post: PostId }>`
      SELECT w.id, s.post_id AS post FROM unnest(${texts(ids)}) AS w (id) CROSS JOIN LATERAL (
        SELECT post_id FROM post_links t WHERE t.link = w.id::bigint AND ${sql.literal(counts)}
          AND ${sql.literal(Share.isIn(share, "post_id"))}
        ORDER BY post_id DESC LIMIT ${samplesMax}
      ) s ORDER BY post DESC`
    const days = yield* usages(sql, ids, Date.now(), share)
    return ids.map((id) => ({
      id,
      posts: samples.flatMap((sample) => sample.id === id ? [sample.post] : []),
      days: days.get(id) ?? []
    }))
  })

  return {
    ...operations("LinkTrendStore", {
      /** What would trend without any review. A link without a decision has that of its publisher. */
      candidates: sql<Candidate<string>>`
        SELECT link::text AS key,
          coalesce(${sql.literal(decision("link", "link"))}, ${sql.literal(decision("publisher", "host"))}) AS approved
        FROM trending_links ORDER BY score DESC, link`,
      /** The hosts of these links, then all others with a decision. */
      publishers: sql<Candidate<string>>`
        SELECT host AS key, ${sql.literal(decision("publisher", "host"))} AS approved FROM (
          SELECT host, score FROM trending_links UNION ALL SELECT key, 0 FROM trend_reviews WHERE kind = 'publisher'
        ) known GROUP BY host ORDER BY max(score) DESC, host`
    }),
    /** Ids of the links that the review allows, best first. */
    trending: sql<{ id: string }>`
      SELECT link::text AS id FROM trending_links
      WHERE coalesce(${sql.literal(decision("link", "link"))}, ${sql.literal(mayTrend("publisher", "host"))})
      ORDER BY score DESC, link`
      .pipe(Effect.map((rows) => rows.map(({ id }) => id)), (read) => operation("LinkTrendStore.trending", read)),
    describe: (ids: ReadonlyArray<string>, share: Share.Share = "unasked"): Stored<ReadonlyArray<SharedLink>> =>
      heavyRead(sql, "LinkTrendStore.describe", describe(ids, share)),
    usage: (ids: ReadonlyArray<string>, share: Share.Share): Stored<Usages> =>
      heavyRead(sql, "LinkTrendStore.usage", Effect.suspend(() => usages(sql, ids, Date.now(), share))),
    /** Whether a public post has a card with this URL. */
    isShared: (url: string): Stored<boolean> =>
      sql`SELECT 1 FROM post_links WHERE link = (SELECT link_id(${url})) LIMIT 1`
        .pipe(Effect.map((rows) => rows.length > 0), (read) => operation("LinkTrendStore.isShared", read)),
    /** Public posts of discoverable accounts whose card has this URL, newest first. */
    page: (
      url: string,
      query: PageQuery & WithShownTo,
      share: Share.Share = "unasked"
    ): Stored<ReadonlyArray<PostId>> => {
      const [{ above, below }, isUpwards] = [boundsOf(query), query.minId > 0n]
      return sql<{ id: PostId }>`
        SELECT post_id AS id FROM post_links t
        WHERE link = (SELECT link_id(${url})) AND post_id > ${above} AND post_id < ${below}
          AND ${sql.literal(Share.isIn(share, "post_id"))}
          AND ${sql.literal(isDiscoverable)} ${onlyVisible(sql, query.shownTo, "t.post_id")}
        ORDER BY post_id ${sql.literal(isUpwards ? "ASC" : "DESC")} LIMIT ${query.limit}`
        .pipe(
          Effect.map((rows) => (isUpwards ? rows.toReversed() : rows).map(({ id }) => id)),
          (read) => heavyRead(sql, "LinkTrendStore.page", read)
        )
    }
  }
})

export class LinkTrendStore extends Context.Service<LinkTrendStore>()("rookery/store/LinkTrendStore", { make }) {}
