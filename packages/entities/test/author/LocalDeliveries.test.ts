import { assert, describe, it } from "@effect/vitest"
import * as TimelineWindow from "@rookery/domain/timelines/TimelineWindow"
import { kinds } from "@rookery/protocol/DeliveryBatch"
import { Effect } from "effect"
import * as LocalDeliveries from "../../src/author/LocalDeliveries.ts"
import * as SessionState from "../../src/session/SessionState.ts"
import * as PulledAuthors from "../../src/timelines/PulledAuthors.ts"
import * as ShardWindows from "../../src/userTimeline/ShardWindows.ts"
import * as UserTimelineState from "../../src/userTimeline/UserTimelineState.ts"
import { drain, openChannel } from "../session/Channels.ts"

const author = 5
const header = { kind: kinds.push, lo: 100, hi: 0, authorNo: author, epoch: 1 }

const pulled = PulledAuthors.make({
  feedCacheEntriesMax: 8,
  readFeedCache: () => Effect.die("unused"),
  now: () => 0,
  runFork: () => {}
})

/** Shard 1 with the readers 10 and 11, and a function that delivers posts to it. */
const makeLocal = (trusted = true) => {
  const shard = ShardWindows.make(1, pulled)
  const addReader = (no: number) => {
    const resident = UserTimelineState.make(no, BigInt(no), 8, 0)
    UserTimelineState.mergeLoaded(resident, {
      followees: Uint32Array.of(author, no),
      hidden: new Uint32Array(0),
      entries: [],
      floor: 0n,
      tags: []
    })
    shard.byNo.set(no, resident)
    return resident
  }
  const readers = [addReader(10), addReader(11)] as const
  const deliver = LocalDeliveries.make({ shards: new Map([[1, shard]]), guard: { trusted: () => trusted } })
  return { shard, readers, deliver }
}

const posts = ({ window }: UserTimelineState.ResidentWindow) =>
  Array.from({ length: window.length }, (_, rank) => TimelineWindow.loAt(window, rank))

const numbers = Uint32Array.of(10, 11, 12)

describe("LocalDeliveries", () => {
  it("writes to the given readers' windows immediately", () => {
    const { deliver, readers } = makeLocal()
    assert.isTrue(deliver(1, header, numbers, 1, 3))
    assert.deepStrictEqual(readers.map(posts), [[], [100]])
  })

  it("refuses changes, large records, and shards that are on another runner or have uncertain locks", () => {
    const { deliver, readers } = makeLocal()
    const untrusted = makeLocal(false)
    const many = Uint32Array.from({ length: 65 }, (_, i) => 10 + i)
    assert.isFalse(deliver(1, { ...header, kind: kinds.remove }, numbers, 0, 0))
    assert.isFalse(deliver(1, header, many, 0, many.length))
    assert.isFalse(deliver(2, header, numbers, 0, 3))
    assert.isFalse(untrusted.deliver(1, header, numbers, 0, 3))
    assert.deepStrictEqual([...readers, ...untrusted.readers].map(posts), [[], [], [], []])
  })

  it("prefetches only readers that get no message, and writes nothing", () => {
    const { readers, shard } = makeLocal()
    const looked: Array<number> = []
    class Watched extends Map<number, UserTimelineState.ResidentWindow> {
      override get(no: number) {
        looked.push(no)
        return super.get(no)
      }
    }
    const many = Uint32Array.from({ length: 80 }, (_, i) => 10 + i)
    const prefetch = LocalDeliveries.prefetch(new Map([[1, { ...shard, byNo: new Watched(shard.byNo) }]]))
    prefetch(author, many, [1, 0, 2, 2, 2, 4, 1, 4, 80, 1, 79, 80])
    assert.deepStrictEqual(looked, [10, 11, 89])
    assert.deepStrictEqual(readers.map(posts), [[], []])
  })

  it.effect("sends live events to connected readers", () =>
    Effect.gen(function*() {
      const { deliver, shard } = makeLocal()
      const channel = yield* openChannel(shard.sessions, "front")
      SessionState.connect(shard.sessions, 10, "front")
      for (const lo of [100, 101]) deliver(1, { ...header, lo }, numbers, 0, 3)
      assert.deepStrictEqual((yield* drain(channel)).map(({ people, postId }) => [postId, people]), [
        [100n, [10]],
        [101n, [10]]
      ])
    }))
})
