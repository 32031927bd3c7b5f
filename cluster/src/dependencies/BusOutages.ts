/**
 * Limits how stale caches get while invalidations do not arrive, by calling each subscriber's `onOutage`. A process
 * notices by itself that it cannot reach the bus. The other processes may still reach the bus, and would notice
 * nothing. So a process whose invalidations are not confirmed reports that in Postgres, where the shared check for
 * pending work finds the report without a further statement.
 *
 * A write is stale for less than 3 s: up to 1.5 s until the report, and 1 s until the check.
 */
import * as Barrier from "@rookery/bus/Barrier"
import { Bus } from "@rookery/bus/Bus"
import * as Jobs from "@rookery/observe/Jobs"
import * as WorkCheck from "@rookery/observe/WorkCheck"
import { invalidationSubject } from "@rookery/protocol/BusMessages"
import * as LostInvalidations from "@rookery/store/cache/LostInvalidations"
import { Effect, Latch, Layer, type Scope } from "effect"
import { SqlClient } from "effect/sql"

const probeMillis = 500
/** Failed probes in a row that make an outage. One late response must not cost a busy process its caches. */
const failuresMin = 3
/** Shortest time between two reports of a process. */
const reportMillis = 1_000
/** Shortest time between two calls of `onOutage`, and so between two loads of a cached key. */
export const expiryMillis = 2_000

/** Starts a job that runs `action` when the returned latch opens, and then rests. A failed action is repeated. */
const onDemand = Effect.fnUntraced(function*<E>(name: string, restMillis: number, action: Effect.Effect<unknown, E>) {
  const due = Latch.makeUnsafe()
  yield* Jobs.start(
    { name, everyMillis: Infinity, isDelayed: true, due, retryMillis: restMillis },
    Effect.andThen(action, Effect.sleep(restMillis))
  )
  return due
})

/** Opens `expiry` after each report of any process. */
const followReports = (sql: SqlClient.SqlClient, expiry: Latch.Latch): Effect.Effect<void, never, Scope.Scope> => {
  let seen = LostInvalidations.never
  return Jobs.start(
    { name: "bus-loss-check", everyMillis: WorkCheck.everyMillis, when: LostInvalidations.reported, isQuiet: true },
    Effect.map(LostInvalidations.latest(sql), (latest) => {
      if (latest !== seen) expiry.openUnsafe()
      seen = latest
    })
  )
}

const make = Effect.gen(function*() {
  const bus = yield* Bus
  const sql = yield* SqlClient.SqlClient
  const barrier = Barrier.shared(bus)
  const subscribers = new Set<() => void>()
  const expiry = yield* onDemand("cache-expiry", expiryMillis, Effect.sync(() => subscribers.forEach((call) => call())))
  const report = yield* onDemand("bus-loss-report", reportMillis, LostInvalidations.report(sql))
  yield* followReports(sql, expiry)

  /** Numbers of invalidations: those given to the bus, and those that were confirmed or left to a report. */
  let sent = 0
  let settled = 0
  let failures = 0
  const probe = Effect.gen(function*() {
    const covered = sent
    failures = (yield* barrier) ? 0 : failures + 1
    if (failures === 0) settled = covered
    else if (failures >= failuresMin) {
      expiry.openUnsafe()
      if (sent > settled) report.openUnsafe()
      settled = sent
    }
    return Jobs.after(failures === 0 ? probeMillis : Barrier.waitMillisMax)
  })
  yield* Jobs.start({ name: "bus-probe", everyMillis: probeMillis }, probe)

  const count = Effect.sync(() => void sent++)
  return Bus.of({
    ...bus,
    publish: (subject, data) =>
      subject === invalidationSubject
        ? Effect.andThen(Effect.tapError(bus.publish(subject, data), () => report.open), count)
        : bus.publish(subject, data),
    subscribe: Effect.fnUntraced(function*(subject, options) {
      const deliveries = yield* bus.subscribe(subject, options)
      const onOutage = options?.onOutage
      if (onOutage !== undefined) {
        subscribers.add(onOutage)
        yield* Effect.addFinalizer(() => Effect.sync(() => subscribers.delete(onOutage)))
      }
      return deliveries
    })
  })
})

/** Wraps a bus that has a server. Build it with `PendingWork.layer`, or it sends a statement every second. */
export const layer: Layer.Layer<Bus, never, Bus | SqlClient.SqlClient> = Layer.effect(Bus, make)
