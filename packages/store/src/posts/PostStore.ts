/** Posts, likes and their counters. Every write is one transaction that includes its outbox row. */
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import type { Media, MediaEdit } from "@rookery/domain/media/Media"
import type { PollDraft } from "@rookery/domain/polls/Poll"
import type { PartsBlob } from "@rookery/domain/posts/PartsBlob"
import type { Post, PostDraft } from "@rookery/domain/posts/Post"
import { Context, type Effect, Schema } from "effect"
import type { AuthorRow } from "../author/AuthorStore.ts"
import type { AuditInfo } from "../moderation/ModerationStore.ts"
import type { CursorQuery } from "../relations/FollowStore.ts"
import type { StoreError } from "../StoreError.ts"
import type { ShownTo } from "./ShownTo.ts"

/** A post that its Author actor wants to commit. */
export interface PublishRow {
  readonly id: PostId
  readonly author: AccountId
  /**
   * Version of the author row that the actor knows. All rows of this author in the batch share it. Undefined if the
   * actor has not loaded the row yet: the commit then accepts the current version.
   */
  readonly version: number | undefined
  readonly requestKey: string
  readonly draft: PostDraft
  /** How long the caller has the claim on the outbox row. */
  readonly claimMillis: number
}

/**
 * - `Published`: committed; `author` is the new state of the author row. `mayHaveNotified` is false if the whole batch
 *   notified nobody.
 * - `Repeated`: nothing was written, because the request key was used before or the repost exists. `post` is the
 *   earlier post.
 * - `Stale`: nothing was written, because another owner wrote the author row.
 * - `NotFound`: nothing was written, because the post to reply to or to repost is gone.
 * - `Unknown`: the author does not exist or is suspended.
 * - `NoMedia`: nothing was written, because a picture belongs to somebody else, is not stored, or is in another post.
 */
export type PublishResult =
  | {
    readonly _tag: "Published"
    readonly post: Post
    readonly author: AuthorRow
    readonly outboxId: bigint
    readonly mayHaveNotified: boolean
  }
  | { readonly _tag: "Repeated"; readonly post: Post }
  | { readonly _tag: "Stale" }
  | { readonly _tag: "NotFound" }
  | { readonly _tag: "Unknown" }
  | { readonly _tag: "NoMedia" }

export interface EditChange {
  readonly text: string
  readonly spoiler: string
  readonly sensitive: boolean
  readonly language: string | null
  /** Usernames, as in a draft. */
  readonly mentions?: ReadonlyArray<string>
  /** All pictures of the edited post, each once, in order. If missing, the pictures stay. */
  readonly media?: ReadonlyArray<MediaEdit>
  /** Null removes the poll. If missing, it stays. */
  readonly poll?: PollDraft | null
  /** All parts of the edited post, unknown keys included. Null removes them. If missing, they stay. */
  readonly parts?: PartsBlob | null
}

/** Nothing was written, because a picture belongs to somebody else, is not stored, or is in another post. */
export class NoMedia extends Schema.TaggedError<NoMedia>()("NoMedia", {}) {}

export interface LikeChange {
  readonly postId: PostId
  readonly account: AccountId
  readonly liked: boolean
}

/** A version of an edited post. Lists start with the oldest and end with the current one. */
export interface PostEdit {
  readonly text: string
  readonly spoiler: string
  readonly sensitive: boolean
  /** When this version was published, in milliseconds since 1970. */
  readonly at: number
  readonly media: ReadonlyArray<Media>
  /** Options of its poll; null if it had none. */
  readonly poll: ReadonlyArray<string> | null
  readonly parts?: PartsBlob
}

/** What a viewer did with a post. */
/** Each list has post ids in ascending order, as 8 big-endian bytes each. Null if it is empty. */
export interface RecentInteractionsRow {
  readonly viewer: AccountId
  readonly liked: Uint8Array | null
  readonly reposted: Uint8Array | null
  readonly bookmarked: Uint8Array | null
  /** Includes polls whose votes were reset. If it is full, it has any of the polls, not the newest. */
  readonly voted: Uint8Array | null
}

export interface ViewerStateRow {
  readonly viewer: AccountId
  readonly postId: PostId
  readonly liked: boolean
  readonly reposted: boolean
  readonly bookmarked: boolean
  /** Whether the viewer muted the conversation of the post. */
  readonly muted: boolean
}

/** Somebody who liked or reposted a post, with their cursor in the list. */
export interface InteractingAccount {
  readonly id: AccountId
  readonly cursor: bigint
}

