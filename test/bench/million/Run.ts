/** The parts of `million`. Each starts a server. */
import { Effect } from "effect"
import { query } from "../clients/Query.ts"
import { say } from "../cluster/BenchCluster.ts"
import * as Metrics from "../cluster/Metrics.ts"
import type { BenchOptions } from "../harness/Bench.ts"
import { microsOf } from "../harness/ProcessCpu.ts"
import { format } from "../harness/Table.ts"
import type { Costs } from "./Costs.ts"
import type { Data } from "./Data.ts"
import type { Jobs } from "./Jobs.ts"
import * as LongVisits from "./LongVisits.ts"
import * as Server from "./Server.ts"
import * as Statements from "./Statements.ts"
import * as Visits from "./Visits.ts"

export const p99MillisMax = 100
/** A run ends after this many rates in a row that the server did not sustain. */
const missesMax = 2
/** At the first rate, after an overload. */
const recoverySeconds = 3
/** Few enough that no load is shed. */
const warmAtOnce = 4
const longVisitCount = 500
const nightlySecondsMax = 3_600

export interface RunPlan {
  /** Undefined for this one. */
  readonly checkout: string | undefined
  readonly rates: ReadonlyArray<number>
  readonly warmSeconds: number
  /** Measures the bare server on the data of the checkout. */
  readonly isBare?: boolean
}

export interface Megabytes {
  readonly server: number
  readonly postgres: number
}

export const totalOf = ({ postgres, server }: Megabytes): number => server + postgres

export interface Step extends Visits.Visits {
  readonly isSustained: boolean
  /** CPU time of a request, with background work: `server` and `postgres`. */
  readonly micros: Readonly<Record<string, number>>
  /** Operations on Postgres for each request, by name. */
  readonly operations: Readonly<Record<string, number>>
  /** At the end. */
  readonly megabytes: Megabytes
}

const step = Effect.fnUntraced(function*(server: Server.Server, plan: Visits.VisitPlan) {
  const [operationsBefore, cpuBefore] = [yield* server.operations, yield* server.cpu]
  const visits = yield* server.profiled(`visits-${plan.rate}`, Visits.run(plan))
  const { count, p50, p99 } = visits.latency
  const micros = microsOf(cpuBefore, yield* server.cpu, count)
  const operations = Array.from(
    yield* server.operations,
    ([name, now]) => [name, (now - (operationsBefore.get(name) ?? 0)) / count] as const
  )
  yield* say(`${plan.rate} requests/s: ${format(p50)} ms, p99 ${format(p99)} ms`)
  return {
    ...visits,
    isSustained: p99 < p99MillisMax && Object.keys(visits.failures).length === 0,
    micros,
    operations: Object.fromEntries(operations.filter(([, share]) => share > 0).sort((a, b) => b[1] - a[1])),
    megabytes: server.megabytes()
  } satisfies Step
})

/** The highest rate at which p99 held and nothing failed. `steps` are in the order of their rates. */
export const highestSustained = (steps: ReadonlyArray<Step>): Step | undefined =>
  steps.findLast(({ isSustained }) => isSustained)

const startWarm = Effect.fnUntraced(function*(data: Data, plan: RunPlan, options: BenchOptions) {
  const { earlierRuns, folder } = yield* data.copyFor(plan.checkout)
  const server: Server.Server = yield* plan.isBare === true
    ? Server.startBare(folder)
    : Server.start(folder, plan.checkout, options)
  yield* say(`the first home timeline after ${format(server.startSeconds)} s`)
  // Other people come in each run, since a person's first visit of the day writes more than later ones.
  let seed = options.seed + 1_000 * (earlierRuns + 1)
  const visitors = () => ({ port: server.port, people: data.people, seed: seed += 2 })
  const planOf = (rate: number, seconds: number): Visits.VisitPlan => ({ ...visitors(), rate, seconds })
  const warmVisits = Math.ceil(Visits.warmCount * options.scale)
  yield* server.profiled("start", Visits.inTurn(visitors(), warmVisits, warmAtOnce))
  // Meanwhile, what the quick visits have left in the caches expires.
  yield* Visits.run(planOf(plan.rates[0]!, plan.warmSeconds))
  return { planOf, server, visitors }
})

