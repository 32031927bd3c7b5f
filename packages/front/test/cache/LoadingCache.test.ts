import { assert, describe, it } from "@effect/vitest"
import { StoreError } from "@rookery/store/StoreError"
import { Deferred, Effect, Fiber } from "effect"
import * as LoadingCache from "../../src/cache/LoadingCache.ts"
import { invalidatedMax } from "../../src/cache/SideLoads.ts"
import { clockAt } from "../fixtures/Clock.ts"
import { kinds, type Row } from "./LoadingCacheKinds.ts"

/** A store in which each load waits until the test releases it. */
const makeStore = (rows: Map<number, Row>) => {
  const loads: Array<{ readonly keys: ReadonlyArray<number>; readonly go: Deferred.Deferred<void, StoreError> }> = []
  const load = (keys: ReadonlyArray<number>) =>
    Effect.suspend(() => {
      const go = Deferred.makeUnsafe<void, StoreError>()
      loads.push({ keys, go })
      // Read before waiting: a load returns the state at its start.
      const found = new Map([...rows].filter(([key]) => keys.includes(key)))
      return Effect.as(Deferred.await(go), found)
    })
  return { rows, loads, load }
}

const makeCache = (store: ReturnType<typeof makeStore>, options: Partial<LoadingCache.Options<number, Row>> = {}) =>
  LoadingCache.make<number, Row>({
    bytesMax: 1_000_000,
    sizeOf: (row) => row.length,
    millis: 60_000,
    missingMillis: () => 60_000,
    batchMax: 100,
    loadsMax: 1,
    load: store.load,
    ...options
  })

/** A forked fiber starts in the next turn of the event loop, and its keys are loaded at the end of that turn. */
const turnsMax = 8
const turns = Effect.promise(async () => {
  for (let i = 0; i < turnsMax; i++) await new Promise<void>((resolve) => setImmediate(resolve))
})

const release = (store: ReturnType<typeof makeStore>, n: number) => Deferred.succeed(store.loads[n]!.go, undefined)

