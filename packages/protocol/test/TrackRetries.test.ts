import { assert, describe, it } from "@effect/vitest"
import { Effect, Fiber } from "effect"
import { TestClock } from "effect/testing"
import { trackRetries } from "../src/TrackRetries.ts"

describe("trackRetries", () => {
  it.effect("marks a call as a repeat once an earlier attempt may have had an effect", () =>
    Effect.gen(function*() {
      const seen: Array<boolean> = []
      const ends = [
        Effect.fail({ _tag: "MailboxFull" }),
        Effect.fail({ _tag: "Unavailable" }),
        Effect.fail({ _tag: "MailboxFull" }),
        Effect.succeed("done")
      ]
      const call = trackRetries((again) => Effect.suspend(() => ends[seen.push(again) - 1]!))
      assert.strictEqual(yield* Effect.retry(call, { times: 5 }), "done")
      assert.deepStrictEqual(seen, [false, false, true, true])
    }))

  it.effect("marks a call as a repeat after an interrupted attempt", () =>
    Effect.gen(function*() {
      const seen: Array<boolean> = []
      const call = trackRetries((again) => Effect.suspend(() => seen.push(again) === 1 ? Effect.never : Effect.void))
      const first = yield* Effect.forkChild(call)
      yield* TestClock.adjust("1 millis")
      yield* Fiber.interrupt(first)
      yield* call
      assert.deepStrictEqual(seen, [false, true])
    }))
})
