import { assert, describe, it } from "@effect/vitest"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as Limits from "@rookery/domain/Limits"
import * as TimelineWindow from "@rookery/domain/timelines/TimelineWindow"
import { Deferred, Effect, Fiber } from "effect"
import { TestClock } from "effect/testing"
import * as PulledAuthors from "../../src/timelines/PulledAuthors.ts"

/**
 * Current time in milliseconds. The ids in these tests are so old that no open transaction can still commit near them.
 */
const now = Snowflake.epochMillis + 60_000

type Answer = { readonly ids: ReadonlyArray<bigint>; readonly floor: bigint }

const makeTable = Effect.gen(function*() {
  const runFork = Effect.runForkWith(yield* Effect.context<never>())
  const reads: Array<Deferred.Deferred<Answer, string>> = []
  const sinces: Array<bigint | undefined> = []
  const table = PulledAuthors.make({
    feedCacheEntriesMax: 8,
    readFeedCache: (_, since) => {
      sinces.push(since)
      const read = Deferred.makeUnsafe<Answer, string>()
      reads.push(read)
      return Deferred.await(read)
    },
    now: () => now,
    runFork: (effect) => void runFork(effect)
  })
  const row = (epoch: number) => ({ author: 5n as never, authorNo: 5 as never, epoch })
  return { table, reads, row, sinces }
})

const settle = TestClock.adjust("1 millis")
const ids = (window: TimelineWindow.TimelineWindow | undefined): Array<number> =>
  Array.from({ length: window?.length ?? 0 }, (_, rank) => TimelineWindow.loAt(window!, rank))

describe("PulledAuthors", () => {
  it.effect("loads a feed cache once for many readers, with posts published meanwhile", () =>
    Effect.gen(function*() {
      const { reads, row, table } = yield* makeTable
      PulledAuthors.enter(table, row(1))
      const pulled = table.byNo.get(5)!
      const waiting = yield* Effect.forEach([1, 2, 3], () => Effect.forkChild(PulledAuthors.refresh(table, pulled)))
      yield* settle
      PulledAuthors.publish(pulled, 0, 30)
      assert.strictEqual(reads.length, 1)
      Deferred.doneUnsafe(reads[0]!, Effect.succeed({ ids: [20n, 10n], floor: 10n }))
      yield* Effect.forEach(waiting, Fiber.join)
      assert.deepStrictEqual(ids(pulled.feedCache), [10, 20, 30])
      assert.strictEqual(TimelineWindow.floorLo(pulled.feedCache!), 10)
    }))

  it.effect("continues a load when the first caller is interrupted, and fails all callers when it fails", () =>
    Effect.gen(function*() {
      const { reads, row, table } = yield* makeTable
      PulledAuthors.enter(table, row(1))
      const pulled = table.byNo.get(5)!
      const first = yield* Effect.forkChild(PulledAuthors.refresh(table, pulled))
      yield* settle
      const second = yield* Effect.forkChild(Effect.exit(PulledAuthors.refresh(table, pulled)))
      yield* settle
      yield* Fiber.interrupt(first)
      Deferred.doneUnsafe(reads[0]!, Effect.fail("no database"))
      assert.strictEqual((yield* Fiber.join(second))._tag, "Failure")
      assert.isUndefined(pulled.loading, "the next caller starts a new load")
    }))

  it.effect("discards a load that started before the feed caches were dropped", () =>
    Effect.gen(function*() {
      const { reads, row, table } = yield* makeTable
      PulledAuthors.enter(table, row(1))
      const pulled = table.byNo.get(5)!
      const caller = yield* Effect.forkChild(Effect.exit(PulledAuthors.refresh(table, pulled)))
      yield* settle
      PulledAuthors.dropFeedCaches(table)
      Deferred.doneUnsafe(reads[0]!, Effect.succeed({ ids: [20n], floor: 0n }))
      assert.strictEqual((yield* Fiber.join(caller))._tag, "Failure")
      assert.isUndefined(pulled.feedCache)
    }))

  it.effect("never lets an older epoch replace a newer one", () =>
    Effect.gen(function*() {
      const { row, table } = yield* makeTable
      PulledAuthors.enter(table, row(3))
      PulledAuthors.leave(table, 5, 4)
      assert.isFalse(PulledAuthors.enter(table, row(3)))
      assert.isFalse(table.byNo.has(5))
      assert.isTrue(PulledAuthors.enter(table, row(5)))
    }))

  it.effect("updates a feed cache with newer posts only, and reloads all if there are too many", () =>
    Effect.gen(function*() {
      const { reads, row, sinces, table } = yield* makeTable
      PulledAuthors.enter(table, row(1))
      const pulled = table.byNo.get(5)!
      const read = Effect.gen(function*() {
        const reading = yield* Effect.forkChild(PulledAuthors.refresh(table, pulled))
        yield* settle
        return reading
      })
      const first = yield* read
      Deferred.doneUnsafe(reads[0]!, Effect.succeed({ ids: [20n, 10n], floor: 10n }))
      yield* Fiber.join(first)
      const again = yield* read
      const since = sinces[1]!
      assert.strictEqual(Snowflake.millisOf(since), now - Limits.overlapMillis)
      Deferred.doneUnsafe(reads[1]!, Effect.succeed({ ids: [30n], floor: since }))
      yield* Fiber.join(again)
      assert.deepStrictEqual([ids(pulled.feedCache), TimelineWindow.floorLo(pulled.feedCache!)], [[10, 20, 30], 10])
      const tooMuch = yield* read
      Deferred.doneUnsafe(reads[2]!, Effect.succeed({ ids: [90n, 80n], floor: since + 1n }))
      yield* settle
      Deferred.doneUnsafe(reads[3]!, Effect.succeed({ ids: [90n, 80n], floor: 80n }))
      yield* Fiber.join(tooMuch)
      assert.deepStrictEqual([sinces[3], ids(pulled.feedCache)], [undefined, [80, 90]])
    }))
})
