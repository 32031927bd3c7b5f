import { assert, describe, it } from "@effect/vitest"
import * as DeliveryBatch from "@rookery/protocol/DeliveryBatch"
import * as RunnerBatch from "@rookery/protocol/RunnerBatch"
import { Clock, Effect, Latch } from "effect"
import { TestClock } from "effect/testing"
import { setImmediate } from "node:timers/promises"
import * as DeliveryQueues from "../src/DeliveryQueues.ts"
import * as MessageBudget from "../src/MessageBudget.ts"
import { messageBytesMax } from "../src/RunnerMessages.ts"

const { delivered, unavailable, wrongRunner } = RunnerBatch.statuses
const [a, b, here] = [100, 200, 300]
const lingerMillis = 250

/** Shards that each need a message of their own: more than the budget allows. */
const burst = MessageBudget.messagesPerSecond * MessageBudget.burstMillis / 1_000
const unknown = Array.from({ length: 2 * burst }, (_, i) => 10 + i)

/** Lets a few turns of the event loop pass. The test clock stands still, so no timer fires. */
const letFibersRun = Effect.promise(async () => {
  for (let turn = 0; turn < 8; turn++) await setImmediate()
})

/** Queues that send to fake runners: `a` has the shards 1 to 3, `b` has 4 and 5, and 6 is in this process. */
const makeCluster = Effect.fnUntraced(function*(queueBytesMax = 1_000_000) {
  const clock = yield* Clock.Clock
  const runFork = Effect.runForkWith(yield* Effect.context<never>())
  const runnerOf = new Map([[1, a], [2, a], [3, a], [4, b], [5, b], [6, here]])
  const faults = { deadRunners: new Set<number>(), refusing: new Set<number>() }
  const answers = Latch.makeUnsafe(true)
  /** Each message as `shard that gets it: shards in it`, each stored post and each failure as `shard/post`. */
  const [messages, stored, failed]: Array<Array<string>> = [[], [], []]
  const store = (shard, batch) => DeliveryBatch.decode(batch, ({ lo }) => stored.push(`${shard}/${lo}`))
  const answer = (runner, sections) => {
    if (faults.deadRunners.has(runner)) return Effect.fail("no answer")
    const statuses = Uint8Array.from(sections, ({ batch, shard }) => {
      if (runnerOf.get(shard) !== runner) return wrongRunner
      if (faults.refusing.has(shard)) return unavailable
      store(shard, batch)
      return delivered
    })
    return Effect.succeed({ runner, statuses })
  }
  const queues = DeliveryQueues.make({
    lingerMillis,
    queueBytesMax,
    now: () => clock.currentTimeMillisUnsafe(),
    runFork: (effect) => void runFork(effect),
    isLocal: (shard) => runnerOf.get(shard) === here,
    sendToRunner: (address, message) => {
      const sections = RunnerBatch.decode(message)
      messages.push(`${address}: ${sections.map(({ shard }) => shard).join(" ")}`)
      return Effect.flatMap(answers.await, () => answer(runnerOf.get(address), sections))
    }
  })
  let open = 0
  const offer = (lo: number, shards: ReadonlyArray<number>, readers = 1) => {
    const header = { kind: DeliveryBatch.kinds.push, lo, hi: 0, authorNo: 7, epoch: 0 }
    for (const shard of shards) {
      open++
      queues.offer(shard, header, new Uint32Array(readers), 0, readers, (_, isDelivered) => {
        open--
        if (!isDelivered) failed.push(`${shard}/${lo}`)
      })
    }
  }
  /** What has happened since the last call. `open` counts the records without a result. */
  const news = Effect.map(letFibersRun, () => ({
    messages: messages.splice(0),
    stored: stored.splice(0),
    failed: failed.splice(0),
    open
  }))
  const post = (lo: number, shards: ReadonlyArray<number>, readers = 1) => {
    offer(lo, shards, readers)
    return news
  }
  const first = yield* post(0, [1, 2, 3, 4, 5])
  return { answers, faults, first, news, offer, post, queues, runnerOf }
})

