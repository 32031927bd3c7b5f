/** Holds how many digests repair computes at rest, and what ends the rest. */
import { assert, describe, it } from "@effect/vitest"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as Metrics from "@rookery/observe/Metrics"
import { Clock, Effect, Fiber } from "effect"
import { Sharding } from "effect/cluster"
import { TestClock } from "effect/testing"
import { buckets } from "../../src/gossip/GossipStore.ts"
import * as LaterRequests from "../../src/gossip/LaterRequests.ts"
import * as OwnerAnswers from "../../src/gossip/OwnerAnswers.ts"
import * as RepairLoop from "../../src/gossip/RepairLoop.ts"
import { LinkDown, toAll } from "../../src/links/DatacenterLinks.ts"
import * as LinksMemory from "../../src/memory/LinksMemory.ts"
import * as GossipFixture from "./GossipFixture.ts"

const [minute, hour, day] = [60_000, 3_600_000, 86_400_000]
const same = { count: 0, hash: 0n, isWhole: true }
const other = { count: 1, hash: 7n, isWhole: true }

const spanOf = ({ from, to }) => Snowflake.millisOf(to) - Snowflake.millisOf(from)
const isOldDay = (range) => range.kind === "posts" && Math.abs(spanOf(range) - day) < 1_000

/** The west repairs from the east, on a server that is `days` old. `west.digestOf` decides what differs. */
const setUp = Effect.fnUntraced(function*(days = 700) {
  yield* TestClock.setTime(Snowflake.epochMillis + days * day)
  const links = LinksMemory.make(GossipFixture.names)
  const store = GossipFixture.scanStore()
  const west = { digestOf: (_range, _now) => same, fetched: [] }
  let compared = []
  const context = yield* GossipFixture.make(links, 1, {
    digest: (range) =>
      Effect.map(Clock.currentTimeMillis, (now) => {
        compared.push({ ...range, age: range.kind === "posts" ? now - Snowflake.millisOf(range.from) : 0 })
        return west.digestOf(range, now)
      }),
    keys: () => Effect.succeed([]),
    placeholders: () => Effect.succeed([])
  })
  const east = yield* GossipFixture.make(links, 0, {
    digest: () => Effect.succeed(same),
    changes: (range) => Effect.sync(() => (west.fetched.push(range.kind), []))
  })
  yield* OwnerAnswers.start(east)
  let loops
  const sharding = Sharding.Sharding.of({ registerSingleton: (_, run) => Effect.sync(() => loops = run) } as never)
  yield* Effect.provideService(RepairLoop.start(context, GossipFixture.noListener, store), Sharding.Sharding, sharding)
  let fiber = yield* Effect.forkScoped(loops)

  /** Lets the time pass, and returns what was compared in it. */
  const during = Effect.fnUntraced(function*(millis) {
    compared = []
    yield* TestClock.adjust(millis)
    const blocks = compared.filter(({ kind }) => kind === "blocks")
    const parts = blocks.filter(({ from, to }) => to - from < buckets).map(({ from }) => from)
    const ofAge = (age) => compared.filter((range) => Math.abs(range.age - age) < 1_000).length
    return {
      parts,
      steps: parts.length,
      ofEverything: blocks.length - parts.length,
      ofTenMinutes: ofAge(10 * minute),
      ofTwoHours: ofAge(2 * hour),
      ofLastDay: ofAge(26 * hour),
      oldDays: compared.filter(isOldDay).length
    }
  })
  const restart = Effect.fnUntraced(function*(meanwhile = () => {}) {
    yield* Fiber.interrupt(fiber)
    meanwhile()
    fiber = yield* Effect.forkScoped(Effect.delay(loops, 1))
  })
  return { during, east, links, restart, store, west }
})

const atRest = Effect.fnUntraced(function*(days?) {
  const scan = yield* setUp(days)
  assert.strictEqual((yield* scan.during(5 * minute)).steps, 61)
  yield* scan.during(minute)
  return scan
})

/** The kind differs until the west has fetched it. */
const lose = (west, kind) => {
  west.digestOf = (range) => range.kind === kind && !west.fetched.includes(kind) ? other : same
}

