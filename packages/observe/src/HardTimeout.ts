/** A timeout for calls to servers that may hang. */
import { Effect, Fiber } from "effect"

/**
 * Fails after `millis`, even if the probe cannot be interrupted. This happens when it waits for a server that hangs.
 */
export const hardTimeout = <A, E, R>(probe: Effect.Effect<A, E, R>, millis: number): Effect.Effect<A, E | Error, R> =>
  Effect.flatMap(Effect.forkDetach(probe), (fiber) =>
    Effect.timeoutOrElse(Fiber.join(fiber), {
      duration: millis,
      orElse: () =>
        Effect.andThen(Effect.sync(() => fiber.interruptUnsafe()), Effect.fail(new Error(`no answer in ${millis} ms`)))
    }))
