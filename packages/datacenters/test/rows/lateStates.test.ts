/** An invalidation starts a second request for a post while the first is under way. Either response can come last (I6). */
import { afterEach, assert, beforeEach, it, vi } from "@effect/vitest"
import { Deferred, Effect, Fiber } from "effect"
import * as JsonMessage from "../../src/messages/JsonMessage.ts"
import * as ReadRequests from "../../src/messages/requests/ReadRequests.ts"
import { encodeChanges } from "../../src/messages/requests/ReplicationRequests.ts"
import * as PostStates from "../../src/rows/PostStates.ts"
import * as Fixture from "../gossip/GossipFixture.ts"

beforeEach(() => void vi.useFakeTimers({ toFake: ["performance"] }))
afterEach(() => void vi.useRealTimers())

const post = Fixture.post(1)
const wanted = { id: post.id, version: 0, copyVersion: 0, likes: 0, reposts: 0, replies: 0, quotes: 0 }

const responseOf = (state) =>
  JsonMessage.encode(ReadRequests.states.answer, {
    changes: encodeChanges(
      "west",
      state === "gone" ? [] : [{ ...post, version: state.version, visibility: state.visibility ?? 0 }]
    ),
    totals: state === "gone" ? [] : [{ ...wanted, likes: state.likes, isQuoteRevoked: false }],
    authors: []
  })

const shown = (state) =>
  state === undefined || state === "gone" ? "gone" : { version: state.announced.version, likes: state.totals.likes }

/** `request` starts a read, and returns a function that lets the owner respond to it. */
const start = (more = {}) => {
  let response
  const topology = { datacenters: Fixture.topology(0), links: { ask: () => Deferred.await(response) }, ...more }
  const states = PostStates.make(topology, (_, request) => request, { learn: () => {} }, { covers: () => true })
  const request = Effect.gen(function*() {
    vi.advanceTimersByTime(10)
    const own = response = yield* Deferred.make()
    const read = yield* Effect.forkChild(states.of([wanted]), { startImmediately: true })
    return Effect.fnUntraced(function*(state) {
      vi.advanceTimersByTime(10)
      yield* Deferred.succeed(own, responseOf(state))
      return shown((yield* Fiber.join(read)).states.get(post.id))
    })
  })
  return { request, cached: () => shown(states.last(post.id)) }
}

const first = { version: 1, likes: 5 }
const liked = { version: 1, likes: 6 }
const edited = { version: 2, likes: 5 }

it.effect.each([
  { name: "an edit", earlier: first, later: edited, newest: edited },
  { name: "a like", earlier: first, later: liked, newest: liked },
  { name: "a deletion", earlier: first, later: "gone", newest: "gone" },
  { name: "the post's arrival", earlier: "gone", later: first, newest: first },
  { name: "an edit that only the earlier request has seen", earlier: edited, later: first, newest: edited }
])("$name stays, in either order of the responses", ({ earlier, later, newest }) =>
  Effect.gen(function*() {
    for (const order of [[0, 1], [1, 0]]) {
      const { cached, request } = start()
      const responds = [yield* request, yield* request]
      const [, last] = yield* Effect.forEach(order, (n) => responds[n]([earlier, later][n]))
      assert.deepStrictEqual([last, cached()], [newest, newest], `order ${order.join()}`)
    }
  }))

it.effect("a request after the last response takes any state, as from a restored owner", () =>
  Effect.gen(function*() {
    const { request } = start()
    for (const state of [edited, first, "gone", liked]) {
      const respond = yield* request
      assert.deepStrictEqual(yield* respond(state), state)
    }
  }))

it.effect("a narrowing that waits for its owner's restrictions ends the wider state", () =>
  Effect.gen(function*() {
    const { cached, request } = start({ restrictions: { tryCatchUp: () => Effect.succeed(false) } })
    for (const [state, expected] of [[first, first], [{ ...edited, visibility: 2 }, "gone"]]) {
      const respond = yield* request
      assert.deepStrictEqual([yield* respond(state), cached()], [expected, expected])
    }
  }))
