/** Catch-ups, retries and the events of lists and groups run concurrently, so a later event can finish first. */
import { assert, describe, it } from "@effect/vitest"
import * as EventBatch from "@rookery/protocol/EventBatch"
import { Effect, Fiber, Latch } from "effect"
import { TestClock } from "effect/testing"
import * as NotificationSubjects from "../../../src/features/notifications/NotificationSubjects.ts"
import * as Dispatch from "../../../src/features/streaming/Dispatch.ts"
import * as EventRetries from "../../../src/features/streaming/EventRetries.ts"
import * as People from "../../../src/features/streaming/People.ts"
import * as Hydration from "../../../src/read/Hydration.ts"
import * as Presentation from "../../../src/read/Presentation.ts"
import * as RemotePosts from "../../../src/read/RemotePosts.ts"
import { defaultLimits } from "../../../src/Settings.ts"
import { plain } from "../../fixtures/Posts.ts"
import { rowOf } from "../../fixtures/RemotePost.ts"

const version = (n) => ({ ...plain, version: n, text: `version${n}` })
const repost = { ...plain, id: plain.id + 1n, text: "", repostOf: plain.id }
const mention = { id: 5n, kind: "mention", fromNo: plain.authorNo, object: plain.id, createdAt: 0 }

/** A home stream. The first event waits for `resumed` after it has loaded its post. */
const homeStream = Effect.gen(function*() {
  const database = { posts: [version(1)] }
  const stores = {
    posts: { byIds: (ids) => Effect.sync(() => [...database.posts, repost].filter(({ id }) => ids.includes(id))) },
    accounts: { byNos: (nos) => Effect.succeed(nos.map(rowOf)) }
  }
  const hydration = yield* Hydration.make(stores, { publicUrl: "http://localhost" }, defaultLimits, RemotePosts.none)
  const received = []
  const send = (data) => received.push([JSON.parse(data).event, ...String(data).match(/version\d/) ?? []].join(" "))
  const account = { id: 999n, no: 999, shard: 1 }
  const people = People.make()
  const socket = { OPEN: 1, readyState: 1, bufferedAmount: 0, ping: () => {}, send }
  People.add(People.beginEntering(people, account), { socket, account, streams: "user", mayReadNotifications: true })

  const resumed = yield* Latch.make()
  const stalled = yield* Latch.make()
  const delays = [Effect.andThen(stalled.open, resumed.await)]
  const delayed = (value) => Effect.as(delays.pop() ?? Effect.void, value)
  const deps = {
    people,
    hydration,
    retries: yield* EventRetries.make,
    notificationSubjects: NotificationSubjects.make({ publicUrl: "https://rookery.example" }),
    unreadCounts: { outdate: () => Effect.void },
    notificationLoader: { request: () => Effect.succeed(mention) },
    reader: {
      isRepeat: () => Effect.succeed(false),
      visible: (_viewer, ids) => Effect.map(hydration.posts(ids), (items) => items.filter(Boolean)),
      presentEach: (_viewer, items) => delayed(items.map((item) => Presentation.one(item, new Map())))
    },
    skeleton: { home: () => Effect.succeed([{ id: plain.id }]) },
    isRepostedAgain: () => false,
    viewerStates: { of: () => Effect.succeed(new Map()) },
    blocksAndMutes: {
      of: () => Effect.succeed(new Map()),
      ofAll: () => delayed([new Map()])
    },
    bufferMax: 1_000
  }
  const dispatch = (kind, { id } = plain) => {
    const event = { kind: EventBatch.kinds[kind], postId: id, authorNo: plain.authorNo, people: [account.no] }
    return Dispatch.dispatch(deps, [event])
  }
  return { database, dispatch, received, resumed, stalled }
})

describe.each([
  { name: "post", event: "update", subject: plain },
  { name: "repost", event: "update", subject: repost },
  { name: "mention", event: "notification", subject: mention }
])("the slow event of a $name (I3, I6)", ({ event, subject }) => {
  it.effect.each([
    { kind: "edit", posts: [version(2)], expected: ["status.update version2", `${event} version2`] },
    { kind: "delete", posts: [], expected: ["delete"] }
  ])("does not undo a later $kind in a home stream", ({ expected, kind, posts }) =>
    Effect.gen(function*() {
      const { database, dispatch, received, resumed, stalled } = yield* homeStream
      const slow = yield* Effect.forkChild(dispatch(event, subject))
      yield* Effect.raceFirst(stalled.await, Fiber.join(slow))
      database.posts = posts
      yield* dispatch(kind)
      yield* resumed.open
      yield* Fiber.join(slow)
      yield* Effect.repeat(TestClock.adjust(100), { times: 30 })
      assert.deepStrictEqual(received, expected)
    }))
})

describe("a slow event on other streams (I3, I6)", () => {
  const shown = (n) => [{ id: 7n, version: n }]

  it.effect.each([
    { other: 3, expected: [false, true] },
    { other: "deleted", expected: [false, true] },
    { other: 2, expected: [true] }
  ])(
    "with version 2 is repeated only if it is outdated: $other",
    ({ expected, other }) =>
      Effect.gen(function*() {
        const retries = yield* EventRetries.make
        const client = { socket: {} }
        const loaded = yield* Latch.make()
        const claims = []
        const slow = ({ claim }) =>
          Effect.as(Effect.map(loaded.await, () => claims.push(claim(client, 7n, shown(2)))), "done")
        yield* Effect.forkChild(retries.send([client], slow), { startImmediately: true })
        retries.postChanged(7n, other === "deleted")
        if (other !== "deleted") {
          yield* retries.send(
            [client],
            ({ claim }) => Effect.as(Effect.sync(() => claim(client, 7n, shown(other))), "done")
          )
        }
        yield* loaded.open
        yield* TestClock.adjust(2_000)
        assert.deepStrictEqual(claims, expected)
      })
  )
})