describe("deliveries to other runners", () => {
  it.effect("share one message for each runner, once its shards are known", () =>
    Effect.gen(function*() {
      const { first, offer, post } = yield* makeCluster()
      assert.deepStrictEqual(first.messages, ["1: 1", "2: 2", "3: 3", "4: 4", "5: 5"])
      offer(1, [2, 3, 5])
      assert.deepStrictEqual(yield* post(2, [1, 2, 4]), {
        messages: ["1: 2 3 1", "4: 5 4"],
        stored: ["2/1", "2/2", "3/1", "1/2", "5/1", "4/2"],
        failed: [],
        open: 0
      })
    }))

  it.effect("wait while a message to their runner is in flight, within the limit of each queue", () =>
    Effect.gen(function*() {
      const { answers, news, post, queues } = yield* makeCluster(2 * DeliveryBatch.bytesOf(1))
      yield* answers.close
      yield* post(1, [1])
      assert.deepStrictEqual((yield* post(2, [1, 2, 4])).messages, ["4: 4"])
      yield* post(3, [1])
      assert.deepStrictEqual((yield* post(4, [1, 2])).failed, ["1/4"])
      assert.strictEqual(queues.waiting(), 4)
      yield* answers.open
      assert.deepInclude(yield* news, { messages: ["1: 2 1"], failed: [], open: 0 })
    }))

  it.effect("take several messages if they are too large for one", () =>
    Effect.gen(function*() {
      const { post } = yield* makeCluster()
      assert.deepInclude(yield* post(1, [1, 2, 3], messageBytesMax / 4 * 3 / 8), {
        messages: ["1: 1 2", "1: 3"],
        open: 0
      })
    }))

  it.effect("follow a shard that has moved, in order and without a failure", () =>
    Effect.gen(function*() {
      const { answers, news, post, runnerOf } = yield* makeCluster()
      yield* answers.close
      yield* post(1, [1, 2])
      runnerOf.set(2, b)
      yield* post(2, [2])
      yield* answers.open
      assert.deepInclude(yield* news, { messages: ["2: 2", "4: 2"], stored: ["1/1", "2/1", "2/2"], failed: [] })
      assert.deepStrictEqual((yield* post(3, [1, 2, 3, 4])).messages, ["1: 1 3", "4: 2 4"])
    }))

  it.effect("find their runner again if the shard that got its messages has moved", () =>
    Effect.gen(function*() {
      const { post, runnerOf } = yield* makeCluster()
      runnerOf.set(1, b)
      assert.deepStrictEqual(yield* post(1, [2, 3]), {
        messages: ["1: 2 3", "2: 2", "3: 3"],
        stored: ["2/1", "3/1"],
        failed: [],
        open: 0
      })
      assert.deepStrictEqual((yield* post(2, [1, 2, 3, 4])).messages, ["4: 1 4", "2: 2 3"])
    }))

  it.effect("fail only for the shard that refuses them", () =>
    Effect.gen(function*() {
      const { faults, post } = yield* makeCluster()
      faults.refusing.add(2)
      assert.deepStrictEqual(yield* post(1, [1, 2, 3]), {
        messages: ["1: 1 2 3"],
        stored: ["1/1", "3/1"],
        failed: ["2/1"],
        open: 0
      })
    }))

  it.effect("fail for all shards of a runner that does not answer, and then look for each shard", () =>
    Effect.gen(function*() {
      const { faults, post, runnerOf } = yield* makeCluster()
      faults.deadRunners.add(a)
      assert.deepInclude(yield* post(1, [1, 2, 4]), { stored: ["4/1"], failed: ["1/1", "2/1"], open: 0 })
      runnerOf.set(2, b)
      assert.deepInclude(yield* post(1, [1, 2]), { messages: ["1: 1", "2: 2"], stored: ["2/1"], failed: ["1/1"] })
    }))

  it.effect("are not held back by the budget if their messages are large", () =>
    Effect.gen(function*() {
      const { post, runnerOf } = yield* makeCluster()
      for (const shard of unknown) runnerOf.set(shard, b)
      yield* post(1, unknown, messageBytesMax / 16)
      assert.deepStrictEqual((yield* post(2, [1])).stored, ["1/2"])
    }))

  it.effect("wait for a timer only beyond the budget of messages, and never in this process", () =>
    Effect.gen(function*() {
      const { news, post, runnerOf } = yield* makeCluster()
      for (const shard of unknown) runnerOf.set(shard, b)
      assert.lengthOf((yield* post(1, unknown)).messages, unknown.length)
      assert.deepStrictEqual((yield* post(2, [1, 6])).stored, ["6/2"])
      yield* TestClock.adjust(lingerMillis - 1)
      assert.deepStrictEqual((yield* post(3, [2])).stored, [])
      yield* TestClock.adjust(1)
      assert.deepInclude(yield* news, { messages: ["1: 1 2"], open: 0 })
      yield* TestClock.adjust(MessageBudget.burstMillis)
      for (const lo of [4, 5]) assert.deepStrictEqual((yield* post(lo, [1])).stored, [`1/${lo}`])
    }))
})
