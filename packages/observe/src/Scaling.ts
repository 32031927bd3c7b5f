/**
 * Computes how many processes this process's load needs. The sum over all fronts is the number of fronts to run, and
 * likewise for runners. So no process must know the others.
 *
 * CPU time is a poor signal: CPU time includes threads for pictures and garbage collection, and stops rising when a
 * front sheds load. Resident timelines are a cache that fills under any load, so only the timelines of connected people
 * count. The outbox also grows when Postgres is slow, which more runners would make worse.
 */
import { Effect, type Scope } from "effect"
import * as Counters from "./Counters.ts"
import * as Jobs from "./Jobs.ts"
import * as Metrics from "./Metrics.ts"

/** The target utilization of a process. If one of three processes fails, the other two then run at 90 %. */
export const targetShare = 0.6
const sampleMillis = 1_000
const windowMillis = 30_000
/** Refusals multiply the need by this at most. Clients repeat refused requests, so refusals overstate the demand. */
const demandMax = 4

/** What a process did during `millis`. */
export interface Work {
  readonly millis: number
  /**
   * Time in which the event loop did not wait. Unlike CPU time, this time leaves out other threads, which do not limit
   * the process.
   */
  readonly busyMillis: number
  /** All HTTP requests, and the requests that were refused because of overload. */
  readonly requests: number
  readonly refused: number
}

/** The time before a process started counts as idle. Otherwise warming the caches would ask for yet another process. */
const busyShare = ({ busyMillis, millis }: Work): number => busyMillis / Math.max(millis, windowMillis)

/** Fronts needed for this work. `streamShare` is the number of open streams divided by the limit. */
export const frontsFor = (work: Work, streamShare: number): number => {
  const demand = work.refused === 0 ? 1 : Math.min(demandMax, work.requests / Math.max(1, work.requests - work.refused))
  return Math.max(busyShare(work) * demand, streamShare) / targetShare
}

/**
 * Runners needed for this work. `onlineShare` is the number of connected people divided by the limit of timelines in
 * memory.
 */
export const runnersFor = (work: Work, onlineShare: number): number =>
  Math.max(busyShare(work), onlineShare) / targetShare

const workSinceStart = (): Work => ({
  millis: performance.now(),
  busyMillis: performance.eventLoopUtilization().active,
  requests: Counters.total(Metrics.httpRequests),
  refused: Counters.total(Metrics.overloadRefused)
})

const between = (from: Work, to: Work): Work => ({
  millis: to.millis - from.millis,
  busyMillis: to.busyMillis - from.busyMillis,
  requests: to.requests - from.requests,
  refused: to.refused - from.refused
})

const report = (
  name: string,
  gauge: Counters.Gauge,
  neededFor: (work: Work) => number
): Effect.Effect<void, never, Scope.Scope> => {
  const samples: Array<Work> = []
  return Jobs.start(
    { name, everyMillis: sampleMillis },
    Effect.sync(() => {
      const now = workSinceStart()
      if (samples.length > windowMillis / sampleMillis) samples.shift()
      samples.push(now)
      gauge.value = neededFor(between(samples[0]!, now))
    })
  )
}

/** Updates `rookery_fronts_needed` until the scope closes. */
export const reportFront = (streamsMax: number): Effect.Effect<void, never, Scope.Scope> =>
  report(
    "fronts-needed",
    Metrics.frontsNeeded,
    (work) => frontsFor(work, Counters.gaugeValue(Metrics.streams) / streamsMax)
  )

/** Updates `rookery_runners_needed` until the scope closes. */
export const reportRunner = (timelinesMax: number): Effect.Effect<void, never, Scope.Scope> =>
  report(
    "runners-needed",
    Metrics.runnersNeeded,
    (work) => runnersFor(work, Counters.gaugeValue(Metrics.sessions) / timelinesMax)
  )
