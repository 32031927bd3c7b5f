/** Waits for conditions that are expensive to check. */
import { Effect, Schedule } from "effect"

const limitSeconds = 120

/** Repeats `check` until it succeeds with something other than false or undefined. A timeout names the last failure. */
export const eventually = <A, E>(
  what: string,
  check: Effect.Effect<A | false | undefined, E>
): Effect.Effect<A, Error> =>
  Effect.suspend(() => {
    let cause: unknown
    return check.pipe(
      Effect.flatMap((found) =>
        found === false || found === undefined ? Effect.fail(undefined) : Effect.succeed(found)
      ),
      Effect.tapError((error) => Effect.sync(() => void (cause = error))),
      Effect.retry(Schedule.spaced(250)),
      Effect.timeout(limitSeconds * 1_000),
      Effect.mapError(() => new Error(`not within ${limitSeconds} s: ${what}`, { cause }))
    )
  })
