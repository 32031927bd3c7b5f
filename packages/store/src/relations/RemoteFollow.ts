/** Follows of local accounts by remote ones. Their edges have no reader row, window or outbox row here. */
import type { AccountId } from "@rookery/domain/ids/Ids"
import { Effect } from "effect"
import type { SqlClient, SqlError } from "effect/sql"
import { insertNotifications, notificationKind, withdrawNotifications } from "../notifications/NotificationWrites.ts"

type Sql<A> = Effect.Effect<A, SqlError.SqlError>

/** Whether the account is remote. Undefined if it does not exist. */
export const isRemoteAccount = (sql: SqlClient.SqlClient, account: AccountId): Sql<boolean | undefined> =>
  Effect.map(sql<{ remote: boolean }>`SELECT remote FROM accounts WHERE id = ${account}`, ([row]) => row?.remote)

/**
 * Starts or ends a follow by a remote account. A trigger informs the follower's datacenter. Returns false if the edge
 * already has this state.
 */
export const setRemoteFollow = (
  sql: SqlClient.SqlClient,
  follower: AccountId,
  followee: AccountId,
  following: boolean
): Sql<boolean> =>
  Effect.gen(function*() {
    const stands = yield* sql`SELECT FROM follows WHERE follower = ${follower} AND followee = ${followee} AND active`
    if ((stands.length > 0) === following) return false
    yield* sql`SELECT gossip_far_edge(${follower}, ${followee}, ${following})`
    const pair = sql`SELECT ${followee}::bigint, ${notificationKind.follow}::int, ${follower}::bigint, 0::bigint`
    yield* following
      ? sql`WITH ${insertNotifications(sql, sql`${pair}, false`)} SELECT`
      : sql`WITH ${withdrawNotifications(sql, pair)} SELECT`
    return true
  })
