/** Measures servers with thousands of stars: authors whose posts are pulled. */
import { Effect } from "effect"
import { mkdir } from "node:fs/promises"
import { resolve } from "node:path"
import { type Bench, type BenchOptions, partsOf } from "../harness/Bench.ts"
import { temporaryFolder } from "../harness/TemporaryFolder.ts"
import * as Data from "../million/Data.ts"
import { otherCheckout } from "../neighbours/Server.ts"
import * as ColdPages from "./ColdPages.ts"
import * as Homes from "./Homes.ts"
import type { Ledger, Part } from "./Ledger.ts"
import * as Population from "./Population.ts"
import * as Strangers from "./Strangers.ts"
import type { Setup } from "./Subjects.ts"

const parts: Readonly<Record<string, (setup: Setup) => Effect.Effect<Part, unknown>>> = {
  homes: Homes.measure,
  strangers: Strangers.measure,
  cold: ColdPages.inOneProcess,
  runners: ColdPages.inCluster,
  queries: ColdPages.byQuery,
  load: () => Effect.succeed({ data: [], goals: [], tables: [] })
}
const usualParts = ["homes", "strangers", "cold", "runners"]

const measure = Effect.fnUntraced(function*(options: BenchOptions) {
  const { more, scale, seed } = options
  const chosen = more.has("parts") ? partsOf(options, Object.keys(parts)) : usualParts
  const [checkout, set] = [otherCheckout(options), Population.dataSet]
  const people = Math.max(Population.peopleMin, Math.round(set.people * scale))
  yield* Effect.promise(() => mkdir(options.out, { recursive: true }))
  // A folder of its own, so that `million` can keep its data in the same place.
  const folder = resolve(more.get("keep") ?? (yield* temporaryFolder), "stars")
  const data = yield* Data.prepare({ set, months: 0, people, seed, checkout, folder })
  const setup: Setup = {
    options,
    population: Population.make(people, seed),
    folder: (yield* data.copyFor(undefined)).folder,
    other: checkout === undefined ? undefined : { checkout, folder: (yield* data.copyFor(checkout)).folder }
  }
  const results = yield* Effect.forEach(chosen, (name) => parts[name]!(setup))
  return {
    tables: results.flatMap((part) => part.tables),
    charts: [],
    goals: results.flatMap((part) => part.goals),
    data: results.flatMap((part) => part.data)
  }
})

export const stars: Bench<Ledger> = {
  name: "stars",
  about: "CPU time and statements with 10,000 and 100,000 pulled authors, for readers who follow 100 of them",
  options: {
    checkout: "folder of an earlier checkout, whose cold pages are measured too",
    parts: `parts to run, separated by commas: ${Object.keys(parts).join(", ")} (${usualParts.join(",")})`,
    posts: `posts a second in the part runners (${ColdPages.clusterLoad.postsPerSecond})`,
    keep: "folder that keeps the data for two days; the part load only fills it"
  },
  run: (options) => Effect.scoped(measure(options))
}
