/** Starts or ends follow edges. All statements that change edges use this. */
import type { AccountId, LocalNo } from "@rookery/domain/ids/Ids"
import type { SqlClient } from "effect/sql"
import { texts } from "../db/Statement.ts"
import {
  deleteNotifications,
  insertNotifications,
  notificationKind,
  withdrawNotifications
} from "../notifications/NotificationWrites.ts"
import { taskKinds } from "../outbox/OutboxTask.ts"
import type { EdgeRow, FollowFlags } from "./RelationTypes.ts"

export interface ChangedRow {
  readonly followerNo: LocalNo
  readonly followerShard: number
  readonly followeeNo: LocalNo
  readonly version: number
  readonly sequence: bigint
  readonly followVersion: bigint
  readonly outboxId: bigint
}

/** SQL parameter for the languages. NULL means all. */
export const languagesOf = ({ languages }: FollowFlags) =>
  languages === null || languages === undefined ? null : texts(languages)

/** Columns `reblogs`, `notify` and `languages` for the CTE `pair`. */
export const flagColumns = (
  sql: SqlClient.SqlClient,
  flags: FollowFlags
) => sql`${flags.reblogs ?? true}::boolean AS reblogs, ${flags.notify ?? false}::boolean AS notify,
    ${languagesOf(flags)}::text[] AS languages`

/**
 * Ends a statement that changes follow edges. For each it writes the edge, both counters, both versions, the outbox row
 * and the notification. It also deletes the follow request, since a followee can unlock their account while a request waits.
 * The statement must start with a CTE `pairs`, with at most one row for a follower: follower, follower_no, shard,
 * followee, followee_no, the flags, active and ord. Their reader rows must be locked, and no edge may have the wanted
 * state yet. The edges of a followee get consecutive sequence numbers, in the order of `ord`.
 */
export const edgeChanges = (sql: SqlClient.SqlClient, claimMillis: number) => sql`
    edge AS (
      INSERT INTO follows AS f
        (follower, followee, follower_no, followee_no, follower_shard, active, reblogs, notify, languages)
      SELECT follower, followee, follower_no, followee_no, shard, active, reblogs, notify, languages FROM pairs ORDER BY ord
      ON CONFLICT (follower, followee) DO UPDATE SET active = excluded.active, version = f.version + 1,
        id = excluded.id, created_at = excluded.created_at, reblogs = excluded.reblogs, notify = excluded.notify,
        languages = excluded.languages
      RETURNING f.id, f.follower, f.followee, f.follower_no, f.followee_no, f.follower_shard, f.active, f.version
    ), reader AS (
      UPDATE readers SET follow_version = follow_version + 1,
        following = following + CASE WHEN edge.active THEN 1 ELSE -1 END
      FROM edge WHERE account = edge.follower RETURNING edge.*, follow_version
    ), followees AS MATERIALIZED (
      SELECT e.* FROM (
        SELECT followee, count(*) AS edges, sum(CASE WHEN active THEN 1 ELSE -1 END) AS gained
        FROM edge GROUP BY followee ORDER BY followee
      ) e, LATERAL (SELECT FROM authors WHERE account = e.followee FOR NO KEY UPDATE) locked
    ), author AS (
      UPDATE authors SET edge_sequence = edge_sequence + edges, followers = followers + gained
      FROM followees WHERE account = followee RETURNING followee, edge_sequence - edges AS last_sequence
    ), numbered AS MATERIALIZED (
      SELECT reader.*, last_sequence + row_number() OVER (PARTITION BY followee ORDER BY id) AS edge_sequence
      FROM reader JOIN author USING (followee)
    ), ${
      insertNotifications(
        sql,
        sql`SELECT followee, ${notificationKind.follow}::int, follower, 0::bigint, false FROM edge WHERE active`
      )
    },
    asked AS (
      DELETE FROM follow_requests q USING edge WHERE q.account = edge.follower AND q.target = edge.followee
      RETURNING q.account, q.target
    ), ${
      withdrawNotifications(
        sql,
        sql`SELECT followee, ${notificationKind.follow}::int, follower, 0::bigint FROM edge WHERE NOT active`
      )
    },
    ${
      deleteNotifications(
        sql,
        sql`SELECT target, ${notificationKind.follow_request}::int, account, 0::bigint FROM asked`
      )
    },
    queued AS (
      INSERT INTO outbox (owner, kind, payload, claimed_until)
      SELECT follower, ${taskKinds.Edge}, jsonb_build_object(
          'follower', follower::text, 'followerNo', follower_no, 'followerShard', follower_shard,
          'followee', followee::text, 'followeeNo', followee_no, 'active', active, 'version', version,
          'sequence', edge_sequence, 'followVersion', follow_version),
        clock_timestamp() + ${claimMillis}::int * interval '1 millisecond'
      FROM numbered ORDER BY id RETURNING id, owner
    )
    SELECT follower, follower_no AS "followerNo", follower_shard AS "followerShard", followee_no AS "followeeNo", version,
      edge_sequence AS sequence, follow_version AS "followVersion", queued.id AS "outboxId"
    FROM numbered JOIN queued ON queued.owner = follower`

/** `edgeChanges` for a CTE `pair` with at most one row, and without `active` and `ord`. */
export const edgeChange = (sql: SqlClient.SqlClient, following: boolean, claimMillis: number) =>
  sql`pairs AS (SELECT *, ${following}::boolean AS active, 1 AS ord FROM pair), ${edgeChanges(sql, claimMillis)}`

export const edgeOf = (follower: AccountId, followee: AccountId, active: boolean, row: ChangedRow): EdgeRow => ({
  follower,
  followerNo: row.followerNo,
  followerShard: row.followerShard,
  followee,
  followeeNo: row.followeeNo,
  active,
  version: row.version,
  sequence: Number(row.sequence),
  followVersion: Number(row.followVersion)
})
