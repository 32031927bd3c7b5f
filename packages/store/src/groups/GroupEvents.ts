/**
 * What people are notified of in groups (`0107_group_events`). Triggers record invitations, requests, approvals and
 * deleted posts. They cannot tell a removal from leaving, or a rejection from a withdrawal, so the group's actor says so.
 */
import type { AccountId } from "@rookery/domain/ids/Ids"
import { numberOf } from "@rookery/domain/notifications/Notification"
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"
import { int8s, type Sql } from "../db/Statement.ts"

/**
 * Call it in the transaction that ends the follow. It does nothing unless `group` is one. Events expire, so
 * `group_removals` keeps the time, for join links.
 */
export const removed = (sql: SqlClient.SqlClient, group: AccountId, person: AccountId): Sql<void> =>
  Effect.asVoid(sql`
    WITH remembered AS (
      INSERT INTO group_removals (group_id, account) SELECT account, ${person} FROM groups WHERE account = ${group}
      ON CONFLICT (account, group_id) DO UPDATE SET removed_at = excluded.removed_at
    )
    SELECT 1 FROM record_group_event(${group}, ${numberOf("group.removal")}::int, ${person}, ${group})`)

/** Call it in the transaction that gives the person a higher role. An app tells the members of its own groups itself. */
export const promoted = (
  sql: SqlClient.SqlClient,
  group: AccountId,
  person: AccountId,
  role: "moderator" | "owner"
): Sql<void> =>
  Effect.asVoid(sql`
    SELECT record_group_event(${group}, ${numberOf(`group.${role}`)}::int, ${person}, ${group})::text
    WHERE NOT EXISTS (SELECT FROM app_groups WHERE account = ${group})`)

/** After a rejection, a new request needs a new answer. So it notifies again. */
export const rejected = (sql: SqlClient.SqlClient, group: AccountId, person: AccountId): Sql<void> =>
  Effect.asVoid(sql`
    DELETE FROM group_events WHERE group_id = ${group} AND account = ${person} AND kind = ${numberOf("group.request")}`)

/** In any order, without missing events. */
export const groupsOf = (sql: SqlClient.SqlClient, events: ReadonlyArray<bigint>) =>
  sql<{ id: bigint; group: AccountId }>`SELECT id, group_id AS "group" FROM group_events WHERE id = ANY(${
    int8s(events)
  })`

/** Deletes at most `rows` events that are as old as expired notifications. Returns how many. */
export const sweepOld = (sql: SqlClient.SqlClient, days: number, rows: number): Sql<number> =>
  Effect.map(
    sql`
      DELETE FROM group_events WHERE id IN (
        SELECT id FROM group_events WHERE created_at < now() - ${days}::int * interval '1 day'
        ORDER BY created_at LIMIT ${rows} FOR UPDATE SKIP LOCKED
      ) RETURNING 1`,
    (deleted) => deleted.length
  )
