import { assert, it } from "@effect/vitest"
import { Effect, Fiber, Logger } from "effect"
import { TestClock } from "effect/testing"
import { openDependency } from "../../src/dependencies/AwaitDependency.ts"

const dependency = {
  name: "NATS",
  setting: "NATS_URL",
  url: "nats://127.0.0.1:4222",
  retryPolicy: { attemptsMax: 3, pauseMillis: 1_000 }
}

it.effect("connections that open slowly are opened once and kept, and those of a failed attempt are closed", () =>
  Effect.gen(function*() {
    const events = []
    let attempts = 0
    const open = Effect.gen(function*() {
      const attempt = ++attempts
      yield* Effect.addFinalizer(() => Effect.sync(() => events.push(`closed ${attempt}`)))
      yield* Effect.sleep(20_000)
      return attempt === 1 ? yield* Effect.fail(new Error("connection refused")) : attempt
    })
    yield* Effect.scoped(Effect.gen(function*() {
      const opening = yield* Effect.forkChild(openDependency(dependency, open))
      yield* TestClock.adjust(60_000)
      events.push(`got ${yield* Fiber.join(opening)}`)
    }))
    assert.deepStrictEqual(events, ["closed 1", "got 2", "closed 2"])
  }).pipe(Effect.provide(Logger.layer([]))))
