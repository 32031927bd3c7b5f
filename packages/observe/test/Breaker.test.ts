import { assert, describe, it } from "@effect/vitest"
import { Deferred, Effect, Fiber } from "effect"
import * as Breaker from "../src/Breaker.ts"

const setUp = () => {
  const clock = { now: 0 }
  const breaker = Breaker.make("test", () => clock.now)
  const call = (effect: Effect.Effect<unknown, string>) =>
    Effect.match(breaker.guard(effect, (error) => error === "timeout"), {
      onSuccess: () => "ok",
      onFailure: (error) => typeof error === "string" ? error : "refused"
    })
  return {
    breaker,
    call,
    clock,
    fail: (times: number, error = "timeout") => Effect.replicateEffect(call(Effect.fail(error)), times)
  }
}

describe("a circuit breaker", () => {
  it.effect("opens after five failures in a row, and ignores other errors", () =>
    Effect.gen(function*() {
      const { breaker, call, fail } = setUp()
      yield* Effect.all([fail(4), call(Effect.void), fail(4), fail(10, "forbidden")])
      assert.isFalse(breaker.isOpen())
      yield* fail(1)
      assert.isTrue(breaker.isOpen())
    }))

  it.effect("stays closed when all calls under way fail together", () =>
    Effect.gen(function*() {
      const { breaker, call } = setUp()
      const pause = yield* Deferred.make<void, string>()
      const calls = yield* Effect.replicateEffect(
        Effect.forkChild(call(Deferred.await(pause)), { startImmediately: true }),
        50
      )
      yield* Deferred.fail(pause, "timeout")
      yield* Fiber.joinAll(calls)
      assert.isFalse(breaker.isOpen())
    }))

  it.effect("refuses calls during a trial, and closes although that trial hangs", () =>
    Effect.gen(function*() {
      const { breaker, call, clock, fail } = setUp()
      yield* fail(5)
      yield* Effect.forkChild(call(Effect.never), { startImmediately: true })
      assert.strictEqual(yield* call(Effect.void), "refused")
      clock.now += 250
      assert.deepStrictEqual([yield* call(Effect.void), breaker.isOpen()], ["ok", false])
    }))
})
