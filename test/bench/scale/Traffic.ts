/** Runs the fan-out of one of many runners, with the real queues. Only the network and the timelines are missing. */
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as DeliveryQueues from "@rookery/fanout/DeliveryQueues"
import * as Fanout from "@rookery/fanout/Fanout"
import * as FollowerSet from "@rookery/fanout/FollowerSet"
import { burstMillis } from "@rookery/fanout/MessageBudget"
import * as ShardBitmap from "@rookery/fanout/ShardBitmap"
import * as RunnerBatch from "@rookery/protocol/RunnerBatch"
import { higgsFollowerCounts } from "@rookery/testkit/GraphShape"
import type { Seeded } from "@rookery/testkit/Seeded"
import { Effect, Fiber } from "effect"

export interface Traffic {
  /** Timelines that got a post, in one second. */
  readonly deliveries: number
  /** Messages to other runners, and their bytes, in one second. */
  readonly messages: number
  readonly bytes: number
  /** Mean time until the last shard has a post. */
  readonly fanoutMillis: number
}

export interface TrafficOptions {
  readonly runnerOf: Uint16Array
  readonly authors: ReadonlyArray<FollowerSet.FollowerSet>
  /** Posts that this runner publishes in a second. */
  readonly posts: number
  /** The least time of the measurement. It ends when all authors have posted equally often. */
  readonly seconds: number
  readonly lingerMillis: number
  readonly random: Seeded
}

/** Time in which another runner answers, in milliseconds. */
const answerMillis = 1

/**
 * Makes authors with followers all over the cluster, in random order. Their follower counts have the shape of the Higgs
 * data set. `people` has the shard of each account, by its number.
 */
export const makeAuthors = (meanFollowers: number, people: Uint16Array, random: Seeded): TrafficOptions["authors"] =>
  higgsFollowerCounts(meanFollowers).map((count) => ({ count, place: random.next() }))
    .sort((a, b) => a.place - b.place)
    .map(({ count }) => {
      const followers = Uint32Array.from({ length: count }, () => random.int(people.length))
      return FollowerSet.from(followers, Uint16Array.from(followers, (no) => people[no]!))
    })

/** The queues of runner 0. They count their messages in `sent`. */
const makeQueues = ({ lingerMillis, runnerOf }: TrafficOptions, sent: { messages: number; bytes: number }) =>
  Effect.map(Effect.context<never>(), (services) =>
    DeliveryQueues.make({
      lingerMillis,
      queueBytesMax: 8 * 1024 * 1024,
      runFork: (effect) => void Effect.runForkWith(services)(effect),
      deliverLocally: (shard) => runnerOf[shard] === 0,
      sendToRunner: (address, message) => {
        sent.messages++
        sent.bytes += message.byteLength
        const { delivered, wrongRunner } = RunnerBatch.statuses
        const runner = runnerOf[address]!
        const statuses = Uint8Array.from(
          RunnerBatch.decode(message),
          ({ shard }) => runnerOf[shard] === runner ? delivered : wrongRunner
        )
        return Effect.as(Effect.sleep(answerMillis), { runner, statuses })
      }
    }))

const deliver = (queues: DeliveryQueues.DeliveryQueues, shardCount: number, recipients: Fanout.Recipients) =>
  Effect.suspend(() => {
    const startedAt = performance.now()
    const postId = Snowflake.make(Date.now(), 0, 0)
    const progress = ShardBitmap.make(shardCount)
    const fanout = Fanout.run(queues, { postId, authorNo: 1, epoch: 0, how: "push", recipients, progress })
    return Effect.map(Effect.orDie(fanout), () => performance.now() - startedAt)
  })

/** Lets runner 0 learn where each shard is. Returns the effect that then measures it. */
export const prepare = Effect.fnUntraced(function*(options: TrafficOptions) {
  const { authors, posts, random, runnerOf, seconds } = options
  const sent = { deliveries: 0, messages: 0, bytes: 0 }
  const queues = yield* makeQueues(options, sent)
  const reader = Uint32Array.of(1)
  yield* deliver(queues, runnerOf.length, (visit) => {
    for (let shard = 1; shard < runnerOf.length; shard++) visit(shard, reader, 0, 1)
  })

  /** Publishes at random times (Poisson). Returns the fibers of the fan-outs. */
  const publish = Effect.fnUntraced(function*(count: number) {
    const fanouts: Array<Fiber.Fiber<number>> = []
    const startedAt = performance.now()
    const times = Float64Array.from({ length: count }, () => random.next() * count * 1_000 / posts).sort()
    for (const [n, at] of times.entries()) {
      const wait = startedAt + at - performance.now()
      if (wait > 0) yield* Effect.sleep(wait)
      const followers = authors[n % authors.length]!
      sent.deliveries += followers.count
      const fanout = deliver(queues, runnerOf.length, (visit) => FollowerSet.forEachShard(followers, visit))
      fanouts.push(yield* Effect.forkDetach(fanout, { startImmediately: true }))
    }
    return fanouts
  })

  return Effect.gen(function*() {
    // Uses up the burst that the budget of messages allows.
    yield* publish(Math.ceil(2 * posts * burstMillis / 1_000))
    Object.assign(sent, { deliveries: 0, messages: 0, bytes: 0 })
    const count = Math.ceil(posts * seconds / authors.length) * authors.length
    const fanouts = yield* publish(count)
    const [deliveries, messages, bytes] = [sent.deliveries, sent.messages, sent.bytes].map((n) => n * posts / count)
    const fanoutMillis = (yield* Fiber.joinAll(fanouts)).reduce((sum, millis) => sum + millis, 0) / count
    return { deliveries: deliveries!, messages: messages!, bytes: bytes!, fanoutMillis } satisfies Traffic
  })
})
