/**
 * What this process has noticed about the cluster. Layers in `cluster` write it; fronts and actors read it. Like
 * `Outages`, it is global.
 */
import * as Outages from "./Outages.ts"

interface State {
  /**
   * Since when this runner keeps its shards without their locks (`ReadOnlyShards` in `cluster`), by
   * `performance.now()`.
   */
  locksLostAt: number | undefined
  /** When the last refresh began that found all locks of this runner, by `performance.now()`. */
  locksConfirmedAt: number
  /** Runners at which the messages of this front wait too long (`RunnerBreaker` in `cluster`). */
  overloadedRunners: number
  /** Whether this front knows only one runner, and that runner hangs (`SilentRunners` in `cluster`). */
  isOnlyRunnerSilent?: boolean
}

export const state: State = { locksLostAt: undefined, locksConfirmedAt: -Infinity, overloadedRunners: 0 }

/** What a runner may do with its shards. */
export type ShardAccess = "all" | "read" | "none"

/** Without locks, memory is right only while nobody can write. That ends with the first answer of Postgres. */
export const shardAccess = (): ShardAccess => {
  if (state.locksLostAt === undefined) return "all"
  return Outages.stateOf("Postgres").answeredAt < state.locksLostAt ? "read" : "none"
}
