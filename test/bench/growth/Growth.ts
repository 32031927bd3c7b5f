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
import * as Warm from "./Warm.ts"
import * as WarmReport from "./WarmReport.ts"
import * as Work from "./Work.ts"

export interface Data {
  readonly cold: ReadonlyArray<Report.Run>
  readonly warm: ReadonlyArray<Warm.Run>
}

interface Scenario extends Pick<Report.Run, "part" | "count"> {
  readonly start: Effect.Effect<Layouts.Layout, unknown, Scope.Scope>
  readonly data: DataSets.DataSet
}

/** Eight requests make a visit of 14 s. */
const pauseMillis = 2_000
const visitsPerSecond = 2
/** A smaller data set cannot give everybody enough followees. */
const peopleMin = 60
const warmVisitsPerSecond = 9
const restRetriesMax = 20
const countMax = 8

const measure = Effect.fnUntraced(function*({ count, data, part, start }: Scenario, options: BenchOptions) {
  const { seconds, seed } = options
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
    people,
    portOf,
    random,
    visits: Math.ceil(seconds * rate),
    visitsPerSecond: rate,
    pauseMillis,
    hasWrites: false
  }

  yield* say(`${part}, ${count}: visits`)
  yield* Visits.play({ ...plan, pauseMillis: 0 })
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
  const isFrozen = part === "small" && count === Report.judgedCells
  const freeze = isFrozen ? yield* Freeze.measure(layout, people, random) : undefined
  return { part, count, rest, reads, withWrites, freeze } satisfies Report.Run
}, Effect.scoped)

const run = Effect.fnUntraced(function*(options: BenchOptions) {
  const { scale, seconds, seed } = options
  const parts = partsOf(options, [...Report.parts, "warm"])
  const counts = rates(options, "counts", [1, 2, 4, 8]).toSorted((a, b) => a - b)
  if (!counts.every((count) => Number.isInteger(count) && count <= countMax)) {
    throw new RangeError(`--counts must be whole numbers up to ${countMax}`)
  }
  const people = Math.ceil(scale * whole(options, "people", 4_000))
  if (people < peopleMin) throw new RangeError(`--people times --scale must be at least ${peopleMin}`)
  const small = DataSets.small(people, seed)
  const large = DataSets.large(people, seed)
  const scenarios: Record<Report.Part, ReadonlyArray<Omit<Scenario, "part">>> = {
    small: counts.map((count) => ({ count, data: small, start: Layouts.cells(count) })),
    large: counts.map((count) => ({ count, data: large, start: Layouts.cells(count) })),
    fronts: counts.filter((count) => count > 1).map((count) => ({ count, data: small, start: Layouts.fronts(count) })),
    added: [{ count: 2, data: DataSets.withNewcomers(people, seed), start: Layouts.cells(2) }]
  }
  const chosen = parts.flatMap((part) => part === "warm" ? [] : scenarios[part].map((one) => ({ ...one, part })))
  const cold = Report.of(yield* Effect.forEach(chosen, (one) => measure(one, options)))
  const plan = { people, seconds, seed, visitsPerSecond: whole(options, "visits", warmVisitsPerSecond) }
  const warm = yield* Effect.forEach(parts.includes("warm") ? counts : [], (count) => Warm.measure(count, plan))
  return {
    tables: [...cold.tables, ...WarmReport.tables(warm)],
    charts: cold.charts,
    goals: [...cold.goals, ...WarmReport.goals(warm)],
    data: { cold: cold.data, warm } satisfies Data
  }
})

export const growth: Bench = {
  name: "growth",
  about: "the work of a request, a post and an idle second, with more fronts or cells",
  options: {
    counts: "numbers of cells or fronts, separated by commas (1,2,4,8)",
    people: "people who visit (4000)",
    visits: `visits per second in the part warm (${warmVisitsPerSecond})`,
    parts: "small, large: cells with cold caches, with either data set; fronts; added: as many newcomers in a second " +
      "cell; warm: all work of cells with warm caches (all)"
  },
  run
}
