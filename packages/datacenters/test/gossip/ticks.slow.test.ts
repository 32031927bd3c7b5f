/** Holds how soon repair finds a loss, and what starts a full scan. */
import { assert, describe, it } from "@effect/vitest"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as Metrics from "@rookery/observe/Metrics"
import { Clock, Effect, Fiber } from "effect"
import { TestClock } from "effect/testing"
import { buckets } from "../../src/gossip/GossipStore.ts"
import * as LaterRequests from "../../src/gossip/LaterRequests.ts"
import { LinkDown, toAll } from "../../src/links/DatacenterLinks.ts"
import { listedMax } from "../../src/messages/requests/ReplicationRequests.ts"
import * as GossipFixture from "./GossipFixture.ts"
import { bucketAt, day, hour, lose, loseChange, minute, other, same, setUp, start } from "./TicksFixture.ts"

describe("repair finds in time (I5)", () => {
  it.effect.each([
    { wait: 0 },
    { wait: 5_000 },
    { wait: 14_000 },
    { wait: 5_000, lateBy: 25_000 },
    { wait: 5_000, isWestRolling: true },
    ...[-9 * minute, -30_000, 7_000, 9 * minute].flatMap((skew) => [0, 5_000, 10_000].map((wait) => ({ wait, skew })))
  ])("a lost post: %o", ({ lateBy = 0, wait, ...options }) =>
    Effect.gen(function*() {
      const { during, west } = yield* setUp(options)
      yield* during(minute + wait)
      lose(west, "posts", GossipFixture.idOf(0, (yield* Clock.currentTimeMillis) + (options.skew ?? 0) - lateBy))
      yield* during(30_000)
      assert.deepStrictEqual(west.fetched, ["posts"])
    }))

  it.effect("a lost post and a lost deletion, while a less urgent step keeps failing", () =>
    Effect.gen(function*() {
      const { during, west } = yield* setUp()
      west.placeholders = Effect.fail(new LinkDown({ datacenter: "east", reason: "timeout" }))
      yield* during(3 * minute)
      const losePost = Effect.map(Clock.currentTimeMillis, (now) => lose(west, "posts", GossipFixture.idOf(0, now)))
      for (const loss of [losePost, loseChange(west, 300 * day)]) {
        west.fetched.length = 0
        yield* loss
        yield* during(30_000)
        assert.deepStrictEqual(west.fetched, ["posts"])
      }
    }))

  it.effect("a mass of lost deletions by a full scan, instead of one by one", () =>
    Effect.gen(function*() {
      const { during, west } = yield* setUp()
      for (let minutes = 1; minutes <= 2_000; minutes++) yield* loseChange(west, 2 * day + minutes * minute)
      let small = 0
      west.digestOf = ({ from, to }) => (small += Number(to - from === 1n), same)
      assert.isAbove((yield* during(2 * minute)).fullScans, 0)
      // The lists overlap, so a change is listed twice.
      assert.isAtMost(small, 2 * 2_000)
    }))

  it.effect("nothing under the key of 0.11 once the upgrade is over", () =>
    Effect.gen(function*() {
      const { during, west } = yield* setUp({ isWestRolling: true })
      west.isRolling = false
      yield* during(20_000)
      assert.isEmpty((yield* during(2 * minute)).parts)
    }))

  it.effect.each([
    { age: 9 * minute, within: 30_000 },
    { age: 100 * minute, within: 75_000 },
    { age: 20 * hour, within: hour },
    // The asker keeps rows for a day.
    { age: 20 * hour, within: hour, rowsFrom: Snowflake.floorAt(start - day) }
  ])("a lost imported post: %o", ({ age, rowsFrom, within }) =>
    Effect.gen(function*() {
      const { during, west } = yield* setUp({ rowsFrom })
      // Until the comparisons that follow a start are over.
      yield* during(2 * minute + 5_000)
      const id = GossipFixture.idOf(0, (yield* Clock.currentTimeMillis) - age)
      lose(west, "posts", id)
      // A scan counts the posts of followed authors only in a range from `rowsFrom` on.
      const { digestOf } = west
      west.digestOf = (range) => range.from < rowsFrom ? same : digestOf(range)
      west.imports++
      yield* during(within)
      assert.deepStrictEqual(west.fetched, ["posts"])
    }))

  it.effect("a lost result of a poll", () =>
    Effect.gen(function*() {
      const { during, west } = yield* setUp()
      yield* during(3 * minute)
      const id = GossipFixture.idOf(0, start - 10 * hour)
      west.polls = [{ id, version: 2n }]
      lose(west, "polls", id)
      yield* during(hour)
      assert.deepStrictEqual(west.fetched, ["polls"])
    }))

  it.effect("a lost block, while the scan of a day does not end", () =>
    Effect.gen(function*() {
      const { during, west } = yield* setUp()
      let stalls = 0
      west.scanMillis = ([{ kind, to }]) => kind === "posts" && to < Snowflake.floorAt(start - day) ? ++stalls * day : 0
      lose(west, "blocks", bucketAt(start + 10 * minute))
      yield* during(10 * minute)
      assert.isAbove(stalls, 0)
      assert.deepStrictEqual(west.fetched, ["blocks"])
    }))

  /** Starts a full scan that takes an hour. */
  const scanLong = Effect.fnUntraced(function*({ during, links, west }) {
    const tooLarge = ({ from, to }) => from === 0n && to === buckets ? { ...same, isWhole: false } : same
    west.digestOf = tooLarge
    links.wipe("east")
    yield* during(2 * minute)
    return (id) => {
      lose(west, "posts", id)
      const { digestOf } = west
      west.digestOf = (range) => range.kind === "posts" ? digestOf(range) : tooLarge(range)
    }
  })
  const oldId = GossipFixture.idOf(0, start - 30 * day)
  const deletion = (at) => ({ id: oldId, version: null, recipients: null, mentioned: [], at })

  it.effect.each([
    { what: "a deletion", id: oldId },
    { what: "a post", id: GossipFixture.idOf(0, start - 3 * minute) }
  ])("$what that a failover loses during a full scan", ({ id }) =>
    Effect.gen(function*() {
      const scan = yield* setUp()
      scan.west.changes.push(deletion(start + minute))
      const loseNow = yield* scanLong(scan)
      loseNow(id)
      yield* scan.store.noteLoss()
      yield* scan.during(30_000)
      assert.deepStrictEqual(scan.west.fetched, ["posts"])
    }))

  it.effect("a deletion among more changes than a page has, during a full scan", () =>
    Effect.gen(function*() {
      const scan = yield* setUp()
      const loseNow = yield* scanLong(scan)
      const lost = deletion(yield* Clock.currentTimeMillis)
      scan.west.changes = [...Array.from({ length: 2 * listedMax }, () => ({ ...lost, version: 2 })), lost]
      loseNow(oldId)
      yield* scan.during(30_000)
      assert.deepStrictEqual(scan.west.fetched, ["posts"])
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

it.effect("a request that times out is a failure of its job", () =>
  Effect.gen(function*() {
    const { during, west } = yield* setUp()
    const failures = Metrics.jobFailures.at("repair-recent:west")
    const before = failures.value
    west.scanMillis = () => 11_000
    yield* during(30_000)
    assert.isAbove(failures.value, before)
  }))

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

  it.effect.each([
    { after: "a lost recent post", cause: ({ west }) => lose(west, "posts") },
    { after: "a lost stream, although the link stayed up", cause: ({ links }) => links.wipe("east") },
    { after: "a mark of a loss in the database", cause: ({ store }) => Effect.runSync(store.noteLoss()) }
  ])("follows $after, and ends when all records are the same", ({ cause }) =>
    Effect.gen(function*() {
      const scan = yield* setUp()
      cause(scan)
      assert.isAtLeast((yield* scan.during(minute)).fullScans, 1)
      assert.strictEqual((yield* scan.during(5 * minute)).fullScans, 0)
    }))

  it.effect.each([-9 * minute, 9 * minute])(
    "finds the lost counters of a new account, with a skew of %d ms",
    (skew) =>
      Effect.gen(function*() {
        const { during, links, west } = yield* setUp({ skew })
        const account = GossipFixture.idOf(0, (yield* Clock.currentTimeMillis) + skew)
        yield* during(2 * minute)
        lose(west, "accountCounts", account)
        links.wipe("east")
        yield* during(minute)
        assert.deepStrictEqual(west.fetched, ["accountCounts"])
      })
  )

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
