/**
 * Measures likes of one post by many people, some of whom take them back: likes per second, latency, and whether the
 * final count is exact.
 */
import { Effect } from "effect"
import * as BenchCluster from "../cluster/BenchCluster.ts"
import { loadGraph } from "../cluster/LoadGraph.ts"
import * as Member from "../cluster/Member.ts"
import * as Metrics from "../cluster/Metrics.ts"
import { type Bench, type BenchOptions, rates, whole } from "../harness/Bench.ts"
import { tokenOf } from "../load/Tokens.ts"
import { profiled } from "../memory/Probing.ts"
import { graphWithoutFollows } from "../notify/Notify.ts"
import { type BareFigure, measureBare } from "./Bare.ts"
import { countsOf, type Crowd, makeCrowd, type Truth } from "./Crowd.ts"
import { hotPostReport } from "./Report.ts"
import { directStep, httpSteps, type LikeStep, openHttp, statusOf } from "./Steps.ts"

const full = { people: 60_000, connections: 256, callers: 512 }
const likeRates = [500, 1_000, 2_000, 3_000, 4_000, 5_000, 6_000]
/** Share of acts that take a like back. */
const unlikeShare = 0.1

export interface HotPostResult {
  readonly people: number
  readonly http: ReadonlyArray<LikeStep>
  readonly direct: LikeStep
  readonly bare: ReadonlyArray<BareFigure>
}

const prepare = Effect.fnUntraced(function*(options: BenchOptions) {
  const people = whole(options, "people", Math.round(full.people * options.scale))
  const asked = rates(options, "rates", likeRates)
  const cluster = yield* BenchCluster.make(options)
  yield* BenchCluster.say(`${people} people`)
  // The last account is the author. Each step needs its own post; two more are for warming up and for the actor without
  // HTTP.
  const loaded = yield* loadGraph(cluster.postgresUrl, graphWithoutFollows(people + 1), {
    postsPerAccount: (i) => (i < people ? 0 : asked.length + 2),
    token: tokenOf,
    seed: options.seed
  })
  const bare = yield* measureBare(cluster.postgresUrl, options.seconds)
  const [runner] = yield* BenchCluster.startRunners(cluster, 1)
  const front = yield* cluster.startFront()
  const member = yield* Member.join(cluster.postgresUrl)
  const http = openHttp(front.url, whole(options, "connections", full.connections))
  const answer = yield* http.ask(0, `/api/v1/accounts/${loaded.ids[people]}/statuses?limit=40`)
  const posts = (JSON.parse(answer) as ReadonlyArray<{ readonly id: string }>).map(({ id }) => BigInt(id))
  return { asked, bare, cluster, front, http, loaded, member, people, posts, runner: runner! }
})
export type Setup = Effect.Success<ReturnType<typeof prepare>>

/** The front may show an older count until the invalidation arrives, or still refuse requests. */
const truthOf = Effect.fnUntraced(function*({ cluster, http, loaded }: Setup, post: bigint, crowd: Crowd) {
  const { accounts, counter } = yield* countsOf(cluster.postgresUrl, post)
  let api = -1
  yield* Effect.ignore(Metrics.until(
    "the count in the API",
    10,
    100,
    Effect.map(statusOf(http, post), (status) => {
      api = status.favourites_count
      return api === counter
    }).pipe(Effect.catchCause(() => Effect.succeed(false)))
  ))
  const liking = [...crowd.liking()].map((person) => loaded.ids[person]!)
  return {
    counter,
    api,
    set: accounts.size,
    acknowledged: liking.length,
    unsure: crowd.unsure(),
    isSameSet: liking.length === accounts.size && liking.every((id) => accounts.has(id))
  } satisfies Truth
})

const measure = Effect.fnUntraced(function*(options: BenchOptions) {
  const setup = yield* prepare(options)
  const { cluster, front, people, posts, runner } = setup
  const members = [runner, front]
  const scene = {
    watched: BenchCluster.watched(cluster, members),
    crowd: (seed: number) => makeCrowd(people, unlikeShare, seed),
    truth: (post: bigint, crowd: Crowd) => truthOf(setup, post, crowd),
    options
  }
  const run = Effect.gen(function*() {
    const http = yield* httpSteps(scene, setup, posts.slice(1))
    const direct = yield* directStep(scene, setup, posts[0]!, whole(options, "callers", full.callers))
    return { direct, http }
  })
  const done = yield* options.isProfiled
    ? profiled(members.map(({ pid }) => pid), cluster.probeFolder, "hot-post", options.out, run)
    : run
  return { people, bare: setup.bare, ...done } satisfies HotPostResult
})

export const hotPost: Bench = {
  name: "hot-post",
  about: "likes/s of one post, some taken back, and whether the final count is exact",
  options: {
    people: `people, each of whom likes a post once (${full.people} × scale)`,
    rates: `likes and unlikes/s to try, in order, each on a new post (${likeRates.join(",")})`,
    connections: `HTTP connections (${full.connections})`,
    callers: `parallel calls to the actor without HTTP (${full.callers})`
  },
  run: (options) => Effect.map(Effect.scoped(measure(options)), hotPostReport)
}
