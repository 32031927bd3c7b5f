/**
 * Search for posts by words, people by name, and tags by prefix. Posts enter the index shortly after their commit. The
 * index can be rebuilt from the other tables at any time.
 */
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import type { Condition } from "@rookery/domain/search/SearchQuery"
import { Context, type Effect } from "effect"
import type { StoreError } from "../StoreError.ts"

export interface PostSearch {
  readonly conditions: ReadonlyArray<Condition>
  /** Finds posts that are not public only if this viewer may see them. */
  readonly viewer: AccountId
  /** Both exclusive. */
  readonly above: bigint
  readonly below: bigint
  /** Whether to search from `above` towards newer posts. Otherwise the search goes from `below` towards older ones. */
  readonly upwards: boolean
  readonly limit: number
  /** Time limit in milliseconds. */
  readonly millis: number
}

/** A post that matches, and the version that was searched. */
export interface PostHit {
  readonly id: PostId
  readonly version: number
}

export interface PostHits {
  /** In the order of the search. */
  readonly hits: ReadonlyArray<PostHit>
  /** The search covered everything between its start and this id (exclusive). */
  readonly reached: bigint
  /** Whether the search reached the end. */
  readonly isWhole: boolean
}

/** A normalised tag, and how people wrote it: `cafe` and `Café`. */
export interface SpelledTag {
  readonly tag: string
  readonly spelling: string
}

/** Result of one indexing run. */
export interface IndexProgress {
  /** Posts that were indexed, for the first time or again. */
  readonly posts: number
  /** Whether another run would find more work at once. */
  readonly more: boolean
}

export class SearchStore extends Context.Service<SearchStore, {
  /** Fails only if `millis` is too short to search the first slice of time. */
  readonly posts: (search: PostSearch) => Effect.Effect<PostHits, StoreError>
  /**
   * Returns accounts whose names have words that start with each of `words`, most followers first. Influence
   * (`GraphRunStore.ts`) changes the order a little. If more than about 10,000 match, considers only some of them.
   */
  readonly accounts: (
    words: ReadonlyArray<string>,
    limit: number
  ) => Effect.Effect<ReadonlyArray<AccountId>, StoreError>
  /**
   * Returns accounts with exactly this display name, then those whose name differs only by accents. Each group is
   * sorted by followers.
   */
  readonly named: (name: string, limit: number) => Effect.Effect<ReadonlyArray<AccountId>, StoreError>
  /** Searches only the followees of `viewer`. */
  readonly followees: (
    viewer: AccountId,
    words: ReadonlyArray<string>,
    limit: number
  ) => Effect.Effect<ReadonlyArray<AccountId>, StoreError>
  /** Returns normalised tags that start with `prefix`: the exact match first, then those with the most public posts. */
  readonly tags: (prefix: string, limit: number) => Effect.Effect<ReadonlyArray<string>, StoreError>
  /** Like `tags`, among the public posts that were written or edited last, indexed or not. */
  readonly recentTags: (prefix: string, limit: number) => Effect.Effect<ReadonlyArray<SpelledTag>, StoreError>
  /** Returns how the first public post wrote each normalised tag. Leaves out tags that are not indexed yet. */
  readonly spellings: (tags: ReadonlyArray<string>) => Effect.Effect<ReadonlyArray<SpelledTag>, StoreError>
  /** Whether a public post has the normalised tag. Unlike `tags`, this knows posts that are not indexed yet. */
  readonly hasTag: (tag: string) => Effect.Effect<boolean, StoreError>
  /**
   * Indexes posts that were published, edited or deleted since the last run, and then some of those that an earlier
   * version indexed. Returns undefined while another process does this.
   */
  readonly index: Effect.Effect<IndexProgress | undefined, StoreError>
}>()("rookery/store/SearchStore") {}
