/** Reads ranges of records once, and gives their digests for every datacenter that this one compares them with. */
import { bools, inline, int8s, type Sql, texts } from "@rookery/store/db/Statement"
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"
import { gossipKinds, type GossipRange, type Scanned, type Span } from "../gossip/GossipTypes.ts"
import { type Bounds, isFollowedIn, reaches, sources } from "./Records.ts"
import { alongIndex, hashOfRecord } from "./Repair.ts"

export interface Wanted extends Span {
  /** Only the digest of a sparse asker depends on where the authors have followers, which is costly to read. */
  readonly withFollowers: boolean
}

/** The records of one span that have the same values in these fields. */
interface Sum {
  readonly origin: number | null
  readonly reach: number | null
  /** Each record counts once with null, and once for each datacenter that it names or that follows its author. */
  readonly asker: number | null
  readonly isOnlyFollowed: boolean
  readonly count: number
  readonly hash: string
}

/** For an author with more followers, a search for each datacenter's first follower reads fewer rows. */
const followersReadMax = 256

/** The datacenters with a follower of the record's author. For a remote record, only this one matters. */
const followersOf = (own: number): string => `CASE WHEN author IS NULL THEN NULL
    WHEN origin <> ${own} THEN ARRAY(SELECT ${own}::smallint WHERE ${isFollowedIn(String(own))})
    ELSE (
      SELECT CASE WHEN count(*) <= ${followersReadMax} THEN array_agg(DISTINCT home)
        ELSE ARRAY(SELECT d.number FROM gossip_datacenters d WHERE NOT d.own AND ${isFollowedIn("d.number")}) END
      FROM (SELECT home_of(follower) AS home FROM follows WHERE followee = author AND active LIMIT ${
        followersReadMax + 1
      }) sample
    ) END`

const isAsked = ({ asker, isOnlyFollowed, origin, reach }: Sum, range: GossipRange): boolean => {
  const { from, rowsFrom } = range
  if (origin !== range.origin) return false
  if (reach === reaches.all || (reach === reaches.keepers && rowsFrom === undefined)) return asker === null
  return asker === range.asker && (!isOnlyFollowed || (rowsFrom !== undefined && rowsFrom <= from))
}

const scannedOf = (sums: ReadonlyArray<Sum>, isWhole: boolean): Scanned => ({
  size: 1 + sums.length,
  digestOf: (range) => {
    const asked = sums.filter((sum) => isAsked(sum, range))
    const hash = asked.reduce((total, sum) => total + BigInt(sum.hash), 0n)
    return { count: asked.reduce((total, { count }) => total + count, 0), hash: BigInt.asUintN(64, hash), isWhole }
  }
})

/** The statement has the same text for all spans, so that Postgres keeps one plan. Each step of its recursion reads a span. */
export const read = (
  sql: SqlClient.SqlClient,
  own: number,
  spans: ReadonlyArray<Wanted>,
  rowsMax: number
): Sql<ReadonlyArray<Scanned>> => {
  const bounds: Bounds = { from: sql`s.low`, to: sql`s.high`, deletedAfter: sql`s.deleted_after`, withAllDirect: false }
  const ofKinds = gossipKinds.map((kind) => sql`(
    SELECT ${sql.literal(hashOfRecord)} AS hash, origin, reach,
      CASE WHEN reach <> ${inline(reaches.all)} THEN array_remove(askers, NULL) END AS askers,
      CASE WHEN s.with_followers AND reach = ${inline(reaches.keepers)} THEN author END AS author
    FROM (${sources[kind].rows(sql, bounds)}) records WHERE s.kind = ${kind} LIMIT ${inline(rowsMax + 1)})`)
  const sums = sql`
    SELECT origin, reach, asker, "isOnlyFollowed", sum(count) AS count, sum(hash)::text AS hash
    FROM (
      SELECT origin, reach, askers, author, count(*), sum(hash) AS hash
      FROM (${sql.join(" UNION ALL ", false)(ofKinds)}) scanned GROUP BY 1, 2, 3, 4
    ) alike CROSS JOIN LATERAL (
      SELECT NULL::smallint AS asker, false AS "isOnlyFollowed"
      UNION ALL
      SELECT DISTINCT one, (one = ANY(askers)) IS NOT TRUE FROM unnest(askers || ${sql.literal(followersOf(own))}) one
      WHERE one <> origin AND ${inline(own)} IN (one, origin)
    ) compared GROUP BY 1, 2, 3, 4`
  const steps = sql<{ isWhole: boolean; sums: ReadonlyArray<Sum> }>`
    WITH RECURSIVE scanned_spans (done, spent, looked, sums) AS (
      SELECT 0, 0, 0, NULL::jsonb
      UNION ALL
      SELECT done + 1, spent + found.looked, found.looked, found.sums FROM scanned_spans CROSS JOIN LATERAL (
        SELECT (${texts(spans.map(({ kind }) => kind))}::text[])[done + 1] AS kind,
          (${int8s(spans.map(({ from }) => from))}::bigint[])[done + 1] AS low,
          (${int8s(spans.map(({ to }) => to))}::bigint[])[done + 1] AS high,
          (${int8s(spans.map((span) => BigInt(Math.floor(span.deletedAfter))))}::bigint[])[done + 1] AS deleted_after,
          (${bools(spans.map(({ withFollowers }) => withFollowers))}::boolean[])[done + 1] AS with_followers
        OFFSET 0
      ) s CROSS JOIN LATERAL (
        SELECT coalesce(sum(count) FILTER (WHERE asker IS NULL), 0)::int AS looked, jsonb_agg(each_sum) AS sums
        FROM (${sums}) each_sum
      ) found WHERE done < ${spans.length}::int AND spent < ${inline(rowsMax)}
    )
    SELECT looked <= ${inline(rowsMax)} AS "isWhole", coalesce(sums, '[]') AS sums
    FROM scanned_spans WHERE done > 0 ORDER BY done`
  return Effect.map(alongIndex(sql, steps), (rows) => rows.map((row) => scannedOf(row.sums, row.isWhole)))
}
