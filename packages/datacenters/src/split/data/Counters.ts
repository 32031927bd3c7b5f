/**
 * Separates the counters of a split cell. At the cut, both halves have counted the people of both. Each function here is
 * idempotent, and needs the caller's transaction.
 */
import { isCountedReply, ownShare } from "@rookery/store/db/CounterRepair"
import { hasRow } from "@rookery/store/db/Lookups"
import { int8s, type Sql } from "@rookery/store/db/Statement"
import * as ReactionSql from "@rookery/store/reactions/ReactionSql"
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"
import { marks } from "../../postgres/Settings.ts"

/** Writers lock a counter before they commit, so later statements see the counter and its rows agree. */
const lockPosts = (sql: SqlClient.SqlClient, ids: ReadonlyArray<bigint>) =>
  sql`SELECT FROM post_counts WHERE post_id = ANY(${int8s(ids)}) ORDER BY post_id FOR NO KEY UPDATE`

/** The reports about the post `i.id` of the datacenters that are not a half. */
const thirdReports = (other: number): string => `LATERAL (
  SELECT coalesce(sum(likes), 0) AS likes, coalesce(sum(reposts), 0) AS reposts, coalesce(sum(replies), 0) AS replies
  FROM post_counts_elsewhere WHERE post_id = i.id AND datacenter NOT IN (own_datacenter(), ${other}))`

/**
 * Condition: the other half has replied to the post `i.id` or reposted it. The rest of a counter that has drifted would be
 * booked as a report that never comes, and no like of the other half would count again.
 */
const mustReport = (other: number): string => `(${hasRow("posts p", `${isCountedReply} AND home_of(p.id) = ${other}`)}
    OR ${hasRow("reposts", `post_id = i.id AND NOT private AND home_of(account) = ${other}`)})`

/**
 * For posts of this half: books the rest of each total as a report of the other half, with the version 0. A real report
 * then changes the total by its difference. The other half reports no share that is only likes, so such a share is booked
 * only if a report `isArriving`. The caller must hold the lock for applying the other half's changes.
 *
 * A report from before the cut is that of the whole cell, which was not sparse then. It is replaced.
 */
export const bookOtherShare = (
  sql: SqlClient.SqlClient,
  other: number,
  ids: ReadonlyArray<bigint>,
  isArriving: boolean
): Sql<unknown> =>
  sql.unsafe(
    `WITH rest AS MATERIALIZED (
      SELECT i.id, e.post_id IS NOT NULL AS is_outdated, c.reposts - t.reposts - ${ownShare.reposts} AS reposts,
        c.replies - t.replies - ${ownShare.replies} AS replies, c.likes - t.likes AS likes
      FROM unnest($1::bigint[]) i (id) JOIN post_counts c ON c.post_id = i.id
      LEFT JOIN post_counts_elsewhere e ON e.post_id = i.id AND e.datacenter = ${other} CROSS JOIN ${
        thirdReports(other)
      } t
      WHERE NOT is_remote(i.id) AND (e.post_id IS NULL OR e.version BETWEEN 1 AND (SELECT last_version FROM split_sweep))
    ), booked AS (
      INSERT INTO post_counts_elsewhere (post_id, datacenter, version, likes, reposts, replies)
      SELECT id, ${other}, 0, likes - ${ownShare.likes} - (
        SELECT count(*) FROM remote_likes l
        WHERE l.post_id = i.id AND l.active AND l.place IS NOT NULL AND l.counted AND home_of(l.account) <> ${other}
      ), reposts, replies FROM rest i WHERE $2::boolean OR is_outdated OR (reposts, replies) <> (0, 0) AND ${
        mustReport(other)
      }
      ON CONFLICT (post_id, datacenter) DO UPDATE SET (version, likes, reposts, replies, reactions) =
        (0, excluded.likes, excluded.reposts, excluded.replies, NULL)
      RETURNING post_id
    )
    UPDATE remote_likes SET counted = false WHERE post_id = ANY(ARRAY(TABLE booked))
      AND active AND place IS NOT NULL AND counted AND home_of(account) = ${other}`,
    [int8s(ids), isArriving]
  )

