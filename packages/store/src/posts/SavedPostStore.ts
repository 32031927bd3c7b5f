/** Bookmarks, favourites and pins of people, muted conversations, and view counts of posts. */
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import { Context, type Effect } from "effect"
import type { CursorQuery } from "../relations/FollowStore.ts"
import type { StoreError } from "../StoreError.ts"
import type { WithShownTo } from "./ShownTo.ts"

/** A post in a person's list, with its cursor. */
export interface SavedPost {
  readonly postId: PostId
  readonly cursor: bigint
}

export interface SavedPostQuery extends CursorQuery, WithShownTo {}

/**
 * `Full`: the account already has the maximum number of pins. `NotFound`: the author has no such post, or it is direct.
 */
export type PinResult = "Done" | "Full" | "NotFound"

export class SavedPostStore extends Context.Service<SavedPostStore, {
  /** Sets or clears a bookmark and updates its counter in one transaction. Returns whether anything changed. */
  readonly setBookmark: (account: AccountId, id: PostId, wanted: boolean) => Effect.Effect<boolean, StoreError>
  readonly bookmarks: (account: AccountId, query: SavedPostQuery) => Effect.Effect<ReadonlyArray<SavedPost>, StoreError>
  readonly favourites: (
    account: AccountId,
    query: SavedPostQuery
  ) => Effect.Effect<ReadonlyArray<SavedPost>, StoreError>
  /** Idempotent. An account never has more than `Limits.pinsMax` pins, even with concurrent requests. */
  readonly setPin: (account: AccountId, id: PostId, wanted: boolean) => Effect.Effect<PinResult, StoreError>
  /** Latest first. */
  readonly pins: (account: AccountId) => Effect.Effect<ReadonlyArray<PostId>, StoreError>
  /** Mutes or unmutes the conversation of a post. Idempotent. Returns false if there is no such post. */
  readonly setConversationMuted: (account: AccountId, id: PostId, muted: boolean) => Effect.Effect<boolean, StoreError>
  /** Adds to the view counts. At most 10,000 posts. */
  readonly addViews: (views: ReadonlyMap<PostId, number>) => Effect.Effect<void, StoreError>
  readonly views: (id: PostId) => Effect.Effect<number, StoreError>
}>()("rookery/store/SavedPostStore") {}