export class PostStore extends Context.Service<PostStore, {
  /**
   * Commits posts of many authors in one transaction, usually in one round trip. Returns results in the order of the
   * rows. A failure of one author does not affect the others. At most 512 rows.
   */
  readonly publish: (rows: ReadonlyArray<PublishRow>) => Effect.Effect<ReadonlyArray<PublishResult>, StoreError>
  /** Returns posts with their counters, in any order. Leaves out deleted and unknown ones. At most 1,000. */
  readonly byIds: (ids: ReadonlyArray<PostId>) => Effect.Effect<ReadonlyArray<Post>, StoreError>
  /** Returns the ids of all posts and reposts of an account, newest first. `before` is exclusive. */
  readonly ofAuthor: (
    author: AccountId,
    before: PostId | undefined,
    limit: number
  ) => Effect.Effect<ReadonlyArray<PostId>, StoreError>
  /** Returns the ids of deleted posts among `ids`. With it, callers can tell deleted posts from unknown ones. */
  readonly deletedAmong: (ids: ReadonlyArray<PostId>) => Effect.Effect<ReadonlyArray<PostId>, StoreError>
  /**
   * Commits an edit with its history and outbox row. Returns undefined if `version` is no longer the post's version.
   */
  readonly edit: (id: PostId, version: number, change: EditChange) => Effect.Effect<
    { readonly post: Post; readonly outboxId: bigint } | undefined,
    StoreError | NoMedia
  >
  /**
   * Replaces all parts and raises the version, with an outbox row but without an entry in the history. Returns
   * undefined if `version` is no longer the post's version, or if the post is deleted, remote or a repost.
   */
  readonly setParts: (
    id: PostId,
    version: number,
    parts: PartsBlob | undefined
  ) => Effect.Effect<{ readonly post: Post; readonly outboxId: bigint } | undefined, StoreError>
  /**
   * Sets the tombstone, adjusts the related counters and writes the outbox row. Returns undefined if the post was
   * already deleted. With `audit`, a moderator deletes the post, and the log gets an entry.
   */
  readonly remove: (
    id: PostId,
    audit?: AuditInfo
  ) => Effect.Effect<{ readonly post: Post; readonly outboxId: bigint } | undefined, StoreError>
  /** Returns the last version of a deleted post while its tombstone still has the text. Undefined for other posts. */
  readonly deleted: (id: PostId) => Effect.Effect<Post | undefined, StoreError>
  /**
   * Sets and clears likes and updates the counters in one transaction. Returns the new counts, without deleted posts.
   * At most 1,000.
   */
  readonly setLikes: (changes: ReadonlyArray<LikeChange>) => Effect.Effect<ReadonlyMap<PostId, number>, StoreError>
  /** Returns the post by which `account` reposted `id`. */
  readonly repostBy: (account: AccountId, id: PostId) => Effect.Effect<PostId | undefined, StoreError>
  /** Returns what each viewer did with each post. Leaves out pairs without any action. At most 2,000 pairs. */
  readonly viewerStates: (
    pairs: ReadonlyArray<{ readonly viewer: AccountId; readonly postId: PostId }>
  ) => Effect.Effect<ReadonlyArray<ViewerStateRow>, StoreError>
  /** Returns the newest posts that each viewer did something with, at most `limit` for each kind of action. */
  readonly recentInteractions: (
    viewers: ReadonlyArray<AccountId>,
    limit: number
  ) => Effect.Effect<ReadonlyArray<RecentInteractionsRow>, StoreError>
  readonly history: (id: PostId) => Effect.Effect<ReadonlyArray<PostEdit>, StoreError>
  /** Returns the ids of the posts above, from the oldest to the direct parent. At most `limit`. */
  readonly ancestors: (id: PostId, limit: number) => Effect.Effect<ReadonlyArray<PostId>, StoreError>
  /**
   * Returns the ids of all direct and indirect replies, oldest first; at most `limit`. With `to`, leaves out hidden
   * replies and those below them.
   */
  readonly descendants: (id: PostId, limit: number, to?: ShownTo) => Effect.Effect<ReadonlyArray<PostId>, StoreError>
  /** Returns the people who liked the post, latest first. */
  readonly likedBy: (id: PostId, query: CursorQuery) => Effect.Effect<ReadonlyArray<InteractingAccount>, StoreError>
  readonly repostedBy: (id: PostId, query: CursorQuery) => Effect.Effect<ReadonlyArray<InteractingAccount>, StoreError>
}>()("rookery/store/PostStore") {}
