import { assert, describe, it } from "@effect/vitest"
import { Context, Effect, Layer, Redacted } from "effect"
import { randomBytes } from "node:crypto"
import { inject } from "vitest"
import { type Limiter, RateLimits } from "../../src/admission/RateLimits.ts"
import * as RateLimitsMemory from "../../src/admission/RateLimitsMemory.ts"
import * as RateLimitsRedis from "../../src/admission/RateLimitsRedis.ts"

const keyPrefix = `test ${randomBytes(6).toString("hex")} `
const inRedis = (url = inject("redisUrl")) => RateLimitsRedis.layer({ url: Redacted.make(url), keyPrefix })

const takeMany = (limiter: Limiter, key: string, times: number) =>
  Effect.map(Effect.forEach(Array.from({ length: times }), () => limiter.take(key)), (all) => ({
    allowed: all.filter((usage) => usage.isAllowed).length,
    last: all.at(-1)!
  }))

describe.each([{ name: "Redis", layer: inRedis }, { name: "memory", layer: () => RateLimitsMemory.layer }])(
  "RateLimits in $name",
  ({ layer }) => {
    it.live("count each key separately, and reset after the window", () =>
      Effect.gen(function*() {
        const limiter = (yield* RateLimits).limiter({ name: "few", limit: 3, windowSeconds: 1 })
        const first = yield* takeMany(limiter, "ada", 5)
        assert.strictEqual(first.allowed, 3)
        assert.deepInclude(first.last, { isAllowed: false, limit: 3, remaining: 0 })
        assert.isAtMost(first.last.resetAt, Date.now() + 1_000)
        assert.isTrue((yield* limiter.take("bob")).isAllowed)
        assert.deepStrictEqual(
          [limiter.exceeded("ada"), limiter.exceeded("bob"), limiter.exceeded("eve")],
          [first.last, undefined, undefined]
        )
        yield* Effect.sleep(Math.max(0, first.last.resetAt - Date.now()) + 50)
        assert.deepInclude(yield* limiter.take("ada"), { isAllowed: true, remaining: 2 })
      }).pipe(Effect.provide(layer())))

    it.live("refund one use, and reset a key", () =>
      Effect.gen(function*() {
        const limiter = (yield* RateLimits).limiter({ name: "back", limit: 2, windowSeconds: 60 })
        yield* takeMany(limiter, "ada", 2)
        yield* limiter.refund("ada")
        assert.isTrue((yield* limiter.take("ada")).isAllowed)
        assert.isFalse((yield* limiter.take("ada")).isAllowed)
        yield* limiter.reset("ada")
        assert.strictEqual((yield* takeMany(limiter, "ada", 3)).allowed, 2)
      }).pipe(Effect.provide(layer())))
  }
)

describe("RateLimits in Redis", () => {
  /** Simulates several processes: each has its own connection and counts. */
  const processes = (count: number) =>
    Effect.forEach(
      Array.from({ length: count }),
      () => Effect.map(Layer.build(Layer.fresh(inRedis())), (services) => Context.get(services, RateLimits))
    )

  it.live("are exact for small limits, and let each process exceed large ones by 5 %", () =>
    Effect.gen(function*() {
      const all = yield* processes(3)
      const takeFromAll = (rule: { readonly name: string; readonly limit: number }, rounds: number) =>
        Effect.gen(function*() {
          const limiters = all.map(({ limiter }) => limiter({ ...rule, windowSeconds: 60 }))
          let allowed = 0
          for (let round = 0; round < rounds; round++) {
            for (const limiter of limiters) if ((yield* limiter.take("ada")).isAllowed) allowed++
          }
          return allowed
        })
      assert.strictEqual(yield* takeFromAll({ name: "exact", limit: 10 }, 10), 10)
      const many = yield* takeFromAll({ name: "many", limit: 300 }, 200)
      assert.isAtLeast(many, 300)
      assert.isAtMost(many, 300 + 3 * 15)
    }).pipe(Effect.scoped))

  it.live("count in the process while Redis is down", () =>
    Effect.gen(function*() {
      const limiter = (yield* RateLimits).limiter({ name: "away", limit: 3, windowSeconds: 60 })
      assert.strictEqual((yield* takeMany(limiter, "ada", 5)).allowed, 3)
    }).pipe(Effect.provide(inRedis("redis://127.0.0.1:1"))))
})
