/** The peak hour of 100,000 daily users, at real size and on the real clock, beside the bare server. */
import { Effect } from "effect"
import { mkdir } from "node:fs/promises"
import { join, resolve } from "node:path"
import { say } from "../cluster/BenchCluster.ts"
import { type Bench, type BenchOptions, partsOf, rates, whole } from "../harness/Bench.ts"
import { requireOpenFiles } from "../harness/OpenFiles.ts"
import { requirePeakMemory } from "../harness/PeakMemory.ts"
import { temporaryFolder } from "../harness/TemporaryFolder.ts"
import * as Data from "../million/Data.ts"
import { type DataSet, dataSets } from "../million/DataSets.ts"
import { usualFollows } from "../million/People.ts"
import { otherCheckout } from "../neighbours/Server.ts"
import * as Kinds from "./Kinds.ts"
import * as Measurement from "./Measurement.ts"
import * as Rates from "./Rates.ts"
import { isSustained, type PeakData, peakReport } from "./Report.ts"
import * as Streams from "./Streams.ts"
import * as Subject from "./Subject.ts"

const set: DataSet = { ...dataSets["young"]!, people: 100_000, postsPerPerson: 14, historyDays: 7 }
const allParts = ["load", "plain", "kinds", "clients", "reconnect", "rates"] as const
const full = {
  /** Three times the mean of a day. */
  rate: 230,
  rates: [480, 700, 950, 1_200, 1_500, 1_900, 2_400],
  minutes: 20,
  warm: 15,
  streams: 10_000,
  memory: 4_096,
  /** The default with that memory. */
  cache: 512
}
/** The load that capacity.md extrapolates from. */
export const fullSize = { people: set.people, rate: full.rate, streams: full.streams }
/** With fewer, the graph has no room for 20 follows each. */
const peopleMin = 1_000
/** Room for the connections and streams of the visits. */
const visitSockets = 2_000

const choiceOf = <Name extends string>(
  { more }: BenchOptions,
  option: string,
  all: ReadonlyArray<Name>,
  usual: string
) => {
  const chosen = (more.get(option) ?? usual).split(",")
  if (chosen.every((one) => all.some((name) => name === one))) return all.filter((name) => chosen.includes(name))
  throw new RangeError(`--${option} accepts ${all.join(", ")}`)
}

const planOf = (options: BenchOptions) => {
  const isOn = (option: string, usual: string): boolean => choiceOf(options, option, ["yes", "no"], usual)[0] === "yes"
  const checkout = otherCheckout(options)
  const servers = choiceOf(options, "servers", Subject.names, checkout ? "bare,rookery,checkout" : "bare,rookery")
  if (checkout === undefined && servers.includes("checkout")) throw new RangeError("that server needs --checkout")
  const hasSnapshot = isOn("snapshot", "no")
  return {
    checkout,
    servers,
    hasSnapshot,
    parts: partsOf(options, allParts),
    kinds: choiceOf(options, "kinds", Kinds.names, Kinds.names.join()),
    people: Math.max(peopleMin, Math.round(set.people * options.scale)),
    follows: whole(options, "follows", usualFollows),
    rate: rates(options, "rate", [full.rate])[0]!,
    rates: rates(options, "rates", full.rates),
    seconds: rates(options, "minutes", [full.minutes])[0]! * 60,
    streams: whole(options, "streams", Math.round(full.streams * options.scale)),
    warmSeconds: whole(options, "warm", full.warm),
    forcesCollection: isOn("force", "yes"),
    // Writing a snapshot takes several times the heap's size.
    memoryMegabytes: whole(options, "memory", hasSnapshot ? 0 : full.memory),
    cacheMegabytes: whole(options, "cache", Math.ceil(full.cache * options.scale))
  }
}

type Plan = ReturnType<typeof planOf>

