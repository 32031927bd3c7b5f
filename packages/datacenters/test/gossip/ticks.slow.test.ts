/** Holds what repair reads while nothing is lost, how soon it finds a loss, and what starts a full scan. */
import { assert, describe, it } from "@effect/vitest"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as Metrics from "@rookery/observe/Metrics"
import { Clock, Effect, Fiber } from "effect"
import { TestClock } from "effect/testing"
import { defaults } from "../../src/gossip/GossipContext.ts"
import { buckets } from "../../src/gossip/GossipStore.ts"
import * as LaterRequests from "../../src/gossip/LaterRequests.ts"
import * as OwnerAnswers from "../../src/gossip/OwnerAnswers.ts"
import { rangesAt } from "../../src/gossip/RepairRanges.ts"
import { LinkDown, toAll } from "../../src/links/DatacenterLinks.ts"
import * as LinksMemory from "../../src/memory/LinksMemory.ts"
import { changedPostsMax } from "../../src/messages/requests/ReplicationRequests.ts"
import * as GossipFixture from "./GossipFixture.ts"

const [minute, hour, day] = [60_000, 3_600_000, 86_400_000]
const same = { count: 0, hash: 0n, isWhole: true }
const other = { count: 1, hash: 7n, isWhole: true }
const start = Snowflake.epochMillis + 700 * day + 7 * minute

const has = ({ from, to }, key) => from <= key && key < to

