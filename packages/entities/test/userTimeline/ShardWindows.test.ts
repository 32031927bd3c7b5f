import { assert, describe, it } from "@effect/vitest"
import * as WindowSlab from "@rookery/domain/structures/WindowSlab"
import * as EntryBytes from "@rookery/domain/timelines/EntryBytes"
import * as TimelineWindow from "@rookery/domain/timelines/TimelineWindow"
import { residentTimelines } from "@rookery/observe/Metrics"
import * as DeliveryBatch from "@rookery/protocol/DeliveryBatch"
import * as EventBatch from "@rookery/protocol/EventBatch"
import * as WordCodec from "@rookery/protocol/WordCodec"
import { Effect, Queue } from "effect"
import * as SessionState from "../../src/session/SessionState.ts"
import { pendingWordsMax } from "../../src/session/SharedChannel.ts"
import * as ShardWindows from "../../src/userTimeline/ShardWindows.ts"
import * as UserTimelineState from "../../src/userTimeline/UserTimelineState.ts"
import { openChannel } from "../session/Channels.ts"
import { addReader, author, CountedWindows, deliver, ids, makeShard, pull, received } from "./ShardFixture.ts"

describe("ShardWindows", () => {
  it.effect("sends live events for posts below a partial window, and keeps those that arrive while it is extended", () =>
    Effect.gen(function*() {
      const shard = makeShard()
      const channel = yield* openChannel(shard.sessions, "f1")
      const reader = addReader(shard, 10, [author], 50n)
      SessionState.connect(shard.sessions, 10, "f1")
      reader.latePosts = TimelineWindow.make(8)
      for (const [kind, post] of [["push", 60], ["push", 30], ["edit", 40]] as const) deliver(shard, kind, post, [10])
      assert.deepStrictEqual((yield* received(channel)).map(([, post]) => post), [60, 30, 40])
      // The window no longer has 55, so it was deleted during the load.
      UserTimelineState.extend(
        reader,
        EntryBytes.of([55n, 40n, 20n].map((id) => ({ id, authorNo: author }))),
        20n,
        reader.latePosts
      )
      assert.deepStrictEqual([ids(reader), UserTimelineState.floorOf(reader.window)], [[20, 30, 40, 60], 20n])
    }))

  it.effect("sends one live event for a post that was loaded before its fan-out, if the window still has it", () =>
    Effect.gen(function*() {
      const shard = makeShard()
      const channel = yield* openChannel(shard.sessions, "f1")
      const [reader, leaver] = [addReader(shard, 10), addReader(shard, 11)]
      for (const no of [10, 11]) SessionState.connect(shard.sessions, no, "f1")
      const [hi, lo] = [1_000_000, 7]
      const id = (BigInt(hi) << 32n) | BigInt(lo)
      for (const resident of [reader, leaver]) {
        TimelineWindow.insert(resident.window, hi, lo, author)
        shard.pendingEvents.set(resident.readerNo, { ids: new Set([id]), until: Number.POSITIVE_INFINITY })
      }
      UserTimelineState.unfollow(leaver, author)
      const record = {
        kind: DeliveryBatch.kinds.push,
        hi,
        lo,
        authorNo: author,
        epoch: 1,
        words: Uint32Array.of(10, 11),
        from: 0,
        to: 2
      }
      ShardWindows.deliverOne(shard, record)
      ShardWindows.deliverOne(shard, record)
      assert.deepStrictEqual(yield* received(channel), [[EventBatch.kinds.update, Number(id), [10]]])
    }))

  it("reuses the memory of a dropped window, and empties the old one", () => {
    const counted = residentTimelines.value
    const slab = WindowSlab.make()
    const shard = makeShard(slab)
    for (let no = 10; no < 500; no++) {
      const reader = addReader(shard, no)
      for (let post = 1; post <= 12; post++) deliver(shard, "push", no * 100 + post, [no])
      assert.strictEqual(ids(reader).length, 8)
      ShardWindows.forget(shard, no)
      assert.deepStrictEqual(ids(reader), [])
      assert.isFalse(
        UserTimelineState.deliver(reader, 0, no * 100 + 13, author),
        "a stale reference cannot write into another window"
      )
    }
    assert.strictEqual(shard.byNo.size, 0)
    const { bytes } = slab
    addReader(shard, 10)
    addReader(shard, 11)
    deliver(shard, "push", 100, [10, 11])
    assert.strictEqual(slab.bytes, bytes)
    assert.strictEqual(residentTimelines.value, counted + 2)
    ShardWindows.clear(shard)
    assert.deepStrictEqual([shard.byNo.size, residentTimelines.value], [0, counted])
  })

  it("writes a push to windows in memory, and skips other readers", () => {
    const shard = makeShard()
    const reader = addReader(shard, 10)
    deliver(shard, "push", 100, [10, 11, 12])
    deliver(shard, "push", 100, [10])
    assert.deepStrictEqual(ids(reader), [100])
    assert.strictEqual(shard.byNo.size, 1)
  })

  it("gives the same result for a batch as for single posts, also with loading and missing windows", () => {
    const readers = Array.from({ length: 1_300 }, (_, no) => no + 10)
    const [together, apart] = [makeShard(), makeShard()]
    for (const shard of [together, apart]) {
      for (const no of readers) if (no % 7 !== 0) addReader(shard, no, no % 5 === 0 ? [] : [author])
      shard.byNo.get(11)!.followees = undefined
    }
    const parts = [
      readers,
      readers.slice(0, 3),
      ...Array.from({ length: 400 }, (_, i) => readers.slice(i, i + 2)),
      readers.slice(0, 600)
    ]
    const out = WordCodec.writer()
    parts.forEach((part, i) => {
      DeliveryBatch.append(
        out,
        { kind: DeliveryBatch.kinds.push, lo: i, hi: 0, authorNo: author, epoch: 1 },
        Uint32Array.from(part),
        0,
        part.length
      )
      for (const no of part) deliver(apart, "push", i, [no])
    })
    ShardWindows.deliverBatch(together, WordCodec.bytes(out))
    const all = (shard: ShardWindows.ShardWindows) => [...shard.byNo].map(([no, resident]) => [no, ids(resident)])
    assert.deepStrictEqual(all(together), all(apart))
    assert.deepStrictEqual(ids(together.byNo.get(12)!), parts.flatMap((part, i) => part.includes(12) ? [i] : []))
  })

  it("adds a refresh to the feed cache of a pulled author, loaded or still loading", () => {
    const shard = makeShard()
    const reader = addReader(shard, 10)
    const pulled = pull(shard, TimelineWindow.make(8))
    pulled.arriving = TimelineWindow.make(8)
    deliver(shard, "refresh", 100)
    assert.isTrue(TimelineWindow.has(pulled.feedCache!, 0, 100) && TimelineWindow.has(pulled.arriving, 0, 100))
    assert.deepStrictEqual(ids(reader), [])
  })

  it("adds a refresh to all followers' windows if the author is not pulled here", () => {
    const shard = makeShard()
    const [follower, stranger] = [addReader(shard, 10), addReader(shard, 11, [])]
    deliver(shard, "refresh", 100)
    assert.deepStrictEqual([ids(follower), ids(stranger)], [[100], []])
  })

  it("removes a deleted post from windows and the feed cache", () => {
    const shard = makeShard()
    const reader = addReader(shard, 10)
    const feedCache = TimelineWindow.make(8)
    TimelineWindow.insert(feedCache, 0, 100, author)
    pull(shard, feedCache)
    deliver(shard, "push", 100, [10])
    deliver(shard, "remove", 100, [10])
    assert.deepStrictEqual(ids(reader), [])
    assert.strictEqual(feedCache.length, 0)
  })

  it("reads only the windows of a deleted or edited post's readers", () => {
    const byNo = new CountedWindows()
    const shard: ShardWindows.ShardWindows = { ...makeShard(), byNo }
    for (let no = 10; no < 5_010; no++) addReader(shard, no)
    const readers = [10, 11, 12]
    deliver(shard, "push", 100, readers)
    shard.sessions.frontsOf.set(11, "front")
    const [push, edit, remove] = (["push", "edit", "remove"] as const).map((kind) => {
      byNo.looks = 0
      deliver(shard, kind, 100, readers)
      return byNo.looks
    })
    assert.isAtMost(Math.max(edit!, remove!), push!, "a change reads no more windows than the post did")
    assert.deepStrictEqual(readers.map((no) => ids(byNo.get(no)!)), [[], [], []])
  })

  it("copies a feed cache into the followers' windows, and raises their floors to its floor", () => {
    const shard = makeShard()
    const [follower, stranger] = [addReader(shard, 10), addReader(shard, 11, [])]
    deliver(shard, "push", 3, [10])
    const feedCache = TimelineWindow.make(2)
    for (const id of [5, 6, 7]) TimelineWindow.insert(feedCache, 0, id, author)
    shard.byNo.forEach(ShardWindows.absorberOf(shard, author, feedCache))
    assert.deepStrictEqual([ids(follower), ids(stranger)], [[6, 7], []])
    assert.strictEqual(TimelineWindow.floorLo(follower.window), 6)
  })

  it("rejects invalid bytes", () => {
    assert.throws(() => ShardWindows.deliverBatch(makeShard(), new Uint8Array([1, 2, 3])), RangeError)
  })

  it.effect("sends each online reader one live event for a post, pushed or pulled or both, and one for its deletion", () =>
    Effect.gen(function*() {
      const shard = makeShard()
      addReader(shard, 10)
      addReader(shard, 11, [])
      const queue = yield* openChannel(shard.sessions, "front")
      for (const no of [10, 11]) assert.isTrue(SessionState.connect(shard.sessions, no, "front"))
      deliver(shard, "push", 100, [10, 11])
      deliver(shard, "refresh", 100)
      pull(shard, TimelineWindow.make(8))
      deliver(shard, "refresh", 101)
      deliver(shard, "refresh", 101)
      deliver(shard, "remove", 101)
      const { delete: deletion, update } = EventBatch.kinds
      assert.deepStrictEqual(yield* received(queue), [[update, 100, [10]], [update, 101, [10]], [deletion, 101, [10]]])
    }))

  it.effect("sends a live event for an edit to online readers who have the post", () =>
    Effect.gen(function*() {
      const shard = makeShard()
      for (const no of [10, 11, 12]) addReader(shard, no)
      const queue = yield* openChannel(shard.sessions, "front")
      for (const no of [10, 11]) SessionState.connect(shard.sessions, no, "front")
      deliver(shard, "push", 100, [10, 12])
      deliver(shard, "edit", 100)
      const { edit, update } = EventBatch.kinds
      assert.deepStrictEqual(yield* received(queue), [[update, 100, [10]], [edit, 100, [10]]])
    }))
})

