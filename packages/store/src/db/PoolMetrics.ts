/**
 * Measures operations on Postgres, and estimates their wait for a connection. The driver's pool does not show its
 * queue. But an operation needs a connection, so those beyond the size of the pool wait.
 */
import {
  poolConnectionsMax,
  poolWaitSeconds,
  postgresActive,
  postgresOperations,
  postgresSeconds
} from "@rookery/observe/Metrics"
import { Effect } from "effect"

let changedAt = 0

/** Changes the number of active operations, and adds the waits since the last change. Returns the time. */
const changeActive = (by: 1 | -1): number => {
  const now = performance.now()
  const waiting = postgresActive.value - poolConnectionsMax.value
  // The size is 0 while the process starts.
  if (waiting > 0 && poolConnectionsMax.value > 0) poolWaitSeconds.value += waiting * (now - changedAt) / 1_000
  changedAt = now
  postgresActive.value += by
  return now
}

/** Counts an operation and its time, however it ends. */
export const measured = (name: string) => <A, E, R>(effect: Effect.Effect<A, E, R>): Effect.Effect<A, E, R> =>
  Effect.acquireUseRelease(Effect.sync(() => changeActive(1)), () => effect, (since) =>
    Effect.sync(() => {
      postgresOperations.at(name).value++
      postgresSeconds.at(name).value += (changeActive(-1) - since) / 1_000
    }))

/** Marks a part of an operation in which it needs no connection of the pool, so that it does not count as waiting. */
export const outsidePool = <A, E, R>(effect: Effect.Effect<A, E, R>): Effect.Effect<A, E, R> =>
  Effect.acquireUseRelease(Effect.sync(() => changeActive(-1)), () => effect, () => Effect.sync(() => changeActive(1)))
