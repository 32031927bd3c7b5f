/** What the visits of the peak hour cost Postgres behind Caddy, with one process and with several fronts. */
import * as LocalCluster from "@rookery/cluster/local/LocalCluster"
import { hostOfFront } from "@rookery/cluster/programs/ServerDefaults"
import { ensureServers } from "@rookery/cluster/servers/Debian"
import * as Seeded from "@rookery/testkit/Seeded"
import { Array as Arrays, Effect } from "effect"
import { mkdir } from "node:fs/promises"
import { say } from "../cluster/BenchCluster.ts"
import * as Metrics from "../cluster/Metrics.ts"
import * as Work from "../growth/Work.ts"
import { type Bench, type BenchOptions, rates } from "../harness/Bench.ts"
import { format } from "../harness/Table.ts"
import { temporaryFolder } from "../harness/TemporaryFolder.ts"
import * as Sockets from "../live/Sockets.ts"
import { homePath } from "../load/Scripts.ts"
import * as Data from "../million/Data.ts"
import { type DataSet, dataSets } from "../million/DataSets.ts"
import * as Server from "../million/Server.ts"
import * as Statements from "../million/Statements.ts"
import * as Streams from "../peak/Streams.ts"
import * as Visitor from "../peak/Visitor.ts"
import * as WarmUp from "../peak/WarmUp.ts"
import * as Caddy from "./Caddy.ts"
import { type Cost, frontsReport } from "./Report.ts"

/** The data of `peak`, for fewer people. */
const set: DataSet = { ...dataSets["young"]!, people: 2_000, postsPerPerson: 14, historyDays: 7 }
/** The default of a machine with 4 GB, if it had 100,000 daily users. */
const cacheMegabytesPerPerson = 512 / 100_000
const streamShare = 0.1
/** Visits for each person, before the measurement and in it. */
const visitShare = { warm: 0.25, measured: 0.5 }
/** With more, one process would batch statements that it sends alone in the peak hour. */
const visitsAtOnce = 4
/** Time for the work that follows the last response. */
const settleMillis = 1_500
/** Time for which the background jobs are counted. */
const restMillis = 10_000

interface Layout {
  readonly postgresUrl: string
  readonly fronts: ReadonlyArray<{ readonly address: string; readonly metrics: Effect.Effect<Metrics.Metrics, Error> }>
}

/** One front is the one-process program. Several have a runner, and their addresses are those of the systemd units. */
const start = Effect.fnUntraced(function*(data: Data.Data, count: number, options: BenchOptions) {
  const { folder } = yield* data.copyFor(undefined, "fresh")
  const cacheMegabytes = Math.max(1, Math.round(data.people.count * cacheMegabytesPerPerson))
  const settings = { ...Server.steadySettings, CACHE_MEGABYTES_MAX: `${cacheMegabytes}` }
  if (count === 1) {
    const { metrics, port, postgresUrl } = yield* Server.start(folder, undefined, options, settings, true)
    return { postgresUrl, fronts: [{ address: `127.0.0.1:${port}`, metrics }] } satisfies Layout
  }
  Statements.configure(folder, true)
  const cluster = yield* LocalCluster.make({
    folder,
    postgresSettings: { max_connections: "500" },
    env: { ...Server.usualSettings, ...settings, LOG_LEVEL: "Warn" },
    onLine: (member, line) => console.error(`${member}: ${line}`)
  })
  yield* cluster.startRunner()
  const fronts = yield* Effect.forEach(Arrays.range(1, count).map(hostOfFront), (host) =>
    Effect.map(
      cluster.startFront({ env: { EXTRA_HOST: host } }),
      ({ opsUrl, url }) => ({ address: `${host}:${new URL(url).port}`, metrics: Metrics.read(opsUrl) })
    ), { concurrency: 2 })
  return { postgresUrl: cluster.postgresUrl, fronts } satisfies Layout
})

