/**
 * Lets a runner keep its shards while Postgres is unavailable, so that it can still answer reads from memory (decision
 * 153).
 *
 * Effect's cluster drops all shards as soon as it cannot refresh their locks. This layer reports their loss only when
 * Postgres is back.
 */
import * as ClusterHealth from "@rookery/observe/ClusterHealth"
import { Effect, Layer, Schedule } from "effect"
import { RunnerStorage } from "effect/cluster"
import type { Knobs } from "./ShardingSettings.ts"

type Refresh = RunnerStorage.RunnerStorage["Service"]["refresh"]

/** Share of the cluster's own time limit for a refresh that we use. We must answer before it ends. */
const timeShare = 0.95

/** The time limits of a refresh in milliseconds. The cluster computes its own in the same way, but does not export it. */
export const limitsOf = (knobs: Pick<Knobs, "lockExpirationMillis" | "lockRefreshMillis">) => {
  const cluster = Math.min(knobs.lockRefreshMillis, knobs.lockExpirationMillis / 3)
  return { cluster, own: cluster * timeShare }
}

const retries = Schedule.spaced("100 millis")

/** Wraps the refresh of locks. `millisMax` is the cluster's time limit for it. */
export const keepInOutage = (refresh: Refresh, millisMax: number): Refresh => (address, shardIds) =>
  Effect.suspend(() => {
    const { state } = ClusterHealth
    const shards = [...shardIds]
    // Without shards, a refresh is only a heartbeat.
    if (shards.length === 0) {
      state.locksLostAt = undefined
      return refresh(address, [])
    }
    const keep = Effect.sync(() => {
      state.locksLostAt ??= performance.now()
      return shards
    })
    // Another runner may have had the shards meanwhile, so they must start anew. The refresh shows that the lock
    // connection works again. It gets the full time, since an interruption closes that connection. It must name the
    // shards, because `MemberStorage` learns from its answer which releases to skip.
    const giveUp = Effect.map(Effect.suspend(() => refresh(address, shards)), () => {
      state.locksLostAt = undefined
      return []
    })
    const confirm = Effect.suspend(() => {
      const began = performance.now()
      return Effect.map(refresh(address, shards), (held) => {
        if (held.length === shards.length) state.locksConfirmedAt = began
        return held
      })
    })
    // A short restart of Postgres costs no shards: this runner's heartbeat is valid for longer than these retries take.
    const attempt = Effect.retry(state.locksLostAt === undefined ? confirm : giveUp, retries)
    return Effect.timeoutOrElse(attempt, { duration: millisMax * timeShare, orElse: () => keep })
  })

export const layer = (knobs: Knobs): Layer.Layer<RunnerStorage.RunnerStorage, never, RunnerStorage.RunnerStorage> =>
  Layer.effect(
    RunnerStorage.RunnerStorage,
    Effect.map(RunnerStorage.RunnerStorage, (storage) => ({
      ...storage,
      refresh: keepInOutage(storage.refresh, limitsOf(knobs).cluster)
    }))
  )
