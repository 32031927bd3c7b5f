/**
 * Lets a runner keep its shards while Postgres is unavailable, so that it can still answer reads from memory (decision
 * 153).
 *
 * Effect's cluster drops all shards as soon as it cannot refresh their locks. This layer reports their loss only when
 * Postgres is back.
 */
import * as ClusterHealth from "@rookery/observe/internal/ClusterHealth"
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

/** Effect replaces a lost lock connection only after an operation has timed out. This timeout triggers that. */
const reconnectMillis = 100

/** Wraps the refresh of locks. `millisMax` is the cluster's time limit for it. */
export const keepInOutage = (refresh: Refresh, millisMax: number): Refresh => (address, shardIds) =>
  Effect.suspend(() => {
    const { state } = ClusterHealth
    const shards = [...shardIds]
    // Without shards, a refresh is only a heartbeat.
    const probe = refresh(address, [])
    if (shards.length === 0) {
      state.locksLostAt = undefined
      return probe
    }
    const keep = Effect.sync(() => {
      state.locksLostAt ??= performance.now()
      return shards
    })
    // Another runner may have had the shards meanwhile, so they must start anew. After a failure, Effect would wait
    // for its next refresh before it locks them again.
    const giveUp = Effect.map(Effect.ignore(Effect.timeout(refresh(address, shards), reconnectMillis)), () => {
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
    const attempt = state.locksLostAt === undefined
      // A short restart of Postgres costs no shards: this runner's heartbeat is valid for longer than these retries
      // take.
      ? Effect.retry(confirm, retries)
      : Effect.andThen(Effect.retry(probe, retries), giveUp)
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
