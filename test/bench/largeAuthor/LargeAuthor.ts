/** Measures one post by authors with a thousand to a million followers, with push and pull, compared with Redis. */
import { windowEntriesMax } from "@rookery/domain/Limits"
import type { Mode } from "@rookery/domain/timelines/FanoutMode"
import * as GraphGenerator from "@rookery/testkit/GraphGenerator"
import { Effect } from "effect"
import * as BenchCluster from "../cluster/BenchCluster.ts"
import { loadGraph } from "../cluster/LoadGraph.ts"
import * as Member from "../cluster/Member.ts"
import * as Metrics from "../cluster/Metrics.ts"
import { type Bench, type BenchOptions, whole } from "../harness/Bench.ts"
import { processCpu, type Watched } from "../harness/ProcessCpu.ts"
import { measureRedis } from "./Redis.ts"
import { largeAuthorReport } from "./Report.ts"

const full = { largest: 1_000_000, repeats: 3, runners: 2 }
const smallest = 1_000
const sampleSize = 50
const settleSeconds = 60
const ways = ["push", "pull"] as const

export interface LargeAuthorFigure {
  readonly followers: number
  /** `push`, `pull`, or a method of Redis. */
  readonly mode: string
  /**
   * Entries in a timeline. In Rookery only this bench wrote them, so there are few. In Redis it is the maximum length.
   */
  readonly entries: number
  /**
   * Median of all repeats. In Rookery, the time from the acknowledgement to the last timeline shard, by the runner's
   * clock. In Redis, the time from the first command to the last answer.
   */
  readonly seconds: number
  /** Messages between processes. Undefined for Redis. */
  readonly messages: number | undefined
  /** CPU time of all runners or of Redis during one post, including background work. */
  readonly cpuSeconds: number
}

interface TestBed {
  readonly member: Member.Member
  readonly runners: ReadonlyArray<{ readonly opsUrl: string }>
  readonly watched: ReadonlyArray<Watched>
  readonly readers: ReadonlyArray<Member.Reader>
}

const sizesOf = (largest: number): Array<number> => {
  const sizes: Array<number> = []
  for (let size = smallest; size <= largest; size *= 10) sizes.push(size)
  return sizes
}

const prepare = Effect.fnUntraced(function*(options: BenchOptions) {
  const largest = whole(options, "largest", Math.round(full.largest * options.scale))
  const sizes = sizesOf(largest)
  const readers = sizes.at(-1)
  if (readers === undefined) return yield* Effect.fail(new RangeError(`--largest must be at least ${smallest}`))
  const graph = GraphGenerator.nested(sizes, readers)
  const cluster = yield* BenchCluster.make(options)
  yield* BenchCluster.say(`loading ${readers} accounts and ${graph.followees.length} follows`)
  const loaded = yield* loadGraph(cluster.postgresUrl, graph, { postsPerAccount: () => 0, seed: options.seed })
  const runners = yield* BenchCluster.startRunners(cluster, full.runners)
  const member = yield* Member.join(cluster.postgresUrl)
  const people = Array.from({ length: readers }, (_, i) => ({
    id: loaded.ids[sizes.length + i]!,
    no: loaded.nos[sizes.length + i]!
  }))
  yield* BenchCluster.say("making every timeline resident")
  yield* member.makeResident(people, () => {})
  const authors = sizes.map((followers, i) => ({ id: loaded.ids[i]!, followers }))
  const watched = runners.map(({ name, pid }) => ({ name, pid }))
  return { authors, bed: { member, readers: people, runners, watched } satisfies TestBed }
})

const awaitMode = (bed: TestBed, author: bigint, mode: Mode) =>
  Metrics.until(
    `mode ${mode}`,
    settleSeconds,
    50,
    Effect.map(bed.member.describe(author), (known) => known.mode.mode === mode)
  )

