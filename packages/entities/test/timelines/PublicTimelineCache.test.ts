/** Cached public and hashtag timelines: posts from fan-out, loads, and pages below the floor. */
import { assert, describe, it } from "@effect/vitest"
import { PostId } from "@rookery/domain/ids/Ids"
import type { PageQuery } from "@rookery/domain/timelines/TimelinePage"
import { Deferred, Effect, Fiber } from "effect"
import * as PublicTimelineCache from "../../src/timelines/PublicTimelineCache.ts"

const first: PageQuery = { maxId: undefined, sinceId: 0n, minId: 0n, limit: 3 }

/** A database of ids that counts its reads. `gate` delays the answer of each read. */
const makeOptions = (ids: Array<bigint>, gate?: Deferred.Deferred<void>) => {
  const clock = { now: 0, reads: 0 }
  const options: PublicTimelineCache.CacheOptions = {
    page: (_, query) =>
      Effect.suspend(() => {
        clock.reads++
        const below = ids.filter((id) => id < (query.maxId ?? 1n << 62n) && id > query.sinceId).toSorted((a, b) =>
          a < b ? 1 : -1
        )
        const found = below.slice(0, query.limit).map((id) => PostId.make(id))
        return gate === undefined ? Effect.succeed(found) : Effect.as(Deferred.await(gate), found)
      }),
    maxAgeMillis: 1_000,
    now: () => clock.now,
    runFork: (effect) => void Effect.runFork(effect)
  }
  return { clock, options }
}

describe("a cached public timeline", () => {
  it.effect("contains posts published after its load, without another read", () =>
    Effect.gen(function*() {
      const cache = PublicTimelineCache.make()
      const { clock, options } = makeOptions([1n, 2n, 3n, 4n])
      assert.deepStrictEqual(yield* PublicTimelineCache.read(cache, options, "*", first), [4n, 3n, 2n])
      PublicTimelineCache.publish(cache, ["*", "#other"], 9n)
      PublicTimelineCache.publish(cache, ["*"], 9n)
      PublicTimelineCache.publish(cache, ["*"], 7n)
      assert.deepStrictEqual(yield* PublicTimelineCache.read(cache, options, "*", first), [9n, 7n, 4n])
      assert.deepStrictEqual([clock.reads, cache.byTimeline.size], [1, 1])
    }))

  it.effect("contains posts published during its load, and loads once for many readers", () =>
    Effect.gen(function*() {
      const cache = PublicTimelineCache.make()
      const gate = yield* Deferred.make<void>()
      const { clock, options } = makeOptions([1n], gate)
      const readers = yield* Effect.forEach(
        [1, 2, 3],
        () => Effect.forkChild(PublicTimelineCache.read(cache, options, "*", first))
      )
      yield* Effect.yieldNow
      yield* Effect.yieldNow
      PublicTimelineCache.publish(cache, ["*"], 5n)
      yield* Deferred.succeed(gate, undefined)
      for (const reader of readers) assert.deepStrictEqual(yield* Fiber.join(reader), [5n, 1n])
      assert.strictEqual(clock.reads, 1)
    }))

  it.effect("continues in the database below its floor, without gap or repeat", () =>
    Effect.gen(function*() {
      const cache = PublicTimelineCache.make()
      const ids = Array.from({ length: PublicTimelineCache.entriesMax + 10 }, (_, i) => BigInt(i + 1))
      const { options } = makeOptions(ids)
      const found: Array<bigint> = []
      while (true) {
        const page = yield* PublicTimelineCache.read(cache, options, "*", { ...first, maxId: found.at(-1), limit: 7 })
        found.push(...page)
        if (page.length < 7) break
      }
      assert.deepStrictEqual(found, ids.toReversed())
    }))

  it.effect("is reloaded when it is old, and evicted when it is the least recently read of too many", () =>
    Effect.gen(function*() {
      const cache = PublicTimelineCache.make()
      const ids = [1n]
      const { clock, options } = makeOptions(ids)
      yield* PublicTimelineCache.read(cache, options, "*", first)
      ids.push(2n)
      clock.now = 2_000
      yield* PublicTimelineCache.read(cache, options, "*", first)
      assert.deepStrictEqual(yield* PublicTimelineCache.read(cache, options, "*", first), [2n, 1n])
      for (let i = 0; i < PublicTimelineCache.timelinesMax; i++) {
        yield* PublicTimelineCache.read(cache, options, `#${i}`, first)
      }
      assert.strictEqual(cache.byTimeline.size, PublicTimelineCache.timelinesMax)
      assert.isFalse(cache.byTimeline.has("*"))
    }))
})
