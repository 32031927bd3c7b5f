/** Runs the steps of a round so that a failed step skips no other. */
import { reasonOf } from "@rookery/observe/ReasonOf"
import { Cause, Effect } from "effect"

interface IndependentSteps<E> {
  /** Returns undefined if the step fails. */
  readonly attempt: <A, R>(step: Effect.Effect<A, E, R>) => Effect.Effect<A | undefined, never, R>
  /** Fails with the first failure, and logs the reasons of the others. */
  readonly finish: Effect.Effect<void, E>
}

export const make = <E>(): IndependentSteps<E> => {
  const causes: Array<Cause.Cause<E>> = []
  return {
    attempt: (step) => Effect.catchCause(step, (cause) => Effect.sync(() => void causes.push(cause))),
    finish: Effect.gen(function*() {
      if (causes.length === 0) return
      // In an outage, all steps fail for one reason.
      const [, ...others] = new Set(causes.map((cause) => reasonOf(Cause.squash(cause))))
      if (others.length > 0) yield* Effect.logWarning(`further steps have failed: ${others.join("; ")}`)
      return yield* Effect.failCause(causes[0]!)
    })
  }
}
