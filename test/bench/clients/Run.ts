/** One run of `clients`: a new one-process server answers first reads, warm reads and posts. */
import { findFreePort } from "@rookery/cluster/local/FreePort"
import * as Seeded from "@rookery/testkit/Seeded"
import { Effect } from "effect"
import { say } from "../cluster/BenchCluster.ts"
import * as Metrics from "../cluster/Metrics.ts"
import type { BenchOptions } from "../harness/Bench.ts"
import { microsOf, processCpu } from "../harness/ProcessCpu.ts"
import { format } from "../harness/Table.ts"
import { temporaryFolder } from "../harness/TemporaryFolder.ts"
import * as ClosedLoop from "../load/ClosedLoop.ts"
import { homeOf, makeRequests, type Request } from "../load/Requests.ts"
import * as Probing from "../memory/Probing.ts"
import { launch } from "../neighbours/Server.ts"
import { memoryOf } from "../neighbours/Watch.ts"
import type { Data } from "./Data.ts"
import * as IdlePosts from "./IdlePosts.ts"

export interface RunPlan {
  /** Numbers of connections that read. */
  readonly connections: ReadonlyArray<number>
  readonly warmSeconds: number
  /** Undefined for this one. */
  readonly checkout: string | undefined
}

export interface Phase extends ClosedLoop.ClosedResult {
  readonly connections: number
  /** CPU time of a request in microseconds: `server` and `postgres`. */
  readonly micros: Readonly<Record<string, number>>
  /** Operations on Postgres for each request, by name. */
  readonly operations: Readonly<Record<string, number>>
  /** The server's resident memory at the end. */
  readonly residentBytes: number
}

export interface Run {
  readonly firstReads: Phase
  readonly reads: ReadonlyArray<Phase>
  readonly posts: Phase
  readonly idle: IdlePosts.IdlePosts
}

/** Connections of first reads, of the warm-up and of posts. */
const usualConnections = 64
/** Seconds in which the server adjusts to the connections of a phase. */
const settleSeconds = 1

const operationsAt = (opsUrl: string) =>
  Effect.map(Metrics.read(opsUrl), (metrics) =>
    new Map([...metrics].flatMap(([name, count]) => {
      const operation = /^rookery_postgres_operations_total\{operation="([^"]+)"/.exec(name)?.[1]
      return operation === undefined ? [] : [[operation, count] as const]
    })))

export const run = Effect.fnUntraced(function*(data: Data, plan: RunPlan, options: BenchOptions, seed: number) {
  const { people } = data
  const [port, opsPort, probeFolder] = [yield* findFreePort, yield* findFreePort, yield* temporaryFolder]
  const place = { postgresUrl: yield* data.copy, dataDir: yield* temporaryFolder, port }
  const server = yield* launch(place, options, {
    OPS_PORT: `${opsPort}`,
    RATE_LIMITS: "off",
    RATE_LIMIT_EXEMPT: "127.0.0.1",
    GRAPH_RUN_AT: "off",
    // To show its capacity, a server must refuse nothing.
    REQUEST_WAIT_MILLIS_MAX: "0",
    ...options.isProfiled ? Probing.environment(probeFolder) : {}
  }, plan.checkout)
  yield* Effect.addFinalizer(() => server.kill("SIGKILL"))
  const watched = [{ name: "server", pid: server.pid }, { name: "postgres", pid: data.postgresPid }]
  const operations = operationsAt(`http://127.0.0.1:${opsPort}`)

  const phase = Effect.fnUntraced(function*(name: string, loop: Omit<ClosedLoop.ClosedPlan, "port">) {
    const [operationsBefore, cpuBefore] = [yield* operations, yield* processCpu(watched)]
    const load = ClosedLoop.run({ ...loop, port })
    const file = `${name.replaceAll(" ", "-")}-${loop.connections}`
    const result = yield* options.isProfiled
      ? Probing.profiled([server.pid], probeFolder, file, options.out, load)
      : load
    const micros = microsOf(cpuBefore, yield* processCpu(watched), result.answers)
    const { latency: { p50, p99 }, perSecond } = result
    yield* say(`${name}, ${loop.connections} at once: ${format(perSecond)}/s, ${format(p50)} ms, p99 ${format(p99)} ms`)
    return {
      ...result,
      connections: loop.connections,
      micros,
      operations: Object.fromEntries(
        Array.from(
          yield* operations,
          ([one, count]) => [one, (count - (operationsBefore.get(one) ?? 0)) / result.answers]
        )
      ),
      residentBytes: yield* memoryOf(server.pid)
    } satisfies Phase
  })

  const random = Seeded.make(seed)
  const homes = people.map(({ token }) => homeOf(port, token))
  const unread = Seeded.shuffled(random, homes)
  const anyHome = (): Request => random.pick(homes)
  const anyPost = makeRequests({ port, people, mix: { home: 0, user: 0, post: 1, list: 0 }, seed }, random)
  const usual = { connections: usualConnections, warmSeconds: 0 }
  const measured = { warmSeconds: settleSeconds, seconds: options.seconds }
  const warmUp = (next: () => Request) => ClosedLoop.run({ ...usual, port, seconds: plan.warmSeconds, next })

  const firstReads = yield* phase("first reads", { ...usual, seconds: 600, next: () => unread.pop() })
  yield* warmUp(anyHome)
  const reads = yield* Effect.forEach(
    plan.connections,
    (connections) => phase("reads", { ...measured, connections, next: anyHome })
  )
  yield* warmUp(anyPost)
  const posts = yield* phase("posts", { ...usual, ...measured, next: anyPost })
  // Background jobs, such as the search index, catch up with the posts.
  yield* Metrics.until("an idle server", 120, 0, isIdle(processCpu(watched)))
  return { firstReads, reads, posts, idle: yield* IdlePosts.measure(port, data, seed) } satisfies Run
}, Effect.scoped)

/** Whether the processes use less than a fifth of a core for half a second. */
const isIdle = Effect.fnUntraced(function*(cpu: Effect.Effect<Record<string, number>>) {
  const before = yield* cpu
  const used = microsOf(before, yield* Effect.delay(cpu, 500), 1)
  return Object.values(used).reduce((sum, micros) => sum + micros) < 100_000
})