describe.each(kinds)("LoadingCache with keys of kind '$kind'", ({ slots }) => {
  it.effect("loads a missing key once for all callers (I13), and waiting keys in one batch", () =>
    Effect.gen(function*() {
      const store = makeStore(new Map([[1, "one"], [2, "two"]]))
      const cache = yield* makeCache(store, { slots, batchMax: 2 })
      const waiting = yield* Effect.forkChild(Effect.all(
        [cache.all([1]), cache.all([1, 2]), cache.all([2, 3]), cache.all([1])],
        { concurrency: "unbounded" }
      ))
      yield* turns
      yield* release(store, 0)
      yield* turns
      yield* release(store, 1)
      assert.deepStrictEqual(yield* Fiber.join(waiting), [["one"], ["one", "two"], ["two", undefined], ["one"]])
      assert.deepStrictEqual(store.loads.map((load) => load.keys), [[1, 2], [3]])
      assert.deepStrictEqual(yield* cache.all([1, 2, 3]), ["one", "two", undefined], "missing rows are cached too")
      assert.lengthOf(store.loads, 2)
    }))

  it.effect("neither caches nor returns an old value to callers after an invalidation", () =>
    Effect.gen(function*() {
      const store = makeStore(new Map([[1, "old"]]))
      const cache = yield* makeCache(store, { slots, loadsMax: 2 })
      const before = yield* Effect.forkChild(cache.all([1]))
      yield* turns
      store.rows.set(1, "new")
      cache.invalidate(1)
      const after = yield* Effect.forkChild(cache.all([1]))
      yield* turns
      yield* release(store, 1)
      yield* release(store, 0)
      assert.deepStrictEqual([yield* Fiber.join(before), yield* Fiber.join(after)], [["old"], ["new"]])
      assert.deepStrictEqual(yield* cache.all([1]), ["new"])
      store.rows.delete(1)
      cache.clear()
      const gone = yield* Effect.forkChild(cache.all([1]))
      yield* turns
      yield* release(store, 2)
      assert.deepStrictEqual(yield* Fiber.join(gone), [undefined])
    }))

  it.effect("loads keys that arrive during a load in the next one", () =>
    Effect.gen(function*() {
      const store = makeStore(new Map([[1, "one"], [2, "two"], [3, "three"]]))
      const cache = yield* makeCache(store, { slots })
      const first = yield* Effect.forkChild(cache.all([1]))
      yield* turns
      const second = yield* Effect.forkChild(cache.all([2]))
      yield* turns
      const third = yield* Effect.forkChild(cache.all([3]))
      yield* turns
      assert.deepStrictEqual(store.loads.map((load) => load.keys), [[1]])
      yield* release(store, 0)
      assert.deepStrictEqual(yield* Fiber.join(first), ["one"])
      yield* release(store, 1)
      assert.deepStrictEqual([yield* Fiber.join(second), yield* Fiber.join(third)], [["two"], ["three"]])
      assert.deepStrictEqual(store.loads.map((load) => load.keys), [[1], [2, 3]])
    }))

  it.effect("stays within its size limit and keeps rows that are used", () =>
    Effect.gen(function*() {
      const row = "x".repeat(880)
      let loaded = 0
      const cache = yield* LoadingCache.make<number, Row>({
        slots,
        bytesMax: 10_000,
        sizeOf: (value) => value.length,
        millis: 60_000,
        missingMillis: () => 0,
        batchMax: 100,
        loadsMax: 1,
        load: (keys) => Effect.sync(() => (loaded += keys.length, new Map(keys.map((key) => [key, row]))))
      })
      for (let key = 0; key < 100; key++) {
        yield* cache.all([key])
        yield* cache.all([0])
        assert.isAtMost(cache.bytes(), 10_000)
      }
      assert.strictEqual(cache.size(), 10)
      assert.strictEqual(loaded, 100, "the key that is always used was loaded once")
    }))

  it.effect("reloads possibly stale rows after a while", () =>
    Effect.gen(function*() {
      const clock = yield* clockAt(1_000)
      const loaded: Array<number> = []
      const cache = yield* makeCache(makeStore(new Map()), {
        slots,
        millis: 600_000,
        missingMillis: () => 600_000,
        load: (keys) =>
          Effect.sync(() => (loaded.push(...keys), new Map(keys.filter((key) => key < 3).map((key) => [key, "row"]))))
      })
      const ask = Effect.andThen(cache.all([1, 2, 3]), Effect.sync(() => loaded.splice(0)))
      assert.deepStrictEqual(yield* ask, [1, 2, 3])
      cache.revalidate()
      clock.mockReturnValue(10_000)
      assert.deepStrictEqual(yield* ask, [], "nothing is reloaded at once")
      clock.mockReturnValue(90_000)
      assert.deepStrictEqual(yield* ask, [1, 2], "missing rows are not reloaded")
      assert.deepStrictEqual(yield* ask, [])
    }))

  it.effect("reloads values in use before they expire, serves the old ones meanwhile, and keeps no value that changed meanwhile", () =>
    Effect.gen(function*() {
      const clock = yield* clockAt(0)
      const store = makeStore(new Map([[1, "one"], [2, "two"], [3, "three"]]))
      const cache = yield* makeCache(store, { slots, refreshesAhead: true })
      const readAfterLoad = (n: number) =>
        Effect.flatMap(
          Effect.forkChild(cache.all([1, 2, 3])),
          (reading) => turns.pipe(Effect.andThen(() => release(store, n)), Effect.andThen(Fiber.join(reading)))
        )
      yield* readAfterLoad(0)
      store.rows.set(1, "new one")
      for (const now of [40_000, 45_000]) {
        clock.mockReturnValue(now)
        assert.deepStrictEqual(yield* cache.all([1, 2]), ["one", "two"])
      }
      yield* turns
      store.rows.set(2, "new two")
      cache.invalidate(2)
      yield* release(store, 1)
      clock.mockReturnValue(61_000)
      assert.deepStrictEqual(yield* readAfterLoad(2), ["new one", "new two", "three"])
      assert.deepStrictEqual(store.loads.map((load) => load.keys), [[1, 2, 3], [1, 2], [2, 3]])
    }))

  it.effect("fails only the waiting callers when a load fails", () =>
    Effect.gen(function*() {
      const store = makeStore(new Map([[1, "one"]]))
      const cache = yield* makeCache(store, { slots })
      const waiting = yield* Effect.forkChild(Effect.flip(cache.all([1, 2])))
      yield* turns
      yield* Deferred.fail(store.loads[0]!.go, new StoreError({ operation: "test", cause: "gone" }))
      assert.strictEqual((yield* Fiber.join(waiting))._tag, "StoreError")
      const again = yield* Effect.forkChild(cache.all([1]))
      yield* turns
      yield* release(store, 1)
      assert.deepStrictEqual(yield* Fiber.join(again), ["one"])
    }))

  it.effect("changes or drops a cached value, and does not cache a load that was running meanwhile", () =>
    Effect.gen(function*() {
      const store = makeStore(new Map([[1, "one"], [2, "two"]]))
      const cache = yield* makeCache(store, { slots })
      const waiting = yield* Effect.forkChild(cache.all([1, 2]))
      yield* turns
      cache.change(2, () => "never")
      yield* release(store, 0)
      assert.deepStrictEqual(yield* Fiber.join(waiting), ["one", "two"])
      cache.change(1, (value) => `${value} more`)
      assert.deepStrictEqual(yield* cache.all([1]), ["one more"])
      const again = yield* Effect.forkChild(cache.all([2]))
      yield* turns
      yield* release(store, 1)
      assert.deepStrictEqual(yield* Fiber.join(again), ["two"])
      cache.change(1, () => undefined)
      const last = yield* Effect.forkChild(cache.all([1]))
      yield* turns
      yield* release(store, 2)
      assert.deepStrictEqual(yield* Fiber.join(last), ["one"])
      assert.deepStrictEqual(store.loads.map((load) => load.keys), [[1, 2], [2], [1]])
    }))
})

