/**
 * Detects a dead runner before its lease expires.
 *
 * If the process is gone, its port refuses TCP connections at once. A paused or hanging process still accepts them. It
 * keeps its shards until the lease expires, so a long pause is never mistaken for a death.
 */
import * as Jobs from "@rookery/observe/Jobs"
import * as Logs from "@rookery/observe/Logs"
import { Effect, Latch, Layer, Option, Schedule } from "effect"
import { type RunnerAddress, RunnerHealth, RunnerStorage } from "effect/cluster"
import { connect } from "node:net"
import { Handover } from "./Handover.ts"
import { takesShards } from "./RunnerWeights.ts"

/** Time limit for a connection to a host that does not answer, and the number of attempts. */
const CONNECT_LIMIT_MS = 1000
const ATTEMPTS = 3
const BETWEEN_ATTEMPTS = "100 millis"
/** The usual pause between checks. For `REST_MS` after `suspect`, the pause is `WATCH_INTERVAL_MS` instead. */
const REST_MS = 5000
const WATCH_INTERVAL_MS = 400
/**
 * Number of neighbours that each runner watches. It is constant, so the work does not grow with the square of the
 * runners.
 */
const WATCHED_MAX = 3

const due = Latch.makeUnsafe()
let suspectedAt = Number.NEGATIVE_INFINITY
export const isSuspicious = (): boolean => performance.now() - suspectedAt < REST_MS

/** Makes this runner check its neighbours at once. Run it when a connection to a runner breaks, or a ping is late. */
export const suspect: Effect.Effect<void> = Effect.sync(() => {
  if (!isSuspicious()) due.openUnsafe()
  suspectedAt = performance.now()
})

const connects = (address: RunnerAddress.RunnerAddress): Effect.Effect<void, Error> =>
  Effect.callback((resume) => {
    const socket = connect({ host: address.host, port: address.port, timeout: CONNECT_LIMIT_MS })
    // The function returned below runs only on interruption, so the result itself must close the socket.
    const settle = (answer: Effect.Effect<void, Error>) => {
      socket.destroy()
      resume(answer)
    }
    socket.once("connect", () => settle(Effect.void))
    socket.once("timeout", () => settle(Effect.fail(new Error("no answer"))))
    socket.once("error", (error) => settle(Effect.fail(error)))
    return Effect.sync(() => socket.destroy())
  })

const isAlive = (address: RunnerAddress.RunnerAddress): Effect.Effect<boolean> =>
  connects(address).pipe(
    Effect.retry({ times: ATTEMPTS - 1, schedule: Schedule.spaced(BETWEEN_ATTEMPTS) }),
    Effect.isSuccess
  )

/** Used by the cluster's own health check. One runner does it for all, and it also readmits runners that recovered. */
export const layerHealth: Layer.Layer<RunnerHealth.RunnerHealth> = Layer.succeed(RunnerHealth.RunnerHealth, { isAlive })

/**
 * Watches the next few runners after `self` in the order of their names. The cluster's own check runs on one runner
 * only. If that runner dies, nobody would check until its lease expires.
 */
export const layerWatch = (self: RunnerAddress.RunnerAddress): Layer.Layer<never, never, RunnerStorage.RunnerStorage> =>
  Layer.effectDiscard(Effect.gen(function*() {
    const storage = yield* RunnerStorage.RunnerStorage
    const report = (address: RunnerAddress.RunnerAddress) =>
      Effect.logWarning(Logs.names.runnerGone).pipe(
        Effect.annotateLogs({ runner: nameOf(address) }),
        Effect.andThen(storage.setRunnerHealth(address, false))
      )
    const check = Effect.gen(function*() {
      const gone = yield* Effect.filter(
        yield* neighboursOf(self),
        (address) => Effect.map(isAlive(address), (alive) => !alive),
        {
          concurrency: WATCHED_MAX
        }
      )
      yield* Effect.forEach(gone, report, { discard: true })
      return isSuspicious() ? undefined : Jobs.after(REST_MS)
    })
    // Without the database, leases decide.
    const failure = "Checking the runners failed"
    yield* Jobs.start({ name: "ended-runners", everyMillis: WATCH_INTERVAL_MS, due, isQuiet: true, failure }, check)
  }))

/** Returns the runners that `self` watches. None if it counts as gone itself: then its own network may be at fault. */
export const neighboursOf = Effect.fnUntraced(function*(self: RunnerAddress.RunnerAddress) {
  const known = Option.getOrUndefined(yield* Effect.serviceOption(Handover))?.recentMembers()
  const members = known ?? (yield* (yield* RunnerStorage.RunnerStorage).getRunners)
  const healthy = members.flatMap(([member, isHealthy]) => isHealthy ? [member] : [])
  if (!healthy.some(({ address }) => nameOf(address) === nameOf(self))) return []
  return neighbours(self, healthy.filter(takesShards).map(({ address }) => address))
})

/** The name of a member in logs and in `rookery status`. */
export const nameOf = (address: RunnerAddress.RunnerAddress): string => `${address.host}:${address.port}`

const neighbours = (
  self: RunnerAddress.RunnerAddress,
  others: ReadonlyArray<RunnerAddress.RunnerAddress>
): ReadonlyArray<RunnerAddress.RunnerAddress> => {
  const ownName = nameOf(self)
  const inOrder = others.filter((other) => nameOf(other) !== ownName).sort((a, b) => nameOf(a) < nameOf(b) ? -1 : 1)
  const start = inOrder.findIndex((other) => nameOf(other) > ownName)
  const from = start === -1 ? 0 : start
  return [...inOrder.slice(from), ...inOrder.slice(0, from)].slice(0, WATCHED_MAX)
}