/** All parts share one warm server. */
const measureServer = Effect.fnUntraced(
  function*(subject: Subject.Subject, plan: Plan, options: BenchOptions, results: PeakData) {
    const has = (part: Plan["parts"][number]): boolean => plan.parts.includes(part)
    const measure = Effect.fnUntraced(
      function*(own: Pick<Measurement.Plan, "part"> & Partial<Measurement.Plan>, event?: Effect.Effect<unknown>) {
        yield* subject.warmUp
        const measurement = yield* Measurement.run(subject, { ...plan, ...own }, event)
        results.measurements.push(measurement)
        return measurement
      }
    )
    const withIdleStreams = Effect.gen(function*() {
      const streams = yield* Streams.open(subject.server.port, plan.people, plan.streams)
      const record = Effect.fnUntraced(function*(part: "clients" | "reconnect", state: Effect.Effect<Streams.State>) {
        const begun = performance.now()
        const found = yield* state
        const seconds = (performance.now() - begun) / 1_000
        results.streams.push({ server: subject.name, part, wanted: plan.streams, ...found, seconds })
      })
      if (has("clients")) yield* Effect.andThen(measure({ part: "clients" }), record("clients", streams.state))
      if (has("reconnect")) {
        const own = { part: "reconnect", seconds: options.seconds, forcesCollection: false } as const
        yield* measure(own, record("reconnect", streams.reconnect))
      }
    })

    yield* subject.warmUp
    if (has("plain")) yield* measure({ part: "plain", seconds: plan.seconds / 2 })
    if (has("kinds")) results.kinds.push(...yield* Kinds.measure(subject, { ...plan, seconds: options.seconds }))
    if (subject.name !== "bare" && (has("clients") || has("reconnect"))) yield* Effect.scoped(withIdleStreams)
    // The rates come last, since they end in overload, which would raise the highest memory of a later part.
    yield* Rates.climb(has("rates") ? plan.rates : [], (rate) => {
      // Collections follow the number of requests, so each rate gets as many.
      const seconds = plan.seconds / 4 * plan.rate / rate
      return Effect.map(measure({ part: "rates", rate, seconds }), isSustained)
    })
    if (subject.name === "bare" || !plan.hasSnapshot) return
    const file = resolve(join(options.out, `peak-${subject.name}.heapsnapshot`))
    yield* subject.warmUp
    yield* say(`writing ${file}`)
    yield* subject.heap.snapshot(file)
  }
)

const run = Effect.fnUntraced(function*(options: BenchOptions) {
  const plan = planOf(options)
  const { checkout, follows, people } = plan
  yield* requirePeakMemory
  yield* requireOpenFiles(plan.streams + visitSockets)
  yield* Effect.promise(() => mkdir(options.out, { recursive: true }))
  const folder = resolve(options.more.get("keep") ?? (yield* temporaryFolder))
  const data = yield* Data.prepare({
    set: { ...set, follows },
    months: 0,
    people,
    seed: options.seed,
    checkout,
    folder
  })
  const isFullSize = people >= set.people && plan.rate >= full.rate && plan.streams >= full.streams &&
    follows === usualFollows &&
    plan.cacheMegabytes === full.cache && plan.memoryMegabytes === full.memory
  const results: PeakData = { people, isFullSize, measurements: [], kinds: [], streams: [] }
  for (const name of plan.servers) {
    const hasWork = name === "bare"
      ? plan.parts.some((part) => part === "plain" || part === "kinds" || part === "rates")
      : plan.parts.some((part) => part !== "load") || plan.hasSnapshot
    if (!hasWork) continue
    const subject = Subject.start(name, data, plan, options)
    yield* Effect.scoped(Effect.flatMap(subject, (started) => measureServer(started, plan, options, results)))
  }
  if (plan.parts.includes("kinds")) {
    results.emptyMillis = yield* Kinds.measureEmpty({ ...plan, seconds: options.seconds })
  }
  return peakReport(results)
})

export const peak: Bench = {
  name: "peak",
  about: "one process with 100,000 daily users in their peak hour, open loop, on the real clock and within 4 GB",
  options: {
    checkout: "folder of an earlier checkout, whose server is measured too; new data gets its schema",
    servers: `servers to measure, separated by commas: ${Subject.names.join(", ")} (all)`,
    parts: `${allParts.join(", ")}; clients and reconnect have real clients; kinds and reconnect use --seconds (all)`,
    kinds: `requests that the part kinds measures, each alone: ${Kinds.names.join(", ")} (all)`,
    minutes: `length of clients; plain takes half, and each rate has the requests of a quarter (${full.minutes})`,
    force: "yes: a part without a major collection in two thirds of its time gets a forced one (yes)",
    follows: `how many others a person follows on average (${usualFollows})`,
    rate: `requests a second at the peak (${full.rate})`,
    rates: `rising rates, which end when two in a row are too high (${full.rates.join(",")})`,
    warm: `seconds of traffic before each measurement (${full.warm})`,
    streams: `idle streams beside real clients (${full.streams} × scale)`,
    memory:
      `MiB for Node, Postgres and the file cache, if a control group can be made; 0 for no limit (${full.memory})`,
    cache: `CACHE_MEGABYTES_MAX (${full.cache} × scale)`,
    snapshot: "yes: writes a heap snapshot after the last part, and does not limit memory (no)",
    keep: "folder that keeps the data for two days: 3 GB, and as much for each checkout; the part load only fills it"
  },
  run: (options) => Effect.scoped(run(options))
}