describe("a value from somebody else's query", () => {
  const valueAfter = (meanwhile: (cache: LoadingCache.LoadingCache<number, Row>) => Effect.Effect<unknown, unknown>) =>
    Effect.gen(function*() {
      const cache = yield* makeCache(makeStore(new Map()), { load: () => Effect.succeed(new Map([[1, "loaded"]])) })
      yield* cache.fillDuring((offer) => Effect.map(meanwhile(cache), () => offer(1, "offered")))
      return (yield* cache.all([1]))[0]
    })

  it.effect("is cached, also if other keys were invalidated", () =>
    Effect.map(valueAfter((cache) => Effect.sync(() => cache.invalidate(2))), (value) => {
      assert.strictEqual(value, "offered")
    }))

  it.effect.each([
    ["its key was invalidated", (cache) => Effect.sync(() => cache.invalidate(1))],
    ["its key was changed", (cache) => Effect.sync(() => cache.change(1, (value) => value))],
    ["the cache was cleared", (cache) => Effect.sync(cache.clear)],
    ["the cache has loaded the key itself", (cache) => cache.all([1])],
    ["too many keys were invalidated to remember", (cache) =>
      Effect.sync(() => {
        for (let key = 0; key <= invalidatedMax; key++) cache.invalidate(key + 2)
      })]
  ])(
    "is not cached if meanwhile %s",
    ([, meanwhile]) => Effect.map(valueAfter(meanwhile), (value) => assert.strictEqual(value, "loaded"))
  )
})
