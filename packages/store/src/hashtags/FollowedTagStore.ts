/** Hashtags that people follow. */
import type { AccountId } from "@rookery/domain/ids/Ids"
import { Context, type Effect } from "effect"
import type { CursorQuery } from "../relations/FollowStore.ts"
import type { StoreError } from "../StoreError.ts"

/**
 * - `Changed`: committed. `outboxId` is the row that updates the account's window.
 * - `Same`: nothing to change.
 * - `Full`: the account follows `Limits.followedTagsMax` hashtags.
 */
export type FollowTagResult =
  | { readonly _tag: "Changed"; readonly outboxId: bigint }
  | { readonly _tag: "Same" }
  | { readonly _tag: "Full" }

export class FollowedTagStore extends Context.Service<FollowedTagStore, {
  /** Follows or unfollows a normalised tag. */
  readonly set: (account: AccountId, tag: string, following: boolean) => Effect.Effect<FollowTagResult, StoreError>
  /** Returns the latest followed tag first. */
  readonly list: (
    account: AccountId,
    query: CursorQuery
  ) => Effect.Effect<ReadonlyArray<{ readonly tag: string; readonly cursor: bigint }>, StoreError>
}>()("rookery/store/FollowedTagStore") {}