export const visits = Effect.fnUntraced(function*(data: Data, plan: RunPlan, options: BenchOptions) {
  const { planOf, server } = yield* startWarm(data, plan, options)
  const steps: Array<Step> = []
  for (const rate of plan.rates) {
    steps.push(yield* step(server, planOf(rate, options.seconds)))
    if (steps.length >= missesMax && !steps.slice(-missesMax).some(({ isSustained }) => isSustained)) break
  }
  const held = highestSustained(steps)
  const missed = held && steps[steps.indexOf(held) + 1]
  if (held !== undefined && missed !== undefined) {
    yield* Visits.run(planOf(plan.rates[0]!, recoverySeconds))
    const between = yield* step(server, planOf(Math.round((held.rate + missed.rate) / 2), options.seconds))
    steps.splice(steps.indexOf(missed), 0, between)
  }
  return { startSeconds: server.startSeconds, steps }
}, Effect.scoped)

export const longVisits = Effect.fnUntraced(function*(data: Data, plan: RunPlan, options: BenchOptions) {
  const { server, visitors } = yield* startWarm(data, plan, options)
  return yield* LongVisits.measure(server, data.people, Math.ceil(longVisitCount * options.scale), visitors().seed)
}, Effect.scoped)

/** Computes influence and communities on an idle server, and removes them again. The other jobs count too. */
export const nightly = Effect.fnUntraced(function*(data: Data, { checkout }: RunPlan, options: BenchOptions) {
  const { folder } = yield* data.copyFor(checkout)
  // A million people have slightly more or fewer follows than the default allows.
  const server = yield* Server.start(folder, checkout, options, { GRAPH_FOLLOWS_MAX: "100000000" }, true)
  const count = yield* Statements.counter(server.statisticsUrl)
  const sql = <A extends object>(text: string) => query<A>(server.postgresUrl, text)
  const clear = Effect.andThen(sql("DELETE FROM graph_runs"), sql("TRUNCATE graph_scores, community_trends"))
  yield* Effect.acquireRelease(clear, () => Effect.orDie(clear))
  const [before, cpuBefore, begun] = [server.megabytes(), yield* server.cpu, performance.now()]
  let peak = before
  /** Seconds by phase of the job. */
  const phases: Record<string, number> = {}
  let lookedAt = begun
  const isDone = Effect.gen(function*() {
    const megabytes = server.megabytes()
    if (totalOf(megabytes) > totalOf(peak)) peak = megabytes
    const [run] = yield* sql<{ isDone: boolean; phase: string; problem: string | null }>(
      `SELECT published_at IS NOT NULL AS "isDone", phase, problem FROM graph_runs`
    )
    if (run!.problem !== null) return yield* Effect.fail(new Error(`the graph job failed: ${run!.problem}`))
    phases[run!.phase] = (phases[run!.phase] ?? 0) + (performance.now() - lookedAt) / 1_000
    lookedAt = performance.now()
    return run!.isDone
  })
  const job = Effect.andThen(
    sql("INSERT INTO graph_runs (started_at) VALUES (NULL)"),
    Metrics.until("the graph job", nightlySecondsMax, 1_000, isDone)
  )
  const [, { total: counts }] = yield* server.profiled("nightly", count(job))
  const cpuSeconds = microsOf(cpuBefore, yield* server.cpu, 1e6)
  return { seconds: (lookedAt - begun) / 1_000, phases, cpuSeconds, before, peak, counts }
}, Effect.scoped)

export interface Runs {
  readonly name: string
  readonly visits: Array<Effect.Success<ReturnType<typeof visits>>>
  readonly long: Array<LongVisits.LongVisit>
  readonly costs: Array<Costs>
  readonly jobs: Array<Jobs>
  readonly nightly: Array<Effect.Success<ReturnType<typeof nightly>>>
}
