/**
 * Adopts follows, blocks, likes, counters and polls with the versions that the others know. Replication must be off.
 */
import { bools, inline, int4s, int8s, texts } from "@rookery/store/db/Statement"
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"
import { reactionsOf } from "../postgres/ApplyCounts.ts"
import { edges } from "../postgres/ApplyEdges.ts"
import { polls } from "../postgres/ApplyPolls.ts"
import type { ChangeSet } from "../postgres/ChangeSet.ts"
import { marks } from "../postgres/Settings.ts"
import * as Settle from "../split/data/Settle.ts"

const versionsOf = (copies: ReadonlyArray<{ readonly version: number }>) =>
  int8s(copies.map(({ version }) => BigInt(version)))

const likes = (sql: SqlClient.SqlClient, copies: ChangeSet["Like"]) => sql`
    WITH newer AS (
      INSERT INTO remote_likes AS r (account, post_id, version, active, emoji)
      SELECT * FROM unnest(${int8s(copies.map(({ account }) => account))}, ${int8s(copies.map(({ post }) => post))}, ${
        versionsOf(copies)
      },
        ${bools(copies.map(({ active }) => active))}, ${texts(copies.map(({ emoji }) => emoji ?? null))})
      ON CONFLICT (account, post_id) DO UPDATE SET version = excluded.version, active = excluded.active, emoji = excluded.emoji
      WHERE r.version < excluded.version RETURNING account, post_id, active, emoji
    ), reacted AS (
      UPDATE likes l SET emoji = n.emoji FROM newer n WHERE n.active AND l.account = n.account AND l.post_id = n.post_id
    ), liked AS (
      INSERT INTO likes (account, post_id, emoji) SELECT account, post_id, emoji FROM newer WHERE active
      ON CONFLICT DO NOTHING RETURNING post_id, 1 AS step
    ), unliked AS (
      DELETE FROM likes l USING newer n WHERE NOT n.active AND l.account = n.account AND l.post_id = n.post_id RETURNING l.post_id, -1 AS step
    ), counted AS (
      INSERT INTO post_counts AS c (post_id, likes) SELECT post_id, sum(step) FROM (TABLE liked UNION ALL TABLE unliked) s GROUP BY post_id
      ON CONFLICT (post_id) DO UPDATE SET likes = c.likes + excluded.likes RETURNING post_id
    )
    INSERT INTO gossip_marks (kind, key) SELECT ${inline(marks.post)}, post_id FROM counted ON CONFLICT DO NOTHING`

/**
 * The copies may count lost actions. So they become only the last report, and a row in `gossip_marks` makes the runner
 * report the real counters.
 */
const postCounts = (sql: SqlClient.SqlClient, own: number, copies: ChangeSet["Counts"]) => sql`
    WITH newer AS (
      INSERT INTO post_counts_elsewhere AS k (datacenter, post_id, version, likes, reposts, replies, reactions)
      SELECT ${own}::smallint, * FROM unnest(${int8s(copies.map(({ post }) => post))}, ${versionsOf(copies)}, ${
        int4s(copies.map(({ likes }) => likes))
      },
        ${int4s(copies.map(({ reposts }) => reposts))}, ${int4s(copies.map(({ replies }) => replies))}, ${
          reactionsOf(copies)
        }::jsonb[])
      ON CONFLICT (post_id, datacenter) DO UPDATE SET (version, likes, reposts, replies, reactions) =
        (excluded.version, excluded.likes, excluded.reposts, excluded.replies, excluded.reactions)
      WHERE k.version < excluded.version RETURNING post_id
    ), made AS (
      INSERT INTO post_counts (post_id) TABLE newer ON CONFLICT DO NOTHING
    )
    INSERT INTO gossip_marks (kind, key) SELECT ${inline(marks.post)}, post_id FROM newer ON CONFLICT DO NOTHING`

/**
 * Marked accounts are always reported again, so only the version matters. It keeps the digests of deleted accounts
 * equal.
 */
const accountCounts = (sql: SqlClient.SqlClient, copies: ChangeSet["AccountCounts"]) => sql`
    WITH newer AS (
      INSERT INTO account_counts AS k (account, version, followers, following, statuses, last_status_at)
      SELECT *, 0, 0, 0, 0 FROM unnest(${int8s(copies.map(({ id }) => id))}, ${versionsOf(copies)})
      ON CONFLICT (account) DO UPDATE SET version = excluded.version WHERE k.version < excluded.version RETURNING account
    )
    INSERT INTO gossip_marks (kind, key) SELECT ${inline(marks.author)}, account FROM newer ON CONFLICT DO NOTHING`

/** Adopts the copies that are newer than the records here. All their accounts must exist. */
export const adoptRecords = Effect.fnUntraced(function*(sql: SqlClient.SqlClient, own: number, copies: ChangeSet) {
  yield* Settle.beforeAdopting(sql, copies)
  // A relation results from its records in the same way, whichever datacenter wrote them.
  yield* edges(sql, { ...copies, Like: [] })
  yield* polls(sql, copies.Poll)
  if (copies.Like.length > 0) yield* likes(sql, copies.Like)
  if (copies.Counts.length > 0) yield* postCounts(sql, own, copies.Counts)
  if (copies.AccountCounts.length > 0) yield* accountCounts(sql, copies.AccountCounts)
})
