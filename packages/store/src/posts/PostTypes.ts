/** What `PostStore` takes and returns. */
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import type { Media, MediaEdit } from "@rookery/domain/media/Media"
import type { PollDraft } from "@rookery/domain/polls/Poll"
import type { LikerState, PostCounters } from "@rookery/domain/posts/Counters"
import type { PartsBlob } from "@rookery/domain/posts/PartsBlob"
import type { Post, PostDraft } from "@rookery/domain/posts/Post"
import { Schema } from "effect"
import type { AuthorRow } from "../author/AuthorStore.ts"
import type { FollowerRows } from "../author/FollowerRows.ts"
import type { Ticketed } from "../cluster/WriteFence.ts"
import type { Announced } from "../outbox/OutboxTask.ts"
import type { CursorQuery } from "../relations/FollowStore.ts"

/** A post that its Author actor wants to commit. */
export interface PublishRow extends Ticketed {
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
  /** Asks for the author's followers with the result, which saves a statement. */
  readonly wantsFollowers?: boolean
}

/**
 * - `Published`: committed; `author` is the new state of the author row. `mayHaveNotified` is false if the whole batch
 *   notified nobody. `followers` comes with one post of an author who wants them, unless they are many or just changed.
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
    readonly followers?: FollowerRows
  }
  | { readonly _tag: "Repeated"; readonly post: Post }
  | { readonly _tag: "Stale" }
  | { readonly _tag: "NotFound" }
  | { readonly _tag: "Unknown" }
  | { readonly _tag: "NoMedia" }

export interface EditChange extends Ticketed {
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
  /** Those of the version that is changed. If they stay, they have the format of the new text. */
  readonly partsBefore?: PartsBlob | undefined
}

/** Nothing was written, because a picture belongs to somebody else, is not stored, or is in another post. */
export class NoMedia extends Schema.TaggedError<NoMedia>()("NoMedia", {}) {}

export interface LikeChange extends Ticketed {
  readonly postId: PostId
  readonly account: AccountId
  readonly liked: boolean
  /** A name of Reactions.ts. Without it, a like keeps the emoji that it has. */
  readonly emoji?: string | undefined
}

export interface CommittedLikes {
  /** The posts after the commit, with the changes of all other writers. Deleted and unknown ones are missing. */
  readonly posts: ReadonlyMap<PostId, PostCounters>
  /** For each change, what its account has done with the post after the commit. */
  readonly states: ReadonlyArray<LikerState>
  /** The new notifications, and their outbox row, which the caller has claimed. Undefined if there are none. */
  readonly announced: { readonly outboxId: bigint; readonly notifications: ReadonlyArray<Announced> } | undefined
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
  /** The emoji of the likes in `liked`, by post id. */
  readonly emoji?: Readonly<Record<string, string>> | null
}

export interface ViewerStateRow {
  readonly viewer: AccountId
  readonly postId: PostId
  readonly liked: boolean
  readonly reposted: boolean
  readonly bookmarked: boolean
  /** Whether the viewer muted the conversation of the post. */
  readonly muted: boolean
  /** The emoji of their like. */
  readonly emoji?: string
}

/** A page of the people who liked a post: of all, or of those with one emoji. */
export interface LikerQuery extends CursorQuery {
  readonly emoji?: string
}

/** Somebody who liked or reposted a post, with their cursor in the list. */
export interface InteractingAccount {
  readonly id: AccountId
  readonly cursor: bigint
}

/** Posts for each kind of action. Even people who like much have as many only in days, and most pages are newer. */
export const recentInteractionsMax = 256
