/**
 * Personal settings: whose notifications a person accepts, how far they have read, and whether others see them online.
 */
import type { AccountId } from "@rookery/domain/ids/Ids"
import { type PolicyAction, policyActions } from "@rookery/domain/notifications/Notification"
import { Context, Effect } from "effect"
import { SqlClient, type Statement } from "effect/sql"
import { newestFirst, pageBy } from "../db/Paging.ts"
import { int8s, operations, type Sql } from "../db/Statement.ts"
import { isPerson } from "../groups/GroupSql.ts"
import type { CursorQuery } from "../relations/FollowStore.ts"
import * as Holds from "./Holds.ts"
import * as Markers from "./Markers.ts"
import {
  hasVisiblePost,
  notificationColumns,
  notificationOf,
  type StoredNotification,
  visibleCondition
} from "./NotificationRows.ts"
import type { NotificationRow } from "./NotificationTypes.ts"
import { notificationKind } from "./NotificationWrites.ts"
import * as Presence from "./Presence.ts"
import * as SafetyModes from "./SafetyModes.ts"

/** What happens to notifications from strangers, by kind of stranger. */
export interface NotificationPolicy {
  readonly notFollowing: PolicyAction
  readonly notFollowers: PolicyAction
  readonly newAccounts: PolicyAction
  readonly privateMentions: PolicyAction
  readonly limitedAccounts: PolicyAction
}

export type { Marker } from "./Markers.ts"

/** A sender whose notifications were held back. Times are milliseconds since 1970. */
export interface NotificationRequest {
  readonly id: bigint
  readonly from: AccountId
  readonly notifications: number
  readonly lastPost: bigint | null
  readonly createdAt: number
  readonly updatedAt: number
}

type Numbers = { readonly [K in keyof NotificationPolicy]: number | null }

interface RequestRow extends Omit<NotificationRequest, "notifications" | "createdAt" | "updatedAt"> {
  readonly notifications: bigint
  readonly createdAt: Date
  readonly updatedAt: Date
}

/** The SQL function `limited_verdict` has the same default. */
const limitedByDefault = policyActions.indexOf("filter")

const verdictOf = (number: number | null | undefined) => policyActions[number ?? 0]!

const numberOf = (verdict: (typeof policyActions)[number] | undefined): number | null =>
  verdict === undefined ? null : policyActions.indexOf(verdict)

const requestOf = (row: RequestRow): NotificationRequest => ({
  ...row,
  notifications: Number(row.notifications),
  createdAt: row.createdAt.getTime(),
  updatedAt: row.updatedAt.getTime()
})

/** A held message counts even if its notification is hidden. */
const isWaiting = `CASE WHEN ${Holds.holdsMessage} THEN hears(n.account, n.from_account) ELSE ${visibleCondition} END`

/** Selects the notifications that the request `r` holds back, without those that the database knows to be hidden. */
const heldBy = (sql: SqlClient.SqlClient, account: AccountId, which = isWaiting): Statement.Fragment => sql`
    SELECT n.* FROM notifications n WHERE n.account = r.account AND n.from_account = r.from_account AND n.filtered
      AND CASE WHEN ${sql.literal(which)} THEN ${hasVisiblePost(sql, { viewer: account, context: "named" })} END`

/** Condition for `notification_requests r`: the request waits for a decision, and holds something back. */
const pending = (sql: SqlClient.SqlClient, account: AccountId, which = isWaiting): Statement.Fragment =>
  sql`r.account = ${account} AND NOT r.dismissed AND EXISTS (${heldBy(sql, account, which)} OFFSET 0)`

/** Condition for `notification_requests r`. An accepted sender needs a new decision only after safety mode held them. */
const undecided = (sql: SqlClient.SqlClient, account: AccountId): Statement.Fragment =>
  sql`(NOT r.accepted OR ${pending(sql, account)})`

/** Counts end here: of the requests in a summary, and of the notifications in a request. */
export const summaryMax = 100
const heldMax = 1_000

const heldCount = (
  sql: SqlClient.SqlClient,
  account: AccountId,
  which = isWaiting
): Statement.Fragment => sql`CROSS JOIN LATERAL (
      SELECT count(*) AS count, max(nullif(n.object, 0)) AS last
      FROM (${heldBy(sql, account, which)} ORDER BY n.id DESC LIMIT ${heldMax}) n
    ) held`

const makePolicy = (sql: SqlClient.SqlClient) => {
  const choices = (account: AccountId): Sql<NotificationPolicy> =>
    Effect.map(
      sql<Numbers>`
        SELECT not_following AS "notFollowing", not_followers AS "notFollowers", new_accounts AS "newAccounts",
          private_mentions AS "privateMentions", limited_accounts AS "limitedAccounts"
        FROM notification_policies WHERE account = ${account}`,
      ([row]) => ({
        notFollowing: verdictOf(row?.notFollowing),
        notFollowers: verdictOf(row?.notFollowers),
        newAccounts: verdictOf(row?.newAccounts),
        privateMentions: verdictOf(row?.privateMentions),
        limitedAccounts: verdictOf(row?.limitedAccounts ?? limitedByDefault)
      })
    )

  const choose = (account: AccountId, change: Partial<NotificationPolicy>) => {
    const numbers = [
      change.notFollowing,
      change.notFollowers,
      change.newAccounts,
      change.privateMentions,
      change.limitedAccounts
    ]
    const [a, b, c, d, e] = numbers.map(numberOf) as [
      number | null,
      number | null,
      number | null,
      number | null,
      number | null
    ]
    return sql`
      INSERT INTO notification_policies AS p
        (account, not_following, not_followers, new_accounts, private_mentions, limited_accounts)
      SELECT id, coalesce(${a}::int, 0), coalesce(${b}::int, 0), coalesce(${c}::int, 0), coalesce(${d}::int, 0),
        coalesce(${e}::int, ${limitedByDefault}::int) FROM accounts WHERE id = ${account}
      ON CONFLICT (account) DO UPDATE SET not_following = coalesce(${a}::int, p.not_following),
        not_followers = coalesce(${b}::int, p.not_followers), new_accounts = coalesce(${c}::int, p.new_accounts),
        private_mentions = coalesce(${d}::int, p.private_mentions),
        limited_accounts = coalesce(${e}::int, p.limited_accounts)`
  }
  return { choices, choose }
}

