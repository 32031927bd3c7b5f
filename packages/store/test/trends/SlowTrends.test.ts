import { assert, it } from "@effect/vitest"
import { Effect } from "effect"
import { TestClock } from "effect/testing"
import { skipWhileSlow } from "../../src/trends/SlowTrends.ts"

const minute = 60_000
const rules = { halfLifeMillis: 360 * minute, accountsMin: 3 }

/** Returns the minutes in which any of the runners computed. A computation in minute `n` takes `millisAt(n)`. */
const computedMinutes = (runnerCount, millisAt, everyMillis = minute) => {
  let computedAt = -Infinity
  const refresh = (now, asked) =>
    now - computedAt < asked.everyMillis
      ? Effect.succeed(false)
      : Effect.as(TestClock.adjust(millisAt((computedAt = now) / minute)), true)
  const runners = Array.from({ length: runnerCount }, () => skipWhileSlow(refresh))
  return Effect.filter(
    Array.from({ length: 12 }, (_, n) => n),
    (n) =>
      Effect.map(
        Effect.forEach(runners, (one) => one(n * minute, { ...rules, everyMillis })),
        (all) => all.includes(true)
      )
  )
}

it.effect("trends are computed less often while that takes long, also with several runners", () =>
  Effect.gen(function*() {
    assert.lengthOf(yield* computedMinutes(1, () => 99), 12)
    assert.deepStrictEqual(yield* computedMinutes(1, () => 350), [0, 4, 8])
    assert.deepStrictEqual(yield* computedMinutes(1, (n) => n < 10 ? 9_000 : 10), [0, 5, 10, 11])
    assert.deepStrictEqual(yield* computedMinutes(3, () => 350), [0, 1, 2, 6, 10])
  }))

it.effect("a long interval that the operator has set does not grow beyond five minutes", () =>
  Effect.gen(function*() {
    assert.deepStrictEqual(yield* computedMinutes(1, () => 9_000, 2 * minute), [0, 4, 8])
    assert.deepStrictEqual(yield* computedMinutes(1, () => 9_000, 10 * minute), [0, 10])
  }))
