/** What `NotificationStore` takes and returns. */
import type { AccountId, LocalNo, PostId } from "@rookery/domain/ids/Ids"
import type { NotificationKind } from "@rookery/domain/notifications/Notification"

/** Times are milliseconds since 1970. */
export interface NotificationRow {
  readonly id: bigint
  readonly account: AccountId
  readonly kind: NotificationKind
  readonly from: AccountId
  readonly fromNo: LocalNo
  /** The post that the notification is about. */
  readonly object: PostId | null
  /** The id of the report, warning, new account or event of a group that it is about. */
  readonly subject?: bigint
  /** The emoji of a like. */
  readonly emoji?: string
  /** It tells of a post that is important in its group. */
  readonly isImportant?: true
  readonly groupKey: string
  readonly createdAt: number
}

/**
 * Selects notifications of one person. Dismissed ones, and those from people whom they blocked or muted, are never
 * included.
 */
export interface NotificationFilter {
  /** A notification with several causes matches by any of them, and is returned as the kind that matched. */
  readonly kinds: ReadonlyArray<NotificationKind>
  readonly from: AccountId | undefined
  /** Whether to include notifications that the policy held back. */
  readonly includeFiltered: boolean
  /** Of the kind `status`, selects only important posts that the person has not acknowledged. */
  readonly withoutOrdinaryPosts?: boolean
}

/** Several notifications shown as one. The fields describe those on the page, unless they say otherwise. */
export interface NotificationGroup {
  readonly groupKey: string
  readonly kind: NotificationKind
  readonly object: PostId | null
  readonly subject?: bigint
  /** The emoji of the like by the first of `sample`. */
  readonly emoji?: string
  readonly isImportant?: true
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
