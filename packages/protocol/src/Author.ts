/**
 * Messages of the Author actor. It publishes one account's posts, holds its followers in this datacenter, and runs the
 * fan-out. Its entity id is the account's id in decimal.
 */
import { AccountId, LocalNo, PostId } from "@rookery/domain/ids/Ids"
import { Post, PostDraft } from "@rookery/domain/posts/Post"
import { Schema } from "effect"
import { ClusterSchema, Entity } from "effect/cluster"
import { Rpc } from "effect/rpc"
import { NotFound, Refused, Unavailable } from "./Errors.ts"

/** Most characters of a request key, which the caller chooses. */
export const requestKeyMax = 200

export const RequestKey = Schema.String.check(Schema.isBetweenLength(1, requestKeyMax))

/**
 * Publishes a post. A second call with the same key returns the first result. If the draft is a repost (`repostOf`)
 * that exists already, returns the existing one.
 */
export const Publish = Rpc.make("Publish", {
  payload: { requestKey: RequestKey, draft: PostDraft },
  success: Post,
  error: Schema.Union([Unavailable, NotFound, Refused])
})

/** One change of this author's followers. The follower's UserTimeline has committed it. */
export const Edge = Schema.Struct({
  follower: AccountId,
  followerNo: LocalNo,
  followerShard: Schema.Int,
  /**
   * The number of this change among all changes of the author's followers. After a gap, the actor reloads the
   * followers.
   */
  sequence: Schema.Int,
  active: Schema.Boolean
})
export type Edge = typeof Edge.Type

/** The fan-out mode of an author. Reads need it to know whether to pull the author's posts. */
export const ModeRow = Schema.Struct({
  author: AccountId,
  authorNo: LocalNo,
  mode: Schema.Literals(["push", "both", "pull"]),
  /** Rises with every change of the mode. An older epoch never replaces a newer one. */
  epoch: Schema.Int
})
export type ModeRow = typeof ModeRow.Type

/**
 * Applies a change to the follower set. Calls may be repeated or arrive out of order. Returns the author's current
 * mode.
 */
export const ApplyEdge = Rpc.make("ApplyEdge", { payload: { edge: Edge }, success: ModeRow, error: Unavailable })

/**
 * Sets an operator's override of the mode. Starts the transition to the new mode, and returns the current row without
 * waiting for its end.
 */
export const SetOverride = Rpc.make("SetOverride", {
  payload: { override: Schema.Literals(["auto", "push", "pull"]) },
  success: ModeRow,
  error: Unavailable
})

/**
 * Processes an outbox row of this author again, after the process that worked on it ended. Returns when the work is
 * done.
 */
export const Resume = Rpc.make("Resume", {
  payload: { outboxId: Schema.BigInt },
  error: Unavailable
})

/**
 * Delivers a new post of a remote author to the followers here. Returns when that is done. The sender has the claim on
 * the post's outbox row.
 */
export const Deliver = Rpc.make("Deliver", {
  payload: { postId: PostId, replyTo: Schema.NullOr(PostId), repostOf: Schema.NullOr(PostId), visibility: Schema.Int },
  error: Unavailable
})

/** Describes the actor's state, for operators and benches. */
export const Describe = Rpc.make("Describe", {
  success: Schema.Struct({ mode: ModeRow, followers: Schema.Int, followerBytes: Schema.Int, backlog: Schema.Int }),
  error: Unavailable
})

export const Author = Entity.make("Author", [Publish, ApplyEdge, SetOverride, Resume, Deliver, Describe])
  .annotate(ClusterSchema.ClientTracingEnabled, false)
