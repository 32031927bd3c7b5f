/** Makes failures of random tests repeatable: the error says how to run the same test again. */
import { Cause, Effect } from "effect"

export interface Replay {
  /** The seed of the run. */
  readonly seed: number
  /** How to repeat the run: a setting before `npm test`, or a whole command. */
  readonly again: string
}

/**
 * For a test that takes its seed from the environment. `base` is the seed of the whole test, if this run has its own.
 */
export const fromSeed = (seed: number, base = seed): Replay => ({ seed, again: `ROOKERY_SEED=${base}` })

/** Adds to any failure of `run`: its seed, how to repeat it, how far it came, and the text of `details`. */
export const nameSeedOnFailure = <A, E, R>(
  { again, seed }: Replay,
  run: Effect.Effect<A, E, R>,
  howFar: () => string,
  details: () => string = () => ""
): Effect.Effect<A, never, R> =>
  Effect.catchCause(
    run,
    (cause) =>
      Effect.die(new Error(`seed ${seed}, ${howFar()}: run again with ${again}\n${Cause.pretty(cause)}${details()}`))
  )
