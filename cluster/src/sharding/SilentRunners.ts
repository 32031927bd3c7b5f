/**
 * Logs runners that hang. Their ports still accept connections, so only a message shows it. Their shards stay until
 * their locks expire, since a short pause costs less than loading all their timelines elsewhere.
 *
 * The pings also keep a connection open, whose end tells `RunnerProbe` of a crash.
 */
import * as ClusterHealth from "@rookery/observe/ClusterHealth"
import * as Jobs from "@rookery/observe/Jobs"
import * as Logs from "@rookery/observe/Logs"
import { Effect, FiberMap } from "effect"
import { type RunnerAddress, Runners, ShardingConfig } from "effect/cluster"
import * as RunnerProbe from "./RunnerProbe.ts"

const PING_INTERVAL_MS = 500
const LIST_INTERVAL_MS = 1000

/** Waits 1.2 s in several steps. If this process itself was paused, it reads the answer before the last step. */
const pingTimeout = Effect.repeat(Effect.delay(RunnerProbe.suspect, 200), { times: 5 })

/** Keeps the runner's name in `silent` while the runner does not answer. */
const watchOne = (runners: Runners.Runners["Service"], address: RunnerAddress.RunnerAddress, silent: Set<string>) => {
  const runner = RunnerProbe.nameOf(address)
  let silentSince: number | undefined
  const ping = Effect.gen(function*() {
    const sentAt = performance.now()
    const warn = Effect.suspend(() => {
      if (silentSince !== undefined) return Effect.void
      silentSince = sentAt
      silent.add(runner)
      return Effect.logWarning(Logs.names.runnerSilent)
    })
    const timer = pingTimeout.pipe(Effect.andThen(warn), Effect.andThen(Effect.never))
    // A broken connection is no silence: `RunnerProbe` reports runners that have ended.
    const hasAnswered = yield* Effect.raceFirst(Effect.isSuccess(runners.ping(address)), timer)
    if (!hasAnswered || silentSince === undefined) return
    yield* Effect.annotateLogs(Effect.logInfo(Logs.names.runnerBack), {
      millis: Math.round(performance.now() - silentSince)
    })
    silentSince = undefined
    silent.delete(runner)
    ClusterHealth.state.isOnlyRunnerSilent = false
  })
  return Effect.annotateLogs(Jobs.run({ name: `runner-ping:${runner}`, everyMillis: PING_INTERVAL_MS }, ping), {
    runner
  })
}

/**
 * Watches the next runner after `self` until the scope closes, and the next few after a late ping or a broken
 * connection, since a hanging runner no longer watches its own neighbour. Fronts always watch a few, since a cluster
 * may have only one runner.
 */
export const watch = Effect.fnUntraced(function*(self: RunnerAddress.RunnerAddress) {
  const runners = yield* Runners.Runners
  const isFront = (yield* ShardingConfig.ShardingConfig).assignedShardGroups.length === 0
  const watched = yield* FiberMap.make<string>()
  const silent = new Set<string>()
  yield* Effect.addFinalizer(() => Effect.sync(() => ClusterHealth.state.isOnlyRunnerSilent = false))
  const update = Effect.gen(function*() {
    const wanted = new Map(
      (yield* RunnerProbe.neighboursOf(self)).slice(0, isFront || RunnerProbe.isSuspicious() ? undefined : 1).map((
        address
      ) => [RunnerProbe.nameOf(address), address])
    )
    // A runner that hangs leaves the list when its locks expire. Without a successor, the front goes on watching it.
    const isOnlyRunnerSilent = isFront && silent.size === 1 && [...wanted.keys()].every((name) => silent.has(name))
    ClusterHealth.state.isOnlyRunnerSilent = isOnlyRunnerSilent
    if (isOnlyRunnerSilent) return
    for (const [name] of [...watched]) {
      if (wanted.has(name)) continue
      yield* FiberMap.remove(watched, name)
      silent.delete(name)
    }
    for (const [name, address] of wanted) {
      yield* FiberMap.run(watched, name, watchOne(runners, address, silent), { onlyIfMissing: true })
    }
  })
  const failure = "Reading the runners failed"
  yield* Jobs.start({ name: "silent-runners", everyMillis: LIST_INTERVAL_MS, isQuiet: true, failure }, update)
})
