/**
 * Notifications of people. The statements that cause notifications also write them
 * (notifications/NotificationWrites.ts); this store only reads and dismisses them. NotificationGroups.ts has the
 * groups.
 */
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import { type NotificationKind, numberOf } from "@rookery/domain/notifications/Notification"
import { Context, Effect } from "effect"
import { SqlClient } from "effect/sql"
import { hasRow, uniqueLookup } from "../db/Lookups.ts"
import { idMax } from "../db/Paging.ts"
import { int8s, operation, operations, type Sql, type Stored } from "../db/Statement.ts"
import type { CursorQuery } from "../relations/FollowStore.ts"
import { parentAuthorOf } from "../replies/ReplySql.ts"
import * as Dismissals from "./Dismissals.ts"
import { readUpTo } from "./Markers.ts"
import * as MergedKinds from "./MergedKinds.ts"
import * as NotificationGroups from "./NotificationGroups.ts"
import {
  allowedCondition,
  columnsAbout,
  notificationColumns,
  notificationOf,
  ownerOf,
  type StoredNotification,
  visibleCondition
} from "./NotificationRows.ts"
import type { NotificationFilter, NotificationGroup, NotificationRow } from "./NotificationTypes.ts"
import * as PageSearch from "./PageSearch.ts"

export * from "./NotificationTypes.ts"
export type { Query as PageQuery } from "./PageSearch.ts"

const notificationOfMention = uniqueLookup("notifications", {
  account: "m.account",
  kind: `${numberOf("mention")}::smallint`,
  object: "p.id",
  from_account: "p.author"
})

/** Conditions for the mention `m` of the post `p`. A dismissed notification counts, since an app may still show it. */
const wasNotified = hasRow(`${notificationOfMention} n`, `NOT n.filtered AND NOT n.withdrawn AND ${allowedCondition}`)
const hasMessage = hasRow(
  "conversation_posts t",
  "t.post_id = p.id AND (SELECT account FROM conversations WHERE id = t.conversation) = m.account"
)

