/** Marks repeated calls of an actor as repeats. */
import { Effect, type Exit } from "effect"

/** Errors after which the actor certainly did nothing. */
const refusals: ReadonlySet<unknown> = new Set(["MailboxFull", "EntityNotAssignedToRunner"])

const wasRefused = (exit: Exit.Exit<unknown, unknown>): boolean =>
  exit._tag === "Failure" &&
  exit.cause.reasons.every((reason) =>
    reason._tag === "Fail" && refusals.has((reason.error as { readonly _tag?: unknown } | null)?._tag)
  )

/**
 * Makes an effect that a caller may retry. `call` gets `again: true` if an earlier run may have had an effect although
 * its answer was lost. This is simpler than a request key, and enough for calls such as a deletion, where the actor
 * sees that the work is done.
 */
export const trackRetries = <A, E, R>(call: (again: boolean) => Effect.Effect<A, E, R>): Effect.Effect<A, E, R> => {
  let again = false
  return Effect.suspend(() =>
    Effect.onExit(call(again), (exit) =>
      Effect.sync(() => {
        if (!wasRefused(exit)) again = true
      }))
  )
}
