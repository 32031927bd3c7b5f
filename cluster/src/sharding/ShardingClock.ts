/**
 * A clock for Effect's sharding that shortens two of its pauses. Requests for a moving shard would wait for both
 * (decision 172).
 *
 * - The pause between two reads of the members ends when a change is announced.
 * - After each attempt to lock shards, Effect sleeps for a second, and has no setting for that. The first attempt
 *   usually fails, since the previous owner still has the lock.
 *
 * It recognises the second pause by a log annotation of Effect's fiber. `Handover.test.ts` fails if a new version of
 * Effect changes that.
 */
import { type Clock, Duration, Effect, type Latch, References } from "effect"

export interface Pauses {
  /** The `refreshAssignmentsInterval` of the sharding settings. It is compared by identity. */
  readonly membersInterval: Duration.Input
  /** Opens when the members have changed. */
  readonly membersChanged: Latch.Latch
  /**
   * Milliseconds until the next attempt to lock shards. Undefined during an attempt, when a sleep is its time limit.
   */
  readonly lockRetryMillis: () => number | undefined
}

const LOCK_FIBER = "Shard acquisition loop"
const LOCK_PAUSE_MS = 1000

/**
 * Keeps the timeout of a shard's release from being shortened. A release inherits the annotation of the fiber that
 * locks shards, and its timeout may be a second too.
 */
export const withFullSleeps = <A, E>(release: Effect.Effect<A, E>): Effect.Effect<A, E> =>
  Effect.annotateLogs(release, "fiber", "Shard release")

export const make = (
  clock: Clock.Clock,
  { lockRetryMillis, membersChanged, membersInterval }: Pauses
): Clock.Clock => ({
  currentTimeMillis: clock.currentTimeMillis,
  currentTimeNanos: clock.currentTimeNanos,
  monotonicTimeNanos: clock.monotonicTimeNanos,
  currentTimeMillisUnsafe: () => clock.currentTimeMillisUnsafe(),
  currentTimeNanosUnsafe: () => clock.currentTimeNanosUnsafe(),
  monotonicTimeNanosUnsafe: () => clock.monotonicTimeNanosUnsafe(),
  sleep: (duration) => {
    if (duration === membersInterval) {
      return Effect.tap(Effect.raceFirst(clock.sleep(duration), membersChanged.await), membersChanged.close)
    }
    if (Duration.toMillis(duration) !== LOCK_PAUSE_MS) return clock.sleep(duration)
    return Effect.flatMap(
      References.CurrentLogAnnotations,
      ({ fiber }) => clock.sleep(fiber === LOCK_FIBER ? Duration.millis(lockRetryMillis() ?? LOCK_PAUSE_MS) : duration)
    )
  }
})
