/** Hashtags that people feature on their profiles. */
import type { AccountId } from "@rookery/domain/ids/Ids"
import { Context, type Effect } from "effect"
import type { StoreError } from "../StoreError.ts"

/** A featured hashtag, with the author's public and unlisted posts that have it. */
export interface FeaturedTag {
  readonly id: bigint
  /** Normalised. */
  readonly tag: string
  readonly posts: number
  /** When the last of these posts was written, in milliseconds since 1970. */
  readonly lastPostAt: number | null
}

export class FeaturedTagStore extends Context.Service<FeaturedTagStore, {
  /** The most used one first. */
  readonly list: (account: AccountId) => Effect.Effect<ReadonlyArray<FeaturedTag>, StoreError>
  /**
   * Idempotent. `Full`: the account already features `Limits.featuredTagsMax` others, however many requests come at the
   * same time.
   */
  readonly feature: (account: AccountId, tag: string) => Effect.Effect<FeaturedTag | "Full", StoreError>
  /** Returns false if the account does not feature the hashtag. */
  readonly unfeature: (
    account: AccountId,
    which: { readonly id: bigint } | { readonly tag: string }
  ) => Effect.Effect<boolean, StoreError>
  /** Returns hashtags that the account used lately and does not feature, the most used one first. */
  readonly suggestions: (account: AccountId, limit: number) => Effect.Effect<ReadonlyArray<string>, StoreError>
}>()("rookery/store/FeaturedTagStore") {}
