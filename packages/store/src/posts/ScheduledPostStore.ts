/**
 * Posts that will be published later. All times are compared with the database's clock, since those of processes
 * differ. Pictures of a scheduled post are kept for it, and no other post can use them.
 */
import type { AccountId } from "@rookery/domain/ids/Ids"
import type { Media } from "@rookery/domain/media/Media"
import type { PostDraft } from "@rookery/domain/posts/Post"
import { Context, type Effect } from "effect"
import type { CursorQuery } from "../relations/FollowStore.ts"
import type { StoreError } from "../StoreError.ts"

export interface ScheduledPost {
  readonly id: bigint
  readonly draft: PostDraft
  readonly media: ReadonlyArray<Media>
  /** Milliseconds since 1970. A time in the past means that the post could not be published. */
  readonly scheduledAt: number
}

/**
 * `TooSoon`: less than `leadMillis` from now. `DayFull`, `Full`: the account has the maximum for that day (in UTC), or
 * in total.
 */
export type ScheduleRefusal = "TooSoon" | "DayFull" | "Full"

export interface NewScheduledPost {
  readonly account: AccountId
  readonly draft: PostDraft
  readonly scheduledAt: number
  readonly leadMillis: number
  /** Identifies repeated requests, which get the first result. */
  readonly requestKey: string
}

/** A scheduled post that one runner publishes now. */
export interface DuePost {
  readonly id: bigint
  readonly account: AccountId
  readonly draft: PostDraft
  /** The staff has frozen the account, so the post must be refused. */
  readonly isFrozen?: boolean
}

/** Days that a refused post is kept, so that its author can schedule it again. */
export const refusedDays = 30

export class ScheduledPostStore extends Context.Service<ScheduledPostStore, {
  /** `NoMedia`: a picture does not belong to the account, or another post has it. */
  readonly create: (post: NewScheduledPost) => Effect.Effect<ScheduledPost | ScheduleRefusal | "NoMedia", StoreError>
  /** Returns undefined if the account has no such post, or if the post is being published. */
  readonly reschedule: (
    account: AccountId,
    id: bigint,
    change: Pick<NewScheduledPost, "leadMillis" | "scheduledAt">
  ) => Effect.Effect<ScheduledPost | ScheduleRefusal | undefined, StoreError>
  /** Returns undefined in the same cases. */
  readonly find: (account: AccountId, id: bigint) => Effect.Effect<ScheduledPost | undefined, StoreError>
  /** Returns a page by id, newest first. */
  readonly page: (account: AccountId, query: CursorQuery) => Effect.Effect<ReadonlyArray<ScheduledPost>, StoreError>
  /**
   * Returns false in the same cases. The pictures stay available for a day, so that the author can use them in another
   * post.
   */
  readonly remove: (account: AccountId, id: bigint) => Effect.Effect<boolean, StoreError>

  /** Milliseconds until the next post is due; 0 or less if one is due now. Undefined if there is none. */
  readonly untilNext: Effect.Effect<number | undefined, StoreError>
  /** Claims posts that are due, for `claimMillis`. Afterwards another runner may try them. */
  readonly claim: (limit: number, claimMillis: number) => Effect.Effect<ReadonlyArray<DuePost>, StoreError>
  /** Deletes a post that is published. */
  readonly complete: (id: bigint) => Effect.Effect<void, StoreError>
  /** Tries a post again after `millis`. */
  readonly retry: (id: bigint, millis: number) => Effect.Effect<void, StoreError>
  /** Keeps a post that cannot be published, for its author to change or delete. */
  readonly refuse: (id: bigint) => Effect.Effect<void, StoreError>
}>()("rookery/store/ScheduledPostStore") {}