/** Round robin gives the requests that a person sends together to different fronts. */
const readHomeAtEach = Effect.fnUntraced(function*(port: number, people: number, fronts: number) {
  const { close, send } = Visitor.pool(port)
  yield* Effect.addFinalizer(() => Effect.sync(close))
  const random = Seeded.make(0)
  for (let person = 0; person < people; person++) {
    const visit = Visitor.visitOf({ port, person, random, send, acceptsCompression: false })
    yield* Effect.promise(() => Promise.all(Arrays.makeBy(fronts, () => visit.send(homePath))))
  }
}, Effect.scoped)

const apiRequestsIn = (metrics: Metrics.Metrics): number =>
  [...metrics].filter(([name]) => name.startsWith("rookery_http_requests_total") && name.includes("/api/"))
    .reduce((sum, [, count]) => sum + count, 0)

const costsOf = Effect.fnUntraced(function*(data: Data.Data, count: number, options: BenchOptions) {
  yield* say(`fronts: ${count}`)
  const { fronts, postgresUrl }: Layout = yield* start(data, count, options)
  const countWork = yield* Work.counter(postgresUrl, ["postgres"])
  const requestsOfEach = Effect.forEach(fronts, ({ metrics }) => Effect.map(metrics, apiRequestsIn))
  const people = data.people.count
  // Each layout gets the same visitors.
  const random = Seeded.make(options.seed)
  const draw = (share: number): Array<number> => Arrays.makeBy(Math.ceil(people * share), () => random.int(people))
  const listeners = draw(streamShare)

  const measure = Effect.fnUntraced(function*(routing: Caddy.Routing) {
    const port = yield* Caddy.start(fronts.map(({ address }) => address), routing)
    const visit = (visitors: ReadonlyArray<number>) =>
      Effect.andThen(WarmUp.visitAll(port, visitors, random.fork(), true, visitsAtOnce), Effect.sleep(settleMillis))
    yield* routing === "token" ? WarmUp.everybody(port, people, options.seed) : readHomeAtEach(port, people, count)
    yield* Sockets.open(Streams.targetOf(port, listeners))
    yield* say(`routed by ${routing}: visits`)
    yield* visit(draw(visitShare.warm))
    const [, rest] = yield* countWork(Effect.sleep(restMillis))
    const visitors = draw(visitShare.measured)
    const before = yield* requestsOfEach
    const [, busy] = yield* countWork(visit(visitors))
    const work = Work.sum(Work.perRequest(busy, rest, visitors.length))
    yield* say(`a visit: ${format(work.statements)} statements, ${format(work.buffers)} buffers`)
    return {
      fronts: count,
      routing,
      visit: work,
      backgroundPerSecond: Work.sum(rest.work).statements / rest.seconds,
      requests: (yield* requestsOfEach).map((after, i) => after - before[i]!),
      rest,
      busy
    } satisfies Cost
  }, Effect.scoped)
  // Round robin comes last, since it leaves everybody in the caches of every front.
  return yield* Effect.forEach(count === 1 ? ["token"] as const : ["token", "round robin"] as const, measure)
}, Effect.scoped)

const run = Effect.fnUntraced(function*(options: BenchOptions) {
  const counts = rates(options, "counts", [4, 8])
  if (!counts.every((count) => Number.isInteger(count) && count > 1)) {
    throw new RangeError("--counts must be whole numbers above 1")
  }
  yield* ensureServers(["caddy", "redis-server", "nats-server"], console.log)
  yield* Effect.promise(() => mkdir(options.out, { recursive: true }))
  const people = Math.max(200, Math.round(set.people * options.scale))
  const folder = yield* temporaryFolder
  const data = yield* Data.prepare({ set, months: 0, people, seed: options.seed, checkout: undefined, folder })
  return frontsReport(people, (yield* Effect.forEach([1, ...counts], (count) => costsOf(data, count, options))).flat())
})

export const fronts: Bench = {
  name: "fronts",
  about: "statements and buffers of a visit with several fronts behind Caddy, by token and by round robin",
  options: { counts: "numbers of fronts to compare with one process, separated by commas (4,8)" },
  run: (options) => Effect.scoped(run(options))
}
