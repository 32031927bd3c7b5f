/** Trending tags and posts, as last computed. They survive restarts. */
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import { Context, type Effect } from "effect"
import type { StoreError } from "../StoreError.ts"

/** Times are milliseconds. */
export interface TrendRules {
  /** Half-life of a tag's use or of a post. */
  readonly halfLifeMillis: number
  /** Minimum number of accounts that use a tag or interact with a post. */
  readonly accountsMin: number
  /** Minimum time between two computations. Earlier calls compute nothing. */
  readonly everyMillis: number
}

/** A tag with its score at the time of the computation. */
export interface TrendingTag {
  readonly tag: string
  readonly score: number
  readonly accounts: number
}

export interface TrendingPost {
  readonly id: PostId
  readonly author: AccountId
  readonly score: number
}

export class TrendStore extends Context.Service<TrendStore, {
  /** The highest score first. Only what the review allows (TrendReviewStore.ts). */
  readonly tags: Effect.Effect<ReadonlyArray<TrendingTag>, StoreError>
  readonly posts: Effect.Effect<ReadonlyArray<TrendingPost>, StoreError>
  /**
   * Returns trending posts by people in the community of this account, at most 20. Empty if it has no community yet.
   */
  readonly communityPosts: (accountNo: number) => Effect.Effect<ReadonlyArray<PostId>, StoreError>
  /**
   * Computes all lists as of `now` (milliseconds since 1970). Returns false if another process is doing it, or did it
   * within `everyMillis`.
   */
  readonly refresh: (now: number, rules: TrendRules) => Effect.Effect<boolean, StoreError>
}>()("rookery/store/TrendStore") {}
