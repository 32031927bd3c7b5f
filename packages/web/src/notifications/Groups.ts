/** Groups of notifications: those of the same kind about the same post, or from the same hours, are one entry. */
import { kinds, type KindWith, type NotificationKind } from "@rookery/domain/notifications/Notification"
import type { InfiniteData } from "@tanstack/react-query"
import type { Account, Entity } from "../api/Api.ts"
import { isNewer } from "../api/Ids.ts"
import type { Cursor, Page } from "../api/Pages.ts"

/** Mastodon's kinds about posts and follows. */
export type Kind = Exclude<NotificationKind, KindWith<"isOwn" | "isStaff">>

export type AppMessage = Entity<"AppMessage">

/** The response's other fields, such as the report of an `admin.report`. */
type Details = Partial<Entity<"NotificationGroup">>

export interface Group<K = NotificationKind> extends Details {
  readonly id: string
  readonly kind: K
  /** How many people did this, or how many replies there are. `people` has the newest of the people. */
  readonly count: number
  readonly people: ReadonlyArray<Account>
  /** The post that it is about. */
  readonly postId: string | undefined
  /** The group of people that it is about. */
  readonly place?: Account
  /** It is about a line of a chat, which Messages shows and counts. */
  readonly isChatLine?: boolean
  readonly newestId: string
  readonly at: string
}

export type GroupPages = InfiniteData<Page<Group>, Cursor | undefined>

/** Reads the groups of an answer. Kinds that this app does not know are left out. */
export const groupsOf = (
  { accounts, notificationGroups, statuses }: Entity<"GroupedNotifications">
): Array<Group> => {
  const byId = new Map(accounts.map((account) => [account.id, account]))
  return notificationGroups.flatMap((group) => {
    const kind = kinds.find((one) => one === group.type)
    if (kind === undefined) return []
    const postId = group.statusId ?? undefined
    const isChatLine = (kind === "mention" || kind === "quote") &&
      statuses.some(({ id, visibility }) => id === postId && visibility === "direct")
    const people = [...group.sampleAccountIds].flatMap((id) => byId.get(id) ?? [])
    return people.length === 0 ? [] : [{
      ...group,
      id: group.groupKey,
      kind,
      count: Math.max(group.notificationsCount, people.length),
      people,
      postId,
      ...(isChatLine && { isChatLine }),
      ...(group.group && { place: group.group }),
      newestId: group.pageMaxId!,
      at: group.latestPageNotificationAt!
    }]
  })
}

/** Counts the groups of the newest page that the list does not have yet, or that have grown. */
export const freshCount = ({ pages }: GroupPages, newest: Page<Group>): number => {
  // A group is on two pages if it lost its newest notification in between. The first has the newest id.
  const known = new Map(pages.toReversed().flatMap(({ items }) => items.map((group) => [group.id, group.newestId])))
  // After a removal, the newest page can reach below the loaded ones.
  const end = pages.at(-1)?.next?.["max_id"] ?? ""
  return newest.items.filter(({ id, isChatLine, newestId }) => !isChatLine && isNewer(newestId, known.get(id) ?? end))
    .length
}

/**
 * Puts the newest page on top of a list. Groups that grew move up. If notifications may be missing in between, the list
 * begins anew.
 */
export const withNewest = (list: GroupPages, newest: Page<Group>): GroupPages => {
  const top = list.pages[0]?.items[0]
  const oldest = newest.items.at(-1)
  const hasGap = top === undefined ||
    (newest.next !== undefined && oldest !== undefined && isNewer(oldest.newestId, top.newestId))
  if (hasGap) return { pages: [newest], pageParams: [undefined] }
  const moved = new Set(newest.items.map(({ id }) => id))
  const rest = list.pages.map((page) => ({ ...page, items: page.items.filter(({ id }) => !moved.has(id)) }))
  return { ...list, pages: [{ ...rest[0]!, items: [...newest.items, ...rest[0]!.items] }, ...rest.slice(1)] }
}
