/** Grouped notifications, with their unread count. */
import type { Account, GroupedNotifications, NotificationGroup, Status } from "../Api.ts"
import * as SortedList from "./SortedList.ts"
import type { Source } from "./Source.ts"

export type LiveNotification = Omit<NotificationGroup, "page_min_id"> & {
  /** The id of the newest notification in the group. It changes as the group grows, while `group_key` stays. */
  readonly id: string
  /** Some of the senders, the latest first. `notifications_count` counts all notifications. */
  readonly accounts: ReadonlyArray<Account>
  readonly status: Status | null
}

export interface NotificationsView {
  /** Newest first. */
  readonly notifications: ReadonlyArray<LiveNotification>
  /** The number of unread entries, which are the first ones. It stops at 100. */
  readonly unreadCount: number
}

/** Parameters of `GET /api/v2/notifications`. */
export type NotificationsQuery = {
  readonly [Name in "types[]" | "exclude_types[]" | "grouped_types[]" | "supported_types[]"]?: ReadonlyArray<string>
}

interface Data {
  readonly list: SortedList.SortedList<LiveNotification>
  readonly unreadCount: number
}

export const stream = "user:notification"

const route = "/api/v2/notifications"

const itemsOf = ({ accounts, notification_groups, statuses }: GroupedNotifications): Array<LiveNotification> =>
  notification_groups.map(({ page_min_id: _dependsOnThePage, ...group }) => ({
    ...group,
    id: group.page_max_id!,
    accounts: group.sample_account_ids.flatMap((id) => accounts.find((account) => account.id === id) ?? []),
    status: statuses.find(({ id }) => id === group.status_id) ?? null
  }))

export const make = (given: NotificationsQuery = {}): Source<Data, NotificationsView> => {
  const query = { "grouped_types[]": ["favourite", "reblog", "follow", "reply"], ...given }
  const pages = { route, query, itemsOf }
  return {
    empty: { list: SortedList.empty, unreadCount: 0 },
    read: async (old, reading) => {
      const [list, unread] = await Promise.all([
        SortedList.read(
          pages,
          old.list,
          reading,
          (missing, fresh) =>
            missing.filter((one) => reading.isPartial && !fresh.some(({ group_key }) => group_key === one.group_key))
        ),
        reading.get(`${route}/unread_count`, { query })
      ])
      return { list, unreadCount: (unread.data as { count: number }).count }
    },
    readMore: async (old, reading) => ({ ...old, list: await SortedList.readMore(pages, old.list, reading) }),
    viewOf: ({ list, unreadCount }, itemsMax) => ({
      notifications: list.items,
      unreadCount,
      hasMore: SortedList.hasMore(list, itemsMax)
    }),
    streamOf: () => stream,
    types: [...given["types[]"] ?? [], ...given["supported_types[]"] ?? []]
  }
}
