/** Follow edges. Only the follower's UserTimeline actor writes them. */
import type { AccountId, LocalNo } from "@rookery/domain/ids/Ids"
import { Context, type Effect } from "effect"
import type { StoreError } from "../StoreError.ts"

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

/**
 * - `Changed`: committed with its outbox row.
 * - `Same`: nothing to change.
 * - `Requested`: the followee is locked, and the request waits for an answer.
 * - `NotFound`: one of the accounts does not exist or is suspended.
 * - `Full`: the follower has `followeesMax` followees.
 * - `Stale`: another owner wrote the reader row.
 * - `Blocked`: one of them blocks the other.
 */
export type FollowResult =
  | { readonly _tag: "Changed"; readonly edge: EdgeRow; readonly outboxId: bigint }
  | { readonly _tag: "Same"; readonly followVersion: number }
  | { readonly _tag: "NotFound" }
  | { readonly _tag: "Full" }
  | { readonly _tag: "Requested" }
  | { readonly _tag: "Blocked" }
  | { readonly _tag: "Stale" }

/** Options of a follow. Missing fields keep their value; a new follow gets the defaults. */
export interface FollowFlags {
  readonly reblogs?: boolean | undefined
  readonly notify?: boolean | undefined
  /** Null means all languages. */
  readonly languages?: ReadonlyArray<string> | null | undefined
}

export interface RelationRow {
  readonly id: AccountId
  readonly following: boolean
  readonly followedBy: boolean
}

export interface AccountPage {
  /** In list order. Continue after the last `cursor`. */
  readonly accounts: ReadonlyArray<{ readonly id: AccountId; readonly cursor: bigint }>
}

export class FollowStore extends Context.Service<FollowStore, {
  /** Returns the reader's follow-set version, which commits must name. Undefined for an unknown account. */
  readonly reader: (
    account: AccountId
  ) => Effect.Effect<{ readonly followVersion: number; readonly no: LocalNo } | undefined, StoreError>
  /**
   * Writes one edge, both counters, both versions and the outbox row in one transaction. Refuses a stale
   * `followVersion`. An unfollow also withdraws a follow request. Flags apply to an existing edge or request too.
   */
  readonly set: (change: {
    readonly follower: AccountId
    readonly followee: AccountId
    readonly following: boolean
    readonly flags?: FollowFlags
    readonly followVersion: number
    readonly claimMillis: number
  }) => Effect.Effect<FollowResult, StoreError>
  /** Returns whom each account follows: ids in 8 bytes each, big-endian and ascending. At most 64 accounts. */
  readonly followees: (
    followers: ReadonlyArray<AccountId>
  ) => Effect.Effect<ReadonlyMap<AccountId, Uint8Array>, StoreError>
  readonly relations: (
    viewer: AccountId,
    others: ReadonlyArray<AccountId>
  ) => Effect.Effect<ReadonlyArray<RelationRow>, StoreError>
  /** Returns the newest edge first. */
  readonly followers: (account: AccountId, query: CursorQuery) => Effect.Effect<AccountPage, StoreError>
  readonly following: (account: AccountId, query: CursorQuery) => Effect.Effect<AccountPage, StoreError>
}>()("rookery/store/FollowStore") {}

/** One page of a list that has cursors of its own. The bounds are exclusive. Rows come newest first. */
export interface CursorQuery {
  readonly before: bigint | undefined
  readonly after: bigint | undefined
  readonly limit: number
  /** Whether the page has the oldest rows above `after`, instead of the newest ones. */
  readonly upwards?: boolean
}
