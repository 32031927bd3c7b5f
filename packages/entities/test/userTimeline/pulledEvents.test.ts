import { assert, describe, it } from "@effect/vitest"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as TimelineWindow from "@rookery/domain/timelines/TimelineWindow"
import * as EventBatch from "@rookery/protocol/EventBatch"
import { Effect } from "effect"
import * as SessionState from "../../src/session/SessionState.ts"
import * as PulledAuthors from "../../src/timelines/PulledAuthors.ts"
import * as ShardWindows from "../../src/userTimeline/ShardWindows.ts"
import * as UserTimelineState from "../../src/userTimeline/UserTimelineState.ts"
import { openChannel } from "../session/Channels.ts"
import { addReader, author, CountedWindows, deliver, makeShard, pull, received } from "./ShardFixture.ts"

describe("live events of a pulled author", () => {
  const { delete: deletion, edit, update } = EventBatch.kinds

  const online = Effect.fnUntraced(function*(followers: ReadonlyArray<number>) {
    const shard = makeShard()
    pull(shard)
    const queue = yield* openChannel(shard.sessions, "front")
    const join = (no: number, followees?: ReadonlyArray<number>) => {
      SessionState.connect(shard.sessions, no, "front")
      return addReader(shard, no, followees)
    }
    for (const no of followers) join(no)
    return { events: received(queue), join, shard }
  })

  it.effect("visit no strangers", () =>
    Effect.gen(function*() {
      const { events, join, shard } = yield* online([10, 11])
      for (let no = 100; no < 600; no++) join(no, [])
      const byNo = new CountedWindows(shard.byNo)
      for (const kind of ["refresh", "edit", "remove"] as const) deliver({ ...shard, byNo }, kind, 100)
      assert.deepStrictEqual(yield* events, [update, edit, deletion].map((kind) => [kind, 100, [10, 11]]))
      assert.strictEqual(byNo.looks, 6)
    }))

  it.effect("follow changes of follows, connections and the mode, and leave nothing behind (I4, I12)", () =>
    Effect.gen(function*() {
      const { events, join, shard } = yield* online([10, 11])
      ShardWindows.setFollow(shard, join(12, []), author, true)
      ShardWindows.setFollow(shard, shard.byNo.get(10), author, false)
      SessionState.disconnect(shard.sessions, 11, "front")
      deliver(shard, "refresh", 100)
      PulledAuthors.leave(shard.pulled, author, 1)
      join(13)
      pull(shard)
      join(14)
      deliver(shard, "refresh", 101)
      assert.deepStrictEqual(yield* events, [[update, 100, [12]], [update, 101, [12, 13, 14]]])
      SessionState.closeAll(shard.sessions)
      assert.deepStrictEqual([shard.onlineFollowers.byAuthor.size, shard.onlineFollowers.followeesOf.size], [0, 0])
    }))

  it.effect("wait for a window that loads again, and reach those who still follow (I4, I9)", () =>
    Effect.gen(function*() {
      const { events, shard } = yield* online([10, 11])
      for (const no of [10, 11]) {
        ShardWindows.forget(shard, no)
        ShardWindows.add(shard, UserTimelineState.make(no, BigInt(no), 8, 0))
      }
      deliver(shard, "refresh", 100)
      for (const [no, followees] of [[10, Uint32Array.of(author, 10)], [11, Uint32Array.of(11)]]) {
        const loaded = { followees, hidden: new Uint32Array(0), entries: [], floor: 0n, tags: [] }
        UserTimelineState.mergeLoaded(shard.byNo.get(no), loaded)
        ShardWindows.noteLoaded(shard, shard.byNo.get(no))
      }
      assert.deepStrictEqual(yield* events, [[update, 100, [10]]])
    }))

  const reload = (shard, no) => {
    ShardWindows.forget(shard, no)
    ShardWindows.add(shard, UserTimelineState.make(no, BigInt(no), 8, 0))
  }
  const finishLoad = (shard, no, followees, tags) => {
    const loaded = { followees: Uint32Array.from(followees), hidden: new Uint32Array(0), entries: [], floor: 0n, tags }
    UserTimelineState.mergeLoaded(shard.byNo.get(no), loaded)
    ShardWindows.noteLoaded(shard, shard.byNo.get(no))
  }

  it.effect("wait for a window together with edits and the events of followed hashtags (I4, I9)", () =>
    Effect.gen(function*() {
      const { events, shard } = yield* online([10, 11])
      for (const no of [10, 11]) {
        finishLoad(shard, no, [author, no], ["rooks"])
        reload(shard, no)
      }
      deliver(shard, "edit", 100, [10, 11])
      deliver(shard, "edit", 101)
      ShardWindows.announceToTagReaders(shard, ["rooks"], { kind: edit, id: 101n, authorNo: author })
      ShardWindows.announceToTagReaders(shard, ["rooks"], { kind: update, id: 102n, authorNo: 6 })
      finishLoad(shard, 10, [author, 10], ["rooks"])
      finishLoad(shard, 11, [11], [])
      assert.deepStrictEqual(yield* events, [[edit, 100, [10]], [edit, 101, [10]], [update, 102, [10]]])
    }))

  it.effect("end the channel if too many wait for a window, so that the front catches up (I9, I12)", () =>
    Effect.gen(function*() {
      const { shard } = yield* online([10])
      reload(shard, 10)
      for (let post = 1; post <= 257; post++) deliver(shard, "refresh", post)
      assert.deepStrictEqual([shard.sessions.channels.size, shard.heldEvents.size], [0, 0])
    }))

  it.effect("are sent once for posts that the change to push has copied before their fan-out (I9)", () =>
    Effect.gen(function*() {
      const { events, shard } = yield* online([10])
      const hi = Snowflake.high(Snowflake.floorAt(Date.now()))
      const feedCache = TimelineWindow.make(8)
      for (const post of [1, 2, 3]) TimelineWindow.insert(feedCache, hi, post, author)
      deliver(shard, "refresh", 1, [], hi)
      assert.lengthOf(yield* events, 1)
      shard.byNo.forEach(ShardWindows.absorberOf(shard, author, feedCache))
      PulledAuthors.leave(shard.pulled, author, 2)
      for (const [kind, post, count] of [
        ["push", 1, 0],
        ["push", 2, 1],
        ["refresh", 2, 0],
        ["refresh", 3, 1],
        ["push", 3, 0]
      ]) {
        deliver(shard, kind, post, kind === "push" ? [10] : [], hi)
        assert.lengthOf(yield* events, count, `${kind} ${post}`)
      }
    }))

  it.effect("are sent for a post that arrives after thousands of newer ones (I9)", () =>
    Effect.gen(function*() {
      const { events, join, shard } = yield* online([])
      join(10, [])
      for (let post = 1_000; post < 6_000; post++) deliver(shard, "refresh", post)
      join(11)
      deliver(shard, "refresh", 100)
      assert.deepStrictEqual(yield* events, [[update, 100, [11]]])
    }))
})
