/**
 * Measures what people notice when three times as many requests come as the server can answer. Also measures the CPU
 * time of a refusal, which decides how large a surge one front withstands.
 */
import * as OverloadLevel from "@rookery/cluster/jobs/OverloadLevel"
import * as Client from "@rookery/store/db/Client"
import { Effect, Redacted } from "effect"
import { say } from "../cluster/BenchCluster.ts"
import { type BenchOptions, whole } from "../harness/Bench.ts"
import { requireOpenFiles } from "../harness/OpenFiles.ts"
import { microsOf, processCpu } from "../harness/ProcessCpu.ts"
import * as Server from "../neighbours/Server.ts"
import * as TestData from "../neighbours/TestData.ts"
import { memoryOf } from "../neighbours/Watch.ts"
import { runPlan } from "./Generator.ts"
import type { Kind, Phase, SurgeResult } from "./Plan.ts"
import { surgeReport } from "./Report.ts"

export const defaults = { surge: 60, connections: 1_500, times: 3 }
/** Few connections, so that the server is busy and nobody waits long. */
const peakConnections = 64
/** More than any server answers. */
const peakRate = 10_000
const peakSeconds = 10
/** Share of the peak at quiet times. */
const quietShare = 0.5
const quietSeconds = 20
/** Rates at which the CPU time of answers and of refusals is measured. */
const [costRate, refusalRate] = [500, 4_000]
/** Time until a server has seen a level that was set by hand, in milliseconds. */
const levelMillis = 3_000

export interface Surge {
  /** Answers per second with a full server, before the surge. */
  readonly peak: { readonly all: number; readonly core: number }
  readonly phases: ReadonlyArray<Phase>
  readonly result: SurgeResult
  /** Resident memory of the server in each second, in bytes. */
  readonly memory: ReadonlyArray<number>
}

export interface Refusal {
  /** CPU time of the server in microseconds: of an answer in the usual mix, and of a refusal. */
  readonly answer: number
  readonly refusal: number
}

/** With late answers: to find the capacity, requests queue in the generator on purpose. */
const answeredOf = ({ core, extra, normal }: SurgeResult["phases"][number]): number =>
  core.good + normal.good + extra.good

/** Records the memory of the server each second while `effect` runs. */
const withMemory = <A, E, R>(pid: number, effect: Effect.Effect<A, E, R>) => {
  const memory: Array<number> = []
  const look = Effect.andThen(Effect.map(memoryOf(pid), (bytes) => void memory.push(bytes)), Effect.sleep(1_000))
  return Effect.map(Effect.raceFirst(effect, Effect.forever(look)), (result) => ({ result, memory }))
}

/** Starts the server, finds out how much it answers, and runs the surge. */
const measureSurge = Effect.fnUntraced(
  function*(options: BenchOptions, testData: TestData.TestData, checkout?: string) {
    const server = yield* Server.start(testData, options, checkout)
    const plan = { port: server.port, people: testData.people, seed: options.seed }
    const full = { rate: peakRate, seconds: peakSeconds }
    const busy = yield* runPlan({
      ...plan,
      connections: peakConnections,
      phases: [{ ...full, name: "warm-up" }, { ...full, name: "peak" }]
    })
    const all = answeredOf(busy.phases[1]!) / peakSeconds
    const peak = { all, core: busy.phases[1]!.core.good / peakSeconds }
    yield* say(`a full server answers ${Math.round(all)} requests/s`)
    const phases: ReadonlyArray<Phase> = [
      { name: "before", rate: all * quietShare, seconds: quietSeconds },
      {
        name: "surge",
        rate: all * whole(options, "times", defaults.times),
        seconds: whole(options, "surge", defaults.surge)
      },
      { name: "after", rate: all * quietShare, seconds: quietSeconds }
    ]
    const connections = whole(options, "connections", defaults.connections)
    const { memory, result } = yield* withMemory(
      server.pid,
      runPlan({ ...plan, connections, phases, seed: options.seed + 1 })
    )
    return { peak, phases, result, memory } satisfies Surge
  }
)

/** Measures the CPU time of answers and of refusals on a new server. */
const measureRefusal = Effect.fnUntraced(function*(options: BenchOptions, testData: TestData.TestData) {
  const server = yield* Server.start(testData, options)
  const cost = (rate: number, only?: Kind) =>
    Effect.gen(function*() {
      const plan = { port: server.port, people: testData.people, connections: peakConnections, seed: options.seed }
      const phases = [{ name: "cost", rate, seconds: options.seconds }]
      const watched = [{ name: "server", pid: server.pid }]
      const before = yield* processCpu(watched)
      const { phases: [tallies] } = yield* runPlan({ ...plan, phases, ...(only === undefined ? {} : { only }) })
      const count = only === undefined ? answeredOf(tallies!) : tallies![only].refused
      return microsOf(before, yield* processCpu(watched), count)["server"]!
    })
  yield* cost(costRate)
  const answer = yield* cost(costRate)
  const level = OverloadLevel.write("core").pipe(
    Effect.provide(
      Client.operatorLayer({ url: Redacted.make(testData.postgres.url), applicationName: "rookery bench" })
    )
  )
  yield* level
  yield* Effect.sleep(levelMillis)
  yield* cost(refusalRate, "extra")
  return { answer, refusal: yield* cost(refusalRate, "extra") } satisfies Refusal
})

export const measure = Effect.fnUntraced(function*(options: BenchOptions) {
  yield* requireOpenFiles(2 * whole(options, "connections", defaults.connections))
  yield* say("preparing the database")
  const other = Server.otherCheckout(options)
  const testData = yield* TestData.prepare(options, other)
  const found = yield* Effect.scoped(measureSurge(options, testData, other))
  if (other !== undefined) return surgeReport(found)
  yield* say("measuring refusals")
  return surgeReport(found, yield* Effect.scoped(measureRefusal(options, testData)))
})