describe("the ticks", () => {
  /** Returns the times, counted from `from`, at which the ticks of the next `millis` compare a key. */
  const timesOf = (kinds, key, from, millis) => {
    const context = { datacenters: GossipFixture.topology(1), settings: defaults }
    const times = []
    for (let now = Math.ceil(from / 15_000) * 15_000; now < from + millis; now += 15_000) {
      const { older, recent } = rangesAt(context, 0, now, 0)
      for (const range of [...recent, ...older]) {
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
      // A direct post with a link is in the ranges of three kinds.
      const times = timesOf(["posts", "direct", "references"], Snowflake.floorAt(created), created, 3 * day)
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
})

/** Returns what the first of `count` cells reads in ten minutes: how often a new post, and how often anything. */
const readsAmong = Effect.fnUntraced(function*(count) {
  yield* TestClock.setTime(start)
  const names = Array.from({ length: count }, (_, i) => `cell${i}`)
  const links = LinksMemory.make(names)
  const post = Snowflake.floorAt(start + minute)
  const reads = { ofPost: 0, all: 0 }
  const counting = (methods) =>
    Object.fromEntries(
      Object.entries(methods).map(([name, read]) => [name, (...given) => (reads.all++, read(...given))])
    )
  for (const own of names.keys()) {
    const methods = GossipFixture.digestsOf((range) => {
      if (own === 0 && range.kind === "posts" && has(range, post)) reads.ofPost++
      return same
    })
    const context = yield* GossipFixture.make(links, own, own === 0 ? counting(methods) : methods, names)
    yield* OwnerAnswers.start(context)
    const store = GossipFixture.scanStore()
    yield* Effect.forkScoped(yield* GossipFixture.repairLoops(context, own === 0 ? counting(store) : store))
  }
  yield* TestClock.adjust(minute)
  Object.assign(reads, { ofPost: 0, all: 0 })
  yield* TestClock.adjust(10 * minute)
  return { ...reads }
}, Effect.scoped)

it.effect("a cell reads as much with six cells as with two", () =>
  Effect.gen(function*() {
    const few = yield* readsAmong(2)
    assert.strictEqual(few.ofPost, 3)
    assert.isAtMost(few.all, 4.5 * 40)
    assert.deepStrictEqual(yield* readsAmong(6), few)
  }))

/** The west repairs from the east, and has ended its first full scan. `west.digestOf` decides what differs. */
const setUp = Effect.fnUntraced(function*({ isEastOld = false } = {}) {
  yield* TestClock.setTime(start)
  const links = LinksMemory.make(GossipFixture.names)
  const store = GossipFixture.scanStore()
  const clock = yield* Clock.Clock
  const west = { digestOf: (_range, _now) => same, fetched: [], changes: [] }
  let compared = []
  const context = yield* GossipFixture.make(links, 1, {
    ...GossipFixture.digestsOf((
      range
    ) => (compared.push(range), west.digestOf(range, clock.currentTimeMillisUnsafe()))),
    outdated: (posts) => Effect.succeed(west.fetched.includes("posts") ? [] : posts.map(({ id }) => id))
  })
  const east = yield* GossipFixture.make(links, 0, {
    ...GossipFixture.digestsOf(() => same),
    changes: (range) => Effect.sync(() => (west.fetched.push(range.kind), [])),
    changedPosts: (oldest, newest) =>
      Effect.map(
        Clock.currentTimeMillis,
        (now) => west.changes.filter(({ at }) => at >= now - oldest && at < now - newest)
      )
  })
  yield* OwnerAnswers.start(east)
  const startEast = Effect.flatMap(GossipFixture.repairLoops(east), Effect.forkScoped)
  const eastLoops = isEastOld ? undefined : yield* startEast
  const loops = yield* GossipFixture.repairLoops(context, store)
  let fiber = yield* Effect.forkScoped(loops)

  /** Lets the time pass, and returns the parts of the buckets that were compared in it, and how often all of them. */
  const during = Effect.fnUntraced(function*(millis) {
    compared = []
    yield* TestClock.adjust(millis)
    const blocks = compared.filter(({ kind }) => kind === "blocks")
    const parts = blocks.filter(({ from, to }) => to - from < buckets).map(({ from }) => from)
    return { parts, fullScans: blocks.length - parts.length }
  })
  const restart = Effect.fnUntraced(function*(meanwhile = Effect.void) {
    yield* Fiber.interrupt(fiber)
    yield* meanwhile
    fiber = yield* Effect.forkScoped(Effect.delay(loops, 1))
  })
  assert.strictEqual((yield* during(minute + 1)).fullScans, 1)
  return { during, east, eastLoops, links, restart, startEast, store, west }
})

/** The kind differs, at one key or at all, until the west has fetched it. */
const lose = (west, kind, key?) => {
  west.digestOf = (range) =>
    range.kind === kind && (key === undefined || has(range, key)) && !west.fetched.includes(kind) ? other : same
}

/** The east changes a post that is `age` old, and the west does not hear of it. */
const loseChange = Effect.fnUntraced(function*(west, age) {
  const at = yield* Clock.currentTimeMillis
  const id = GossipFixture.idOf(0, at - age)
  west.changes.push({ id, version: null, recipients: null, mentioned: [], at })
  lose(west, "posts", id)
})

describe("repair finds in time (I5)", () => {
  it.effect.each([0, 5_000, 14_000])("a lost post (%i)", (wait) =>
    Effect.gen(function*() {
      const { during, west } = yield* setUp()
      yield* during(wait)
      lose(west, "posts", GossipFixture.idOf(0, yield* Clock.currentTimeMillis))
      yield* during(30_000)
      assert.deepStrictEqual(west.fetched, ["posts"])
    }))

  it.effect.each([
    { age: 9 * minute, within: 30_000 },
    { age: 30 * day, within: 30_000 },
    { age: 9 * minute, within: 30_000, isEastOld: true },
    { age: 100 * minute, within: 75_000, isEastOld: true },
    { age: 20 * hour, within: hour, isEastOld: true }
  ])("a lost change of a post: %o", ({ age, isEastOld, within }) =>
    Effect.gen(function*() {
      const { during, west } = yield* setUp({ isEastOld })
      yield* during(5_000)
      yield* loseChange(west, age)
      yield* during(within)
      assert.deepStrictEqual(west.fetched, ["posts"])
    }))

  it.effect("a change that was lost while no runner of the origin repaired", () =>
    Effect.gen(function*() {
      const { during, eastLoops, startEast, west } = yield* setUp()
      yield* Fiber.interrupt(eastLoops)
      yield* loseChange(west, 30 * day)
      yield* during(2 * minute)
      yield* startEast
      yield* during(20_000)
      assert.deepStrictEqual(west.fetched, ["posts"])
    }))

  it.effect("a post that was lost during a restart, without a full scan", () =>
    Effect.gen(function*() {
      const { during, restart, west } = yield* setUp()
      lose(west, "posts", GossipFixture.idOf(0, yield* Clock.currentTimeMillis))
      yield* restart(TestClock.adjust(40_000))
      assert.strictEqual((yield* during(1_000)).fullScans, 0)
      yield* during(2_000)
      assert.deepStrictEqual(west.fetched, ["posts"])
    }))
})

describe("a full scan", () => {
  it.effect("does not follow while changes are on their way, or while counters differ", () =>
    Effect.gen(function*() {
      const { during, west } = yield* setUp()
      let seenAt = 0
      west.digestOf = ({ kind }, now) => {
        if (kind !== "likes") return kind === "counts" ? other : same
        const hasArrived = now > seenAt && now - seenAt < 5_000
        seenAt = now
        return hasArrived ? same : other
      }
      assert.strictEqual((yield* during(5 * minute)).fullScans, 0)
      assert.deepStrictEqual([...new Set(west.fetched)], ["counts"])
    }))

  it.effect("follows a difference, which counts once although repair looks twice", () =>
    Effect.gen(function*() {
      const { during, west } = yield* setUp()
      const different = Metrics.gossipCompared.at("east", "different")
      const before = different.value
      lose(west, "likes")
      const { fullScans } = yield* during(minute)
      assert.deepStrictEqual([fullScans, west.fetched, different.value - before], [1, ["likes"], 1])
    }))

  const tooMany = ({ west }) => {
    const change = { id: 1n, version: 2, recipients: null, mentioned: [], at: start + minute + 10_000 }
    west.changes = Array.from({ length: changedPostsMax + 1 }, () => change)
  }

  it.effect.each([
    { after: "a lost recent post", cause: ({ west }) => lose(west, "posts") },
    { after: "a lost stream, although the link stayed up", cause: ({ links }) => links.wipe("east") },
    { after: "a mark of a loss in the database", cause: ({ store }) => Effect.runSync(store.noteLoss()) },
    { after: "more changes than the origin can list", cause: tooMany }
  ])("follows $after, and ends when all records are the same", ({ cause }) =>
    Effect.gen(function*() {
      const scan = yield* setUp()
      cause(scan)
      assert.isAtLeast((yield* scan.during(minute)).fullScans, 1)
      assert.strictEqual((yield* scan.during(5 * minute)).fullScans, 0)
    }))

  it.effect("goes slowly through all buckets, if the records are too many for one digest", () =>
    Effect.gen(function*() {
      const { during, links, west } = yield* setUp()
      west.digestOf = ({ from, to }) => from === 0n && to === buckets ? { ...same, isWhole: false } : same
      links.wipe("east")
      assert.isBelow((yield* during(minute)).parts.length, 15)
      assert.strictEqual(new Set((yield* during(6 * minute)).parts).size, 64)
    }))

  it.effect("follows a backlog that lasts ten minutes", () =>
    Effect.gen(function*() {
      const { during, east } = yield* setUp()
      yield* east.links.send(
        Array.from({ length: 200 }, (_, i) => ({ id: `m${i}`, to: toAll, data: new Uint8Array(1) }))
      )
      assert.strictEqual((yield* during(10 * minute)).fullScans, 0)
      assert.strictEqual((yield* during(4 * minute)).fullScans, 1)
    }))

  const flap = ({ links }) => {
    links.cut("east", "west")
    links.heal("east", "west")
  }

  it.effect.each([
    { after: "a link was down", cause: (scan) => Effect.sync(() => flap(scan)) },
    {
      after: "a link was down just before a restart",
      cause: (scan) => Effect.suspend(() => (flap(scan), scan.restart()))
    },
    { after: "a crash", cause: ({ restart, store }) => restart(Effect.sync(() => store.saved.clear())) },
    {
      after: "a stream was lost during a restart",
      cause: ({ links, restart }) => restart(Effect.sync(() => links.wipe("east")))
    },
    { after: "a restore", cause: ({ restart, store }) => restart(store.noteLoss()) }
  ])("is fast after $after", ({ cause }) =>
    Effect.gen(function*() {
      const scan = yield* setUp()
      scan.west.digestOf = ({ from, to }) => from === 0n && to === buckets ? other : same
      yield* cause(scan)
      assert.strictEqual(new Set((yield* scan.during(10_000)).parts).size, 64)
    }))

  it.effect("follows when a background request fails or is dropped", () =>
    Effect.gen(function*() {
      let losses = 0
      const askLater = yield* LaterRequests.start({ noteLoss: () => Effect.sync(() => void losses++) })
      const lossesAfter = (requests) =>
        Effect.suspend(() => {
          requests.forEach(askLater)
          return Effect.map(TestClock.adjust(minute), () => losses)
        })
      const slow = Effect.sleep(10)
      assert.strictEqual(yield* lossesAfter([slow, slow]), 0)
      assert.strictEqual(
        yield* lossesAfter([Effect.fail(new LinkDown({ datacenter: "east", reason: "down" })), slow]),
        1
      )
      assert.strictEqual(yield* lossesAfter(Array(300).fill(slow)), 2)
    }))
})
