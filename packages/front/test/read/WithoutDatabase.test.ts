import { assert, describe, it } from "@effect/vitest"
import { Effect } from "effect"
import * as LoadingCache from "../../src/cache/LoadingCache.ts"
import { outageOf } from "../fixtures/Outage.ts"

describe("while Postgres is away", () => {
  it.live("a cache uses expired entries, but not invalidated ones, and none without the bus", () =>
    Effect.gen(function*() {
      let loads = 0
      const load = () => Effect.sync(() => new Map([["key", ++loads]]))
      const cache = yield* LoadingCache.make({
        bytesMax: 1_000,
        sizeOf: () => 1,
        millis: 1,
        missingMillis: () => 0,
        batchMax: 1,
        loadsMax: 1,
        load
      })
      const readLater = Effect.delay(cache.all(["key"]), 5)
      yield* readLater
      yield* outageOf("Postgres")
      assert.deepStrictEqual(yield* readLater, [1])
      cache.invalidate("key")
      assert.deepStrictEqual(yield* readLater, [2])
      yield* outageOf("NATS")
      assert.deepStrictEqual(yield* readLater, [3])
    }))
})