const makeRequests = (sql: SqlClient.SqlClient) => {
  const select = (account: AccountId, where: Statement.Fragment, which = isWaiting) => sql<RequestRow>`
    SELECT r.id, r.from_account AS "from", r.created_at AS "createdAt", r.updated_at AS "updatedAt",
      held.count AS notifications, held.last AS "lastPost"
    FROM notification_requests r ${heldCount(sql, account, which)}
    WHERE ${pending(sql, account, which)} AND ${where}`

  const held = (account: AccountId, ids: ReadonlyArray<bigint>, limit: number) =>
    Effect.map(
      sql<StoredNotification>`
        SELECT ${sql.literal(notificationColumns)} FROM notification_requests r
        CROSS JOIN LATERAL (${heldBy(sql, account)} ORDER BY n.id DESC LIMIT ${limit}) n
        WHERE r.account = ${account} AND r.id = ANY(${int8s(ids)}) ORDER BY n.id DESC`,
      (rows) => rows.map(notificationOf)
    )

  const requests = (account: AccountId, query: CursorQuery, which = isWaiting) =>
    Effect.map(select(account, pageBy(sql, "r.id", query), which), (rows) => newestFirst(query, rows).map(requestOf))

  const settle = (account: AccountId, ids: ReadonlyArray<bigint>, column: "accepted" | "dismissed") => {
    const isSettled = sql`n.account = ${account} AND n.from_account = ANY(ARRAY(SELECT from_account FROM settled))`
    const consequence = column === "accepted" ? Holds.releaseWhere(sql, isSettled) : sql`hidden AS (
      UPDATE notifications n SET dismissed = true, discarded = n.kind = ${notificationKind.mention}::int
      WHERE ${isSettled} AND n.filtered)`
    return Effect.map(
      sql`
        WITH settled AS (
          UPDATE notification_requests r SET ${sql(column)} = true
          WHERE account = ${account} AND id = ANY(${int8s(ids)}) AND ${undecided(sql, account)} RETURNING from_account
        ), ${consequence}
        SELECT FROM settled`,
      (rows) => rows.length
    )
  }
  return { held, select, requests, settle }
}

export const make = Effect.map(SqlClient.SqlClient, (sql) => {
  const { choices, choose } = makePolicy(sql)
  const { held, requests, select, settle } = makeRequests(sql)
  return {
    ...operations("NotificationPolicyStore", {
      choices,
      /** Missing fields stay as they are. */
      choose: (account: AccountId, change: Partial<NotificationPolicy>): Sql<NotificationPolicy> =>
        Effect.andThen(choose(account, change), choices(account)),
      /** Returns the requests that hold something back, newest first. */
      requests: (account: AccountId, query: CursorQuery): Sql<ReadonlyArray<NotificationRequest>> =>
        requests(account, query),
      /** The same for messages alone: other notifications count neither in `notifications` nor as `lastPost`. */
      messageRequests: (account: AccountId, query: CursorQuery): Sql<ReadonlyArray<NotificationRequest>> =>
        requests(account, query, Holds.isWaitingMessage),
      request: (account: AccountId, id: bigint): Sql<NotificationRequest | undefined> =>
        Effect.map(select(account, sql`r.id = ${id}`), ([row]) => row && requestOf(row)),
      /** Returns what these requests hold back, newest first, at most `limit` notifications of each. */
      held: (account: AccountId, ids: ReadonlyArray<bigint>, limit: number): Sql<ReadonlyArray<NotificationRow>> =>
        held(account, ids, limit),
      /** The people behind those of the requests that are undecided. */
      senders: (account: AccountId, ids: ReadonlyArray<bigint>): Sql<ReadonlyArray<AccountId>> =>
        Effect.map(
          sql<{ id: AccountId }>`
            SELECT a.id FROM notification_requests r JOIN accounts a ON a.id = r.from_account AND NOT a.gone
            WHERE r.account = ${account} AND r.id = ANY(${int8s(ids)}) AND ${undecided(sql, account)}
              AND ${sql.literal(isPerson("a.id"))}`,
          (rows) => rows.map(({ id }) => id)
        ),
      /**
       * Accepts these senders from now on, and shows their notifications and messages that were held back. Returns the
       * number of senders.
       */
      acceptRequests: (account: AccountId, ids: ReadonlyArray<bigint>): Sql<number> => settle(account, ids, "accepted"),
      /** Dismisses these requests with their notifications, until the senders act again. */
      dismissRequests: (account: AccountId, ids: ReadonlyArray<bigint>): Sql<number> =>
        settle(account, ids, "dismissed")
    }),
    ...Markers.make(sql),
    ...Presence.make(sql),
    ...SafetyModes.make(sql)
  }
})

export class NotificationPolicyStore
  extends Context.Service<NotificationPolicyStore>()("rookery/store/NotificationPolicyStore", { make })
{}
