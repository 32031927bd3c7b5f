/**
 * Keeps blocks, mutes, ended follows and locks, also those of groups. No timeline needs a message, since a restore
 * makes runners rebuild all of them. A relation that an account of another datacenter has set comes with the rejoin.
 */
import { joinings } from "@rookery/domain/groups/Groups"
import type { AccountId } from "@rookery/domain/ids/Ids"
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"
import { type Sql, texts } from "../../db/Statement.ts"
import { edgeChange } from "../../relations/EdgeChange.ts"
import { setRemoteFollow } from "../../relations/RemoteFollow.ts"
import { count, forEachPage, isGone } from "./Steps.ts"

/** A group's bans are its blocks, and its members are its followers. */
type Whose = "people" | "groups"

const isOneOf = (sql: SqlClient.SqlClient, whose: Whose, account: string) =>
  sql.literal(`${whose === "groups" ? "" : "NOT "}EXISTS (SELECT FROM groups WHERE account = ${account})`)

const bothAccounts = "JOIN accounts a ON a.id = n.account AND NOT a.remote JOIN accounts b ON b.id = n.target"

export const blocks = (sql: SqlClient.SqlClient, since: Date, whose: Whose): Sql<number> =>
  count(
    sql,
    sql`
      INSERT INTO blocks (account, target, account_no, target_no, created_at)
      SELECT a.id, b.id, a.no, b.no, n.created_at FROM newer_blocks n ${sql.literal(bothAccounts)}
      WHERE n.created_at > ${since} AND ${isOneOf(sql, whose, "a.id")} ORDER BY n.created_at
      ON CONFLICT DO NOTHING RETURNING 1`
  )

export const mutes = (sql: SqlClient.SqlClient, since: Date): Sql<number> =>
  count(
    sql,
    sql`
      INSERT INTO mutes AS m (account, target, account_no, target_no, created_at, notifications, expires_at)
      SELECT a.id, b.id, a.no, b.no, n.created_at, n.notifications, n.expires_at
      FROM newer_mutes n ${sql.literal(bothAccounts)}
      WHERE n.created_at > ${since} AND coalesce(n.expires_at > now(), true) ORDER BY n.created_at
      ON CONFLICT (account, target) DO UPDATE SET notifications = excluded.notifications, expires_at = excluded.expires_at
      WHERE m.expires_at < coalesce(excluded.expires_at, 'infinity') RETURNING 1`
  )

interface Follow {
  readonly follower: AccountId
  readonly followee: AccountId
  readonly isRemote: boolean
}

const end = (sql: SqlClient.SqlClient, { followee, follower, isRemote }: Follow): Sql<unknown> =>
  isRemote ? setRemoteFollow(sql, follower, followee, false) : sql`
    WITH pair AS (
      SELECT follower, follower_no, follower_shard AS shard, followee, followee_no, reblogs, notify, languages
      FROM follows WHERE follower = ${follower} AND followee = ${followee} AND active
    ), ${edgeChange(sql, false, 0)}`

const endAll = (sql: SqlClient.SqlClient) => (follows: ReadonlyArray<Follow>): Sql<void> =>
  Effect.forEach(follows, (follow) => end(sql, follow), { discard: true })

const activeFollows = `
  SELECT f.follower, f.followee, is_remote(f.follower) AS "isRemote" FROM follows f
  WHERE f.active AND NOT (is_remote(f.follower) AND is_remote(f.followee))`

/** Ends the follows, requests and endorsements that a block stands against. */
export const enforceBlocks = Effect.fnUntraced(function*(sql: SqlClient.SqlClient) {
  const blocked = "(SELECT account, target FROM blocks UNION ALL SELECT target, account FROM blocks)"
  for (const table of ["follow_requests", "endorsements"]) {
    yield* sql`DELETE FROM ${sql(table)} WHERE (account, target) IN ${sql.literal(blocked)}`
  }
  yield* forEachPage(sql, sql.literal(`${activeFollows} AND (f.follower, f.followee) IN ${blocked}`), endAll(sql))
})

/** A row does not say who has ended a follow. So an unfollow is kept too, like the removal of a follower. */
export const endedFollows = Effect.fnUntraced(function*(sql: SqlClient.SqlClient, since: Date, whose: Whose) {
  const endedAfterIt = (follower: string, followee: string, row: string) => sql`
    ${isOneOf(sql, whose, followee)} AND EXISTS (
      SELECT FROM newer_ended_follows n WHERE (n.follower, n.followee) = (${sql.literal(`${follower}, ${followee}`)})
        AND n.ended_at > ${since} AND n.ended_at > ${sql(row)}.created_at)`
  yield* sql`DELETE FROM follow_requests q WHERE ${endedAfterIt("q.account", "q.target", "q")}`
  const ended = sql`${sql.literal(activeFollows)} AND ${endedAfterIt("f.follower", "f.followee", "f")}`
  return yield* forEachPage(sql, ended, endAll(sql))
})

/** Keeps the times of removals from groups, so that older join links do not admit these people again. */
export const groupRemovals = (sql: SqlClient.SqlClient, since: Date): Sql<unknown> => sql`
    INSERT INTO group_removals AS r (group_id, account, removed_at)
    SELECT group_id, account, removed_at FROM newer_group_removals
    WHERE removed_at > ${since} AND group_id IN (SELECT id FROM accounts WHERE NOT remote)
    ON CONFLICT (account, group_id) DO UPDATE SET removed_at = excluded.removed_at WHERE r.removed_at < excluded.removed_at`

/** Includes the invitation of somebody who has joined since the backup, and was then removed. */
export const groupInvitations = (sql: SqlClient.SqlClient): Sql<number> =>
  count(
    sql,
    sql`
      DELETE FROM group_invitations t WHERE group_id IN (SELECT id FROM newer_accounts)
        AND ${sql.literal(isGone("group_invitations", "group_id", "account"))} RETURNING 1`
  )

/** Counts the accounts that were locked, and the groups that became harder to join. */
export const locks = (sql: SqlClient.SqlClient): Sql<number> =>
  Effect.map(
    sql<{ count: number }>`
      WITH locked AS (
        UPDATE accounts a SET locked = true FROM newer_accounts n WHERE n.id = a.id AND n.locked AND NOT a.locked RETURNING a.id
      ), closed AS (
        UPDATE groups g SET joining = n.joining FROM newer_groups n WHERE n.account = g.account AND NOT is_remote(g.account)
          AND array_position(${texts(joinings)}, n.joining) > array_position(${texts(joinings)}, g.joining)
        RETURNING g.account
      ) SELECT count(*)::int AS count FROM (TABLE locked UNION TABLE closed) changed`,
    ([row]) => row!.count
  )
