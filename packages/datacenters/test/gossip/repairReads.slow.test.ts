/** Holds what repair reads while nothing is lost. */
import { assert, describe, it } from "@effect/vitest"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as Metrics from "@rookery/observe/Metrics"
import { Effect } from "effect"
import { TestClock } from "effect/testing"
import { defaults } from "../../src/gossip/GossipContext.ts"
import { buckets } from "../../src/gossip/GossipStore.ts"
import * as OwnerAnswers from "../../src/gossip/OwnerAnswers.ts"
import { rangesAt } from "../../src/gossip/RepairRanges.ts"
import * as LinksMemory from "../../src/memory/LinksMemory.ts"
import * as GossipFixture from "./GossipFixture.ts"

const [minute, hour, day] = [60_000, 3_600_000, 86_400_000]
const same = { count: 0, hash: 0n, isWhole: true }
const start = Snowflake.epochMillis + 700 * day + 57 * minute

const has = ({ from, to }, key) => from <= key && key < to
/** A bucket that is compared soon after this time. */
const bucketAt = (time) => BigInt(Math.ceil(time / 45_000) % 64) * buckets / 64n

describe("the ticks", () => {
  /** Returns the times, counted from `from`, at which the ticks of the next `millis` compare a key. */
  const timesOf = (kinds, key, from, millis, repairMillis = defaults.repairMillis) => {
    const context = { datacenters: GossipFixture.topology(1), settings: { ...defaults, repairMillis } }
    const times = []
    for (let now = Math.ceil(from / repairMillis) * repairMillis; now < from + millis; now += repairMillis) {
      const { ahead, hourly, lastHours, newest, ofDays } = rangesAt(context, 0, now, 0)
      const standing = { present: now, unlistedAt: 0 }
      for (const range of [newest, ahead, lastHours, hourly, ofDays].flatMap((ranges) => ranges(standing))) {
        if (kinds.includes(range.kind) && has(range, key)) times.push(now - from)
      }
    }
    return times
  }
  const longestGap = (times) => Math.max(...times.map((time, i) => time - (times[i - 1] ?? 0)))

  it.each([1, 5_001, 53 * minute, 11 * hour])(
    "read a post at most 20 times in its first day, then daily (%i)",
    (ms) => {
      const created = start + ms
      // A direct post with a link and a poll is in the ranges of four kinds.
      const times = timesOf(["posts", "direct", "references", "polls"], Snowflake.floorAt(created), created, 3 * day)
      assert.isAtMost(times[0], 25_000)
      assert.isAtMost(times.filter((time) => time < day).length, 20)
      assert.isAtMost(new Set(times.filter((time) => time >= day)).size, 3)
      assert.isBelow(longestGap([...times, 3 * day]), day)
    }
  )

  it.each([
    { kind: "accounts", age: 0, during: 10 * minute, gap: 25_000 },
    { kind: "accounts", age: 10 * minute, during: 110 * minute, gap: minute },
    { kind: "accounts", age: 2 * hour, during: 22 * hour, gap: hour },
    { kind: "counts", age: 0, during: day, gap: hour },
    { kind: "posts", age: 699 * day, during: 2 * day, gap: 20 * hour }
  ])(
    "compare $kind of age $age within $gap ms",
    ({ age, during, gap, kind }) =>
      assert.isAtMost(longestGap([...timesOf([kind], Snowflake.floorAt(start - age), start, during), during]), gap)
  )

  it("compare each bucket within an hour, and the first day of a 15-year-old server within a day", () => {
    for (const bucket of [0n, 30_000n, buckets - 1n]) {
      assert.isBelow(longestGap([...timesOf(["blocks"], bucket, start, 3 * hour), 3 * hour]), hour)
    }
    assert.isNotEmpty(timesOf(["posts"], 1n, Snowflake.epochMillis + 5_500 * day, day))
  })

  it.each([1_000, 7_000, hour])("keep their pace through days and buckets with ticks of %i ms", (tick) => {
    const from = Math.ceil(start / tick) * tick
    assert.lengthOf(timesOf(["posts"], Snowflake.floorAt(start - 30 * day), from, 20 * hour, tick), 1)
    const blocks = timesOf(["blocks"], 30_000n, from, 4 * hour, tick)
    assert.isAtMost(longestGap([...blocks, 4 * hour]), hour)
    assert.isAtMost(blocks.length, 5)
  })
})

/**
 * Returns what the first of `count` cells reads in five minutes: how often a new post, how often a bucket, and how often
 * anything. The last cell takes `lastMillis` for a scan. With `isLarge`, the bucket's ranges must be split.
 */
const readsAmong = Effect.fnUntraced(function*(count, { isLarge = false, lastMillis = 0 } = {}) {
  yield* TestClock.setTime(start)
  const names = Array.from({ length: count }, (_, i) => `cell${i}`)
  const links = LinksMemory.make(names)
  const post = Snowflake.floorAt(start + minute)
  const bucket = bucketAt(start + 2 * minute)
  const reads = { ofPost: 0, ofBucket: 0, all: 0 }
  const counting = (methods) =>
    Object.fromEntries(
      Object.entries(methods).map(([name, read]) => [name, (...given) => (reads.all++, read(...given))])
    )
  for (const own of names.keys()) {
    const methods = GossipFixture.digestsOf((range) => {
      const isBucket = range.kind === "likes" && has(range, bucket)
      if (own === 0 && range.kind === "posts" && has(range, post)) reads.ofPost++
      if (own === 0 && isBucket) reads.ofBucket++
      return { ...same, isWhole: !(isLarge && isBucket && range.to - range.from === buckets / 64n) }
    })
    // A statement ends after 30 spans, as if it had used up its rows.
    const scan = (spans) => Effect.delay(methods.scan(spans.slice(0, 30)), own === count - 1 ? lastMillis : 0)
    const gossip = { ...methods, scan }
    const context = yield* GossipFixture.make(links, own, own === 0 ? counting(gossip) : gossip, names)
    yield* OwnerAnswers.start(context)
    const store = GossipFixture.scanStore()
    yield* Effect.forkScoped(yield* GossipFixture.repairLoops(context, own === 0 ? counting(store) : store))
  }
  yield* TestClock.adjust(minute)
  Object.assign(reads, { ofPost: 0, ofBucket: 0, all: 0 })
  yield* TestClock.adjust(5 * minute)
  return { ...reads }
}, Effect.scoped)

it.effect("a cell reads as much with six cells as with two", () =>
  Effect.gen(function*() {
    const few = yield* readsAmong(2)
    assert.deepInclude(few, { ofPost: 3, ofBucket: 1 })
    assert.isAtMost(few.all, 7 * 20)
    assert.deepStrictEqual(yield* readsAmong(6), few)
  }))

it.effect("a slow cell shares the scans, also of the parts of a large range, which is no difference", () =>
  Effect.gen(function*() {
    const reads = yield* readsAmong(4, { isLarge: true, lastMillis: 8_000 })
    assert.deepInclude(reads, { ofPost: 3, ofBucket: 2 })
    assert.strictEqual(Metrics.gossipCompared.at("cell1", "different").value, 0)
  }))
