import { assert, it } from "@effect/vitest"
import { Cause, Effect } from "effect"
import { climb } from "./Rates.ts"

const triedWith = Effect.fnUntraced(function*(steps) {
  const tried = []
  yield* climb(steps.map((_, i) => i), (i) => Effect.suspend(() => steps[tried.push(i) - 1]))
  return tried
})
const [held, missed, silent] = [Effect.succeed(true), Effect.succeed(false), Effect.fail(new Cause.TimeoutError())]

it.effect("the rates end after two misses in a row, and a silent server counts as a miss", () =>
  Effect.gen(function*() {
    assert.deepStrictEqual(yield* triedWith([missed, held, silent, missed, held]), [0, 1, 2, 3])
  }))

it.effect("any other failure ends the bench", () =>
  Effect.gen(function*() {
    assert.strictEqual(yield* Effect.flip(triedWith([held, Effect.fail("crashed"), held])), "crashed")
  }))
