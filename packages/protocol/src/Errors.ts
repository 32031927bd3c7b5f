/** Errors that actors return. */
import * as ErrorCodes from "@rookery/domain/errors/ErrorCodes"
import { Cause, Effect, Schema } from "effect"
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

/**
 * A runner that loses a shard interrupts the requests that its actors do not finish in time, and the cluster passes
 * that on as an interruption of the caller. This makes it an error that can be retried. The caller's own interruption
 * is not converted.
 */
export const failIfActorStops = <A, E, R>(call: Effect.Effect<A, E, R>): Effect.Effect<A, E | Unavailable, R> =>
  Effect.catchCause(call, (cause): Effect.Effect<never, E | Unavailable> =>
    Cause.hasInterruptsOnly(cause)
      ? Effect.fail(new Unavailable({ reason: "the actor stopped before it answered" }))
      : Effect.failCause(cause))

/** The post or account does not exist, or the caller may not see it. */
export class NotFound extends Schema.TaggedError<NotFound>()("NotFound", {
  what: Schema.String
}) {}

/** The request is not allowed. Repeating it does not help. */
export class Refused extends Schema.TaggedError<Refused>()("Refused", {
  reason: Schema.String,
  /** From `ErrorCodes.format`. */
  code: Schema.optionalKey(Schema.String)
}) {}

/** A refusal that a client will see. */
export const refused = (reason: string, code: ErrorCodes.Code, limit?: number): Refused =>
  new Refused({ reason, code: ErrorCodes.format(code, limit) })

/**
 * The caller's own circuit breaker or throttle refused the message. Do not repeat it. It is a `MailboxFull`, since the
 * cluster passes only its own errors to callers.
 */
export class NotSent extends ClusterError.MailboxFull {}

/** The runner answers no pings. Only reads of home timelines fail with this, since Postgres can answer them. */
export class RunnerSilent extends NotSent {}

/** How any message with a time limit can fail. The actor may have handled it all the same. */
export type CallError =
  | Unavailable
  | Cause.TimeoutError
  | ClusterError.MailboxFull
  | ClusterError.AlreadyProcessingMessage
  | ClusterError.PersistenceError
  | ClusterError.EntityNotAssignedToRunner
