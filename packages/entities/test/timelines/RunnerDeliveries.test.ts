import { assert, describe, it } from "@effect/vitest"
import * as DeliveryBatch from "@rookery/protocol/DeliveryBatch"
import * as RunnerBatch from "@rookery/protocol/RunnerBatch"
import * as WordCodec from "@rookery/protocol/WordCodec"
import { Effect } from "effect"
import * as DeliveryTransport from "../../src/author/DeliveryTransport.ts"
import * as PulledAuthors from "../../src/timelines/PulledAuthors.ts"
import * as RunnerDeliveries from "../../src/timelines/RunnerDeliveries.ts"
import * as ShardWindows from "../../src/userTimeline/ShardWindows.ts"
import * as UserTimelineState from "../../src/userTimeline/UserTimelineState.ts"

const { delivered, unavailable, wrongRunner } = RunnerBatch.statuses
const authorNo = 5
const reader = 10

const pulled = PulledAuthors.make({
  feedCacheEntriesMax: 8,
  readFeedCache: () => Effect.die("unused"),
  now: () => 0,
  runFork: () => {}
})

/** A runner with the shards 1 to 3. Each has the window of one follower. */
const makeRunner = ({ holdsLock = () => true, trusted = () => true } = {}) => {
  const shards = new Map([1, 2, 3].map((no) => [no, ShardWindows.make(no, pulled)]))
  const residents = [...shards.values()].map((shard) => {
    const resident = UserTimelineState.make(reader, BigInt(reader), 8, 0)
    const followees = Uint32Array.of(authorNo, reader)
    UserTimelineState.mergeLoaded(resident, { followees, hidden: new Uint32Array(0), entries: [], floor: 0n, tags: [] })
    shard.byNo.set(reader, resident)
    return resident
  })
  const lengths = () => residents.map(({ window }) => window.length)
  return { shards, guard: { trusted }, directory: { holdsLock, timelineShardId: String }, lengths }
}

/** One post for the given shards. The section for shard 2 is too large to be prefetched with others. */
const messageFor = (...shards: ReadonlyArray<number>) =>
  RunnerBatch.encode(shards.map((shard) => {
    const out = WordCodec.writer()
    const readers = Uint32Array.from({ length: shard === 2 ? 1_000 : 1 }, (_, i) => reader + i)
    const header = { kind: DeliveryBatch.kinds.push, lo: 100, hi: 0, authorNo, epoch: 1 }
    DeliveryBatch.append(out, header, readers, 0, readers.length)
    return { shard, out }
  }))

const receive = (runner: ReturnType<typeof makeRunner>, message: Uint8Array) =>
  Effect.runPromise(RunnerDeliveries.receiveInSlices(runner, message))

describe("a message for several shards", () => {
  it("reaches each shard of this runner, also from bytes that are not aligned", async () => {
    const runner = makeRunner()
    const message = Buffer.concat([Buffer.of(0), messageFor(1, 2, 9, 3)]).subarray(1)
    assert.deepStrictEqual(
      [...await receive(runner, message)],
      [delivered, delivered, wrongRunner, delivered]
    )
    assert.deepStrictEqual(runner.lengths(), [1, 1, 1])
  })

  it("leaves out a shard whose lock is gone while its windows are still here", async () => {
    const runner = makeRunner({ holdsLock: (shard) => shard !== 3 })
    assert.deepStrictEqual([...await receive(runner, messageFor(3, 1))], [wrongRunner, delivered])
    assert.deepStrictEqual(runner.lengths(), [1, 0, 0])
  })

  it("leaves out the shards after a pause of the process", async () => {
    let checks = 0
    const runner = makeRunner({ trusted: () => checks++ === 0 })
    assert.deepStrictEqual([...await receive(runner, messageFor(1, 3))], [delivered, unavailable])
    assert.deepStrictEqual(runner.lengths(), [1, 0, 0])
  })

  it.effect("changes nothing and fails without a defect if it is cut off, so that the sender tries again", () =>
    Effect.gen(function*() {
      const cutOff = messageFor(1, 3).subarray(0, -4)
      const runner = makeRunner()
      assert.instanceOf((yield* Effect.flip(RunnerDeliveries.receiveInSlices(runner, cutOff))).cause, RangeError)
      assert.deepStrictEqual(runner.lengths(), [0, 0, 0])
    }))

  it.effect("needs no actor on this runner", () =>
    Effect.gen(function*() {
      const runner = makeRunner()
      const actors = { timelineShard: () => assert.fail("an actor was called") }
      const { sendToRunner } = DeliveryTransport.make({ ...runner, actors, token: 7 }, 1_000)
      assert.deepStrictEqual(yield* sendToRunner(1, messageFor(1)), { runner: 7, statuses: Uint8Array.of(delivered) })
    }))
})
