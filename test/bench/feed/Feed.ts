/** Measures a whole server over HTTP with a typical workload, at increasing arrival rates until it cannot keep up. */
import * as GraphGenerator from "@rookery/testkit/GraphGenerator"
import { Effect } from "effect"
import { type LateralFigure, measureLateral } from "../baselines/LateralSql.ts"
import * as BenchCluster from "../cluster/BenchCluster.ts"
import { loadGraph } from "../cluster/LoadGraph.ts"
import * as Member from "../cluster/Member.ts"
import { type Bench, type BenchOptions, whole } from "../harness/Bench.ts"
import { runLoad } from "../load/Child.ts"
import type { LoadPlan } from "../load/Plan.ts"
import { tokenOf } from "../load/Tokens.ts"
import { profiled } from "../memory/Probing.ts"
import { costReport, measureCost } from "./Cost.ts"
import { realisticPosts } from "./RealisticPosts.ts"
import { feedReport } from "./Report.ts"
import { runStep, type Step, steps } from "./Steps.ts"

/**
 * The number of connections limits the requests in flight. With 64 connections and 30 ms each, the generator sent at
 * most 2,130 a second, however fast the server was. Real users have one connection each.
 */
const full = {
  accounts: 20_000,
  followsMin: 100,
  followsMax: 400,
  history: 20,
  runners: 1,
  fronts: 1,
  connections: 512,
  warm: 180,
  half: 30
}
export const mixed: LoadPlan["mix"] = { home: 0.6, user: 0.3, post: 0.1 }
/** The same proportions, and a like for each post. */
const mixedWithLikes: LoadPlan["mix"] = { home: 0.54, user: 0.27, post: 0.09, like: 0.1 }
const writesOnly: LoadPlan["mix"] = { home: 0, user: 0, post: 1 }
const mixedRates = [500, 1_000, 1_500, 2_000, 2_500, 3_000, 3_500, 4_000, 5_000, 6_000, 8_000]
const writeRates = [250, 500, 750, 1_000, 1_250, 1_500, 2_000, 3_000]

/**
 * Requests/s while warming up. V8 compiles code, and caches fill as in a running server. At the end most users have
 * read their timelines and most authors have posted once. The table shows what is still missing from the caches.
 */
const warmRate = 1_000

/**
 * Seconds before the measurement at half of saturation. The overloaded server finishes its remaining work in this time,
 * such as fan-outs and abandoned requests. This step is longer than the others, so that it includes collections of a
 * whole heap. A step of 5 s may or may not have one.
 */
const settleSeconds = 10

/** Seconds of warming up before measuring the CPU time of a request. */
const fixedWarm = 30

/** All rate limits count every request. Only the limits of the address are raised, since all requests come from one. */
const limitsOn = { RATE_LIMITS: "address=1000000/300", RATE_LIMIT_EXEMPT: "192.0.2.1", TRUSTED_PROXIES: "127.0.0.1" }

const measureAlone = (postgresUrl: string, accounts: ReadonlyArray<bigint>, { seconds, seed }: BenchOptions) =>
  Effect.andThen(
    BenchCluster.say("measuring the lateral join alone"),
    measureLateral({ postgresUrl, accounts, seconds, seed })
  )

/** Whether posts have likes, and some are reposts, replies, pictures and polls. */
export const isRealistic = ({ more }: BenchOptions, otherwise: "plain" | "realistic"): boolean => {
  const content = more.get("content") ?? otherwise
  if (content === "plain" || content === "realistic") return content === "realistic"
  throw new RangeError(`--content must be plain or realistic, not "${content}"`)
}

interface Preparation {
  readonly withBaseline: boolean
  readonly isRealistic?: boolean
  readonly runnerEnv?: Readonly<Record<string, string>>
}

/** Starts a cluster with people, follows and old posts, and with every home timeline in memory. */
export const prepare = Effect.fnUntraced(
  function*(options: BenchOptions, { isRealistic = false, runnerEnv = {}, withBaseline }: Preparation) {
    const accounts = whole(options, "accounts", Math.round(full.accounts * options.scale))
    const { followsMax, followsMin } = full
    const graph = GraphGenerator.socialGraph({ accounts, followsMin, followsMax, seed: options.seed })
    const followers = GraphGenerator.followerCounts(graph)
    const pulled = followers.filter((count) => count >= 10_000).length
    const cluster = yield* BenchCluster.make(options)
    yield* BenchCluster.say(
      `${accounts} accounts, ${graph.followees.length} follows, ${pulled} authors past the threshold`
    )
    const loaded = yield* loadGraph(cluster.postgresUrl, graph, {
      postsPerAccount: () => full.history,
      oldPosts: isRealistic ? realisticPosts(graph, options.seed) : undefined,
      token: tokenOf,
      seed: options.seed
    })
    const ids = Array.from(loaded.ids)
    const lateral = withBaseline ? yield* measureAlone(cluster.postgresUrl, ids, options) : []
    const runners = yield* BenchCluster.startRunners(cluster, whole(options, "runners", full.runners), runnerEnv)
    const fronts = yield* Effect.forEach(
      Array.from({ length: full.fronts }),
      () => cluster.startFront({ env: options.more.get("limits") === "on" ? limitsOn : {} })
    )
    const member = yield* Member.join(cluster.postgresUrl)
    yield* member.makeResident(ids.map((id, i) => ({ id, no: loaded.nos[i]! })), () => {})
    yield* BenchCluster.say("every timeline is resident")
    const people = ids.map((id, i) => ({ accountId: String(id), token: tokenOf(i) }))
    const members = [...runners, ...fronts]
    const target = {
      port: Number(new URL(fronts[0]!.url).port),
      people,
      isRealistic,
      mix: isRealistic ? mixedWithLikes : mixed,
      connections: whole(options, "connections", full.connections),
      seconds: options.seconds
    }
    return {
      accounts,
      bed: { members, watched: BenchCluster.watched(cluster, members) },
      cluster,
      lateral,
      pulled,
      target
    }
  }
)

