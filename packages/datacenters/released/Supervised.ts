/** The loops of release 0.3, on top of `Jobs`. */
import * as Jobs from "@rookery/observe/internal/Jobs"
import { Effect } from "effect"

/** @public Repeats `round` forever. It returns the pause until the next one, in milliseconds. */
export const forever = <E, R>(what: string, round: Effect.Effect<number, E, R>): Effect.Effect<never, never, R> =>
  Jobs.run(
    { name: what, everyMillis: 0, retryMillis: "backoff", failure: `${what} failed; retrying` },
    Effect.map(round, Jobs.after)
  )

/** @public */
export const singleton = <E, R>(name: string, run: Effect.Effect<void, E, R>) =>
  Jobs.onOneRunner(`gossip-${name}`, Effect.orDie(run))
