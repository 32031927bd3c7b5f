/** Catch-ups, retries and the events of lists and groups run concurrently, so a later event can finish first. */
import { assert, describe, it } from "@effect/vitest"
import * as EventBatch from "@rookery/protocol/internal/EventBatch"
import { Effect, FiberSet, Latch } from "effect"
import { TestClock } from "effect/testing"
import * as EventRetries from "../../../src/features/streaming/EventRetries.ts"
import * as People from "../../../src/features/streaming/People.ts"
import * as PostEvents from "../../../src/features/streaming/PostEvents.ts"
import * as Hydration from "../../../src/read/Hydration.ts"
import * as RemotePosts from "../../../src/read/RemotePosts.ts"
import { defaultLimits } from "../../../src/Settings.ts"
import { plain } from "../../fixtures/Posts.ts"
import { rowOf } from "../../fixtures/RemotePost.ts"

const version = (n) => ({ ...plain, version: n, text: `version${n}` })

/** A home stream. The first event waits for `resume` after it has loaded its post. */
const homeStream = Effect.gen(function*() {
  const database = { posts: [version(1)] }
  const stores = {
    posts: { byIds: () => Effect.sync(() => database.posts) },
    accounts: { byNos: (nos) => Effect.succeed(nos.map(rowOf)) }
  }
  const hydration = yield* Hydration.make(stores, { publicUrl: "http://localhost" }, defaultLimits, RemotePosts.none)
  const received = []
  const send = (data) => received.push([JSON.parse(data).event, ...String(data).match(/version\d/) ?? []].join(" "))
  const account = { id: 999n, no: 999, shard: 1 }
  const people = People.make()
  const socket = { OPEN: 1, readyState: 1, bufferedAmount: 0, ping: () => {}, send }
  People.add(People.beginEntering(people, account), { socket, account, streams: "user" })

  const resumed = yield* Latch.make()
  const delays = [resumed.await]
  const deps = {
    people,
    hydration,
    retries: yield* EventRetries.make,
    reader: {},
    skeleton: { home: () => Effect.succeed([{ id: plain.id }]) },
    isRepostedAgain: () => false,
    viewerStates: { of: () => Effect.succeed(new Map()) },
    blocksAndMutes: {
      of: () => Effect.succeed(new Map()),
      ofAll: () => Effect.as(delays.pop() ?? Effect.void, [new Map()])
    },
    bufferMax: 1_000
  }
  const fibers = yield* FiberSet.make()
  const dispatch = (kind) => {
    const event = { kind: EventBatch.kinds[kind], postId: plain.id, authorNo: plain.authorNo, people: [account.no] }
    return Effect.andThen(FiberSet.run(fibers, PostEvents.send(deps, [event])), TestClock.adjust(10))
  }
  return { database, dispatch, received, resume: Effect.andThen(resumed.open, TestClock.adjust(2_000)) }
})

describe("a slow event of a new post (I3, I6)", () => {
  it.effect.each([
    { kind: "edit", posts: [version(2)], expected: ["status.update version2", "update version2"] },
    { kind: "delete", posts: [], expected: ["delete"] }
  ])("does not undo a later $kind in a home stream", ({ expected, kind, posts }) =>
    Effect.gen(function*() {
      const { database, dispatch, received, resume } = yield* homeStream
      yield* dispatch("update")
      database.posts = posts
      yield* dispatch(kind)
      yield* resume
      assert.deepStrictEqual(received, expected)
    }))

  it.effect.each([
    { other: 3, expected: [false, true] },
    { other: "deleted", expected: [false, true] },
    { other: 2, expected: [true] }
  ])(
    "with version 2 is repeated on other streams only if it is outdated: $other",
    ({ expected, other }) =>
      Effect.gen(function*() {
        const retries = yield* EventRetries.make
        const client = { socket: {} }
        const loaded = yield* Latch.make()
        const claims = []
        const slow = ({ claim }) => Effect.as(Effect.map(loaded.await, () => claims.push(claim(client, 7n, 2))), "done")
        yield* Effect.forkChild(retries.send([client], slow), { startImmediately: true })
        retries.postChanged(7n, other === "deleted")
        if (other !== "deleted") {
          yield* retries.send([client], ({ claim }) => Effect.as(Effect.sync(() => claim(client, 7n, other)), "done"))
        }
        yield* loaded.open
        yield* TestClock.adjust(2_000)
        assert.deepStrictEqual(claims, expected)
      })
  )
})
