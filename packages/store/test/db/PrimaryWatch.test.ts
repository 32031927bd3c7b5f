import { assert, it } from "@effect/vitest"
import { Effect, Latch } from "effect"
import { TestClock } from "effect/testing"
import * as PrimaryWatch from "../../src/db/connections/PrimaryWatch.ts"

it.effect("a check without an answer closes the sessions that were silent since it was overdue", () =>
  Effect.gen(function*() {
    const silent = { driver: { query: () => Effect.never }, drop: () => {} }
    const closes = []
    yield* PrimaryWatch.start({
      open: Effect.succeed(silent),
      drop: (_, which) => closes.push(which),
      doubt: Latch.makeUnsafe(false),
      gate: Latch.makeUnsafe(true)
    })
    yield* TestClock.adjust(10)
    const justAfterItBegan = performance.now()
    yield* TestClock.adjust(500)
    const whileOverdue = performance.now()
    assert.isEmpty(closes)

    yield* TestClock.adjust(1_000)
    assert.lengthOf(closes, 1)
    assert.isTrue(closes[0]({ heardAt: () => justAfterItBegan }))
    assert.isFalse(closes[0]({ heardAt: () => whileOverdue }))
  }))
