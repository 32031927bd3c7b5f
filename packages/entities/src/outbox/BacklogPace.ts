/**
 * Drains a backlog in slices. While clients send requests, pauses leave most of the time to those requests. The pace
 * depends on the duration of a slice, not on a rate: one row may cost a thousand times as much as another.
 */
import * as ClientRequests from "@rookery/store/admission/ClientRequests"
import { Duration, Effect, Fiber } from "effect"

/** Target duration of a slice. Longer slices share more statements, but delay the requests that arrive meanwhile. */
const sliceMillis = { withRequests: 200, idle: 600 }
/** Rows in a slice. The minimum guarantees progress under any load. */
export const rows = { min: 4, max: 512 }
/** Longest wait for a slice, since a row may be stuck, and longest pause. */
export const millisMax = 1_000

/**
 * Length of a pause as a multiple of its slice: for an idle event loop, and for a saturated one. With at least 2, most
 * requests overlap no slice.
 */
const pauseTimes = { calm: 2, busy: 9 }
/** Longest pause for each recent request, so that an occasional request hardly slows the backlog. */
const pauseMillisPerRequest = 100

/** Runs `effect`, and returns the share of that time in which the event loop worked. */
const busyShareDuring = (effect: Effect.Effect<void>): Effect.Effect<number> =>
  Effect.suspend(() => {
    const before = performance.eventLoopUtilization()
    return Effect.map(effect, () => performance.eventLoopUtilization(before).utilization || 0)
  })

export interface BacklogPace {
  /** Number of rows for the next slice. */
  readonly size: () => number
  /** Waits until a slice of `count` rows is `finished`, and then pauses if clients have sent requests. */
  readonly after: (count: number, finished: Effect.Effect<unknown>) => Effect.Effect<void>
}

export const make = (measure = busyShareDuring, totalRequests = ClientRequests.total): BacklogPace => {
  let size = rows.min
  /** Measured in the last pause, so it is the load of everything else. A process that starts is busy. */
  let load = 1
  let requestsBefore = totalRequests()
  return {
    size: () => size,
    after: Effect.fnUntraced(function*(count, finished) {
      const millis = Duration.toMillis((yield* Effect.timed(Effect.timeoutOption(finished, millisMax)))[0])
      const requests = totalRequests() - requestsBefore
      requestsBefore += requests
      const targetMillis = requests === 0 ? sliceMillis.idle : sliceMillis.withRequests
      const fitting = Math.floor(count * Math.min(2, targetMillis / millis))
      size = Math.min(rows.max, Math.max(rows.min, fitting))
      if (requests === 0) return
      const times = pauseTimes.calm + load * (pauseTimes.busy - pauseTimes.calm)
      load = yield* measure(Effect.sleep(Math.min(millisMax, times * millis, requests * pauseMillisPerRequest)))
    })
  }
}

/** Runs a slice of `count` rows to its end, and pauses. */
export const run = <A, E>(pace: BacklogPace, count: number, slice: Effect.Effect<A, E>): Effect.Effect<A, E> =>
  Effect.flatMap(
    Effect.forkChild(slice),
    (fiber) => Effect.andThen(pace.after(count, Fiber.await(fiber)), Fiber.join(fiber))
  )
