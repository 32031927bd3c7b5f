/** A front's copy of `Retention`. Reads renew it, so an idle front asks nothing. */
import * as WithoutDatabase from "@rookery/front/read/WithoutDatabase"
import { Effect, Latch } from "effect"
import { SqlClient } from "effect/sql"
import * as SweepState from "../split/data/SweepState.ts"
import * as Retention from "./Retention.ts"

export interface RetentionWatch {
  /** At most a second old, unless Postgres does not answer. */
  readonly current: Effect.Effect<Retention.Retention>
  /** As of the last `current`. */
  readonly last: () => Retention.Retention
  /** Until when the sweep after a split may have changed the local counters of remote posts, by `performance.now()`. */
  readonly recountsUntil: () => number
}

const freshMillis = 1_000
/** Reads from memory must go on while Postgres hangs. */
const waitMillis = 250

export const make = Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  let last = Retention.complete
  let until = 0
  /** Closed during the first renewal after an idle time, when `last` may be of any age. */
  const renewedAfterIdle = Latch.makeUnsafe(true)
  const known = Effect.map(renewedAfterIdle.await, () => last)
  let recountsUntil = Infinity
  const readSweep = Effect.map(SweepState.read(sql), (sweep) => {
    if (sweep?.step !== SweepState.firstStep) recountsUntil = performance.now()
  })
  const renew = Retention.read(sql).pipe(
    Effect.map((read) => last = read),
    // Only a stopped cell is split, so no sweep begins while this process runs.
    Effect.tap(() => recountsUntil === Infinity ? readSweep : Effect.void),
    Effect.catch((error) => Effect.as(Effect.logDebug("the retention of remote rows could not be read", error), last))
  )
  yield* renew
  const watch: RetentionWatch = {
    last: () => last,
    recountsUntil: () => recountsUntil,
    current: Effect.suspend(() => {
      if (WithoutDatabase.isActive()) return Effect.succeed(last)
      const now = performance.now()
      if (now < until) return known
      const wasIdle = now > until + freshMillis
      until = now + freshMillis
      const renewed = Effect.timeoutOrElse(renew, { duration: waitMillis, orElse: () => Effect.succeed(last) })
      return wasIdle
        ? Effect.acquireUseRelease(renewedAfterIdle.close, () => renewed, () => renewedAfterIdle.open)
        : renewed
    })
  }
  return watch
})
