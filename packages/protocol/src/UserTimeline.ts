/**
 * Messages of the UserTimeline actor. It is the only writer of one account's relations to others: follows, blocks,
 * mutes and answers to follow requests. Its entity id is the account's id in decimal.
 *
 * Its state is the account's home timeline. Deliveries and reads for many people reach it through `TimelineShard`, so
 * that they start no entity.
 */
import { AccountId } from "@rookery/domain/ids/Ids"
import { Schema } from "effect"
import { ClusterSchema, Entity } from "effect/cluster"
import { Rpc } from "effect/rpc"
import { NotFound, Refused, Unavailable } from "./Errors.ts"

/** Most languages that a follow may be limited to. */
export const languagesMax = 32

/** Options of a follow. Those that are left out do not change. */
export const FollowFlags = Schema.Struct({
  reblogs: Schema.optionalKey(Schema.Boolean),
  notify: Schema.optionalKey(Schema.Boolean),
  languages: Schema.optionalKey(Schema.NullOr(Schema.Array(Schema.String).check(Schema.isMaxLength(languagesMax))))
})
export type FollowFlags = typeof FollowFlags.Type

/**
 * Sets whether this account follows `followee`. Idempotent. Returns when the change is committed and this account's
 * window shows it. The outbox then updates the followee's Author actor and adds recent posts to the window. If the
 * followee approves followers, this sends a follow request instead. Fails with `Refused` if one of the two blocks the
 * other.
 */
export const SetFollow = Rpc.make("SetFollow", {
  payload: { followee: AccountId, following: Schema.Boolean, flags: Schema.optionalKey(FollowFlags) },
  error: Schema.Union([Unavailable, NotFound, Refused])
})

const RelationError = Schema.Union([Unavailable, NotFound, Refused])

/**
 * Sets whether this account blocks `other`. Idempotent. A block ends the follows between the two. Returns when both
 * windows show it.
 */
export const SetBlock = Rpc.make("SetBlock", {
  payload: { other: AccountId, blocked: Schema.Boolean },
  error: RelationError
})

/**
 * Sets whether this account mutes `other`. `notifications` mutes their notifications too. The mute ends after `millis`,
 * or never if it is null. An existing mute takes the new options.
 */
export const SetMute = Rpc.make("SetMute", {
  payload: {
    other: AccountId,
    muted: Schema.Boolean,
    notifications: Schema.Boolean,
    millis: Schema.NullOr(Schema.Int)
  },
  error: RelationError
})

/**
 * Accepts or rejects a follow request. Fails with `NotFound` if there is none. Returns when the follower's window shows
 * an accepted follow. `again` marks the repeat of a call whose answer was lost: a rejection then succeeds
 * unless the follow stands.
 */
export const AnswerFollow = Rpc.make("AnswerFollow", {
  payload: { follower: AccountId, accepted: Schema.Boolean, again: Schema.optionalKey(Schema.Boolean) },
  error: RelationError
})

export const RemoveFollower = Rpc.make("RemoveFollower", { payload: { follower: AccountId }, error: RelationError })

/** Processes an outbox row of this account again, after the process that worked on it ended. */
export const ResumeEdge = Rpc.make("ResumeEdge", { payload: { outboxId: Schema.BigInt }, error: Unavailable })

export const UserTimeline = Entity.make("UserTimeline", [
  SetFollow,
  SetBlock,
  SetMute,
  AnswerFollow,
  RemoveFollower,
  ResumeEdge
])
  .annotate(ClusterSchema.ClientTracingEnabled, false)
