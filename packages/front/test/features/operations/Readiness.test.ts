import { assert, describe, it } from "@effect/vitest"
import { Effect } from "effect"
import { TestClock } from "effect/testing"
import * as Readiness from "../../../src/features/operations/Readiness.ts"
import { unavailable } from "../../../src/http/Errors.ts"

const makeFront = () => {
  const front = { isDraining: false, runners: Effect.void as Effect.Effect<void, unknown> }
  const probed: Array<number> = []
  const deps = {
    isDraining: () => front.isDraining,
    directory: { shardCount: 3 },
    calls: { readPages: (shard: number) => Effect.suspend(() => (probed.push(shard), front.runners)) }
  } as never
  return { front, probed, state: Readiness.make(deps) }
}

const whole = { missing: [], degraded: [] }

describe("a front's readiness", () => {
  it.effect("names runners that do not respond, and does not wait for frozen ones", () =>
    Effect.gen(function*() {
      const { front, state } = makeFront()
      assert.deepStrictEqual(yield* state, whole)
      front.runners = Effect.fail(unavailable())
      yield* TestClock.adjust(1_000)
      yield* state
      yield* TestClock.adjust(1_000)
      assert.deepStrictEqual(yield* state, { missing: [], degraded: ["runners"] })
      front.runners = Effect.void
      yield* TestClock.adjust(1_000)
      yield* state
      yield* TestClock.adjust(0)
      assert.deepStrictEqual(yield* state, whole)
      front.runners = Effect.never
      yield* TestClock.adjust(1_000)
      assert.deepStrictEqual(yield* state, whole, "the answer does not wait for the probe")
      yield* TestClock.adjust(2_000)
      assert.deepStrictEqual(yield* state, { missing: [], degraded: ["runners"] })
    }))

  it.effect("sends at most one message a second, each time to another shard", () =>
    Effect.gen(function*() {
      const { probed, state } = makeFront()
      for (let second = 0; second < 4; second++) {
        yield* Effect.forEach(Array.from({ length: 1_000 }), () => state, { concurrency: "unbounded", discard: true })
        yield* TestClock.adjust(1_000)
      }
      assert.deepStrictEqual(probed, [1, 2, 3, 1])
    }))

  it.effect("is not ready once the front is stopping", () =>
    Effect.gen(function*() {
      const { front, state } = makeFront()
      front.isDraining = true
      assert.deepStrictEqual(yield* state, { missing: ["front (stopping)"], degraded: [] })
    }))
})
