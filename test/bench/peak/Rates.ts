/** Raises the rate of requests until a server no longer sustains it. */
import { Cause, Effect } from "effect"
import { say } from "../cluster/BenchCluster.ts"

/** The rates end after this many in a row that the server did not sustain. */
const missesMax = 2

/**
 * `sustains` measures one rate. If the server is too busy even to report its metrics, that rate is a miss, so the
 * results of the earlier parts are not lost.
 */
export const climb = Effect.fnUntraced(
  function*<E, R>(rates: ReadonlyArray<number>, sustains: (rate: number) => Effect.Effect<boolean, E, R>) {
    let misses = 0
    for (const rate of rates) {
      const isSustained = yield* Effect.catchIf(
        sustains(rate),
        (error) => Cause.isTimeoutError(error),
        () => Effect.as(say(`${rate} requests/s: the server did not report its metrics in time`), false)
      )
      misses = isSustained ? 0 : misses + 1
      if (misses === missesMax) return
    }
  }
)
