import { assert, describe, it } from "@effect/vitest"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import { Effect, Fiber } from "effect"
import { TestClock } from "effect/testing"
import { defaults } from "../../src/gossip/GossipContext.ts"
import { buckets, type GossipDigest, type GossipRange } from "../../src/gossip/GossipStore.ts"
import * as OwnerAnswers from "../../src/gossip/OwnerAnswers.ts"
import * as LinksMemory from "../../src/memory/LinksMemory.ts"
import * as GossipFixture from "./GossipFixture.ts"

const same = { count: 0, hash: 0n, isWhole: true }
/** All buckets, or all ids up to today. */
const isEverything = ({ from, to }: GossipRange) =>
  from === 0n && (to === buckets || to > Snowflake.floorAt(Date.now() - 3_600_000))

/**
 * Returns the loops of the west, which a test starts as a runner does that gets their shard, and the parts that
 * their full scans have compared. Both sides agree on each part. `whole` is the west's digest of all records of the kind `of`.
 */
const makeScan = Effect.fnUntraced(function*(whole: () => GossipDigest, of = "blocks") {
  yield* TestClock.setTime(Date.now())
  const links = LinksMemory.make(GossipFixture.names)
  const compared: Array<GossipRange> = []
  const west = yield* GossipFixture.make(links, 1, {
    ...GossipFixture.digestsOf(() => same),
    digest: (range) => Effect.sync(() => {
      if (isEverything(range)) return range.kind === of ? whole() : same
      compared.push(range)
      return same
    })
  })
  yield* OwnerAnswers.start(yield* GossipFixture.make(links, 0, GossipFixture.digestsOf(() => same)))
  // Each runner ends as in a crash, without saving its progress.
  const loops = yield* GossipFixture.repairLoops(west, { ...GossipFixture.scanStore(), save: () => Effect.void })
  return {
    start: Effect.forkScoped(loops),
    partsOf: (kind: string) => compared.filter((range) => range.kind === kind).map(({ from }) => from),
    forget: () => void (compared.length = 0)
  }
})

const seconds = (count: number) =>
  Effect.repeat(TestClock.adjust(defaults.fastFullScanMillis), {
    times: count * 1_000 / defaults.fastFullScanMillis - 1
  })

describe("the full scan", () => {
  it.effect("runs one fast round whenever a runner takes over after a crash, and then ends", () =>
    Effect.scoped(Effect.gen(function*() {
      const { forget, partsOf, start } = yield* makeScan(() => ({ ...same, isWhole: false }))
      for (let time = 0; time < 2; time++) {
        forget()
        const fiber = yield* start
        yield* seconds(5)
        assert.strictEqual(new Set(partsOf("blocks")).size, 64, `every part of the buckets, time ${time}`)
        assert.lengthOf(partsOf("likes"), 1)
        // A round has one step for each day, and there are more days than parts of buckets.
        yield* seconds(120)
        forget()
        yield* TestClock.adjust(defaults.fullScanMillis * 10)
        assert.deepStrictEqual([partsOf("blocks").length, partsOf("likes").length], [0, 0])
        yield* Fiber.interrupt(fiber)
      }
    })))

  it.effect("has no fast round if both sides have the same records", () =>
    Effect.scoped(Effect.gen(function*() {
      const { partsOf, start } = yield* makeScan(() => same)
      yield* start
      yield* seconds(4)
      assert.lengthOf(partsOf("blocks"), 1)
      yield* TestClock.adjust(defaults.fullScanMillis * 10)
      assert.lengthOf(partsOf("blocks"), 1)
    })))

  it.effect("goes back day by day while old posts differ", () =>
    Effect.scoped(Effect.gen(function*() {
      const { partsOf, start } = yield* makeScan(() => ({ ...same, count: 1, hash: 7n }), "posts")
      yield* start
      yield* seconds(5)
      const longAgo = Snowflake.floorAt(Date.now() - 90 * 86_400_000)
      assert.isTrue(partsOf("posts").some((from) => from < longAgo))
      assert.isFalse(partsOf("accounts").some((from) => from < longAgo))
    })))

  it.effect("ends the fast round once it has passed the last difference", () =>
    Effect.scoped(Effect.gen(function*() {
      let whole = { ...same, count: 1, hash: 7n }
      const { partsOf, start } = yield* makeScan(() => whole)
      yield* start
      yield* seconds(1)
      whole = same
      yield* seconds(6)
      assert.deepStrictEqual([partsOf("blocks").length, new Set(partsOf("blocks")).size], [65, 64])
    })))
})
