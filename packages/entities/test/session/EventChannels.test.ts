/** Tests that the shards of a runner share one channel to a front, and what the runner reports when the front dies. */
import { assert, describe, it } from "@effect/vitest"
import { StreamMoves } from "@rookery/protocol/BusMessages"
import * as EventBatch from "@rookery/protocol/EventBatch"
import { Effect, Exit, Fiber, Queue, Schema, Scope, Stream } from "effect"
import { TestClock } from "effect/testing"
import * as EventChannels from "../../src/session/EventChannels.ts"
import * as SentChunks from "../../src/session/SentChunks.ts"
import * as SessionState from "../../src/session/SessionState.ts"
import * as SharedChannel from "../../src/session/SharedChannel.ts"

const { update } = EventBatch.kinds
const start = 1_000_000

/** Opens channels of the shards 1 to 3. The person 10 × shard is connected to each. */
const setUp = Effect.fnUntraced(function*() {
  const clock = { now: start }
  const reports = yield* Queue.unbounded<typeof StreamMoves.Type>()
  const publish = (_: string, data: Uint8Array) =>
    Effect.asVoid(Queue.offer(reports, Schema.decodeSync(StreamMoves)(Buffer.from(data).toString())))
  const runFork = Effect.runForkWith(yield* Effect.context<never>())
  const open = EventChannels.make({ now: () => clock.now, runFork })
  const shards = yield* Effect.forEach(
    [1, 2, 3],
    Effect.fnUntraced(function*(shard) {
      const scope = yield* Scope.fork(yield* Effect.scope)
      const sessions = SessionState.make()
      let isOwned = true
      const source = { shard, sessions, bus: { publish }, isOwned: () => isOwned }
      const stream = yield* Scope.provide(open(source, { front: "front", sharedBy: "process" }), scope)
      // As in the cluster, asking for the next chunk acknowledges the last one.
      const next = Effect.map(yield* Stream.toPull(stream), ([chunk]) => chunk)
      assert.isEmpty(yield* next)
      SessionState.connect(sessions, 10 * shard, "front")
      const close = Scope.close(scope, Exit.void)
      const post = (id: bigint) => SessionState.enqueue(sessions, 10 * shard, update, id, 1)
      return { sessions, next, close, post, move: Effect.suspend(() => (isOwned = false, close)) }
    })
  )
  const [one, two, three] = shards
  const report = Effect.andThen(TestClock.adjust(1_000), Queue.clear(reports))
  return { clock, one: one!, two: two!, three: three!, report }
})

const eventsOf = (chunk: Uint8Array) => EventBatch.decode(chunk).map(({ people, postId }) => [postId, people])

describe("the channels of a front at one runner", () => {
  it.effect("send the events of all shards in one chunk, through another channel when the first ends", () =>
    Effect.gen(function*() {
      const { one, three, two } = yield* setUp()
      const first = EventBatch.carrierStartOf(yield* one.next)!
      for (const id of [7n, 8n]) for (const shard of [one, two, three]) shard.post(id)
      const chunk = yield* one.next
      assert.deepStrictEqual(eventsOf(chunk), [[7n, [10, 20, 30]], [8n, [10, 20, 30]]])
      assert.isUndefined(EventBatch.carrierStartOf(chunk))

      three.post(9n)
      yield* one.move
      const later = yield* two.next
      assert.deepStrictEqual(EventBatch.carrierStartOf(later), {
        channel: first.channel,
        chunksBefore: 2,
        shards: [2, 3]
      })
      assert.deepStrictEqual(eventsOf(later), [[9n, [30]]])
    }))

  it.effect("all end if the front falls too far behind", () =>
    Effect.gen(function*() {
      const { one, two } = yield* setUp()
      for (let id = 0; id <= SharedChannel.pendingWordsMax / 16; id++) one.post(BigInt(id))
      assert.isFalse(SessionState.isOnline(two.sessions, 20))
      for (const { next } of [one, two]) assert.propertyVal(yield* Effect.flip(next), "_tag", "Unavailable")
    }))
})

describe("a runner whose front dies", () => {
  it.effect("reports what each person certainly got, but not for a shard that moved or a person who left", () =>
    Effect.gen(function*() {
      const { clock, one, report, three, two } = yield* setUp()
      one.post(7n)
      yield* one.next
      clock.now += 2_000
      one.post(8n)
      yield* one.next
      const acknowledged = yield* Effect.forkChild(one.next, { startImmediately: true })
      clock.now += SentChunks.writeMillisMax - 1
      yield* two.move
      SessionState.disconnect(three.sessions, 30, "front")
      yield* Effect.all([Fiber.interrupt(acknowledged), one.close, three.close])
      assert.deepStrictEqual(yield* report, [{
        closed: [{ person: 10, since: clock.now - 5_000, sent: [[update, 7n, start]] }],
        resumed: []
      }])
    }))

  it.effect("counts from when the front stopped acknowledging", () =>
    Effect.gen(function*() {
      const { clock, one, report, two } = yield* setUp()
      one.post(7n)
      yield* one.next
      clock.now += 20_000
      yield* Effect.all([one.close, two.close])
      const closed = [10, 20].map((person) => ({ person, since: start - 5_000, sent: [] }))
      assert.deepStrictEqual(yield* report, [{ closed, resumed: [] }])
    }))

  it("remembers a bounded number of events, and reports a later start for that reason", () => {
    const sent = SentChunks.make()
    const people = Array.from({ length: 10_000 }, (_, i) => i)
    for (let i = 0; i < 100; i++) {
      SentChunks.add(
        sent,
        EventBatch.encode([{ kind: update, postId: BigInt(i), authorNo: 1, people }]),
        start + 20 * i
      )
      SentChunks.acknowledge(sent)
    }
    assert.isAtMost(sent.bytes, SentChunks.bytesMax)
    const [closed] = SentChunks.closedStreams(sent, [5], start + 4_000)
    assert.deepStrictEqual([closed!.since, closed!.sent.length], [start + 20 * 79, 20])
  })
})
