/** Errors that actors return. */
import { type Cause, Schema } from "effect"
import { ClusterError } from "effect/cluster"

/**
 * The actor could not do the work now. The caller may send the same request again, with the same request key if it has
 * one.
 */
export class Unavailable extends Schema.TaggedError<Unavailable>()("Unavailable", {
  reason: Schema.String
}) {}

/**
 * The reason for refusing a read that memory could answer. The runner has reached Postgres again, or was paused, and
 * will lock its shards in a moment.
 */
export const awaitingLocks = "this runner must confirm its shard locks before it reads"

/** The post or account does not exist, or the caller may not see it. */
export class NotFound extends Schema.TaggedError<NotFound>()("NotFound", {
  what: Schema.String
}) {}

/** The request is not allowed. Repeating it does not help. */
export class Refused extends Schema.TaggedError<Refused>()("Refused", {
  reason: Schema.String
}) {}

/**
 * The caller's own circuit breaker or throttle refused the message. Do not repeat it. It is a `MailboxFull`, since the
 * cluster passes only its own errors to callers.
 */
export class NotSent extends ClusterError.MailboxFull {}

/** How any message with a time limit can fail. The actor may have handled it all the same. */
export type CallError =
  | Unavailable
  | Cause.TimeoutError
  | ClusterError.MailboxFull
  | ClusterError.AlreadyProcessingMessage
  | ClusterError.PersistenceError
  | ClusterError.EntityNotAssignedToRunner
