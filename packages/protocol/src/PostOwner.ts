/**
 * Messages of the PostOwner actor. It is the only writer of one post: it edits and deletes the post, and counts its
 * likes and votes. A like and the new count are committed in one transaction. Its entity id is the post's id in
 * decimal.
 */
import { AccountId } from "@rookery/domain/ids/Ids"
import { MediaEdit } from "@rookery/domain/media/Media"
import { PollDraft } from "@rookery/domain/polls/Poll"
import * as Narrowing from "@rookery/domain/posts/Narrowing"
import * as PartsBlob from "@rookery/domain/posts/PartsBlob"
import { Post } from "@rookery/domain/posts/Post"
import { Schema } from "effect"
import { ClusterSchema, Entity } from "effect/cluster"
import { Rpc } from "effect/rpc"
import { NotFound, Refused, Unavailable } from "./Errors.ts"

const PostError = Schema.Union([Unavailable, NotFound, Refused])

/** The reason of `Refused` for an edit that is based on an earlier version. */
export const editedMeanwhile = "The post was edited meanwhile"

/**
 * Replaces the post's text, content warning, sensitivity, language, pictures and poll, and changes its parts. Fails
 * with `NotFound` if `by` is not the author. Repeating the same edit adds nothing to the history.
 */
export const Edit = Rpc.make("Edit", {
  payload: {
    by: AccountId,
    text: Schema.String,
    spoiler: Schema.String,
    sensitive: Schema.Boolean,
    language: Schema.NullOr(Schema.String),
    /** Usernames of the people mentioned, as in `PostDraft`. */
    mentions: Schema.optionalKey(Schema.Array(Schema.String)),
    /** All pictures of the edited post, in order. If left out, the pictures do not change. */
    media: Schema.optionalKey(Schema.Array(MediaEdit)),
    /** Null removes the poll. If left out, it does not change. */
    poll: Schema.optionalKey(Schema.NullOr(PollDraft)),
    /** Changes of the optional content. Keys that it does not name stay, also those that the sender does not know. */
    parts: Schema.optionalKey(PartsBlob.Patch),
    /** The version from which the unchanged fields were copied. If the post has another one, the edit is refused. */
    basedOn: Schema.optionalKey(Schema.Int)
  },
  success: Post,
  error: PostError
})

/**
 * Changes parts without being an edit: `editedAt` and the history stay, nobody is notified, and there is no limit. It
 * raises the version, so caches, open streams and other datacenters follow. A patch that changes nothing writes
 * nothing. Fails with `NotFound` for a deleted post, a repost, and a post of another datacenter.
 */
export const SetParts = Rpc.make("SetParts", {
  payload: {
    parts: PartsBlob.Patch,
    /** The JSON of a merge patch for the custom fields. Runners without the feature `customFields` ignore it. */
    mergeCustom: Schema.optionalKey(Schema.String),
    /** If given, anybody but the author gets `NotFound`. */
    by: Schema.optionalKey(AccountId),
    /** The version from which the patch was derived. If the post has another one, the change is refused. */
    basedOn: Schema.optionalKey(Schema.Int)
  },
  success: Post,
  error: PostError
})

/**
 * Gives the post fewer readers. It is no edit, and cannot be undone, so a repeat or a late copy does no harm. Fails with
 * `NotFound` if `by` is not the author. Send it only with the feature `audiences`.
 */
export const Narrow = Rpc.make("Narrow", {
  payload: { by: AccountId, target: Schema.Literals(Narrowing.targets) },
  success: Post,
  error: PostError
})

/** Whether this repeats a call whose answer was lost. Then a post that is deleted already counts as success. */
const again = Schema.optionalKey(Schema.Boolean)

/**
 * Deletes the post for ever. Returns its last state. Fails with `NotFound` if it is deleted already, unless `again` is
 * set.
 */
export const Delete = Rpc.make("Delete", { payload: { by: AccountId, again }, success: Post, error: PostError })

/** Deletes the post for a moderator, or for an operator if `by` is null. Writes the reason to the moderation log. */
export const Moderate = Rpc.make("Moderate", {
  payload: { by: Schema.NullOr(AccountId), reason: Schema.String, again },
  success: Post,
  error: PostError
})

/**
 * Sets whether `by` likes the post. Idempotent. Without `emoji`, an existing like keeps its emoji. Returns the post
 * with its new counts.
 */
export const SetLike = Rpc.make("SetLike", {
  payload: { by: AccountId, liked: Schema.Boolean, emoji: Schema.optionalKey(Schema.String) },
  success: Post,
  error: PostError
})

/**
 * Counts a vote of `by` in the post's poll. `choices` comes from Poll.choicesSum. Returns the post with its new totals.
 * Fails with `Refused` if the vote does not count. With `again`, the same vote that was counted before is a success.
 */
export const Vote = Rpc.make("Vote", {
  payload: { by: AccountId, choices: Schema.Int, again },
  success: Post,
  error: PostError
})

export const PostOwner = Entity.make("PostOwner", [Edit, SetParts, Narrow, Delete, Moderate, SetLike, Vote])
  .annotate(ClusterSchema.ClientTracingEnabled, false)
