/** Tests the caches of several fronts with a real Redis. */
import { assert, describe, it } from "@effect/vitest"
import { SharedResults } from "@rookery/store/cache/SharedResults"
import * as SharedResultsRedis from "@rookery/store/cache/SharedResultsRedis"
import { StoreError } from "@rookery/store/StoreError"
import { Effect, Fiber, Latch, Redacted, Schema } from "effect"
import { randomUUID } from "node:crypto"
import { inject } from "vitest"
import * as SharedCache from "../../src/cache/SharedCache.ts"

const inRedis = (url = inject("redisUrl")) =>
  Effect.provide(SharedResultsRedis.layer({ url: Redacted.make(url), keyPrefix: randomUUID() }))
const hour = 3_600_000
const lifetimes = { freshMillis: hour, staleMillis: hour, leaseMillis: hour }

/** Makes the cache of one more front, and returns a read of its only key. */
const front = Effect.fnUntraced(function*(freshMillis: number, load: Effect.Effect<number, StoreError>) {
  const cache = yield* SharedCache.make(
    { results: yield* SharedResults, isSaving: () => false },
    { name: "test", schema: Schema.Int, freshMillis, load: () => load }
  )
  return cache("key")
})

describe("an expensive result", () => {
  it.live("is loaded once for all requests of all fronts", () =>
    Effect.gen(function*() {
      let loads = 0
      const fronts = yield* Effect.replicateEffect(front(hour, Effect.delay(Effect.sync(() => ++loads), 50)), 8)
      const found = yield* Effect.all(fronts.flatMap((read) => Effect.replicate(read, 25)), {
        concurrency: "unbounded"
      })
      assert.deepStrictEqual([new Set(found), loads], [new Set([1]), 1])
    }).pipe(inRedis()))

  it.live("is stale for all other requests while one loads it", () =>
    Effect.gen(function*() {
      yield* yield* front(0, Effect.succeed(1))
      const [started, finished] = [yield* Latch.make(), yield* Latch.make()]
      const read = yield* front(0, Effect.as(Effect.andThen(started.open, finished.await), 2))
      const loading = yield* Effect.forkChild(read)
      yield* started.await
      assert.deepStrictEqual([yield* read, yield* yield* front(0, Effect.succeed(3))], [1, 1])
      yield* finished.open
      assert.deepStrictEqual([yield* Fiber.join(loading), yield* yield* front(hour, Effect.succeed(3))], [2, 2])
    }).pipe(inRedis()))

  it.live("is kept longer if it says that it was costly", () =>
    Effect.gen(function*() {
      let loads = 0
      const cache = yield* SharedCache.make(
        { results: yield* SharedResults, isSaving: () => false },
        {
          name: "test",
          schema: Schema.Int,
          freshMillis: 0,
          keptMillisOf: (value) => value < 2 ? 0 : hour,
          load: () => Effect.sync(() => ++loads)
        }
      )
      assert.deepStrictEqual(yield* Effect.replicateEffect(Effect.delay(cache("key"), 5), 4), [1, 2, 2, 2])
    }).pipe(inRedis()))

  it.live("is the last good copy if it cannot be loaded", () =>
    Effect.gen(function*() {
      yield* yield* front(0, Effect.succeed(1))
      assert.strictEqual(
        yield* yield* front(0, Effect.fail(new StoreError({ operation: "test", cause: "too slow" }))),
        1
      )
    }).pipe(inRedis()))

  it.live("can be loaded by another front at once after a failure", () =>
    Effect.gen(function*() {
      yield* Effect.flip(yield* front(hour, Effect.fail(new StoreError({ operation: "test", cause: "broken" }))))
      assert.isDefined((yield* (yield* SharedResults).lookUp("test key", lifetimes)).lease)
    }).pipe(inRedis()))

  it.live("is loaded by another front when the lease expires, and the first cannot overwrite it", () =>
    Effect.gen(function*() {
      const results = yield* SharedResults
      const { lease } = yield* results.lookUp("test key", { ...lifetimes, leaseMillis: 100 })
      assert.strictEqual(yield* yield* front(hour, Effect.succeed(2)), 2)
      yield* lease!.save("1")
      assert.strictEqual((yield* results.lookUp("test key", lifetimes)).result?.text, "2")
    }).pipe(inRedis()))

  it.live("is loaded by each front if Redis has it in another format, or is unavailable", () =>
    Effect.gen(function*() {
      const { lease } = yield* (yield* SharedResults).lookUp("test key", lifetimes)
      yield* lease!.save("{}")
      const read = Effect.flatten(front(hour, Effect.succeed(1)))
      assert.deepStrictEqual([yield* read, yield* read.pipe(inRedis("redis://127.0.0.1:1"))], [1, 1])
    }).pipe(inRedis()))
})
