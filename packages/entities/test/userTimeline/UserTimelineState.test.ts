import { assert, describe, it } from "@effect/vitest"
import * as EntryBytes from "@rookery/domain/timelines/EntryBytes"
import * as TimelineWindow from "@rookery/domain/timelines/TimelineWindow"
import { Effect } from "effect"
import * as PulledAuthors from "../../src/timelines/PulledAuthors.ts"
import * as UserTimelineState from "../../src/userTimeline/UserTimelineState.ts"

const ids = (window: TimelineWindow.TimelineWindow): Array<number> =>
  Array.from({ length: window.length }, (_, rank) => TimelineWindow.loAt(window, rank))

type Posts = ReadonlyArray<readonly [id: number, author: number]>

const packed = (posts: Posts) =>
  EntryBytes.of(posts.map(([id, authorNo]) => ({ id: BigInt(id), authorNo })).toReversed())

/** The result of a load. Posts are listed oldest first. */
const loaded = (
  followees: ReadonlyArray<number>,
  posts: Posts,
  floor = 0,
  older: Posts = []
): UserTimelineState.Loaded => ({
  followees: Uint32Array.from(followees),
  hidden: new Uint32Array(0),
  entries: [packed(older), packed(posts)],
  floor: BigInt(floor),
  tags: []
})

const resident = (followees: ReadonlyArray<number>) => {
  const made = UserTimelineState.make(1, 1n, 10, 0)
  UserTimelineState.mergeLoaded(made, loaded([1, ...followees], []))
  return made
}

describe("ResidentWindow", () => {
  it("accepts posts of followees and of the reader only", () => {
    const reader = resident([5, 9])
    assert.isTrue(UserTimelineState.deliver(reader, 0, 100, 5))
    assert.isTrue(UserTimelineState.deliver(reader, 0, 101, 1))
    assert.isFalse(UserTimelineState.deliver(reader, 0, 102, 6))
    assert.deepStrictEqual(ids(reader.window), [100, 101])
  })

  it("finds followees, even if their numbers are spread unevenly", () => {
    const even = Array.from({ length: 300 }, (_, i) => 3 + i * 7)
    const steep = Array.from({ length: 31 }, (_, i) => 2 ** i)
    const crowded = [1, ...Array.from({ length: 200 }, (_, i) => 4_000_000_000 + i), 0xffff_ffff]
    for (const followees of [[], [5], [5, 6], even, steep, crowded]) {
      const numbers = Uint32Array.from(followees)
      const near = [0, 1, ...followees.flatMap((no) => [no - 1, no, no + 1]), 0xffff_ffff].filter((no) =>
        no >= 0 && no < 2 ** 32
      )
      for (const no of near) {
        assert.strictEqual(
          UserTimelineState.follows(numbers, no),
          followees.includes(no),
          `${no} of ${followees.length}`
        )
      }
    }
  })

  it("merges posts delivered during the load, if the loaded follow set has their authors", () => {
    const reader = UserTimelineState.make(1, 1n, 10, 0)
    UserTimelineState.deliver(reader, 0, 50, 5)
    UserTimelineState.deliver(reader, 0, 51, 6)
    UserTimelineState.deliver(reader, 0, 3, 5)
    UserTimelineState.mergeLoaded(reader, loaded([1, 5], [[40, 5], [50, 5]], 30))
    assert.deepStrictEqual(ids(reader.window), [40, 50], "3 lies below the floor, 51 is a stranger's")
  })

  it("raises the floor above posts that were evicted during the load", () => {
    const reader = UserTimelineState.make(1, 1n, 4, 0)
    for (let id = 11; id <= 16; id++) UserTimelineState.deliver(reader, 0, id, 5)
    UserTimelineState.mergeLoaded(reader, loaded([1, 5], [[10, 5]]))
    assert.deepStrictEqual(ids(reader.window), [13, 14, 15, 16])
    assert.strictEqual(TimelineWindow.floorLo(reader.window), 13)
  })

  it("joins a snapshot with overlapping newer posts, and keeps the newest", () => {
    const reader = UserTimelineState.make(1, 1n, 4, 0)
    UserTimelineState.deliver(reader, 0, 35, 5)
    UserTimelineState.mergeLoaded(reader, loaded([1, 5, 9], [[30, 5], [40, 9]], 0, [[10, 5], [20, 9], [30, 5]]))
    assert.deepStrictEqual(ids(reader.window), [20, 30, 35, 40])
    assert.strictEqual(TimelineWindow.floorLo(reader.window), 11)
  })

  it("removes an author's posts after an unfollow, and keeps the floor", () => {
    const reader = resident([5, 9])
    for (const [id, author] of [[20, 5], [21, 9], [22, 5]] as const) UserTimelineState.deliver(reader, 0, id, author)
    TimelineWindow.raiseFloor(reader.window, 0, 20)
    UserTimelineState.unfollow(reader, 5)
    assert.deepStrictEqual(ids(reader.window), [21])
    assert.strictEqual(TimelineWindow.floorLo(reader.window), 20)
    assert.isFalse(UserTimelineState.deliver(reader, 0, 23, 5), "a late push from an unfollowed author")
  })

  it("lists the pulled authors whom the reader follows, also after changes on either side", () => {
    const table = PulledAuthors.make({
      feedCacheEntriesMax: 4,
      readFeedCache: () => Effect.die("unused"),
      now: () => 0,
      runFork: () => {}
    })
    const reader = resident([5])
    const pulled = () => UserTimelineState.pulledOf(reader, table).map((author) => author.authorNo)
    assert.deepStrictEqual(pulled(), [])
    for (const authorNo of [5, 6]) {
      PulledAuthors.enter(table, { author: BigInt(authorNo) as never, authorNo: authorNo as never, epoch: 1 })
    }
    assert.deepStrictEqual(pulled(), [5])
    UserTimelineState.follow(reader, 6)
    assert.deepStrictEqual(pulled(), [5, 6])
    PulledAuthors.leave(table, 5, 2)
    assert.deepStrictEqual(pulled(), [6])
  })
})
