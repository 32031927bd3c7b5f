/** Ten times the usual load, on an ordinary day and when the whole crowd is in one thread. */
import { ordinaryPosts } from "@rookery/testkit/hot/Names"
import { Array as Arrays, Effect } from "effect"
import { say } from "../cluster/BenchCluster.ts"
import * as Metrics from "../cluster/Metrics.ts"
import type { BenchOptions, Goal, Report } from "../harness/Bench.ts"
import { requireOpenFiles } from "../harness/OpenFiles.ts"
import { format } from "../harness/Table.ts"
import * as HttpConnection from "../load/HttpConnection.ts"
import { startPlan } from "./Generator.ts"
import { type Day, goodMillisMax, goodOf, inTime, type Phase } from "./Plan.ts"
import { sent, share } from "./Report.ts"
import * as Requests from "./Requests.ts"
import { type HotSite, secondsOf } from "./Site.ts"

const times = 10
const baseClients = 12
/** About as many as a front lets in, so that requests wait there and not in the generator. */
const connections = 4_000
/** The signals for scaling look back for 30 s. */
const seconds = { base: 10, before: 10, surge: 30, after: 35 }
/** The index of that phase. */
export const surging = 1
const goodputShareMin = 0.7
const signals = ["rookery_fronts_needed", "rookery_runners_needed"]
const sampleSeconds = 5

/** Answers per second to a few clients in a closed loop. */
const baseRate = (site: HotSite, day: Day, seed: number, duration: number) =>
  Effect.suspend(() => {
    const next = Requests.make({ port: site.port, people: site.people, day, seed })
    const clients = Arrays.makeBy(baseClients, () => HttpConnection.open(site.port))
    let good = 0
    const send = (client: HttpConnection.HttpConnection): void =>
      client.send(next().bytes, (answer) => {
        if (answer?.status === 200) good++
        send(client)
      })
    clients.forEach(send)
    return Effect.sleep(1_000 * duration).pipe(
      Effect.ensuring(Effect.sync(() => clients.forEach((client) => client.close()))),
      Effect.map(() => good / duration)
    )
  })

const live = Effect.fnUntraced(
  function*(site: HotSite, name: string, day: Day, phases: ReadonlyArray<Phase>, seed: number) {
    yield* say(name)
    const needed: Array<ReadonlyArray<number>> = []
    const finished = yield* startPlan({ port: site.port, people: site.people, day, phases, connections, seed })
    const began = performance.now()
    const sample = Effect.map(Metrics.read(site.opsUrl), (metrics) => {
      needed.push([Math.round((performance.now() - began) / 1_000), ...signals.map((one) => metrics.get(one) ?? NaN)])
    }).pipe(Effect.catch((error) => say(`no metrics: ${error.message}`)))
    const result = yield* Effect.raceFirst(
      finished,
      Effect.forever(Effect.andThen(sample, Effect.sleep(1_000 * sampleSeconds)))
    )
    return { name, phases, result, needed }
  }
)

export type Lived = Effect.Success<ReturnType<typeof live>>
export type Days = Readonly<Record<"ordinary" | "hot", Lived>>

const goalsOf = (ordinary: Lived, hot: Lived): ReadonlyArray<Goal> => {
  const [usual, during] = [ordinary.result.phases[surging]!, hot.result.phases[surging]!]
  const ratio = goodOf(during) / goodOf(usual)
  const { good, latency: { p99 } } = during.home
  return [{
    what: "goodput at ten times the load: the hot day, compared with the ordinary day",
    goal: `≥ ${goodputShareMin}`,
    measured: format(ratio),
    isMet: goodOf(usual) > 0 && ratio >= goodputShareMin
  }, {
    what: "p99 of answered Homes then",
    goal: `< ${goodMillisMax} ms`,
    measured: `${format(p99)} ms`,
    isMet: good > 0 && p99 < goodMillisMax
  }]
}

const rowsOf = ({ name, phases, result }: Lived) =>
  phases.map((phase, i) => {
    const all = result.phases[i]!
    const shares = [all.home, all.normal, all.extra].map((tally) => share(tally, inTime(tally)))
    const failed = all.core.failed + all.normal.failed + all.extra.failed
    const rate = (sent(all.core) + sent(all.normal) + sent(all.extra)) / phase.seconds
    const { p50, p99 } = all.home.latency
    return [name, phase.name, rate, goodOf(all) / phase.seconds, ...shares, failed, p50, p99]
  })

const reportOf = (ordinary: Lived, hot: Lived): Report<Days> => ({
  tables: [
    {
      title: "Goodput, the shares of requests that were answered within 2 s, and ms of answered Homes",
      columns: ["day", "phase", "sent/s", "goodput", "Home", "normal", "extra", "failed", "Home's p50", "p99"],
      rows: [ordinary, hot].flatMap(rowsOf)
    },
    ...[ordinary, hot].map(({ name, needed, phases }) => ({
      title: `Signals for scaling on the ${name}: ${phases.map((one) => `${one.seconds} s ${one.name}`).join(", ")}`,
      columns: ["second", ...signals],
      rows: needed
    }))
  ],
  charts: [],
  goals: goalsOf(ordinary, hot),
  data: { ordinary, hot }
})

export const measure = Effect.fnUntraced(function*(site: HotSite, options: BenchOptions) {
  yield* requireOpenFiles(2 * connections)
  yield* site.start
  const { seed } = options
  const ordinary: Day = { posts: Arrays.makeBy(ordinaryPosts, site.names.posts.ordinary.at) }
  const base = (n: number) => baseRate(site, ordinary, seed + n, secondsOf(options, seconds.base))
  const rate = yield* Effect.andThen(base(0), base(1))
  if (rate === 0) return yield* Effect.fail(new Error("the server answers nothing"))
  const phases = (["before", "surge", "after"] as const).map((name) => (
    { name, rate: name === "surge" ? times * rate : rate, seconds: secondsOf(options, seconds[name]) }
  ))
  return reportOf(
    yield* live(site, "ordinary day", ordinary, phases, seed + 2),
    yield* live(site, "hot day", { posts: [site.names.viral] }, phases, seed + 4)
  )
}, Effect.scoped)
