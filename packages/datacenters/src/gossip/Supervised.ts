/** Runs loops that survive every failure, on one runner of the datacenter at a time. */
import { Duration, Effect } from "effect"
import { Sharding } from "effect/cluster"

/** Returns the pause after a failure: 200, 400 … ms, at most 5 s, with jitter. A success resets it. */
const pauses = (failures: number): Duration.Duration =>
  Duration.millis(Math.min(5_000, 100 * 2 ** Math.min(failures, 10)) * (0.75 + Math.random() / 2))

/**
 * Repeats `round` forever. `round` returns the pause until the next one, in milliseconds. Of several failures in a row,
 * only the first is a warning. The recovery is logged too.
 */
export const forever = <E, R>(what: string, round: Effect.Effect<number, E, R>): Effect.Effect<never, never, R> => {
  let failures = 0
  const succeeded = (millis: number) => {
    const back = failures > 0 ? Effect.logInfo(`${what} works again`) : Effect.void
    failures = 0
    return Effect.andThen(back, millis > 0 ? Effect.sleep(millis) : Effect.yieldNow)
  }
  return round.pipe(
    Effect.flatMap(succeeded),
    Effect.catchCause((cause) => {
      failures++
      const log = failures === 1
        ? Effect.logWarning(`${what} failed; retrying`, cause)
        : Effect.logDebug(`${what} failed again`, cause)
      return Effect.andThen(log, Effect.sleep(pauses(failures)))
    }),
    Effect.forever
  )
}

/**
 * Runs an effect on one runner at a time, as far as shard locks can ensure that. It must tolerate a second one for a
 * moment.
 */
export const singleton = <E, R>(name: string, run: Effect.Effect<void, E, R>) =>
  Effect.flatMap(Sharding.Sharding, (sharding) => sharding.registerSingleton(`gossip-${name}`, run))