/**
 * For remote posts: counts this half's share again, and marks it for a report where the owner needs one. If the whole cell
 * has reported a share, the owner no longer counts its likes one by one, so both halves must report.
 */
export const recountOwnShare = Effect.fnUntraced(
  function*(sql: SqlClient.SqlClient, other: number, ids: ReadonlyArray<bigint>) {
    yield* lockPosts(sql, ids)
    const dropped = yield* sql<{ id: bigint }>`
      DELETE FROM post_counts_elsewhere WHERE post_id = ANY(${int8s(ids)}) AND is_remote(post_id)
        AND datacenter <> own_datacenter() AND ${other}::smallint IN (datacenter, home_of(post_id))
      RETURNING CASE WHEN datacenter = ${other}::smallint THEN post_id END AS id`
    yield* sql.unsafe(
      `WITH share AS MATERIALIZED (
        SELECT i.id, ${ownShare.likes} + t.likes AS likes, ${ownShare.reposts} + t.reposts AS reposts,
          ${ownShare.replies} + t.replies AS replies, ${ownShare.privateReposts} AS private_reposts,
          CASE WHEN c.reactions IS NOT NULL THEN ${ReactionSql.countsOfRemotePost("i.id")} END AS reactions
        FROM unnest($1::bigint[]) i (id) JOIN post_counts c ON c.post_id = i.id CROSS JOIN ${thirdReports(other)} t
        WHERE is_remote(i.id)
      ), marked AS (
        INSERT INTO gossip_marks (kind, key) SELECT ${marks.post}, id FROM share
        WHERE (reposts, replies) <> (0, 0) OR likes > 0 AND id = ANY($2::bigint[])
          OR EXISTS (SELECT FROM post_counts_elsewhere WHERE post_id = id AND datacenter = own_datacenter() OFFSET 0)
        ORDER BY id ON CONFLICT DO NOTHING
      )
      UPDATE post_counts c SET (likes, reposts, replies, private_reposts, reactions, pinned) =
        (s.likes, s.reposts, s.replies, s.private_reposts, s.reactions, false)
      FROM share s WHERE c.post_id = s.id AND (c.likes, c.reposts, c.replies, c.private_reposts, c.reactions, c.pinned)
        IS DISTINCT FROM (s.likes, s.reposts, s.replies, s.private_reposts, s.reactions, false)`,
      [int8s(ids), int8s(dropped.map(({ id }) => id))]
    )
  }
)

/** Separates the counters of own and remote posts. */
export const separate = Effect.fnUntraced(
  function*(sql: SqlClient.SqlClient, other: number, ids: ReadonlyArray<bigint>) {
    yield* recountOwnShare(sql, other, ids)
    yield* bookOtherShare(sql, other, ids, false)
    yield* sql`
      UPDATE post_counts c SET private_reposts = ${sql.literal(ownShare.privateReposts)} FROM unnest(${
        int8s(ids)
      }) i (id)
      WHERE c.post_id = i.id AND NOT is_remote(i.id) AND c.private_reposts <> 0`
  }
)

/** Counts the followers of each half apart. The sum, which profiles show, stays the same. */
export const recountFollowers = Effect.fnUntraced(function*(sql: SqlClient.SqlClient, ids: ReadonlyArray<bigint>) {
  yield* sql`SELECT FROM authors WHERE account = ANY(${int8s(ids)}) ORDER BY account FOR NO KEY UPDATE`
  yield* sql`
    UPDATE authors a SET followers = n.here,
      followers_elsewhere = CASE WHEN is_remote(a.account) THEN a.followers_elsewhere ELSE n.elsewhere END
    FROM unnest(${int8s(ids)}) i (id) CROSS JOIN LATERAL (
      SELECT count(*) FILTER (WHERE NOT is_remote(follower)) AS here, count(*) FILTER (WHERE is_remote(follower)) AS elsewhere
      FROM follows WHERE followee = i.id AND active) n
    WHERE a.account = i.id AND a.followers <> n.here`
})
