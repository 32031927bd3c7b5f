/** Measures one kind of load on a server: its rate, and what a request costs the server and Postgres. */
import { Effect } from "effect"
import { say } from "../cluster/BenchCluster.ts"
import * as Metrics from "../cluster/Metrics.ts"
import type { BenchOptions } from "../harness/Bench.ts"
import { microsOf, processCpu } from "../harness/ProcessCpu.ts"
import { format } from "../harness/Table.ts"
import * as ClosedLoop from "../load/ClosedLoop.ts"
import type { Request } from "../load/Requests.ts"
import * as Probing from "../memory/Probing.ts"
import { memoryOf } from "../neighbours/Watch.ts"
import type { Data } from "./Data.ts"

export interface Phase extends ClosedLoop.ClosedResult {
  readonly name: string
  readonly connections: number
  /** CPU time of a request in microseconds: `server` and `postgres`. */
  readonly micros: Readonly<Record<string, number>>
  /** Operations on Postgres for each request, by name. */
  readonly operations: Readonly<Record<string, number>>
  /** The server's resident memory at the end. */
  readonly residentBytes: number
  /** Bytes of WAL for each request. Only for writes. */
  readonly logBytes?: number
}

/** What a server without requests uses. */
export interface IdleCost {
  /** `server` and `postgres`. */
  readonly cores: Readonly<Record<string, number>>
  readonly transactionsPerSecond: number
}

export interface Target {
  readonly port: number
  readonly pid: number
  /** Only Rookery has metrics and writes profiles. */
  readonly rookery?: { readonly opsPort: number; readonly probeFolder: string }
}

/** Connections of first reads, of the warm-up and of writes. */
export const usualConnections = 64
/** Seconds in which the server adjusts to the connections of a phase. */
const settleSeconds = 1
/** The first is longer than Postgres' delay in reporting transactions. */
const idleSeconds = { before: 11, measured: 20 }

export const operationsAt = (opsPort: number) =>
  Effect.map(Metrics.read(`http://127.0.0.1:${opsPort}`), (metrics) =>
    new Map([...metrics].flatMap(([name, count]) => {
      const operation = /^rookery_postgres_operations_total\{operation="([^"]+)"/.exec(name)?.[1]
      return operation === undefined ? [] : [[operation, count] as const]
    })))

export const phasesOf = ({ pid, port, rookery }: Target, data: Data, options: BenchOptions, warmSeconds: number) => {
  const cpu = processCpu([{ name: "server", pid }, { name: "postgres", pid: data.postgresPid }])
  const operations = rookery === undefined ? Effect.succeed(new Map<string, number>()) : operationsAt(rookery.opsPort)

  /** Whether the processes use less than a fifth of a core for half a second. */
  const isIdle = Effect.gen(function*() {
    const used = microsOf(yield* cpu, yield* Effect.delay(cpu, 500), 1)
    return Object.values(used).reduce((sum, micros) => sum + micros) < 100_000
  })
  /** Waits until deliveries and background jobs, such as the search index, have caught up. */
  const untilIdle = Metrics.until("an idle server", 120, 0, isIdle)

  const ofLoad = Effect.fnUntraced(
    function*(name: string, connections: number, load: Effect.Effect<ClosedLoop.ClosedResult, unknown>) {
      const [operationsBefore, cpuBefore] = [yield* operations, yield* cpu]
      const file = `${name.replaceAll(" ", "-")}-${connections}`
      const result = yield* options.isProfiled && rookery !== undefined
        ? Probing.profiled([pid], rookery.probeFolder, file, options.out, load)
        : load
      const micros = microsOf(cpuBefore, yield* cpu, result.answers)
      const [rate, p50, p99] = [result.perSecond, result.latency.p50, result.latency.p99].map(format)
      yield* say(`${name}, ${connections} at once: ${rate}/s, ${p50} ms, p99 ${p99} ms`)
      const perRequest = Array.from(
        yield* operations,
        ([one, count]) => [one, (count - (operationsBefore.get(one) ?? 0)) / result.answers] as const
      )
      const phase: Phase = {
        ...result,
        name,
        connections,
        micros,
        operations: Object.fromEntries(perRequest),
        residentBytes: yield* memoryOf(pid)
      }
      return phase
    }
  )
  const measure = (
    name: string,
    loop: Omit<ClosedLoop.ClosedPlan, "port">,
    afterwards: Effect.Effect<unknown, unknown>
  ) => ofLoad(name, loop.connections, Effect.tap(ClosedLoop.run({ ...loop, port }), afterwards))

  const timed = { warmSeconds: settleSeconds, seconds: options.seconds }
  const warmUp = (next: () => Request) =>
    ClosedLoop.run({ port, connections: usualConnections, warmSeconds: 0, seconds: warmSeconds, next })

  return {
    warmUp,
    untilIdle,
    ofLoad,

    /** Sends each request once. */
    once: (name: string, requests: Array<Request>) =>
      measure(
        name,
        { connections: usualConnections, warmSeconds: 0, seconds: 600, next: () => requests.pop() },
        Effect.void
      ),

    reads: (connections: number, next: () => Request) => measure("reads", { ...timed, connections, next }, Effect.void),

    /** CPU time and log include the work that follows the answers. */
    writes: Effect.fnUntraced(function*(name: string, next: () => Request) {
      yield* Effect.andThen(warmUp(next), untilIdle)
      const position = yield* data.statistics.logPosition
      const phase = yield* measure(name, { ...timed, connections: usualConnections, next }, untilIdle)
      return { ...phase, logBytes: (yield* data.statistics.logBytesSince(position)) / phase.answers }
    }),

    idleCost: Effect.gen(function*() {
      yield* Effect.sleep(idleSeconds.before * 1_000)
      const [transactions, before] = [yield* data.statistics.transactions, yield* cpu]
      yield* Effect.sleep(idleSeconds.measured * 1_000)
      const cores = microsOf(before, yield* cpu, idleSeconds.measured * 1e6)
      const committed = (yield* data.statistics.transactions) - transactions
      return { cores, transactionsPerSecond: committed / idleSeconds.measured } satisfies IdleCost
    })
  }
}
