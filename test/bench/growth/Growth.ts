/** Measures the work of the databases when the same people make the same visits on more fronts or more cells. */
import * as Seeded from "@rookery/testkit/Seeded"
import { Effect, type Scope } from "effect"
import type { Person } from "../cells/Population.ts"
import { say } from "../cluster/BenchCluster.ts"
import { type Bench, type BenchOptions, partsOf, rates, whole } from "../harness/Bench.ts"
import * as DataSets from "./DataSets.ts"
import * as Freeze from "./Freeze.ts"
import * as Layouts from "./Layouts.ts"
import * as Report from "./Report.ts"
import * as Visits from "./Visits.ts"
import * as Work from "./Work.ts"

interface Scenario extends Pick<Report.Run, "part" | "count"> {
  readonly start: Effect.Effect<Layouts.Layout, unknown, Scope.Scope>
  readonly data: DataSets.DataSet
}

/** Eight requests make a visit of 14 s. */
const pauseMillis = 2_000
const visitsPerSecond = 2
/** In the part `warm`, only this many people visit, and the warm-up has four visits for each. */
const regulars = 60
const restRetriesMax = 20
const countMax = 8

const measure = Effect.fnUntraced(function*({ count, data, part, start }: Scenario, options: BenchOptions) {
  const { seconds, seed } = options
  const idleSeconds = options.more.has("idle") ? rates(options, "idle", []) : []
  yield* say(`${part}, ${count}: starting, and loading ${data.people} people`)
  const layout = yield* start
  const people = yield* DataSets.load(layout.cells, data, seed)
  const countWork = yield* Work.counter(layout.postgresUrl, layout.cells.map(({ database }) => database))
  const random = Seeded.make(seed)
  let turn = 0
  const portOf = (person: Person): number => {
    const { frontPorts } = layout.cells.find((cell) => cell === person.cell)!
    return frontPorts[turn++ % frontPorts.length]!
  }
  // Twice the people make twice the visits.
  const rate = part === "added" ? 2 * visitsPerSecond : visitsPerSecond
  const plan: Visits.Plan = {
    people: part === "warm" ? people.slice(-regulars) : people,
    portOf,
    random,
    visits: Math.ceil(seconds * rate),
    visitsPerSecond: rate,
    pauseMillis,
    hasWrites: false
  }

  yield* say(`${part}, ${count}: visits`)
  yield* Visits.play({
    ...plan,
    pauseMillis: 0,
    ...part === "warm" && { visits: 4 * regulars, visitsPerSecond: 2 * rate }
  })
  const [, rest] = yield* countWork(Effect.sleep(1_000 * seconds)).pipe(
    Effect.filterOrFail(
      ([, counted]) => !Work.hasBacklog(counted),
      () => new Error("the databases do not come to rest")
    ),
    Effect.retry({ times: restRetriesMax })
  )
  const costOf = Effect.fnUntraced(function*(hasWrites: boolean) {
    const [samples, counted] = yield* countWork(Visits.play({ ...plan, hasWrites }))
    return {
      requests: samples.length,
      partial: samples.filter(({ isPartial }) => isPartial).length,
      work: Work.perRequest(counted, rest, samples.length),
      heaviest: counted.heaviest
    } satisfies Report.Cost
  })
  const reads = yield* costOf(false)
  const withWrites = yield* costOf(true)
  const idle = yield* Effect.forEach(
    idleSeconds,
    (period) => Effect.map(countWork(Effect.sleep(1_000 * period)), ([, counted]) => counted)
  )
  const isFrozen = part === "small" && count === Report.judgedCells
  const freeze = isFrozen ? yield* Freeze.measure(layout, people, random) : undefined
  return { part, count, rest, reads, withWrites, idle, freeze } satisfies Report.Run
}, Effect.scoped)

const scenariosOf = (options: BenchOptions): ReadonlyArray<Scenario> => {
  const counts = rates(options, "counts", [1, 2, 4, 8]).toSorted((a, b) => a - b)
  if (!counts.every((count) => Number.isInteger(count) && count <= countMax)) {
    throw new RangeError(`--counts must be whole numbers up to ${countMax}`)
  }
  const people = Math.ceil(options.scale * whole(options, "people", 4_000))
  if (people < regulars) throw new RangeError(`--people times --scale must be at least ${regulars}`)
  const small = DataSets.small(people, options.seed)
  const large = DataSets.large(people, options.seed)
  const scenarios: Record<Report.Part, ReadonlyArray<Omit<Scenario, "part">>> = {
    small: counts.map((count) => ({ count, data: small, start: Layouts.cells(count) })),
    large: counts.map((count) => ({ count, data: large, start: Layouts.cells(count) })),
    fronts: counts.filter((count) => count > 1).map((count) => ({ count, data: small, start: Layouts.fronts(count) })),
    warm: [1, Report.judgedCells].map((count) => ({ count, data: small, start: Layouts.cells(count, true) })),
    added: [{ count: 2, data: DataSets.withNewcomers(people, options.seed), start: Layouts.cells(2) }]
  }
  return partsOf(options, Report.parts).flatMap((part) => scenarios[part].map((scenario) => ({ ...scenario, part })))
}

export const growth: Bench = {
  name: "growth",
  about: "statements and buffers of a request, in all and in the busiest database, with more fronts or cells",
  options: {
    counts: "numbers of cells or fronts, separated by commas (1,2,4,8)",
    idle: "seconds of idle periods after the visits, separated by commas, for the cost of repair (none)",
    people: "people who visit (4000)",
    parts: "small, large: cells, with either data set; fronts; warm: regular visitors, and cells with Redis; " +
      "added: as many newcomers in a second cell (all)"
  },
  run: (options) => Effect.map(Effect.forEach(scenariosOf(options), (one) => measure(one, options)), Report.of)
}
