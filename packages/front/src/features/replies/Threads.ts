/** The part of the rules for replies that reads and other features share. ThreadsLive.ts makes it. */
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import type { PostDraft } from "@rookery/domain/posts/Post"
import type { Locks } from "@rookery/store/replies/ThreadStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import type { ApiError } from "../../http/Errors.ts"
import type { Hydrated } from "../../read/Hydration.ts"

export type Thread = NonNullable<Hydrated["thread"]>

export interface Threads {
  /** The id of the first post of a post's thread. That post may be deleted. */
  readonly firstPostOf: (item: Hydrated) => Effect.Effect<PostId, StoreError>
  /** The same for a post that is not loaded. */
  readonly firstPostOfId: (id: PostId) => Effect.Effect<PostId, StoreError>
  /** The thread of a post that is no repost, from caches. Undefined if it has no rules. */
  readonly of: (item: Hydrated) => Effect.Effect<Thread | undefined, StoreError>
  /** False if the thread that begins with this post is certainly not locked. It needs no query. */
  readonly mayBeLocked: (id: PostId) => boolean
  readonly locksAmong: (ids: ReadonlyArray<PostId>) => Effect.Effect<Locks, StoreError>
  /** Makes this front know the locks as they are now. Otherwise it does within a second. */
  readonly reloadLocks: Effect.Effect<void, StoreError>
  /**
   * Fails with 403 and the reason if the draft's thread, its group or the author whom it quotes refuses it now.
   * Fails with 503 if the thread's first post is unavailable.
   */
  readonly check: (author: AccountId, draft: PostDraft) => Effect.Effect<void, ApiError | StoreError>
  /** The same, but only if another datacenter has the policy, so that the commit cannot know it. */
  readonly checkRemote: Threads["check"]
}

/** For a reader that was made without this part. It sets no rules, and the commit still enforces those that exist. */
export const none: Threads = {
  firstPostOf: ({ rendered }) => Effect.succeed(rendered.id),
  firstPostOfId: Effect.succeed,
  of: () => Effect.undefined,
  mayBeLocked: () => false,
  locksAmong: () => Effect.succeed(new Map()),
  reloadLocks: Effect.void,
  check: () => Effect.void,
  checkRemote: () => Effect.void
}

/** Lets the status of a post tell the rules of its thread. A first post does so by itself. */
export const within = (thread: Thread | undefined, item: Hydrated): Hydrated =>
  thread === undefined ? item : { ...item, thread }

/** `within` for a single post. */
export const withThread = (threads: Threads, item: Hydrated): Effect.Effect<Hydrated, StoreError> =>
  item.rendered.replyToAuthor === null
    ? Effect.succeed(item)
    : Effect.map(threads.of(item), (thread) => within(thread, item))
