/** Computes trends less often on a large server, where a computation costs as much as hundreds of requests. */
import { Duration, Effect } from "effect"
import type { Refresh } from "./IdleTrends.ts"

/** Milliseconds of computation that one round allows. */
const roundMillis = 100
const roundsMax = 5
/** Skipped rounds never make the pause longer than this, since an operator may have raised the interval already. */
const pauseMillisMax = 300_000

/**
 * Spreads the time of the last computation over several rounds. The pause counts from the computation of any runner, so
 * more runners do not compute more often.
 */
export const skipWhileSlow = (refresh: Refresh): Refresh => {
  let rounds = 1
  return Effect.fnUntraced(function*(now, rules) {
    const [time, isComputed] = yield* Effect.timed(refresh(now, { ...rules, everyMillis: rounds * rules.everyMillis }))
    if (!isComputed) return false
    const allowed = Math.max(1, Math.floor(pauseMillisMax / rules.everyMillis))
    rounds = Math.min(roundsMax, allowed, 1 + Math.floor(Duration.toMillis(time) / roundMillis))
    return true
  })
}
