/** Implements the `Recommendations` actor. The reader's runner asks each other runner once, and adds the results. */
import { facts } from "@rookery/domain/graph/FollowVisibility"
import { Unavailable } from "@rookery/protocol/Errors"
import type { Recommended, RecommendRequest } from "@rookery/protocol/Recommendations"
import {
  decodeIds,
  decodePosts,
  encodeIds,
  encodePosts,
  encodeRelated,
  Recommendations
} from "@rookery/protocol/Recommendations"
import * as RunnerRoutes from "@rookery/protocol/RunnerRoutes"
import { group, type ShardDirectory } from "@rookery/protocol/ShardDirectory"
import * as WordCodec from "@rookery/protocol/WordCodec"
import { Effect, Layer } from "effect"
import { ShardId, Sharding } from "effect/cluster"
import type { FollowLists } from "../FollowLists.ts"
import { sample } from "../SortedNumbers.ts"
import * as Candidates from "./Candidates.ts"
import * as RecentEngagement from "./RecentEngagement.ts"
import * as TuningJob from "./TuningJob.ts"

interface Needs {
  readonly settings: RecentEngagement.Settings
  readonly directory: ShardDirectory
  readonly graph: { readonly lists: FollowLists }
  /** Identifies this runner. */
  readonly token: number
}

/** A runner that takes longer is left out, and the ranking lacks what the people of its shards did. */
const peerMillis = 500

/** How long the list of other runners is cached. */
const peersMillis = 5_000

/** The search for runners ends after this many shards without an answer. */
const silentMax = 3

/** Null if the runner fails or is too slow. */
const ifAnswered = <A, E>(call: Effect.Effect<A, E>): Effect.Effect<A | null> =>
  Effect.catchCause(
    Effect.timeout(call, peerMillis),
    (cause) => Effect.as(Effect.logDebug("a runner did not answer about recent engagement", cause), null)
  )

/** Returns one shard of each runner that has some of `shards`. */
export const findPeers = (
  shards: ReadonlyArray<number>,
  shardsWith: (shard: number) => Effect.Effect<ReadonlyArray<number> | null>
): Effect.Effect<ReadonlyArray<number>> =>
  Effect.gen(function*() {
    const routes = RunnerRoutes.make()
    let rest = shards
    for (let silent = 0; rest.length > 0 && silent < silentMax;) {
      const shard = rest[Math.floor(Math.random() * rest.length)]!
      const together = yield* shardsWith(shard)
      if (together === null) silent++
      else routes.learn({ runner: shard, shard, held: together, notHeld: [] })
      rest = rest.filter((other) => other !== shard && routes.of(other) < 0)
    }
    return routes.addresses()
  })

/** Returns the followees whose engagement the reader may learn about. Whoever hides their follows hides that too. */
const followeesOf = (lists: FollowLists, { ignored, reader }: RecommendRequest) =>
  Effect.gen(function*() {
    const [all] = yield* lists.read("followees", [reader])
    const some = sample(all!, Candidates.bounds.followees)
    const sums = yield* lists.facts(some)
    const unwanted = new Set(WordCodec.words(ignored))
    return some.filter((no, i) => (sums[i]! & (facts.hidesFollows | facts.suspended)) === 0 && !unwanted.has(no))
  })

/** Returns the answer to `Recommend`. */
export const answerOf = (results: ReadonlyArray<Candidates.Found>, own: ReadonlyArray<bigint>): Recommended => {
  const posts = Candidates.merge(results)
  return { posts: encodePosts(posts), related: encodeRelated(posts), own: encodeIds(own) }
}

export const RecommendationsLive = ({ directory, graph, settings, token }: Needs) =>
  Layer.unwrap(Effect.gen(function*() {
    const sharding = yield* Sharding.Sharding
    const client = yield* Recommendations.client
    const actorOf = (shard: number) => client(directory.timelineShardId(shard))
    const shards = Array.from({ length: directory.shardCount }, (_, i) => i + 1)
    const isOwn = (shard: number): boolean => sharding.hasShardId(ShardId.make(group, shard))
    const engagement = yield* RecentEngagement.start(settings, () => shards.filter(isOwn), shards.length)
    yield* TuningJob.start(settings.forYou, shards)
    const peers = yield* Effect.cachedWithTTL(
      Effect.uninterruptible(
        Effect.suspend(() =>
          findPeers(shards.filter((shard) => !isOwn(shard)), (shard) => ifAnswered(actorOf(shard).Shards()))
        )
      ),
      peersMillis
    )

    const recommend = Effect.fnUntraced(function*(request: RecommendRequest) {
      const candidates = yield* engagement.current
      if (candidates === undefined) return null
      const { excluded, offered, reader } = request
      const followees = yield* followeesOf(graph.lists, request)
      const own = candidates.ownOf(reader)
      const seeds = Candidates.seedsFrom(own, decodeIds(request.liked))
      const search = { reader, followees: new Uint8Array(followees.buffer), seeds: encodeIds(seeds), offered, excluded }
      const answers = yield* Effect.forEach(yield* peers, (shard) => ifAnswered(actorOf(shard).Search(search)), {
        concurrency: "unbounded"
      })
      // After shards have moved, two of them may be on the same runner.
      const byRunner = new Map<number, Candidates.Found>()
      for (const answer of answers) {
        if (answer !== null) {
          byRunner.set(answer.runner, { ...answer, posts: decodePosts(answer.posts, answer.related) })
        }
      }
      const question = { reader, followees, seeds, offered: decodeIds(offered), excluded: decodeIds(excluded) }
      byRunner.set(token, candidates.find(question, Date.now()))
      return answerOf([...byRunner.values()], own)
    })

    return Recommendations.toLayer(
      Recommendations.of({
        Recommend: ({ payload }) =>
          Effect.mapError(recommend(payload), (error) => new Unavailable({ reason: error.message })),
        Search: ({ payload }) =>
          Effect.map(engagement.current, (candidates) => {
            const found = candidates?.find({
              reader: payload.reader,
              followees: WordCodec.words(payload.followees),
              seeds: decodeIds(payload.seeds),
              offered: decodeIds(payload.offered),
              excluded: decodeIds(payload.excluded)
            }, Date.now())
            return found === undefined
              ? null
              : { ...found, runner: token, posts: encodePosts(found.posts), related: encodeRelated(found.posts) }
          }),
        Shards: () => Effect.sync(() => shards.filter(isOwn))
      }),
      { concurrency: "unbounded", disableFatalDefects: true }
    )
  }))
