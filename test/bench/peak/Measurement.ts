/** Measures a warm server under traffic. */
import { Effect } from "effect"
import { say } from "../cluster/BenchCluster.ts"
import type { Metrics } from "../cluster/Metrics.ts"
import { microsOf } from "../harness/ProcessCpu.ts"
import { format } from "../harness/Table.ts"
import type { Subject } from "./Subject.ts"
import * as Traffic from "./Traffic.ts"

export interface Plan {
  readonly part: "plain" | "rates" | "clients" | "reconnect"
  /** Requests a second. */
  readonly rate: number
  readonly seconds: number
  /** Traffic before the measurement. */
  readonly warmSeconds: number
  /** Starts a major collection if none has come by itself in two thirds of the time. */
  readonly forcesCollection: boolean
}

const growthOf = (name: string, before: Metrics, after: Metrics): number =>
  (after.get(name) ?? 0) - (before.get(name) ?? 0)

/** Undefined for a server without that cache. */
const hitRateOf = (before: Metrics, after: Metrics): number | undefined => {
  const hits = growthOf("rookery_render_cache_hits_total", before, after)
  const reads = hits + growthOf("rookery_render_cache_misses_total", before, after)
  return reads === 0 ? undefined : hits / reads
}

/** A front holds a level of overload for at least 3 s, so none falls between two looks. */
const levelPollMillis = 2_500

/** Lets the time of the plan pass. Returns the metrics at the beginning of its last tenth. */
const pass = Effect.fnUntraced(function*({ heap, server }: Subject, plan: Plan, majorsBefore: number) {
  const begun = performance.now()
  const until = (share: number) => Effect.sleep(Math.max(0, begun + share * plan.seconds * 1_000 - performance.now()))
  yield* until(2 / 3)
  const isForced = plan.forcesCollection && (yield* heap.state).majors === majorsBefore
  if (isForced) yield* heap.collect
  yield* until(0.9)
  const late = yield* server.metrics
  yield* until(1)
  return { isForced, late }
})

/** `event` runs at the beginning. The measurement lasts until the event has ended too. */
export const run = Effect.fnUntraced(
  function*(subject: Subject, plan: Plan, event: Effect.Effect<unknown> = Effect.void) {
    const { heap, name, people, server } = subject
    const { part, rate } = plan
    const hasRealClients = part === "clients" || part === "reconnect"
    const counted = yield* Traffic.start({ port: server.port, people, rate, hasRealClients, seed: subject.nextSeed() })
    yield* Effect.sleep(plan.warmSeconds * 1_000)
    const sample = Effect.all({ metrics: server.metrics, heap: heap.state, timelines: subject.timelines })
    const before = yield* sample
    let degradedSeconds = 0
    // A server that is too busy to answer this poll counts as degraded.
    const isDegraded = Effect.match(server.metrics, {
      onFailure: () => true,
      onSuccess: (metrics) => (metrics.get("rookery_overload_level") ?? 0) > 0
    })
    const watchLevel = Effect.map(Effect.delay(isDegraded, levelPollMillis), (wasDegraded) => {
      if (wasDegraded) degradedSeconds += levelPollMillis / 1_000
    })
    const watched = Effect.gen(function*() {
      const cpu = yield* server.cpu
      const [passed] = yield* Effect.raceFirst(
        Effect.all([pass(subject, plan, before.heap.majors), event], { concurrency: 2 }),
        Effect.forever(watchLevel)
      )
      return { ...passed, micros: microsOf(cpu, yield* server.cpu, 1) }
    })
    const [[{ isForced, late, micros }, { heaviest, total }, mostFrequent], traffic] = yield* server.profiled(
      `${part}-${rate}`,
      counted(subject.countStatements(watched))
    )
    const after = yield* sample
    const { count, max, p99 } = traffic.latency
    const failed = Object.values(traffic.failures).reduce((sum, one) => sum + one, 0)
    yield* say(`${name}, ${part}, ${rate} requests/s: p99 ${format(p99)} ms, max ${format(max)} ms, ${failed} failed`)
    return {
      server: name,
      part,
      rate,
      ...traffic,
      /** Refused, broken or unanswered. */
      failed,
      /** The time in which the server saved work, for example by not compressing. */
      degradedSeconds,
      /** CPU time of a request, with background work. */
      nodeMillis: micros["server"]! / count / 1_000,
      postgresMillis: micros["postgres"]! / count / 1_000,
      statements: { total, heaviest, mostFrequent },
      postHits: { overall: hitRateOf(before.metrics, after.metrics), atEnd: hitRateOf(late, after.metrics) },
      majors: after.heap.majors - before.heap.majors,
      isForced,
      promotedBytes: (after.heap.promoted - before.heap.promoted) / count,
      /** At the end. */
      heap: after.heap,
      postgresMegabytes: server.megabytes().postgres,
      /** Each of these stalls has dropped all timelines. */
      pauses: growthOf("rookery_pauses_total", before.metrics, after.metrics),
      timelines: { before: before.timelines, after: after.timelines },
      memory: subject.memory
    }
  },
  Effect.scoped
)

export type Measurement = Effect.Success<ReturnType<typeof run>>
