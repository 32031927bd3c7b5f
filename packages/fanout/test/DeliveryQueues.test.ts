import { assert, describe, it } from "@effect/vitest"
import * as DeliveryBatch from "@rookery/protocol/DeliveryBatch"
import * as RunnerBatch from "@rookery/protocol/RunnerBatch"
import { Deferred, Effect } from "effect"
import { setImmediate } from "node:timers/promises"
import * as DeliveryQueues from "../src/DeliveryQueues.ts"
import * as Fanout from "../src/Fanout.ts"
import * as FollowerSet from "../src/FollowerSet.ts"
import type { SendToRunner } from "../src/RunnerMessages.ts"
import * as ShardBitmap from "../src/ShardBitmap.ts"

const one = [1]

/** Offers a push of a post. `lo` is the lower word of its id. */
const push = (
  queues: DeliveryQueues.DeliveryQueues,
  shard: number,
  lo: number,
  onResult: (delivered: boolean) => void = () => {},
  readers: ReadonlyArray<number> = one
) =>
  queues.offer(
    shard,
    { kind: DeliveryBatch.kinds.push, lo, hi: 0, authorNo: 7, epoch: 0 },
    Uint32Array.from(readers),
    0,
    readers.length,
    (_, delivered) => onResult(delivered)
  )

interface Sent {
  readonly shard: number
  readonly posts: ReadonlyArray<number>
  readonly answer: (delivered: boolean) => void
}

/** Makes queues. The test answers their messages. */
const makeQueues = Effect.fnUntraced(function*(
  queueBytesMax: number = 1_000_000,
  lingerMillis: number = 1,
  local: Pick<DeliveryQueues.DeliveryQueuesOptions, "deliverLocally" | "prefetch"> = {}
) {
  const sent: Array<Sent> = []
  const runFork = Effect.runForkWith(yield* Effect.context<never>())
  // Each shard has a runner of its own.
  const sendToRunner: SendToRunner = (shard, message) => {
    const posts: Array<number> = []
    DeliveryBatch.decode(RunnerBatch.decode(message)[0]!.batch, (entry) => posts.push(entry.lo))
    const answered = Deferred.makeUnsafe<void, string>()
    const answer = (delivered: boolean) =>
      Deferred.doneUnsafe(answered, delivered ? Effect.void : Effect.fail("the shard is moving"))
    sent.push({ shard, posts, answer })
    return Effect.as(Deferred.await(answered), {
      runner: shard + 1,
      statuses: Uint8Array.of(RunnerBatch.statuses.delivered)
    })
  }
  const queues = DeliveryQueues.make({
    sendToRunner,
    lingerMillis,
    queueBytesMax,
    runFork: (effect) => void runFork(effect),
    ...local
  })
  return { queues, sent }
})

/** Lets a few turns of the event loop pass. The test clock stands still, so no timer fires. */
const letFibersRun = Effect.promise(async () => {
  for (let turn = 0; turn < 3; turn++) await setImmediate()
})

describe("DeliveryQueues", () => {
  it.effect("have one message in flight to each shard, and send the posts that arrived meanwhile in the next one", () =>
    Effect.gen(function*() {
      const { queues, sent } = yield* makeQueues()
      push(queues, 1, 1)
      push(queues, 2, 1)
      yield* letFibersRun
      for (const post of [2, 3, 4]) push(queues, 1, post)
      yield* letFibersRun
      assert.deepStrictEqual(sent.map(({ posts, shard }) => [shard, posts]), [[1, [1]], [2, [1]]])
      sent[0]!.answer(true)
      yield* letFibersRun
      assert.deepStrictEqual(sent[2]!.posts, [2, 3, 4])
    }))

  it.effect("send no message if a post is delivered locally, but never let it overtake waiting ones", () =>
    Effect.gen(function*() {
      let isLocal = true
      const local: Array<number> = []
      const { queues, sent } = yield* makeQueues(1_000_000, 1, {
        deliverLocally: (_, { lo }) => isLocal && local.push(lo) > 0
      })
      const results: Array<number> = []
      const offer = (lo: number) => push(queues, 1, lo, (ok) => ok && results.push(lo))
      offer(1)
      isLocal = false
      offer(2)
      isLocal = true
      offer(3)
      assert.deepStrictEqual([local, results], [[1], [1]])
      yield* letFibersRun
      assert.deepStrictEqual(sent.map(({ posts }) => posts), [[2, 3]])
      sent[0]!.answer(true)
      yield* letFibersRun
      offer(4)
      assert.deepStrictEqual([local, results], [[1, 4], [1, 2, 3, 4]])
    }))

  it.effect("report a failed message for each of its records, and continue with the next", () =>
    Effect.gen(function*() {
      const { queues, sent } = yield* makeQueues()
      const results: Array<boolean> = []
      push(queues, 1, 1, (ok) => results.push(ok))
      push(queues, 1, 2, (ok) => results.push(ok))
      yield* letFibersRun
      sent[0]!.answer(false)
      yield* letFibersRun
      assert.deepStrictEqual(results, [false, false])
      push(queues, 1, 3, (ok) => results.push(ok))
      yield* letFibersRun
      sent[1]!.answer(true)
      yield* letFibersRun
      assert.deepStrictEqual(results, [false, false, true])
    }))

  it.effect("refuse posts when too many bytes wait", () =>
    Effect.gen(function*() {
      const { queues, sent } = yield* makeQueues(100)
      const results: Array<boolean> = []
      for (const post of [1, 2, 3, 4, 5]) push(queues, 1, post, (ok) => results.push(ok))
      assert.deepStrictEqual(results, [false, false])
      yield* letFibersRun
      assert.deepStrictEqual(sent[0]!.posts, [1, 2, 3])
    }))

  it.effect("start a new message at the size limit", () =>
    Effect.gen(function*() {
      const { queues, sent } = yield* makeQueues(10_000_000)
      const many = Array.from({ length: DeliveryBatch.batchBytesMax / 8 }, (_, i) => i + 1)
      for (const post of [1, 2, 3]) push(queues, 1, post, () => {}, many)
      yield* letFibersRun
      assert.deepStrictEqual(sent[0]!.posts, [1])
      sent[0]!.answer(true)
      yield* letFibersRun
      assert.deepStrictEqual(sent[1]!.posts, [2])
    }))
})

