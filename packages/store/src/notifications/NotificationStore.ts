/**
 * Notifications of people. The statements that cause notifications also write them
 * (notifications/NotificationWrites.ts); this port only reads and dismisses them.
 */
import type { AccountId, LocalNo, PostId } from "@rookery/domain/ids/Ids"
import type { NotificationKind } from "@rookery/domain/notifications/Notification"
import { Context, type Effect } from "effect"
import type { WithShownTo } from "../posts/ShownTo.ts"
import type { CursorQuery } from "../relations/FollowStore.ts"
import type { StoreError } from "../StoreError.ts"

/** Times are milliseconds since 1970. */
export interface NotificationRow {
  readonly id: bigint
  readonly account: AccountId
  readonly kind: NotificationKind
  readonly from: AccountId
  readonly fromNo: LocalNo
  /** The post that the notification is about. */
  readonly object: PostId | null
  /** The id of the report, warning or new account that it is about. */
  readonly subject?: bigint
  readonly groupKey: string
  readonly createdAt: number
}

/**
 * Selects notifications of one person. Dismissed ones, and those from people whom they blocked or muted, are never
 * included.
 */
export interface NotificationFilter {
  readonly kinds: ReadonlyArray<NotificationKind>
  readonly from: AccountId | undefined
  /** Whether to include notifications that the policy held back. */
  readonly includeFiltered: boolean
}

/** Several notifications shown as one. The fields describe those on the page, unless they say otherwise. */
export interface NotificationGroup {
  readonly groupKey: string
  readonly kind: NotificationKind
  readonly object: PostId | null
  readonly subject?: bigint
  /** Of the whole group, not only of the page. */
  readonly newestId: bigint
  readonly count: number
  /** People who caused the notifications, newest first, at most `samplesMax`. */
  readonly sample: ReadonlyArray<AccountId>
  readonly pageMinId: bigint
  readonly pageMaxId: bigint
  readonly pageNewestAt: number
}

export const samplesMax = 8

export class NotificationStore extends Context.Service<NotificationStore, {
  /** Returns the newest first. A short page is the end. */
  readonly page: (account: AccountId, filter: NotificationFilter, query: CursorQuery & WithShownTo) => Effect.Effect<
    ReadonlyArray<NotificationRow>,
    StoreError
  >
  /**
   * Returns the groups whose newest notification is within the bounds, newest first. So no group is on two pages.
   * Kinds that are not in `grouped` stay single.
   */
  readonly groups: (
    account: AccountId,
    filter: NotificationFilter,
    query: CursorQuery,
    grouped: ReadonlyArray<NotificationKind>
  ) => Effect.Effect<ReadonlyArray<NotificationGroup>, StoreError>
  readonly group: (account: AccountId, groupKey: string) => Effect.Effect<NotificationGroup | undefined, StoreError>
  /** Returns the people who caused a group, newest first. */
  readonly groupAccounts: (account: AccountId, groupKey: string, limit: number) => Effect.Effect<
    ReadonlyArray<AccountId>,
    StoreError
  >
  readonly one: (account: AccountId, id: bigint) => Effect.Effect<NotificationRow | undefined, StoreError>
  /** Returns notifications of many people, in any order, without missing ones. At most 1,000. */
  readonly byIds: (pairs: ReadonlyArray<{ readonly account: AccountId; readonly id: bigint }>) => Effect.Effect<
    ReadonlyArray<NotificationRow>,
    StoreError
  >
  /** Returns false if there is no such notification. A dismissed one stays hidden, even if its cause is repeated. */
  readonly dismiss: (account: AccountId, id: bigint) => Effect.Effect<boolean, StoreError>
  readonly dismissGroup: (account: AccountId, groupKey: string) => Effect.Effect<boolean, StoreError>
  readonly clear: (account: AccountId) => Effect.Effect<void, StoreError>
  /** Counts notifications above the person's marker, up to `limit`. */
  readonly unread: (account: AccountId, filter: NotificationFilter, limit: number) => Effect.Effect<number, StoreError>
  readonly unreadGroups: (
    account: AccountId,
    filter: NotificationFilter,
    grouped: ReadonlyArray<NotificationKind>,
    limit: number
  ) => Effect.Effect<number, StoreError>
}>()("rookery/store/NotificationStore") {}
