/** Measures the CPU time of a delivery and of a message while a cluster grows from 2 to 16 runner processes. */
import * as GraphGenerator from "@rookery/testkit/GraphGenerator"
import { higgsFollowerCounts } from "@rookery/testkit/GraphShape"
import { Effect } from "effect"
import * as BenchCluster from "../cluster/BenchCluster.ts"
import { loadGraph } from "../cluster/LoadGraph.ts"
import * as Member from "../cluster/Member.ts"
import * as Metrics from "../cluster/Metrics.ts"
import { type Bench, type BenchOptions, rates, whole } from "../harness/Bench.ts"
import { profiled } from "../memory/Probing.ts"
import { checkSample } from "./Oracle.ts"
import { publishAll } from "./PublishAll.ts"
import { runnersReport, type SizeFigure, summaryOf } from "./RunnersReport.ts"
import * as SteadyLoad from "./SteadyLoad.ts"

const full = { sizes: [2, 4, 8, 16], readers: 20_000, mean: 403, posts: 15, warm: 2, inFlight: 512, messages: 1_000 }
const sampleSize = 20

const prepare = Effect.fnUntraced(function*(options: BenchOptions) {
  const readers = Math.round(full.readers * options.scale)
  const authors = higgsFollowerCounts(full.mean).length
  const graph = GraphGenerator.authorsWithReaders({ authors, readers, mean: full.mean, seed: options.seed })
  const linger = options.more.get("linger-ms")
  const cluster = yield* BenchCluster.make(options, {
    // Sixteen runners must stay below the connection limit of the embedded Postgres.
    DATABASE_POOL_MAX: "6",
    ...(linger === undefined ? {} : { DELIVERY_LINGER_MILLIS: linger })
  })
  const { ids, nos } = yield* loadGraph(cluster.postgresUrl, graph, {
    postsPerAccount: (i) => i < authors ? 5 : 0,
    seed: options.seed
  })
  const counts = GraphGenerator.followerCounts(graph)
  return {
    cluster,
    member: yield* Member.join(cluster.postgresUrl),
    authors: Array.from({ length: authors }, (_, i) => ({ id: ids[i]!, followers: counts[i]! })),
    people: Array.from({ length: readers }, (_, i) => ({ id: ids[authors + i]!, no: nos[authors + i]! }))
  }
})

type Prepared = Effect.Success<ReturnType<typeof prepare>>

/** Adds runners, and waits until every shard has had the same runner for a second. */
const growTo = Effect.fnUntraced(function*({ cluster, member }: Prepared, size: number) {
  yield* BenchCluster.startRunners(cluster, size - cluster.members().length)
  const runners = cluster.members()
  const shardsOf = Effect.forEach(runners, (runner) => Metrics.total([runner], "effect_cluster_shards"))
  let before = ""
  const isSettled = Effect.map(shardsOf, (counts) => {
    const isSame = counts.join() === before
    before = counts.join()
    return isSame && !counts.includes(0) && counts.reduce((a, b) => a + b) === member.directory.shardCount
  })
  yield* Metrics.until(`shards on ${size} runners`, 60, 1_000, isSettled)
  return runners
})

const measure = Effect.fnUntraced(function*(options: BenchOptions, prepared: Prepared, size: number) {
  const { authors, cluster: { postgresUrl, probeFolder }, member, people } = prepared
  const { seconds, seed } = options
  const say = (what: string) => BenchCluster.say(`${Math.round(performance.now() / 1_000)} s, ${size} runners: ${what}`)
  const runners = yield* growTo(prepared, size)
  yield* say("started")
  yield* member.makeResident(people, () => {})
  yield* say("timelines loaded")
  const cluster = { authors, member, runners, seed, watched: BenchCluster.watched(prepared.cluster, runners) }
  const publishing = publishAll({ ...cluster, postgresUrl, inFlight: full.inFlight, seconds, pollMillis: 300 })
  yield* publishing(Math.max(seconds, size * whole(options, "warm", full.warm)), `warm-${size}`)
  const saturated = yield* publishing(seconds, `full-${size}`)
  const atFullLoad = {
    cpu: SteadyLoad.byKind(saturated.cpu),
    seconds: saturated.totalSeconds,
    posts: saturated.posts,
    deliveries: saturated.deliveries,
    messagesPerPost: saturated.batches / saturated.posts
  }
  yield* say(`at full load ${summaryOf(atFullLoad)}`)
  const atRate = SteadyLoad.atRate(cluster, size * whole(options, "posts", full.posts), seconds, `rate-${size}`)
  const steady = yield* options.isProfiled
    ? profiled([runners[0]!.pid], probeFolder, `runners-${size}`, options.out, atRate)
    : atRate
  yield* say(`at a fixed rate ${summaryOf(steady)}`)
  yield* checkSample(postgresUrl, member, people, sampleSize, seed)
  const messages = whole(options, "messages", full.messages)
  const message = messages === 0 ? undefined : yield* SteadyLoad.messageCost(cluster, messages, seconds / 3)
  return { runners: size, steady, atFullLoad, message } satisfies SizeFigure
})

export const runners: Bench = {
  name: "runners",
  about: "CPU time of a delivery and of a message, with 2 to 16 runner processes",
  options: {
    runners: `sizes of the cluster (${full.sizes.join()})`,
    posts: `posts of each runner in a second (${full.posts})`,
    warm:
      `seconds at full load for each runner before a size is measured, so that V8 has compiled hot code (${full.warm})`,
    "linger-ms": "DELIVERY_LINGER_MILLIS of the runners; with 0, no message waits",
    messages: `messages in a second while their cost is measured (${full.messages}); 0 leaves this out`
  },
  run: Effect.fnUntraced(function*(options) {
    const sizes = [...new Set(rates(options, "runners", full.sizes))].sort((a, b) => a - b)
    const prepared = yield* prepare(options)
    // All would hand their shards to each other, which takes long and is not needed.
    yield* Effect.addFinalizer(() =>
      Effect.forEach(prepared.cluster.members(), ({ kill }) => kill("SIGKILL"), { discard: true })
    )
    return runnersReport(yield* Effect.forEach(sizes, (size) => measure(options, prepared, size)))
  })
}