describe("Fanout", () => {
  const recipientsIn = (...shards: ReadonlyArray<number>): Fanout.Recipients => {
    const set = FollowerSet.empty()
    for (const shard of shards) FollowerSet.add(set, shard, shard * 10)
    return (visit) => FollowerSet.forEachShard(set, visit)
  }
  const jobOf = (how: Fanout.FanoutJob["how"], shards: ReadonlyArray<number>, progress = ShardBitmap.make(127)) => ({
    postId: 5n,
    authorNo: 7,
    epoch: 1,
    how,
    recipients: recipientsIn(...shards),
    progress
  })

  it.effect("ends when every shard has answered, and records which of them have the post", () =>
    Effect.gen(function*() {
      const { queues, sent } = yield* makeQueues()
      const job = jobOf("push", [1, 9, 127])
      const fiber = yield* Effect.forkChild(Effect.result(Fanout.run(queues, job)))
      yield* letFibersRun
      sent[0]!.answer(true)
      sent[1]!.answer(false)
      yield* letFibersRun
      assert.isUndefined(fiber.pollUnsafe())
      sent[2]!.answer(true)
      yield* letFibersRun
      assert.strictEqual(fiber.pollUnsafe()?._tag, "Success")
      assert.deepStrictEqual([1, 9, 127].map((shard) => ShardBitmap.has(job.progress, shard)), [true, false, true])
    }))

  it.effect("prefetches the readers of a push, one group at a time, before it offers them the post", () =>
    Effect.gen(function*() {
      const steps: Array<string> = []
      const count = (parts: DeliveryQueues.Parts) => parts.filter((_, i) => i % 3 === 0).length
      const local: Pick<DeliveryQueues.DeliveryQueuesOptions, "deliverLocally" | "prefetch"> = {
        prefetch: (authorNo, _, parts) => steps.push(`expect ${authorNo} ${count(parts)}`),
        deliverLocally: (shard, _, numbers, from, to) =>
          steps.push(`offer ${shard} ${numbers.subarray(from, to).join(" ")}`) > 0
      }
      const { queues } = yield* makeQueues(1_000_000, 1, local)
      yield* Fanout.run(queues, jobOf("push", [1, 9]))
      assert.deepStrictEqual(steps.splice(0), ["expect 7 2", "offer 1 10", "offer 9 90"])
      yield* Fanout.run(queues, jobOf("remove", [1]))
      assert.deepStrictEqual(steps.splice(0), ["offer 1 10"])
      const crowd = Uint32Array.from({ length: 1_000 }, (_, i) => i)
      const recipients: Fanout.Recipients = (visit) => {
        for (let shard = 1; shard <= 100; shard++) visit(shard, crowd, shard * 10 - 10, shard * 10)
      }
      yield* Fanout.run(queues, { ...jobOf("push", []), recipients })
      const groups = steps.flatMap((step, i) => step.startsWith("expect") ? [i] : [])
      assert.deepStrictEqual(groups.map((at) => steps[at]), ["expect 7 45", "expect 7 45", "expect 7 10"])
      assert.deepStrictEqual(groups, [0, 46, 92], "each group is prefetched before its first post is offered")
    }))

  it.effect("continues where an earlier run stopped", () =>
    Effect.gen(function*() {
      const { queues, sent } = yield* makeQueues()
      const first = ShardBitmap.make(127)
      ShardBitmap.add(first, 9)
      const job = jobOf("push", [1, 9], ShardBitmap.make(127, first))
      yield* Effect.forkChild(Effect.ignore(Fanout.run(queues, job)))
      yield* letFibersRun
      assert.deepStrictEqual(sent.map(({ shard }) => shard), [1])
    }))

  it.effect("sends a push and a refresh in the mode `both`, and ends at once without followers", () =>
    Effect.gen(function*() {
      const { queues, sent } = yield* makeQueues()
      yield* Effect.forkChild(Effect.ignore(Fanout.run(queues, jobOf("both", [3]))))
      yield* letFibersRun
      assert.deepStrictEqual(sent[0]!.posts, [5, 5])
      yield* Fanout.run(queues, jobOf("push", []))
    }))

  it.effect("counts a shard as reached in the mode `both` only if it has accepted both records", () =>
    Effect.gen(function*() {
      // There is room for the push, but not for the refresh.
      const { queues, sent } = yield* makeQueues(DeliveryBatch.bytesOf(1))
      const job = jobOf("both", [3])
      const results: Array<boolean> = []
      Fanout.start(queues, job, (isComplete) => results.push(isComplete))
      yield* letFibersRun
      sent[0]!.answer(true)
      yield* letFibersRun
      assert.deepStrictEqual([results, ShardBitmap.has(job.progress, 3)], [[false], false])
    }))
})
