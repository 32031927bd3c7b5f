/**
 * Works off a backlog in slices, with pauses that leave most of the time to requests. It goes by the duration of a slice,
 * not by a rate: one row may cost a thousand times as much as another, in this process, in Postgres or in other runners.
 */
import { Duration, Effect } from "effect"

/** A slice should take about this long. */
export const sliceMillis = 200
/** The minimum is what no load can take away. */
export const rows = { min: 4, max: 512 }
/** Longest wait for a slice, since a row may be stuck, and longest pause. */
export const millisMax = 1_000

/**
 * A pause is so many times as long as its slice: in a process without other work, and in one that never rests. With at
 * least 2, most requests meet no slice.
 */
const pauseTimes = { idle: 2, busy: 9 }

/** Runs `effect`, and returns the share of that time in which the event loop worked. */
const busyShareDuring = (effect: Effect.Effect<void>): Effect.Effect<number> =>
  Effect.suspend(() => {
    const before = performance.eventLoopUtilization()
    return Effect.map(effect, () => performance.eventLoopUtilization(before).utilization || 0)
  })

export interface BacklogPace {
  /** Number of rows for the next slice. */
  readonly size: () => number
  /** Waits until a slice of `count` rows is `finished`, and then pauses. */
  readonly after: (count: number, finished: Effect.Effect<unknown>) => Effect.Effect<void>
}

export const make = (measure = busyShareDuring): BacklogPace => {
  let size = rows.min
  /** Measured in the last pause, so it is the load of everything else. A process that starts is busy. */
  let load = 1
  return {
    size: () => size,
    after: Effect.fnUntraced(function*(count, finished) {
      const millis = Duration.toMillis((yield* Effect.timed(Effect.timeoutOption(finished, millisMax)))[0])
      const fitting = Math.floor(count * Math.min(2, sliceMillis / millis))
      size = Math.min(rows.max, Math.max(rows.min, fitting))
      const times = pauseTimes.idle + load * (pauseTimes.busy - pauseTimes.idle)
      load = yield* measure(Effect.sleep(Math.min(millisMax, times * millis)))
    })
  }
}
