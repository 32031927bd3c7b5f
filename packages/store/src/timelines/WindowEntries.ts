/**
 * The part of `WindowLoad.ts` that looks up posts by followee. It needs only their ids, so people's posts come from
 * indexes alone (`AuthorIndexes.ts`). Posts of suspended authors are included, since each read checks the author
 * again. So when a suspension ends, the posts are back in windows that stayed in memory.
 */
import type { SqlClient, Statement } from "effect/sql"
import { groupOf, reachesFollowers } from "../posts/AudienceSql.ts"
import { isRemoteAndNotForFollowers, ofAuthor } from "./AuthorIndexes.ts"

interface Wanted {
  readonly entriesMax: number
  readonly perAuthorMax: number
  /** The lowest id to look at. */
  readonly from: bigint
}

/** The reader's posts in a group count as their own. */
const ofGroup = `f.is_group AND ${groupOf("p")} = f.account AND p.author <> i.reader`

/** Until the sweep after a split has reached the other half's posts, the index of withheld remote posts lacks them. */
const unsweptReachesFollowers = `CASE WHEN (SELECT other FROM split_sweep) = home_of(f.account)
  THEN (SELECT ${reachesFollowers("unswept")} FROM post_by_id(p.id) unswept) ELSE true END`

/**
 * Joins the newest `entriesMax` + 1 entries of `i.reader` as `found`. It first takes a sample: a few posts of each
 * followee. The window cannot reach further back than the newest entries of the sample do. It then reads more posts
 * only of followees whose whole sample is among these. The bound `newest` skips the empty partitions of the future.
 */
export const join = (sql: SqlClient.SqlClient, { entriesMax, from, perAuthorMax }: Wanted): Statement.Fragment => {
  const ids = (whose: Statement.Fragment, bounds: string) =>
    sql`SELECT p.id FROM posts p WHERE p.id >= ${from} AND p.deleted_at IS NULL AND ${whose} AND ${sql.literal(bounds)}`
  const posts = (whose: Statement.Fragment, bounds: string, limit: string) =>
    sql`(${ids(whose, bounds)} ORDER BY p.id DESC LIMIT ${sql.literal(limit)})`
  const delivered = (bounds: string, limit: string) => {
    const ofPerson = (condition: Statement.Fragment) => (isByAuthor: Statement.Fragment) =>
      posts(sql`NOT f.is_group AND ${isByAuthor} AND ${condition}`, bounds, limit)
    const own = ofPerson(sql.literal(reachesFollowers("p")))
    // The index with a remote author's posts does not tell their audience, and reading the rows would take a page each.
    const withheld = ids(sql.literal(`p.author = f.account AND ${isRemoteAndNotForFollowers}`), bounds)
    const remote = ofPerson(sql`p.id NOT IN (${withheld}) AND ${sql.literal(unsweptReachesFollowers)}`)
    return sql`(${ofAuthor(sql, sql`f.account`, own, remote)} UNION ALL ${posts(sql.literal(ofGroup), bounds, limit)})`
  }
  const sampled = "p.id BETWEEN i.since AND plan.newest"
  const further =
    "p.id < f.oldest AND p.id >= (SELECT CASE WHEN count(*) = plan.total THEN min(id) ELSE i.since END FROM sample)"
  return sql`
    CROSS JOIN LATERAL (
      SELECT ${entriesMax + 1}::int AS total, ${perAuthorMax}::int AS most,
        least(${perAuthorMax}::int, 1 + ${Math.ceil(1.5 * entriesMax)}::int / (followed.count + 1)) AS each,
        (SELECT max(id) FROM posts WHERE id >= ${from}) AS newest,
        ARRAY(SELECT account FROM groups WHERE account = ANY(followed.ids)) AS groups OFFSET 0
    ) plan CROSS JOIN LATERAL (
      WITH sample AS MATERIALIZED (
        SELECT e.id, f.* FROM (
          SELECT followee AS account, followee_no AS no, followee = ANY(plan.groups) AS is_group FROM follows
          WHERE follower = i.reader AND active AND (hidden.list IS NULL OR followee_no NOT IN (SELECT unnest(hidden.list)))
        ) f CROSS JOIN LATERAL ${delivered(sampled, "plan.each")} e
        UNION ALL SELECT id, NULL, a.no, false FROM ${
          posts(sql`p.author = i.reader`, sampled, "least(plan.total, plan.most)")
        } own
        ORDER BY id DESC LIMIT plan.total
      ), entries AS MATERIALIZED (
        SELECT id, no FROM sample
        UNION ALL
        SELECT e.id, f.no FROM (
          SELECT account, no, is_group, min(id) AS oldest FROM sample WHERE account IS NOT NULL
          GROUP BY account, no, is_group HAVING count(*) = plan.each
        ) f CROSS JOIN LATERAL ${delivered(further, "least(plan.total, plan.most) - least(plan.total, plan.each)")} e
        ORDER BY id DESC LIMIT plan.total
      )
      SELECT string_agg(int8send(id) || int4send(no), '' ORDER BY id DESC) AS entries,
        CASE WHEN count(*) >= plan.most THEN (
          SELECT max(oldest) FROM (SELECT min(id) AS oldest FROM entries GROUP BY no HAVING count(*) = plan.most) cut
        ) END AS floor,
        CASE WHEN count(*) < plan.total AND i.since < ${from} THEN has_posts_below(${from}) ELSE false END AS "mayLackOlder"
      FROM entries
    ) found`
}
