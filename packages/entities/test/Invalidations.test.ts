import { assert, describe, it } from "@effect/vitest"
import { AccountId, PostId } from "@rookery/domain/ids/Ids"
import { Effect } from "effect"
import * as Invalidations from "../src/Invalidations.ts"

describe("the announcement of a repost", () => {
  it.live("names its author, and ends only after a round trip to the bus", () =>
    Effect.gen(function*() {
      const calls: Array<unknown> = []
      const to = Invalidations.make({
        publish: (_, data) => Effect.sync(() => void calls.push(JSON.parse(Buffer.from(data).toString()))),
        subscribe: () => Effect.die("not used"),
        ping: Effect.sync(() => void calls.push("ping"))
      })
      yield* Invalidations.parentsChanged(to, [{
        author: AccountId.make(7n),
        replyTo: null,
        repostOf: PostId.make(8n)
      }])
      assert.deepStrictEqual(calls, [{ _tag: "PostChanged", postIds: ["8"], by: ["7"] }, "ping"])
    }))
})

describe("the announcement of a repeated reply", () => {
  it.live("ends only after a round trip to the bus", () =>
    Effect.gen(function*() {
      const calls: Array<unknown> = []
      const to = Invalidations.make({
        publish: (_, data) => Effect.sync(() => void calls.push(JSON.parse(Buffer.from(data).toString()))),
        ping: Effect.sync(() => void calls.push("ping"))
      })
      yield* Invalidations.repeated(to, [{ author: 7n, replyTo: 8n, repostOf: null }])
      assert.deepStrictEqual(calls, [{ _tag: "PostChanged", postIds: ["8"], by: [] }, "ping"])
    }))
})
