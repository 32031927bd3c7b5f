/** Starts a server as on a machine with 4 GB, and warms it up. */
import { Effect, Result } from "effect"
import { join } from "node:path"
import { say } from "../cluster/BenchCluster.ts"
import type { BenchOptions } from "../harness/Bench.ts"
import * as HomeQueries from "../million/bare/HomeQueries.ts"
import type { Data } from "../million/Data.ts"
import * as Server from "../million/Server.ts"
import * as Statements from "../million/Statements.ts"
import { otherCheckout } from "../neighbours/Server.ts"
import * as Heap from "./Heap.ts"
import * as MemoryLimit from "./MemoryLimit.ts"
import * as WarmUp from "./WarmUp.ts"

export const names = ["bare", "rookery", "checkout"] as const
export type Name = (typeof names)[number]

export interface Plan {
  /** How many others a person follows on average. */
  readonly follows: number
  /** For Node and Postgres together, with the file cache. 0 for no limit. */
  readonly memoryMegabytes: number
  readonly cacheMegabytes: number
}

export const checkoutOf = (name: Name, options: BenchOptions): string | undefined =>
  name === "checkout" ? otherCheckout(options) : undefined

export const start = Effect.fnUntraced(function*(name: Name, data: Data, plan: Plan, options: BenchOptions) {
  const checkout = checkoutOf(name, options)
  const { earlierRuns, folder } = yield* data.copyFor(checkout)
  const limited = plan.memoryMegabytes === 0
    ? Result.fail("no limit was asked for")
    : yield* Effect.result(MemoryLimit.make(plan.memoryMegabytes * 2 ** 20))
  const limit = Result.getOrUndefined(limited)
  const heap = yield* Heap.make(limit?.processesFile)
  const settings = { ...heap.environment, CACHE_MEGABYTES_MAX: `${plan.cacheMegabytes}` }
  const server: Server.Server = yield* name === "bare"
    ? Server.startBare(folder, HomeQueries.bestFor(plan.follows), true, heap.environment)
    : Server.start(folder, checkout, options, settings, true)
  yield* WarmUp.setMarkers(server.postgresUrl)
  if (limit !== undefined) {
    limit.add(server.postgresPids())
    yield* limit.chargeFiles(join(folder, "postgres/data/base"))
  }

  const people = data.people.count
  let seed = options.seed + 1_000 * (earlierRuns + 1)
  const timelines = Effect.map(server.metrics, (metrics) => metrics.get("rookery_resident_timelines") ?? 0)
  let timelinesWhenWarm = Infinity
  /** Does nothing unless the server is new, or an earlier part has made it drop its timelines. */
  const warmUp = Effect.gen(function*() {
    if ((yield* timelines) >= 0.95 * timelinesWhenWarm) return
    const begun = performance.now()
    // The bare server keeps nothing for a person.
    if (name !== "bare") yield* WarmUp.everybody(server.port, people, seed += 2)
    yield* WarmUp.wholeVisits(server.port, people, seed += 2)
    timelinesWhenWarm = yield* timelines
    yield* say(`${name} is warm after ${Math.round((performance.now() - begun) / 1_000)} s`)
  })
  return {
    name,
    server,
    heap,
    people,
    timelines,
    warmUp,
    nextSeed: () => seed += 2,
    countStatements: yield* Statements.counter(server.statisticsUrl),
    memory: Result.match(limited, {
      onSuccess: () => `limited to ${plan.memoryMegabytes} MiB with Postgres and the file cache`,
      onFailure: (reason) => `NOT limited, so the whole database may be in the file cache (${reason})`
    })
  }
})

export type Subject = Effect.Success<ReturnType<typeof start>>