export const make = Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  const sizeOf = yield* NotificationGroups.cachedSizes(sql)
  const columns = sql.literal(notificationColumns)
  const isVisible = sql.literal(visibleCondition)

  /** Returns the newest first. A short page is the end. */
  const page = (
    account: AccountId,
    filter: NotificationFilter,
    query: PageSearch.Query
  ): Sql<ReadonlyArray<NotificationRow>> => {
    const search = { account, filter, query, grouped: [] }
    const { before = idMax, limit, upwards = false } = query
    const found = PageSearch.find<StoredNotification>(sql, search, {
      scan: (source, after) => sql`
        WITH ${ownerOf(sql, account)}
        SELECT ${sql.literal(columnsAbout("asked"))}
        FROM ${source(sql`n.id > ${after} AND n.id < ${before}`)} n
        ${MergedKinds.asAsked(sql, filter)} WHERE ${PageSearch.matches(sql, search)}
        ORDER BY n.id ${sql.literal(upwards ? "ASC" : "DESC")} LIMIT ${limit}`,
      select: NotificationGroups.selectNotifications(sql, account)
    })
    return Effect.map(found, (rows) => rows.map(notificationOf))
  }

  const one = (account: AccountId, id: bigint): Sql<NotificationRow | undefined> =>
    Effect.map(
      sql<
        StoredNotification
      >`SELECT ${columns} FROM notifications n WHERE n.account = ${account} AND n.id = ${id} AND ${isVisible}`,
      ([row]) => row && notificationOf(row)
    )

  /**
   * Returns notifications of many people, in any order, without missing ones. At most 1,000. Includes withdrawn
   * notifications. Their live event must still be sent, since it is not sent again if the action is repeated.
   */
  const byIds = (
    pairs: ReadonlyArray<{ readonly account: AccountId; readonly id: bigint }>
  ): Sql<ReadonlyArray<NotificationRow>> =>
    Effect.map(
      sql<StoredNotification>`
        SELECT ${columns} FROM unnest(${int8s(pairs.map((pair) => pair.account))}, ${
          int8s(pairs.map((pair) => pair.id))
        })
          AS i (account, id)
        CROSS JOIN LATERAL ${sql.literal(uniqueLookup("notifications", { account: "i.account", id: "i.id" }))} n
        WHERE (NOT n.dismissed OR n.withdrawn) AND NOT n.filtered AND ${sql.literal(allowedCondition)}`,
      (rows) => rows.map(notificationOf)
    )

  /** Returns false if there is no such notification. A dismissed one stays hidden, even if its cause is repeated. */
  const dismiss = (account: AccountId, id: bigint) =>
    Effect.map(
      sql`UPDATE notifications SET dismissed = true WHERE account = ${account} AND id = ${id} AND NOT dismissed RETURNING 1`,
      (rows) => rows.length > 0
    )

  /**
   * Returns the people whom the author's post mentions now or answers, and whom it has reached as a notification or as a
   * message. Leaves out those who no longer hear the author, or whose safety mode keeps the author out.
   */
  const mentionedReaders = (author: bigint, post: PostId): Sql<ReadonlyArray<AccountId>> =>
    Effect.map(
      sql<{ account: AccountId }>`
        SELECT m.account FROM post_by_id(${post}) p,
          LATERAL (SELECT account FROM post_mentions WHERE post_id = p.id UNION SELECT ${
            sql.literal(parentAuthorOf("p", "p.reply_to"))
          }) m
        WHERE p.author = ${author} AND m.account <> p.author AND NOT keeps_out(m.account, p.author)
          AND (${sql.literal(wasNotified)} OR ${sql.literal(hasMessage)} AND hears(m.account, p.author))`,
      (rows) => rows.map(({ account }) => account)
    )

  const store = operations("NotificationStore", {
    page,
    /**
     * Returns the groups whose newest notification is within the bounds, newest first. So no group is on two pages.
     * Kinds that are not in `grouped` stay single. The count of a group above 1,000 may be 10 s old.
     */
    groups: (
      account: AccountId,
      filter: NotificationFilter,
      query: CursorQuery,
      grouped: ReadonlyArray<NotificationKind>
    ): Sql<ReadonlyArray<NotificationGroup>> =>
      NotificationGroups.groups(sql, sizeOf, { account, filter, query, grouped }),
    /** Returns only the newest notification of each of these groups, which costs less. */
    heads: (
      account: AccountId,
      filter: NotificationFilter,
      query: PageSearch.Query,
      grouped: ReadonlyArray<NotificationKind>
    ): Sql<ReadonlyArray<NotificationRow>> => NotificationGroups.heads(sql, { account, filter, query, grouped }),
    /** The id of the newest notification that the person has read, or 0. */
    marker: (account: AccountId): Sql<bigint> =>
      Effect.map(sql<{ id: bigint }>`SELECT ${readUpTo(sql, account)} AS id`, ([row]) => row!.id),
    group: (account: AccountId, groupKey: string): Sql<NotificationGroup | undefined> =>
      NotificationGroups.group(sql, sizeOf, account, groupKey),
    /** Returns the people who caused a group, newest first. */
    groupAccounts: (account: AccountId, groupKey: string, limit: number): Sql<ReadonlyArray<AccountId>> =>
      NotificationGroups.groupAccounts(sql, account, groupKey, limit),
    one,
    byIds,
    mentionedReaders,
    dismiss
  })
  return {
    ...store,
    dismissGroup: (account: AccountId, groupKey: string): Stored<boolean> =>
      Dismissals.dismissGroup(sql, account, groupKey, (slice) => operation("NotificationStore.dismissGroup", slice)),
    clear: (account: AccountId): Stored<void> => Dismissals.clear(sql, account)
  }
})

export class NotificationStore
  extends Context.Service<NotificationStore>()("rookery/store/NotificationStore", { make })
{}
