/** Notifications in Postgres: lists, dismissal and counts. NotificationGroups.ts has the groups. */
import type { AccountId } from "@rookery/domain/ids/Ids"
import * as Notification from "@rookery/domain/notifications/Notification"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { newestFirst, pageBy } from "../db/Paging.ts"
import { int8s, operation } from "../db/Statement.ts"
import { onlyVisible } from "../posts/ShownToSql.ts"
import * as NotificationGroups from "./NotificationGroups.ts"
import {
  allowedCondition,
  matchesFilter,
  notificationColumns,
  notificationOf,
  type StoredNotification,
  visibleCondition
} from "./NotificationRows.ts"
import type { NotificationStore } from "./NotificationStore.ts"

type Store = NotificationStore["Service"]

const markerOf = Notification.markerTimelines.indexOf("notifications")

export const make = Effect.map(SqlClient.SqlClient, (sql): Store => {
  const columns = sql.literal(notificationColumns)
  const isVisible = sql.literal(visibleCondition)

  const page: Store["page"] = (account, filter, query) =>
    operation(
      "NotificationStore.page",
      Effect.map(
        sql<StoredNotification>`
          SELECT ${columns} FROM notifications n
          WHERE ${matchesFilter(sql, account, filter)}
            ${
              query.shownTo === undefined
                ? sql``
                : sql`AND (n.object <= 0 OR (true ${onlyVisible(sql, query.shownTo, "n.object")}))`
            }
            AND ${pageBy(sql, "n.id", query)}`,
        (rows) => newestFirst(query, rows).map(notificationOf)
      )
    )

  const one = (account: AccountId, id: bigint) =>
    Effect.map(
      sql<
        StoredNotification
      >`SELECT ${columns} FROM notifications n WHERE n.account = ${account} AND n.id = ${id} AND ${isVisible}`,
      ([row]) => row && notificationOf(row)
    )

  /**
   * Includes withdrawn notifications. Their live event must still be sent, since it is not sent again if the action is
   * repeated.
   */
  const byIds: Store["byIds"] = (pairs) =>
    operation(
      "NotificationStore.byIds",
      Effect.map(
        sql<StoredNotification>`
          SELECT ${columns} FROM unnest(${int8s(pairs.map((pair) => pair.account))}, ${
            int8s(pairs.map((pair) => pair.id))
          })
            AS i (account, id)
          JOIN notifications n ON n.account = i.account AND n.id = i.id
          WHERE (NOT n.dismissed OR n.withdrawn) AND NOT n.filtered AND ${sql.literal(allowedCondition)}`,
        (rows) => rows.map(notificationOf)
      )
    )

  /** The person's read marker, or 0 if they have none. */
  const readUpTo = (account: AccountId) =>
    sql`coalesce((SELECT last_read_id FROM markers WHERE account = ${account} AND timeline = ${markerOf}), 0)`

  const unread: Store["unread"] = (account, filter, limit) =>
    operation(
      "NotificationStore.unread",
      Effect.map(
        sql<{ count: bigint }>`
          SELECT count(*) AS count FROM (
            SELECT FROM notifications n WHERE ${matchesFilter(sql, account, filter)} AND n.id > ${
              readUpTo(account)
            } LIMIT ${limit}
          ) unread`,
        ([row]) => Number(row!.count)
      )
    )

  const dismiss = (account: AccountId, id: bigint) =>
    Effect.map(
      sql`UPDATE notifications SET dismissed = true WHERE account = ${account} AND id = ${id} AND NOT dismissed RETURNING 1`,
      (rows) => rows.length > 0
    )

  const clear = (account: AccountId) =>
    Effect.asVoid(sql`
      UPDATE notifications SET dismissed = true, withdrawn = false WHERE account = ${account} AND (withdrawn OR NOT dismissed)`)

  return {
    page,
    groups: (account, filter, query, grouped) =>
      operation("NotificationStore.groups", NotificationGroups.groups(sql, account, filter, query, grouped)),
    group: (account, groupKey) =>
      operation("NotificationStore.group", NotificationGroups.group(sql, account, groupKey)),
    groupAccounts: (account, groupKey, limit) =>
      operation("NotificationStore.groupAccounts", NotificationGroups.groupAccounts(sql, account, groupKey, limit)),
    one: (account, id) => operation("NotificationStore.one", one(account, id)),
    byIds,
    dismiss: (account, id) => operation("NotificationStore.dismiss", dismiss(account, id)),
    dismissGroup: (account, groupKey) =>
      operation("NotificationStore.dismissGroup", NotificationGroups.dismissGroup(sql, account, groupKey)),
    clear: (account) => operation("NotificationStore.clear", clear(account)),
    unread,
    unreadGroups: (account, filter, grouped, limit) =>
      operation(
        "NotificationStore.unreadGroups",
        NotificationGroups.unreadGroups(sql, account, filter, readUpTo(account), grouped, limit)
      )
  }
})
