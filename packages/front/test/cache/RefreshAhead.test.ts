import { assert, describe, it } from "@effect/vitest"
import { Deferred, Effect } from "effect"
import * as RefreshAhead from "../../src/cache/RefreshAhead.ts"

/** All entries expire at this time, which is also their lifetime. */
const until = 30_000

/** Each reload waits until the test ends it. */
const make = Effect.sync(() => {
  const reloads: Array<{ readonly keys: ReadonlyArray<string>; readonly end: Deferred.Deferred<void, string> }> = []
  const reload = (keys: ReadonlyArray<string>) => {
    const end = Deferred.makeUnsafe<void, string>()
    reloads.push({ keys, end })
    return Effect.runFork(Deferred.await(end))
  }
  const onHit = RefreshAhead.make({ millis: until, batchMax: 3, reload })
  return {
    reloads,
    read: (now: number, ...keys: ReadonlyArray<string>) => keys.forEach((key) => onHit(key, until, now)),
    batches: () => reloads.map(({ keys }) => keys.join(""))
  }
})

describe("entries of a cache", () => {
  it.effect("are not reloaded in the first half of their lifetime", () =>
    Effect.map(make, ({ batches, read }) => {
      read(14_000, "a", "b", "c", "d")
      assert.deepStrictEqual(batches(), [])
    }))

  it.effect("are reloaded together, when a batch has waited long enough", () =>
    Effect.map(make, ({ batches, read }) => {
      read(16_000, "a", "a", "a")
      read(16_900, "b")
      assert.deepStrictEqual(batches(), [])
      read(17_000, "a")
      assert.deepStrictEqual(batches(), ["ab"])
    }))

  it.effect("are reloaded one full batch at a time, also after a failure", () =>
    Effect.gen(function*() {
      const { batches, read, reloads } = yield* make
      read(16_000, "a", "b", "c", "d", "e", "f")
      assert.deepStrictEqual(batches(), ["abc"])
      yield* Deferred.fail(reloads[0]!.end, "the database is unavailable")
      read(16_001, "g", "h", "i")
      assert.deepStrictEqual(batches(), ["abc", "ghi"])
    }))
})
