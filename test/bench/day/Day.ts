/** What the visit of a daily user costs, beside the bare server. */
import { Effect } from "effect"
import { mkdir } from "node:fs/promises"
import { say } from "../cluster/BenchCluster.ts"
import { type Bench, type BenchOptions, partsOf, rates, whole } from "../harness/Bench.ts"
import { microsOf } from "../harness/ProcessCpu.ts"
import { temporaryFolder } from "../harness/TemporaryFolder.ts"
import * as HomeQueries from "../million/bare/HomeQueries.ts"
import * as Data from "../million/Data.ts"
import { type DataSet, dataSets } from "../million/DataSets.ts"
import * as Server from "../million/Server.ts"
import * as Statements from "../million/Statements.ts"
import { otherCheckout } from "../neighbours/Server.ts"
import { type Cost, dayReport, type Subject, subjects } from "./Report.ts"
import * as Visits from "./Visits.ts"

/** The loader lets a person follow a quarter of all. */
const peopleAtFullScale = 800
/** The default of a machine with 4 GB, if it had 100,000 daily users. */
const smallCacheMegabytesPerPerson = 512 / 100_000

const setWith = (follows: number): DataSet => ({
  ...dataSets["young"]!,
  postsPerPerson: 28,
  historyDays: 14,
  makePeople: (count) => ({
    count,
    anyActive: (random) => random.int(count),
    followCount: () => follows,
    anyFollowed: (random) => random.int(count)
  })
})

const start = Effect.fnUntraced(function*(data: Data.Data, subject: Subject, follows: number, options: BenchOptions) {
  const checkout = subject === "checkout" ? otherCheckout(options) : undefined
  const { folder } = yield* data.copyFor(checkout, "fresh")
  if (subject === "bare") return yield* Server.startBare(folder, HomeQueries.bestFor(follows), true)
  return yield* Server.start(folder, checkout, options, {
    ...Server.steadySettings,
    NODE_OPTIONS: `--import=${new URL("cacheClock.ts", import.meta.url).href}`,
    ...subject === "small" &&
      { CACHE_MEGABYTES_MAX: `${Math.max(1, Math.round(data.people.count * smallCacheMegabytesPerPerson))}` }
  }, true)
})

const costOf = Effect.fnUntraced(function*(data: Data.Data, subject: Subject, follows: number, options: BenchOptions) {
  yield* say(`${follows} follows: ${subject}`)
  const server = yield* start(data, subject, follows, options)
  const people = data.people.count
  const round = (isEarlier: boolean) => Visits.round({ port: server.port, people, seed: options.seed, isEarlier })
  const counted = yield* Statements.counter(server.statisticsUrl)
  yield* round(true)
  const before = yield* server.cpu
  const [{ homeMillis, requests }, { heaviest, total }] = yield* server.profiled(subject, counted(round(false)))
  const micros = microsOf(before, yield* server.cpu, people)
  return {
    subject,
    follows,
    requests: requests / people,
    statements: total.statements / people,
    buffers: total.buffers / people,
    serverMillis: micros["server"]! / 1_000,
    postgresMillis: micros["postgres"]! / 1_000,
    homeMillis,
    megabytes: server.megabytes(),
    heaviest
  } satisfies Cost
}, Effect.scoped)

const measure = Effect.fnUntraced(function*(options: BenchOptions) {
  const checkout = otherCheckout(options)
  const chosen = partsOf(options, subjects).filter((subject) => subject !== "checkout" || checkout !== undefined)
  const people = Math.max(80, Math.round(peopleAtFullScale * options.scale))
  yield* Effect.promise(() => mkdir(options.out, { recursive: true }))
  const costs: Array<Cost> = []
  for (const follows of rates(options, "follows", [20, 200])) {
    const folder = yield* temporaryFolder
    const data = yield* Data.prepare({ set: setWith(follows), months: 0, people, seed: options.seed, checkout, folder })
    for (let round = 0; round < whole(options, "rounds", 1); round++) {
      for (const subject of round % 2 === 0 ? chosen : chosen.toReversed()) {
        costs.push(yield* costOf(data, subject, follows, options))
      }
    }
  }
  return dayReport(people, costs)
})

export const day: Bench = {
  name: "day",
  about: "one process with people who come eight times a day: statements, buffers and CPU time of a visit",
  options: {
    checkout: "folder of an earlier checkout, whose server is measured too",
    parts: `servers to measure, separated by commas: ${subjects.join(", ")}; small has too little cache (all)`,
    follows: "followees of each person, separated by commas; at most 200 times the scale (20,200)",
    rounds: "runs of each server, in alternating order (1)"
  },
  run: (options) => Effect.scoped(measure(options))
}