describe("SessionTable", () => {
  it.effect("lists a person as online while one of their fronts has a channel", () =>
    Effect.gen(function*() {
      const table = SessionState.make()
      assert.isFalse(SessionState.connect(table, 1, "a"), "a front without a channel would get no events")
      const a = yield* openChannel(table, "a")
      yield* openChannel(table, "b")
      for (const front of ["a", "b", "a"]) SessionState.connect(table, 1, front)
      assert.deepStrictEqual(table.frontsOf.get(1), ["a", "b"])
      SessionState.close(table, "a", a)
      assert.strictEqual(table.frontsOf.get(1), "b")
      SessionState.disconnect(table, 1, "b")
      assert.isFalse(SessionState.isOnline(table, 1))
    }))

  it.effect("disconnects a front that does not read, and lets it connect again", () =>
    Effect.gen(function*() {
      const table = SessionState.make()
      const { signals } = yield* openChannel(table, "slow")
      SessionState.connect(table, 1, "slow")
      for (let post = 0; post <= pendingWordsMax / 16; post++) {
        SessionState.enqueue(table, 1, EventBatch.kinds.update, BigInt(post), author)
      }
      assert.isFalse(SessionState.isOnline(table, 1))
      const drained = yield* Effect.exit(Effect.forever(Queue.take(signals)))
      assert.strictEqual(drained._tag, "Failure")
      yield* openChannel(table, "slow")
      assert.isTrue(SessionState.connect(table, 1, "slow"))
    }))
})
