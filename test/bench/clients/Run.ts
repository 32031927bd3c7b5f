/** One run of `clients`: a new one-process server answers first reads, warm reads and writes, and then rests. */
import { findFreePort } from "@rookery/cluster/local/FreePort"
import * as Seeded from "@rookery/testkit/Seeded"
import { Effect } from "effect"
import * as BareFeed from "../baselines/BareFeed.ts"
import type { BenchOptions } from "../harness/Bench.ts"
import { temporaryFolder } from "../harness/TemporaryFolder.ts"
import { homeOf, type Request } from "../load/Requests.ts"
import * as Probing from "../memory/Probing.ts"
import { launch } from "../neighbours/Server.ts"
import type { Data } from "./Data.ts"
import * as IdlePosts from "./IdlePosts.ts"
import * as LoneWrites from "./LoneWrites.ts"
import { type IdleCost, type Phase, phasesOf } from "./Phases.ts"
import { writesOf } from "./Writes.ts"

/** First reads always run, since they load the timelines that posts are delivered to. */
export const parts = ["reads", ...LoneWrites.parts, "posts", "likes", "quotes", "idle", "bare"] as const

export interface RunPlan {
  readonly parts: ReadonlyArray<(typeof parts)[number]>
  /** Numbers of connections that read. */
  readonly connections: ReadonlyArray<number>
  readonly warmSeconds: number
  /** How long each kind of lone write is measured. */
  readonly loneSeconds: number
  /** Undefined for this one. */
  readonly checkout: string | undefined
}

export interface Run {
  readonly phases: ReadonlyArray<Phase>
  readonly idle?: IdlePosts.IdlePosts & IdleCost
}

/** Starts a server on a copy of the data. It runs until the scope closes. */
export const serve = Effect.fnUntraced(function*(
  data: Data,
  postgresUrl: string,
  plan: Pick<RunPlan, "checkout" | "warmSeconds">,
  options: BenchOptions,
  env: Readonly<Record<string, string>> = {}
) {
  const [port, opsPort, probeFolder] = [yield* findFreePort, yield* findFreePort, yield* temporaryFolder]
  const place = { postgresUrl, dataDir: yield* temporaryFolder, port }
  const server = yield* launch(place, options, {
    OPS_PORT: `${opsPort}`,
    RATE_LIMITS: "off",
    RATE_LIMIT_EXEMPT: "127.0.0.1",
    GRAPH_RUN_AT: "off",
    // To show its capacity, a server must refuse nothing.
    REQUEST_WAIT_MILLIS_MAX: "0",
    ...env,
    ...options.isProfiled ? Probing.environment(probeFolder) : {}
  }, plan.checkout)
  yield* Effect.addFinalizer(() => server.kill("SIGKILL"))
  const measure = phasesOf(
    { port, pid: server.pid, rookery: { opsPort, probeFolder } },
    data,
    options,
    plan.warmSeconds
  )
  return { measure, port }
})

export const run = Effect.fnUntraced(function*(data: Data, plan: RunPlan, options: BenchOptions, seed: number) {
  const { people } = data
  const { measure, port } = yield* serve(data, yield* data.copyFor(plan.checkout), plan, options)
  const random = Seeded.make(seed)
  const homes = people.map(({ token }) => homeOf(port, token))
  const anyHome = (): Request => random.pick(homes)
  const { like, post, quote } = writesOf(port, people, random)

  const phases = [yield* measure.once("first reads", Seeded.shuffled(random, homes))]
  if (plan.parts.includes("reads")) {
    yield* measure.warmUp(anyHome)
    for (const connections of plan.connections) phases.push(yield* measure.reads(connections, anyHome))
  }
  phases.push(...yield* LoneWrites.measure(measure, data, { port, parts: plan.parts, seconds: plan.loneSeconds, seed }))
  if (plan.parts.includes("posts")) phases.push(yield* measure.writes("posts", post))
  else if (plan.parts.includes("likes") || plan.parts.includes("quotes")) yield* measure.warmUp(post)
  if (plan.parts.includes("likes")) phases.push(yield* measure.writes("likes", like))
  if (plan.parts.includes("quotes")) phases.push(yield* measure.writes("quotes", quote))
  if (!plan.parts.includes("idle")) return { phases } satisfies Run
  yield* measure.untilIdle
  const cost = yield* measure.idleCost
  return { phases, idle: { ...cost, ...yield* IdlePosts.measure(port, data, seed) } } satisfies Run
}, Effect.scoped)

/** Sends the same reads, posts and likes to the bare server. */
export const runBare = Effect.fnUntraced(function*(data: Data, plan: Omit<RunPlan, "checkout">, options: BenchOptions) {
  const { people } = data
  const server = yield* BareFeed.start({ url: yield* data.copyFor(), people })
  const measure = phasesOf(server, data, options, plan.warmSeconds)
  const random = Seeded.make(options.seed)
  const homes = people.map(({ token }) => homeOf(server.port, token))
  const anyHome = (): Request => random.pick(homes)
  const { like, post } = writesOf(server.port, people, random)
  const phases: Array<Phase> = []
  if (plan.parts.includes("reads")) {
    yield* measure.warmUp(anyHome)
    for (const connections of plan.connections) phases.push(yield* measure.reads(connections, anyHome))
  }
  const lone = { port: server.port, parts: plan.parts, seconds: plan.loneSeconds, seed: options.seed }
  phases.push(...yield* LoneWrites.measure(measure, data, lone))
  phases.push(yield* measure.writes("posts", post))
  if (plan.parts.includes("likes")) phases.push(yield* measure.writes("likes", like))
  return { phases } satisfies Run
}, Effect.scoped)
