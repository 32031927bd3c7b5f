/** How an actor tells its caller that it cannot answer now. */
import { Unavailable } from "@rookery/protocol/Errors"
import type { ShardDirectory } from "@rookery/protocol/ShardDirectory"
import { Data, Effect } from "effect"

/** Other work is in the way: a limit is reached. A later attempt may succeed. */
export class Busy extends Data.TaggedError("Busy")<{ readonly message: string }> {}

const reasonOf = (error: unknown): string =>
  error instanceof Unavailable ? error.reason : error instanceof Error && error.message !== ""
    ? error.message
    : typeof error === "object" && error !== null && "_tag" in error
    ? String(error._tag)
    : String(error)

/**
 * A runner gives a shard away only when the actors in it have answered. So an actor that has committed a write must not
 * wait for its own window then: the next owner could not start. Its caller repeats the request there instead.
 */
export const shardMoves = (): Unavailable => new Unavailable({ reason: "the shard moves to another runner" })

/** Changes something on the actor's own shard, unless that is moving. */
export const unlessMoving = <A, E>(
  { holdsLock }: ShardDirectory,
  shard: number,
  change: Effect.Effect<A, E>
): Effect.Effect<A, E | Unavailable> =>
  Effect.suspend((): Effect.Effect<A, E | Unavailable> => holdsLock(shard) ? change : Effect.fail(shardMoves()))

/** Turns any error into `Unavailable`, and logs it. */
export const orUnavailable = <A, E, R>(effect: Effect.Effect<A, E, R>): Effect.Effect<A, Unavailable, R> =>
  Effect.catch(effect, (error) =>
    Effect.andThen(
      Effect.logDebug("an actor could not answer", error),
      Effect.fail(new Unavailable({ reason: reasonOf(error) }))
    ))