describe("repair at rest", () => {
  it.effect("takes a tenth of the steps, and still compares recent records, and all blocks within an hour", () =>
    Effect.gen(function*() {
      const { during } = yield* atRest()
      const { parts, ...counts } = yield* during(hour)
      assert.deepInclude(counts, { steps: 72, ofEverything: 0, ofTenMinutes: 240, ofTwoHours: 60, ofLastDay: 1 })
      assert.strictEqual(new Set(parts).size, 64)
    }))

  it.effect("goes through the days of a ten-year-old server within a day", () =>
    Effect.gen(function*() {
      const { during } = yield* atRest(3_650)
      assert.isAbove((yield* during(hour / 4)).oldDays * 4 * 24, 3_650)
    }))

  it.effect("goes on while changes are on their way, and while counters differ", () =>
    Effect.gen(function*() {
      const { during, west } = yield* atRest()
      let seenAt = 0
      west.digestOf = ({ kind }, now) => {
        if (kind !== "likes") return kind === "counts" ? other : same
        const hasArrived = now > seenAt && now - seenAt < 5_000
        seenAt = now
        return hasArrived ? same : other
      }
      assert.isAtMost((yield* during(5 * minute)).steps, 7)
      assert.deepStrictEqual([...new Set(west.fetched)], ["counts"])
    }))

  it.effect("counts a difference once, although it looks twice", () =>
    Effect.gen(function*() {
      const { during, west } = yield* atRest()
      const different = Metrics.gossipCompared.at("east", "different")
      const before = different.value
      lose(west, "likes")
      yield* during(minute)
      assert.deepStrictEqual([west.fetched, different.value - before], [["likes"], 1])
    }))

  it.effect("continues after a restart, without comparing all records or the last day", () =>
    Effect.gen(function*() {
      const { during, restart } = yield* atRest()
      const last = (yield* during(minute)).parts.at(-1)
      yield* restart()
      const after = yield* during(2 * minute)
      assert.deepInclude(after, { steps: 3, ofEverything: 0, ofLastDay: 0 })
      assert.strictEqual(after.parts[0], last + buckets / 64n)
    }))
})

describe("the rest ends", () => {
  it.effect.each([
    { after: "a lost like", cause: ({ west }) => lose(west, "likes") },
    { after: "a lost recent post", cause: ({ west }) => lose(west, "posts") },
    { after: "a lost stream, although the link stayed up", cause: ({ links }) => links.wipe("east") },
    { after: "a mark of a loss in the database", cause: ({ store }) => Effect.runSync(store.noteLoss()) }
  ])("after $after, until all records are the same", ({ cause }) =>
    Effect.gen(function*() {
      const scan = yield* atRest()
      cause(scan)
      yield* scan.during(minute)
      assert.strictEqual((yield* scan.during(4 * minute)).steps, 48)
      assert.strictEqual((yield* scan.during(2 * minute)).ofEverything, 1)
      assert.strictEqual((yield* scan.during(5 * minute)).steps, 6)
    }))

  it.effect("for a round through all days, if the records are too many for one digest", () =>
    Effect.gen(function*() {
      const { during, links, west } = yield* atRest(300)
      west.digestOf = ({ from, to }) => from === 0n && to === buckets ? { ...same, isWhole: false } : same
      links.wipe("east")
      assert.deepInclude(yield* during(25 * minute), { steps: 300, ofEverything: 1, ofLastDay: 3 })
      yield* during(minute)
      assert.strictEqual((yield* during(5 * minute)).steps, 6)
    }))

  it.effect("with a backlog that lasts ten minutes", () =>
    Effect.gen(function*() {
      const { during, east } = yield* atRest()
      yield* east.links.send(
        Array.from({ length: 200 }, (_, i) => ({ id: `m${i}`, to: toAll, data: new Uint8Array(1) }))
      )
      yield* during(11 * minute)
      assert.strictEqual((yield* during(minute)).steps, 12)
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
    { after: "a crash", cause: ({ restart, store }) => restart(() => store.saved.clear()) },
    { after: "a stream was lost during a restart", cause: ({ links, restart }) => restart(() => links.wipe("east")) },
    { after: "a restore", cause: ({ restart, store }) => restart(() => Effect.runSync(store.noteLoss())) }
  ])("with a fast round after $after", ({ cause }) =>
    Effect.gen(function*() {
      const scan = yield* atRest()
      scan.west.digestOf = ({ from, to }) => from === 0n && to === buckets ? other : same
      yield* cause(scan)
      assert.strictEqual(new Set((yield* scan.during(10_000)).parts).size, 64)
    }))

  it.effect("when a background request fails or is dropped", () =>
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
