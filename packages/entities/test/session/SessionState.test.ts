import { assert, describe, it } from "@effect/vitest"
import * as EventBatch from "@rookery/protocol/EventBatch"
import { Effect } from "effect"
import * as SessionState from "../../src/session/SessionState.ts"
import { drain, openChannel } from "./Channels.ts"

const notification = (id: bigint, ...people: Array<number>): EventBatch.LiveEvent => ({
  kind: EventBatch.kinds.notification,
  postId: id,
  authorNo: 0,
  people
})

describe("SessionTable", () => {
  it.effect("sends a repeated notification once to each front of its person", () =>
    Effect.gen(function*() {
      const table = SessionState.make()
      const [one, two] = [yield* openChannel(table, "one"), yield* openChannel(table, "two")]
      SessionState.connect(table, 1, "one")
      SessionState.connect(table, 1, "two")
      SessionState.connect(table, 2, "one")
      SessionState.notify(table, [notification(7n, 1), notification(8n, 2), notification(9n, 3)])
      SessionState.notify(table, [notification(8n, 2), notification(7n, 1)])
      assert.deepStrictEqual(yield* drain(one), [notification(7n, 1), notification(8n, 2)])
      assert.deepStrictEqual(yield* drain(two), [notification(7n, 1)])
    }))

  it.effect("remembers a bounded number of notifications", () =>
    Effect.gen(function*() {
      const table = SessionState.make()
      SessionState.notify(table, Array.from({ length: 10_000 }, (_, i) => notification(BigInt(i + 1), 1)))
      assert.isAtMost(table.delivered.size, 4_096)
      assert.isAbove(table.delivered.size, 0.99 * 4_096)
      const channel = yield* openChannel(table, "one")
      SessionState.connect(table, 1, "one")
      SessionState.notify(table, [notification(10_000n, 1), notification(10_001n, 1)])
      assert.deepStrictEqual(yield* drain(channel), [notification(10_001n, 1)])
    }))
})
