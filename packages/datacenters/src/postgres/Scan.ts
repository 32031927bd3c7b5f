/** Reads ranges of records once, and gives their digests for every datacenter that this one compares them with. */
import { inline, int4s, int8s, type Sql, texts } from "@rookery/store/db/Statement"
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"
import { type GossipDigest, gossipKinds, type GossipRange, type Span } from "../gossip/GossipTypes.ts"
import { type Bounds, isFollowedIn, reaches, sources } from "./Records.ts"
import { alongIndex, hashOfRecord } from "./Repair.ts"

/** The records of one span that have the same values in these fields. */
interface Sum {
  /** An index into the spans. */
  readonly span: number
  readonly origin: number | null
  readonly reach: number | null
  /** Each record counts once with null, and once for each datacenter that it names or that follows its author. */
  readonly asker: number | null
  readonly isOnlyFollowed: boolean
  readonly count: number
  readonly hash: string
}

/** The origin or the asker of the range must be this datacenter. Its `rowsFrom` must not lie inside it. */
export type Scanned = (range: GossipRange) => GossipDigest

/** For an author with more followers, a search for each datacenter's first follower reads fewer rows. */
const followersReadMax = 256

/** The datacenters with a follower of the record's author. For a remote record, only this one matters. */
const followersOf = (
  own: number
): string => `CASE WHEN reach IS DISTINCT FROM ${reaches.keepers} OR author IS NULL THEN NULL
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

const scannedOf = (sums: ReadonlyArray<Sum>, rowsMax: number): Scanned => {
  const countOf = (some: ReadonlyArray<Sum>): number => some.reduce((total, { count }) => total + count, 0)
  const isWhole = countOf(sums.filter(({ asker }) => asker === null)) <= rowsMax
  return (range) => {
    const asked = sums.filter((sum) => isAsked(sum, range))
    const hash = asked.reduce((total, sum) => total + BigInt(sum.hash), 0n)
    return { count: countOf(asked), hash: BigInt.asUintN(64, hash), isWhole }
  }
}

/** The statement has the same text for all spans, so that Postgres keeps one plan. */
export const read = (
  sql: SqlClient.SqlClient,
  own: number,
  spans: ReadonlyArray<Span>,
  rowsMax: number
): Sql<ReadonlyArray<Scanned>> => {
  const bounds: Bounds = { from: sql`s.low`, to: sql`s.high`, deletedAfter: sql`s.deleted_after`, withAllDirect: false }
  const ofKinds = gossipKinds.map((kind) => sql`
    SELECT s.span, found.* FROM spans s CROSS JOIN LATERAL (
      SELECT ${sql.literal(hashOfRecord)} AS hash, origin, reach,
        CASE WHEN reach <> ${inline(reaches.all)} THEN array_remove(askers, NULL) END AS askers,
        ${sql.literal(followersOf(own))} AS followers
      FROM (${sources[kind].rows(sql, bounds)}) records LIMIT ${inline(rowsMax + 1)}
    ) found WHERE s.kind = ${kind}`)
  const sums = sql<Sum>`
    WITH spans AS (
      SELECT * FROM unnest(
        ${int4s(spans.map((_, i) => i))}, ${texts(spans.map(({ kind }) => kind))}, ${
          int8s(spans.map(({ from }) => from))
        },
        ${int8s(spans.map(({ to }) => to))}, ${int8s(spans.map(({ deletedAfter }) => BigInt(Math.floor(deletedAfter))))}
      ) AS given (span, kind, low, high, deleted_after)
    )
    SELECT span, origin::int, reach, asker::int, only_followed AS "isOnlyFollowed", count(*)::int AS count, sum(hash)::text AS hash
    FROM (${sql.join(" UNION ALL ", false)(ofKinds)}) scanned CROSS JOIN LATERAL (
      SELECT NULL::smallint AS asker, false AS only_followed
      UNION ALL
      SELECT DISTINCT one, (one = ANY(askers)) IS NOT TRUE FROM unnest(askers || followers) one
      WHERE one <> origin AND ${inline(own)} IN (one, origin)
    ) compared GROUP BY 1, 2, 3, 4, 5`
  return Effect.map(
    alongIndex(sql, sums),
    (all) => spans.map((_, i) => scannedOf(all.filter(({ span }) => span === i), rowsMax))
  )
}
