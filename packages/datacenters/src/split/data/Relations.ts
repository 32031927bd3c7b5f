/**
 * Gives the follows, blocks and likes between two halves the records that they would have got between two cells. Both
 * halves derive the same record, with the version 1, so no message is needed. A record that exists is newer, and stays.
 *
 * `among` is a condition that selects rows. Each statement returns a row for each change.
 */
import type { SqlClient, Statement } from "effect/sql"
import { verdicts } from "../../messages/ReplicatedChange.ts"

export type Conversion = (
  sql: SqlClient.SqlClient,
  other: number,
  among: Statement.Fragment
) => Statement.Statement<object>

const crosses = (sql: SqlClient.SqlClient, other: number, one: string, two: string): Statement.Fragment =>
  sql.literal(`is_remote(${one}) <> is_remote(${two}) AND ${other} IN (home_of(${one}), home_of(${two}))`)

/** The trigger `gossip_edge_changed` writes the same record before a local change. */
export const recordFollows: Conversion = (sql, other, among) => sql`
  INSERT INTO remote_follows (follower, followee, version, active, answer_version, verdict)
  SELECT follower, followee, 1, true, 1, ${verdicts.accepted}::smallint FROM follows
  WHERE ${among} AND active AND ${
    crosses(sql, other, "follower", "followee")
  } ORDER BY 1, 2 ON CONFLICT DO NOTHING RETURNING 1`

/** The options of a follow are known only to the follower's datacenter. */
export const shedFollows: Conversion = (sql, _, among) => sql`
  WITH gone AS (
    DELETE FROM follows WHERE ${among} AND is_remote(follower) AND is_remote(followee) RETURNING 1
  ), reset AS (
    UPDATE follows SET reblogs = true, notify = false, languages = NULL
    WHERE ${among} AND is_remote(follower) AND NOT is_remote(followee) AND (notify OR NOT reblogs OR languages IS NOT NULL)
    RETURNING 1
  )
  TABLE gone UNION ALL TABLE reset`

export const convertBlocks: Conversion = (sql, other, among) => sql`
  WITH gone AS (
    DELETE FROM blocks WHERE ${among} AND is_remote(account) AND is_remote(target) RETURNING 1
  ), recorded AS (
    INSERT INTO remote_blocks (account, target, version, active) SELECT account, target, 1, true FROM blocks
    WHERE ${among} AND ${crosses(sql, other, "account", "target")} ORDER BY 1, 2 ON CONFLICT DO NOTHING RETURNING 1
  )
  TABLE gone UNION ALL TABLE recorded`

/**
 * The other half's likes leave `likes`. Those of posts here stay in their post's total: each by itself, or in the other
 * half's report. Run it without triggers, and with the lock for applying the other half's changes.
 */
export const convertLikes: Conversion = (sql, other, among) => sql`
  WITH gone AS (
    DELETE FROM likes WHERE ${among} AND is_remote(account) RETURNING *
  ), recorded AS (
    INSERT INTO remote_likes (account, post_id, version, active, emoji, place, counted)
    SELECT account, post_id, 1, true, emoji, id, NOT EXISTS (
      SELECT FROM post_counts_elsewhere e WHERE e.post_id = gone.post_id AND e.datacenter = ${other}::smallint OFFSET 0)
    FROM gone WHERE NOT is_remote(post_id)
    UNION ALL
    SELECT account, post_id, 1, true, emoji, NULL, false FROM likes
    WHERE ${among} AND NOT is_remote(account) AND home_of(post_id) = ${other}::smallint
    ORDER BY 1, 2 ON CONFLICT DO NOTHING RETURNING 1
  )
  SELECT 1 FROM gone UNION ALL TABLE recorded`
