/**
 * Personal settings: whose notifications a person accepts, how far they have read, and whether others see them online.
 */
import type { AccountId } from "@rookery/domain/ids/Ids"
import type { MarkerTimeline, PolicyAction } from "@rookery/domain/notifications/Notification"
import { Context, type Effect } from "effect"
import type { CursorQuery } from "../relations/FollowStore.ts"
import type { StoreError } from "../StoreError.ts"

/** What happens to notifications from strangers, by kind of stranger. */
export interface NotificationPolicy {
  readonly notFollowing: PolicyAction
  readonly notFollowers: PolicyAction
  readonly newAccounts: PolicyAction
  readonly privateMentions: PolicyAction
  readonly limitedAccounts: PolicyAction
}

export interface PolicySummary extends NotificationPolicy {
  readonly pendingRequests: number
  readonly pendingNotifications: number
}

/** A sender whose notifications were held back. Times are milliseconds since 1970. */
export interface NotificationRequest {
  readonly id: bigint
  readonly from: AccountId
  readonly notifications: number
  readonly lastPost: bigint | null
  readonly createdAt: number
  readonly updatedAt: number
}

export interface Marker {
  readonly timeline: MarkerTimeline
  readonly lastReadId: bigint
  /** Rises with every change. */
  readonly version: number
  readonly updatedAt: number
}

export class NotificationPolicyStore extends Context.Service<NotificationPolicyStore, {
  readonly policy: (account: AccountId) => Effect.Effect<PolicySummary, StoreError>
  /** Missing fields stay as they are. */
  readonly setPolicy: (
    account: AccountId,
    change: Partial<NotificationPolicy>
  ) => Effect.Effect<PolicySummary, StoreError>
  /** Returns the newest first, without dismissed and accepted requests. */
  readonly requests: (
    account: AccountId,
    query: CursorQuery
  ) => Effect.Effect<ReadonlyArray<NotificationRequest>, StoreError>
  readonly request: (account: AccountId, id: bigint) => Effect.Effect<NotificationRequest | undefined, StoreError>
  /**
   * Accepts these senders from now on, and shows their notifications that were held back. Returns the number of
   * senders.
   */
  readonly acceptRequests: (account: AccountId, ids: ReadonlyArray<bigint>) => Effect.Effect<number, StoreError>
  /** Dismisses these requests with their notifications, until the senders act again. */
  readonly dismissRequests: (account: AccountId, ids: ReadonlyArray<bigint>) => Effect.Effect<number, StoreError>
  readonly markers: (
    account: AccountId,
    timelines: ReadonlyArray<MarkerTimeline>
  ) => Effect.Effect<ReadonlyArray<Marker>, StoreError>
  /**
   * The home marker is the reader's place, and moves both ways. That of notifications only moves up, so that they never
   * become unread again. Returns the current markers of the given timelines.
   */
  readonly setMarkers: (
    account: AccountId,
    positions: ReadonlyArray<{ readonly timeline: MarkerTimeline; readonly lastReadId: bigint }>
  ) => Effect.Effect<ReadonlyArray<Marker>, StoreError>
  readonly setPresenceShown: (account: AccountId, shown: boolean) => Effect.Effect<void, StoreError>
  readonly presenceShown: (account: AccountId) => Effect.Effect<boolean, StoreError>
  /**
   * Followees of `account` who show their presence and have not blocked or muted `account`. Returns the latest followed
   * first, at most `limit`.
   */
  readonly followeesShowingPresence: (account: AccountId, limit: number) => Effect.Effect<
    ReadonlyArray<{ readonly id: AccountId; readonly no: number; readonly shard: number }>,
    StoreError
  >
}>()("rookery/store/NotificationPolicyStore") {}
