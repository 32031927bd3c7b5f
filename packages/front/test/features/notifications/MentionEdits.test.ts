import { assert, it } from "@effect/vitest"
import { Effect, Fiber } from "effect"
import { TestClock } from "effect/testing"
import * as MentionEdits from "../../../src/features/notifications/MentionEdits.ts"

/** Sends an edit while the first reads of its readers fail. */
const sendWith = Effect.fnUntraced(function*(failures: number) {
  const counts = { reads: 0, sends: 0 }
  const mentionedReaders = () =>
    Effect.suspend(() => counts.reads++ < failures ? Effect.fail(new Error("connection reset")) : Effect.succeed([]))
  const deps = {
    people: { byId: new Map([[1n, {}]]) },
    notifications: { mentionedReaders },
    retries: { beginLoad: () => () => true, send: () => Effect.sync(() => counts.sends++) }
  }
  const sending = yield* Effect.forkChild(MentionEdits.send(deps, 2n, 3n))
  yield* TestClock.adjust("3 minutes")
  yield* Fiber.join(sending)
  return counts
})

it.effect("sends an edit although the first reads of its readers fail", () =>
  Effect.map(sendWith(2), (counts) => assert.deepStrictEqual(counts, { reads: 3, sends: 1 })))

it.effect("gives up during a long outage", () =>
  Effect.map(sendWith(Infinity), (counts) => assert.deepStrictEqual(counts, { reads: 9, sends: 0 })))
