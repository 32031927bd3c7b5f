/**
 * Measures the one-process program with a million people, of whom most have not come for a while.
 *
 * The part `long` has longer visits. `costs` and `jobs` count the statements and buffers of each route and of one round
 * of each job. `answers` compares the responses of two checkouts, and `upgrade` migrates the database under load.
 */
import { Effect } from "effect"
import { mkdir } from "node:fs/promises"
import { basename, resolve } from "node:path"
import { say } from "../cluster/BenchCluster.ts"
import { type Bench, type BenchOptions, partsOf, rates, whole } from "../harness/Bench.ts"
import { requirePeakMemory } from "../harness/PeakMemory.ts"
import type { Table } from "../harness/Table.ts"
import { temporaryFolder } from "../harness/TemporaryFolder.ts"
import { otherCheckout } from "../neighbours/Server.ts"
import * as Answers from "./Answers.ts"
import * as Costs from "./Costs.ts"
import * as Data from "./Data.ts"
import { dataSets } from "./DataSets.ts"
import * as Jobs from "./Jobs.ts"
import { millionReport } from "./Report.ts"
import * as Run from "./Run.ts"
import * as Upgrade from "./Upgrade.ts"

const allParts = ["load", "visits", "bare", "long", "costs", "jobs", "nightly", "answers", "upgrade"] as const
const full = { rates: [250, 500, 750, 1_000, 1_250, 1_500], warm: 20, rounds: 1 }
/** With fewer, the graph has no room for 20 follows each. */
const peopleMin = 1_000

const noRuns = (name: string): Run.Runs => ({ name, visits: [], long: [], costs: [], jobs: [], nightly: [] })

const measure = Effect.fnUntraced(function*(options: BenchOptions) {
  const other = otherCheckout(options)
  const parts = partsOf(options, allParts)
  const load = { rates: rates(options, "rates", full.rates), warmSeconds: whole(options, "warm", full.warm) }
  const rounds = Math.max(1, whole(options, "rounds", full.rounds))
  const set = dataSets[options.more.get("set") ?? "young"]
  if (set === undefined) throw new RangeError(`--set must be ${Object.keys(dataSets).join(" or ")}`)
  if (
    other === undefined && options.more.has("parts") && parts.some((part) => part === "answers" || part === "upgrade")
  ) {
    throw new RangeError("the parts answers and upgrade need --checkout")
  }
  const people = Math.max(peopleMin, Math.round(set.people * options.scale))
  yield* requirePeakMemory
  yield* Effect.promise(() => mkdir(options.out, { recursive: true }))
  const folder = resolve(options.more.get("keep") ?? (yield* temporaryFolder))
  const data = yield* Data.prepare({
    set,
    months: whole(options, "months", 0),
    people,
    seed: options.seed,
    checkout: other,
    folder
  })
  const all = [undefined, ...other === undefined ? [] : [other]].map((checkout) => ({
    plan: { ...load, checkout },
    runs: noRuns(basename(checkout ?? "this checkout"))
  }))
  if (parts.includes("load")) yield* Effect.forEach(all, ({ plan }) => data.copyFor(plan.checkout))
  const comparisons: Array<Table> = []
  if (other !== undefined && parts.includes("upgrade")) {
    comparisons.push(yield* Upgrade.measure(data, all[1]!.plan, options))
  }
  if (other !== undefined && parts.includes("answers")) comparisons.push(yield* Answers.compare(data, other, options))
  const [bare, barePlan] = [noRuns("bare server"), { ...all[0]!.plan, isBare: true }]
  for (let round = 0; round < rounds; round++) {
    // The checkouts alternate in running first, so slow changes of the machine affect both.
    for (const { plan, runs } of round % 2 === 0 ? all : all.toReversed()) {
      yield* say(`round ${round + 1}: ${runs.name}`)
      if (parts.includes("visits")) runs.visits.push(yield* Run.visits(data, plan, options))
      if (parts.includes("long")) runs.long.push(yield* Run.longVisits(data, plan, options))
      if (parts.includes("costs")) runs.costs.push(yield* Costs.measure(data, plan.checkout, options))
      if (parts.includes("jobs")) runs.jobs.push(yield* Jobs.measure(data, plan.checkout, options))
      if (parts.includes("nightly")) runs.nightly.push(yield* Run.nightly(data, plan, options))
    }
    if (parts.includes("bare")) bare.visits.push(yield* Run.visits(data, barePlan, options))
    if (parts.includes("long")) bare.long.push(yield* Run.longVisits(data, barePlan, options))
  }
  return millionReport(people, data.ageHours, [...all.map(({ runs }) => runs), bare], comparisons)
})

export const million: Bench = {
  name: "million",
  about: "one process with a million people, open loop: visits at rising rates, memory, the start, the nightly job",
  options: {
    checkout: "folder of an earlier checkout, whose server is measured too, in alternating runs",
    parts: `parts to run, separated by commas: ${allParts.join(", ")} (all; the last two only with --checkout)`,
    set: "young, or old: 100,000 people with two years of posts, profiles, blocks, groups and private posts (young)",
    months: "empty partitions to add to the young set (0)",
    rounds: `runs of each checkout (${full.rounds})`,
    rates: `requests a second; a run ends when two in a row are too high (${full.rates.join(",")})`,
    warm: `seconds of warming up at the first rate, after 5,000 quick visits (${full.warm})`,
    keep: "folder that keeps the data for two days: 8 GB, and as much for each checkout; the part load only fills it"
  },
  run: (options) => Effect.scoped(measure(options))
}
