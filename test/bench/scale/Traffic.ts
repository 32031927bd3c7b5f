/** Runs the fan-out of one of many runners, with the real queues. Only the network is missing. */
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as DeliveryQueues from "@rookery/fanout/DeliveryQueues"
import * as Fanout from "@rookery/fanout/Fanout"
import * as FollowerSet from "@rookery/fanout/FollowerSet"
import * as ShardBitmap from "@rookery/fanout/ShardBitmap"
import { higgsFollowerCounts } from "@rookery/testkit/GraphShape"
import type { Seeded } from "@rookery/testkit/Seeded"
import { Effect } from "effect"

export interface Traffic {
  /** Timelines that got a post, in one second. */
  readonly deliveries: number
  /** Messages to other runners, and their bytes, in one second. */
  readonly messages: number
  readonly bytes: number
}

export interface TrafficOptions {
  readonly runnerOf: Uint16Array
  /** The shard of each account, by its number. */
  readonly people: Uint16Array
  /** Posts that this runner publishes in a second. */
  readonly posts: number
  readonly meanFollowers: number
  readonly seconds: number
  readonly lingerMillis: number
  readonly random: Seeded
}

/** Time in which another runner answers, in milliseconds. */
const answerMillis = 1

/** Makes authors with followers all over the cluster. Their follower counts have the shape of the Higgs data set. */
const makeAuthors = ({ meanFollowers, people, random }: TrafficOptions): ReadonlyArray<FollowerSet.FollowerSet> =>
  higgsFollowerCounts(meanFollowers).map((count) => {
    const followers = Uint32Array.from({ length: count }, () => random.int(people.length))
    return FollowerSet.from(followers, Uint16Array.from(followers, (no) => people[no]!))
  })

/** Measures runner 0. */
export const measure = (options: TrafficOptions): Effect.Effect<Traffic> =>
  Effect.gen(function*() {
    const { lingerMillis, posts, random, runnerOf, seconds } = options
    const authors = makeAuthors(options)
    const sent = { deliveries: 0, messages: 0, bytes: 0 }
    const services = yield* Effect.context<never>()
    const queues = DeliveryQueues.make({
      lingerMillis,
      queueBytesMax: 8 * 1024 * 1024,
      runFork: (effect) => void Effect.runForkWith(services)(effect),
      deliverLocally: (shard) => runnerOf[shard] === 0,
      send: (_, batch) =>
        Effect.andThen(
          Effect.sync(() => {
            sent.messages++
            sent.bytes += batch.byteLength
          }),
          Effect.sleep(answerMillis)
        )
    })
    const publish = (n: number) => {
      const author = random.int(authors.length)
      const followers = authors[author]!
      sent.deliveries += followers.count
      return Effect.forkChild(Fanout.run(queues, {
        postId: Snowflake.make(Snowflake.epochMillis + n, 0, 0),
        authorNo: author,
        epoch: 0,
        how: "push",
        recipients: (visit) => FollowerSet.forEachShard(followers, visit),
        progress: ShardBitmap.make(runnerOf.length)
      }))
    }
    const count = Math.round(posts * seconds)
    const startedAt = performance.now()
    for (let n = 0; n < count; n++) {
      const wait = startedAt + n * 1_000 / posts - performance.now()
      if (wait > 1) yield* Effect.sleep(wait)
      yield* publish(n)
    }
    yield* Effect.sleep(4 * lingerMillis)
    return { deliveries: sent.deliveries / seconds, messages: sent.messages / seconds, bytes: sent.bytes / seconds }
  })
