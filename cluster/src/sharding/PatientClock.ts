/**
 * A clock whose time limits for operations on shard locks outlast a stall of this process. Node runs overdue timers
 * before it reads sockets. So after a stall the operation would time out although its response has arrived, and a
 * runner would close its lock connection and lose all its shards.
 */
import { type Clock, Duration, Effect } from "effect"

const ticksPerLimit = 20
/** So many ticks share one timer. Each later tick takes a turn of the event loop, in which Node reads sockets. */
const ticksAtOnce = 14

/** Splits each sleep that equals one of `limitsMillis` into ticks. No limit may be below 75 % of the longest. */
export const make = (clock: Clock.Clock, limitsMillis: ReadonlyArray<number>): Clock.Clock => {
  const tickMillis = Math.max(...limitsMillis) / ticksPerLimit
  const ticks = (count: number) => clock.sleep(Duration.millis(count * tickMillis))
  const sleep: Clock.Clock["sleep"] = (duration) => {
    const millis = Duration.toMillis(duration)
    if (!limitsMillis.includes(millis)) return clock.sleep(duration)
    const rest = Math.round(millis / tickMillis) - ticksAtOnce
    // Further stalls must not stretch the limit until the locks have expired.
    const last = Effect.raceFirst(Effect.replicateEffect(ticks(1), rest, { discard: true }), ticks(2 * rest))
    return Effect.andThen(ticks(ticksAtOnce), last)
  }
  return Object.assign(Object.create(clock) as Clock.Clock, { sleep })
}