const ratesOf = (options: BenchOptions, name: string, otherwise: ReadonlyArray<number>): ReadonlyArray<number> => {
  const rates = options.more.get(name)?.split(",").map(Number) ?? otherwise
  if (rates.every((rate) => rate > 0)) return rates
  throw new RangeError(`--${name} must be numbers above 0, separated by commas`)
}

export interface FeedResult {
  readonly accounts: number
  readonly pulled: number
  readonly mix: LoadPlan["mix"]
  /** Not part of the goals: caches are still empty and code is not compiled yet. */
  readonly warmUp: Step
  readonly mixed: ReadonlyArray<Step>
  /** Measured at half of the rate that saturated the server. */
  readonly half: Step
  readonly writes: ReadonlyArray<Step>
  readonly lateral: ReadonlyArray<LateralFigure>
}

const measure = Effect.fnUntraced(function*(options: BenchOptions) {
  const { accounts, bed, cluster, lateral, pulled, target } = yield* prepare(options, {
    withBaseline: true,
    isRealistic: isRealistic(options, "realistic")
  })
  let { seed } = options
  // Each step has another seed. With the same requests in the same order, everything would already be cached.
  const step = (mix: LoadPlan["mix"], seconds = options.seconds, warmSeconds?: number) => (rate: number) =>
    Effect.suspend(() => runStep(bed, { ...target, mix, seconds, seed: seed++ }, rate, warmSeconds))
  const seen = <A, E, R>(name: string, effect: Effect.Effect<A, E, R>) =>
    profiled(bed.members.map(({ pid }) => pid), cluster.probeFolder, name, options.out, effect)
  yield* BenchCluster.say("warming up")
  const warmUp = yield* step(target.mix, whole(options, "warm", full.warm))(warmRate)
  const mixedSteps = yield* steps(ratesOf(options, "rates", mixedRates), step(target.mix))
  const best = Math.max(...mixedSteps.map(({ result }) => result.goodPerSecond))
  if (options.isProfiled) yield* seen("feed-saturated", step(target.mix)(best))
  const halfStep = step(target.mix, whole(options, "half", full.half), settleSeconds)(best / 2)
  const half = yield* options.isProfiled ? seen("feed-half", halfStep) : halfStep
  const writes = yield* steps(ratesOf(options, "write-rates", writeRates), step(writesOnly))
  return { accounts, half, lateral, mix: target.mix, mixed: mixedSteps, pulled, warmUp, writes } satisfies FeedResult
})

/** Measures only the CPU time of a request, without the baseline and the goals. */
const measureAtRate = Effect.fnUntraced(function*(options: BenchOptions) {
  const rate = whole(options, "rate", 0)
  const { bed, cluster, target } = yield* prepare(options, {
    withBaseline: false,
    isRealistic: isRealistic(options, "plain")
  })
  const plan = { ...target, rate, warmSeconds: 0 }
  yield* BenchCluster.say("warming up")
  yield* runLoad({ ...plan, seconds: whole(options, "warm", fixedWarm), seed: options.seed + 1 })
  const cost = measureCost(bed, { ...plan, seed: options.seed })
  return yield* options.isProfiled
    ? profiled(bed.members.map(({ pid }) => pid), cluster.probeFolder, "feed-rate", options.out, cost)
    : cost
})

export const feed: Bench = {
  name: "feed",
  about: "home and user timelines, posts and likes over HTTP, compared with the lateral join",
  options: {
    accounts: `accounts (${full.accounts} × scale)`,
    rate: "only measure the CPU time of a request, at this many requests/s",
    content: "realistic, or plain: only text, and no likes (realistic; plain with --rate)",
    limits: "on or off: rate limits (off)",
    rates: `requests/s to try, in order (${mixedRates.join(",")})`,
    "write-rates": `posts/s to try, in order (${writeRates.join(",")})`,
    warm: `seconds of warming up, at ${warmRate} requests/s (${full.warm}), or at --rate (${fixedWarm})`,
    half: `seconds at half of saturation (${full.half})`,
    connections: `connections of the load generator (${full.connections})`,
    runners: `runner processes (${full.runners})`
  },
  run: (options) =>
    options.more.has("rate")
      ? Effect.map(Effect.scoped(measureAtRate(options)), costReport)
      : Effect.map(Effect.scoped(measure(options)), feedReport)
}
