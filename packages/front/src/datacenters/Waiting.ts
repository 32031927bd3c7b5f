/** Waits for a change that is on its way from another datacenter. */
import { Effect, Schedule } from "effect"

/** A change normally needs some tens of milliseconds. The limit is below the deadline of a question. */
const polling = Schedule.spaced(20).pipe(Schedule.upTo({ duration: 1_000 }))

/** Repeats the check for at most a second. Returns its last result. */
export const until = <E>(hasArrived: Effect.Effect<boolean, E>): Effect.Effect<boolean, E> =>
  Effect.repeat(hasArrived, { until: (has): boolean => has, schedule: polling })
