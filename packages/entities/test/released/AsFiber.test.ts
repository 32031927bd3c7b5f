import { assert, it } from "@effect/vitest"
import { Effect, Fiber } from "effect"
import { asFiber } from "../../released/AsFiber.ts"

it.effect("background work has started when its fiber is returned, and ends with that", () =>
  Effect.gen(function*() {
    const seen = []
    const start = (name) =>
      Effect.acquireRelease(Effect.sync(() => seen.push(name)), () => Effect.sync(() => seen.push("end")))
    const fiber = yield* asFiber(start)("start")
    assert.deepStrictEqual(seen, ["start"])
    yield* Fiber.interrupt(fiber)
    assert.deepStrictEqual(seen, ["start", "end"])
  }))
