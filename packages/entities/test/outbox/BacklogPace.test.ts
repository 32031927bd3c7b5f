import { assert, describe, it } from "@effect/vitest"
import { Duration, Effect, Fiber } from "effect"
import { TestClock } from "effect/testing"
import * as BacklogPace from "../../src/outbox/BacklogPace.ts"

/** Runs 20 slices beside this load. Returns the share of the time in which the last one ran, and its rows a second. */
const settle = Effect.fnUntraced(function*(millisPerRow: number, load: number, requestsPerSlice = 30) {
  let requests = 0
  const pace = BacklogPace.make((pause) => Effect.as(pause, load), () => requests)
  const slice = Effect.suspend(() => {
    requests += requestsPerSlice
    const [count, millis] = [pace.size(), pace.size() * millisPerRow]
    return Effect.map(Effect.timed(pace.after(count, Effect.sleep(millis))), ([took]) => ({
      share: millis / Duration.toMillis(took),
      perSecond: count / Duration.toSeconds(took)
    }))
  })
  const fiber = yield* Effect.forkChild(Effect.replicateEffect(slice, 20))
  yield* TestClock.adjust("1 hour")
  return (yield* Fiber.join(fiber)).at(-1)
})

describe("the pace of a backlog", () => {
  it.effect.each([0.5, 5, 40])(
    "beside requests takes a third of a calm runner's time, and less of a busy one's, at %f ms a row",
    (millis) =>
      Effect.gen(function*() {
        assert.closeTo((yield* settle(millis, 0)).share, 1 / 3, 0.01)
        assert.isBelow((yield* settle(millis, 1)).share, 0.2)
      })
  )

  it.effect("never pauses without requests, however busy the process is, and briefly for a single request", () =>
    Effect.gen(function*() {
      assert.deepStrictEqual(yield* settle(5, 1, 0), { share: 1, perSecond: 200 })
      assert.closeTo((yield* settle(5, 1, 1)).share, 2 / 3, 0.01)
    }))

  it.effect("goes on under any load, also if rows are stuck", () =>
    Effect.map(settle(600_000, 1), ({ perSecond }) => assert.strictEqual(perSecond, 2)))
})
