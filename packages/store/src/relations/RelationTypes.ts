/** What `RelationStore` and `FollowStore` take and return, and their limits. */
import type { AccountId, LocalNo } from "@rookery/domain/ids/Ids"
import type { Ticketed } from "../cluster/WriteFence.ts"

export interface EdgeRow {
  readonly follower: AccountId
  readonly followerNo: LocalNo
  readonly followerShard: number
  readonly followee: AccountId
  readonly followeeNo: LocalNo
  readonly active: boolean
  /** Version of this pair of accounts. Rises with every change. */
  readonly version: number
  /** Sequence number among the changes of the followee's follower set. */
  readonly sequence: number
  /** Version of the follower's follow set after the change. */
  readonly followVersion: number
}

/** Options of a follow. Missing fields keep their value; a new follow gets the defaults. */
export interface FollowFlags {
  readonly reblogs?: boolean | undefined
  readonly notify?: boolean | undefined
  /** Null means all languages. */
  readonly languages?: ReadonlyArray<string> | null | undefined
}

/**
 * - `Block`: also ends follows and follow requests in both directions.
 * - `Mute`: lasts for `millis`, or forever (null). Replaces the terms of an existing mute.
 * - `Answer`: accepts or rejects `other`'s follow request.
 * - `RemoveFollower`: ends `other`'s follow.
 */
export type RelationChange =
  | { readonly _tag: "Block"; readonly blocked: boolean }
  | { readonly _tag: "Mute"; readonly notifications: boolean; readonly millis: number | null }
  | { readonly _tag: "Unmute" }
  | { readonly _tag: "Answer"; readonly accepted: boolean; readonly again?: boolean }
  | { readonly _tag: "RemoveFollower" }

/** The new relation of a reader to another person, for the reader's window. */
export interface WindowChange {
  readonly reader: AccountId
  readonly readerNo: LocalNo
  readonly readerShard: number
  /** Version of the reader's follow set after the change. */
  readonly followVersion: number
  readonly other: AccountId
  readonly otherNo: LocalNo
  readonly following: boolean
  /** Whether one of them blocks the other, or the reader mutes the other or has them in an exclusive list. */
  readonly hidden: boolean
  /** Milliseconds until `hidden` ends by itself; null if it does not. */
  readonly hiddenMillis: number | null
}

/**
 * - `Changed`: committed. `outboxId` is the row that updates the windows; each edge has its own row for its Author.
 * - `Same`: nothing to change.
 * - `NotFound`: an account or the follow request does not exist.
 * - `Full`: the account has `blocksAndMutesMax` blocks or mutes.
 * - `Stale`: another owner wrote the reader row.
 */
export type RelationResult =
  | {
    readonly _tag: "Changed"
    readonly windows: ReadonlyArray<WindowChange>
    readonly edges: ReadonlyArray<{ readonly edge: EdgeRow; readonly outboxId: bigint }>
    readonly outboxId: bigint
  }
  | { readonly _tag: "Same"; readonly windows: ReadonlyArray<WindowChange> }
  | { readonly _tag: "NotFound" }
  | { readonly _tag: "Full" }
  | { readonly _tag: "Stale" }

/** All relations between two people, as the first one sees them. */
export interface FullRelation {
  readonly id: AccountId
  readonly suspended: boolean
  readonly following: boolean
  readonly reblogs: boolean
  readonly notify: boolean
  readonly languages: ReadonlyArray<string> | null
  readonly followedBy: boolean
  readonly blocking: boolean
  readonly blockedBy: boolean
  readonly muting: boolean
  readonly mutingNotifications: boolean
  /** Milliseconds since 1970. */
  readonly mutingUntil: number | null
  readonly requested: boolean
  readonly requestedBy: boolean
  readonly endorsed: boolean
  readonly note: string
}

/**
 * Reasons to hide all or some posts of an account from a viewer. `mutesConversations` and `filters` are stored under
 * the viewer's own number, if they mute any conversation or have filters (FilterStore.ts).
 */
export const relationBits = {
  blocking: 1,
  blockedBy: 2,
  muting: 4,
  withoutReposts: 8,
  languageFilter: 16,
  mutesConversations: 32,
  filters: 64,
  inExclusiveList: 128,
  /** No reason to hide anything: the account is a group, and the viewer is in it. */
  member: 256
} as const

/**
 * An account by local number, with a sum of `relationBits`. With `languageFilter`, it includes the languages that the
 * viewer wants to see.
 */
export type BlockOrMute = readonly [no: number, bits: number, languages?: ReadonlyArray<string>]

/** The accounts whose posts are hidden from a viewer, at least in part. */
export interface BlocksAndMutesRow {
  readonly viewer: AccountId
  /** False if there are more than `blocksAndMutesMax`. Then call `blocksAndMutesAmong` for each page. */
  readonly isComplete: boolean
  readonly others: ReadonlyArray<BlockOrMute>
  /** Accounts that the viewer blocks or mutes, by id. Mentions name people by id. */
  readonly hidden: ReadonlyArray<AccountId>
  /** Hashtags that the viewer follows. */
  readonly tags: ReadonlyArray<string>
}

/**
 * Maximum number of accounts that one account can block, or mute. Also limits how many blockers of an account are kept
 * in memory.
 */
export const blocksAndMutesMax = 10_000

/** Lists of people, newest first. */
export type RelationList = "blocks" | "mutes" | "follow_requests" | "endorsements"

export interface RelationWrite extends Ticketed {
  readonly account: AccountId
  readonly other: AccountId
  readonly change: RelationChange
  readonly followVersion: number
  readonly claimMillis: number
}
