/**
 * Logs runners that hang. Their ports still accept connections, so only a message shows it. Their shards stay until
 * their locks expire, since a short pause costs less than loading all their timelines elsewhere.
 */
import * as Logs from "@rookery/observe/Logs"
import { Effect, FiberMap, Schedule } from "effect"
import { type RunnerAddress, Runners } from "effect/cluster"
import * as RunnerProbe from "./RunnerProbe.ts"

const PING_INTERVAL_MS = 300
const LIST_INTERVAL_MS = 1000

/** Waits 1.2 s in several steps. If this process itself was paused, it reads the answer before the last step. */
const patience = Effect.repeat(Effect.sleep(200), { times: 5 })

const watchOne = (runners: Runners.Runners["Service"], address: RunnerAddress.RunnerAddress) => {
  let silentSince: number | undefined
  return Effect.gen(function*() {
    const sentAt = performance.now()
    const warn = Effect.suspend(() => {
      if (silentSince !== undefined) return Effect.void
      silentSince = sentAt
      return Effect.logWarning(Logs.names.runnerSilent)
    })
    const timer = patience.pipe(Effect.andThen(warn), Effect.andThen(Effect.never))
    // A broken connection is no silence: `RunnerProbe` reports runners that have ended.
    const hasAnswered = yield* Effect.raceFirst(Effect.isSuccess(runners.ping(address)), timer)
    if (!hasAnswered || silentSince === undefined) return
    yield* Effect.annotateLogs(Effect.logInfo(Logs.names.runnerBack), {
      millis: Math.round(performance.now() - silentSince)
    })
    silentSince = undefined
  }).pipe(
    Effect.repeat(Schedule.spaced(PING_INTERVAL_MS)),
    Effect.annotateLogs({ runner: RunnerProbe.nameOf(address) })
  )
}

/**
 * Watches the next few runners after `self` until the scope closes. Fronts do it too, since a cluster may have only one
 * runner.
 */
export const watch = Effect.fnUntraced(function*(self: RunnerAddress.RunnerAddress) {
  const runners = yield* Runners.Runners
  const watched = yield* FiberMap.make<string>()
  const update = Effect.gen(function*() {
    const wanted = new Map(
      (yield* RunnerProbe.neighboursOf(self)).map((address) => [RunnerProbe.nameOf(address), address])
    )
    for (const [name] of [...watched]) if (!wanted.has(name)) yield* FiberMap.remove(watched, name)
    for (const [name, address] of wanted) {
      yield* FiberMap.run(watched, name, watchOne(runners, address), { onlyIfMissing: true })
    }
  })
  yield* update.pipe(
    Effect.catch((error) => Effect.logDebug("Reading the runners failed", error)),
    Effect.repeat(Schedule.spaced(LIST_INTERVAL_MS)),
    Effect.forkScoped
  )
})