/** Checks that the post is the newest entry of a sample of followers, and of nobody else. */
const check = Effect.fnUntraced(function*(bed: TestBed, followers: number, post: bigint) {
  const step = Math.max(1, Math.floor(followers / sampleSize))
  const sample = bed.readers.filter((_, i) => i < followers && i % step === 0)
  const stranger = bed.readers[followers]
  for (const reader of stranger === undefined ? sample : [...sample, stranger]) {
    const newest = (yield* bed.member.readOne(reader, 1))[0]?.id
    if ((newest === post) !== (reader !== stranger)) {
      return yield* Effect.fail(new Error(`the newest post of ${reader.id} is ${newest}, the one published ${post}`))
    }
  }
})

const publishOnce = Effect.fnUntraced(
  function*(bed: TestBed, author: { readonly id: bigint; readonly followers: number }, key: string) {
    const count = Metrics.total(bed.runners, "rookery_fanout_seconds_count")
    const sum = Metrics.total(bed.runners, "rookery_fanout_seconds_sum")
    const batches = Metrics.total(bed.runners, "rookery_delivery_batches_total")
    const [countBefore, sumBefore, batchesBefore] = yield* Effect.all([count, sum, batches])
    const cpuBefore = yield* processCpu(bed.watched)
    const post = yield* bed.member.publish(author.id, key, `post ${key}`)
    yield* Metrics.until("the fan-out", settleSeconds, 10, Effect.map(count, (now) => now > countBefore))
    const cpuAfter = yield* processCpu(bed.watched)
    yield* check(bed, author.followers, post.id)
    return {
      seconds: (yield* sum) - sumBefore,
      messages: (yield* batches) - batchesBefore,
      cpuSeconds: bed.watched.reduce((used, { name }) => used + cpuAfter[name]! - cpuBefore[name]!, 0)
    }
  }
)

const measureAuthor = Effect.fnUntraced(function*(
  bed: TestBed,
  author: { readonly id: bigint; readonly followers: number },
  mode: "push" | "pull",
  repeats: number
) {
  yield* bed.member.setOverride(author.id, mode)
  yield* awaitMode(bed, author.id, mode)
  // The first post fills the follower cache and warms up the code.
  yield* publishOnce(bed, author, `${mode}-${author.followers}-warm`)
  const runs = yield* Effect.forEach(
    Array.from({ length: repeats }, (_, i) => i),
    (i) => publishOnce(bed, author, `${mode}-${author.followers}-${i}`)
  )
  const middle = runs.sort((a, b) => a.seconds - b.seconds)[repeats >> 1]!
  yield* BenchCluster.say(
    `${mode} to ${author.followers}: ${(middle.seconds * 1000).toFixed(1)} ms, ${middle.messages} messages`
  )
  // The first reader follows every author.
  const entries = (yield* bed.member.readOne(bed.readers[0]!, windowEntriesMax)).length
  return { followers: author.followers, mode, entries, ...middle } satisfies LargeAuthorFigure
})

const measureRookery = Effect.fnUntraced(function*(options: BenchOptions, repeats: number) {
  const { authors, bed } = yield* prepare(options)
  const figures: Array<LargeAuthorFigure> = []
  for (const mode of ways) {
    for (const author of authors) figures.push(yield* measureAuthor(bed, author, mode, repeats))
  }
  return figures
})

export const largeAuthor: Bench = {
  name: "large-author",
  about: "one post to 10³ … 10⁶ resident followers, with push and pull, compared with Redis",
  options: {
    largest: `followers of the largest author (${full.largest} × scale)`,
    repeats: `posts to measure; the median counts (${full.repeats})`
  },
  run: (options) =>
    Effect.gen(function*() {
      const repeats = Math.max(1, whole(options, "repeats", full.repeats))
      // Stop the cluster before measuring Redis, so that each has the machine to itself.
      const rookery = yield* Effect.scoped(measureRookery(options, repeats))
      yield* BenchCluster.say("measuring Redis")
      const sizes = rookery.filter((figure) => figure.mode === ways[0]).map((figure) => figure.followers)
      return largeAuthorReport([...rookery, ...yield* measureRedis(sizes, repeats)])
    })
}
