import { assert, describe, it } from "@effect/vitest"
import { Bus } from "@rookery/bus/Bus"
import * as BusMemory from "@rookery/bus/memory/BusMemory"
import { PublicTimelineEvent, publicTimelineSubject } from "@rookery/protocol/BusMessages"
import { Effect, Queue, Schema, Stream } from "effect"
import type { RemotePostEvent } from "../../src/gossip/GossipStore.ts"
import * as RemotePostDelivery from "../../src/gossip/RemotePostDelivery.ts"
import * as GossipFixture from "./GossipFixture.ts"

const decode = Schema.decodeSync(Schema.fromJsonString(PublicTimelineEvent))
const utf8 = new TextDecoder()

const postOf = (
  kind: RemotePostEvent["kind"],
  topics: ReadonlyArray<string>,
  millis = Date.now()
): RemotePostEvent => ({
  id: GossipFixture.idOf(0, millis) as RemotePostEvent["id"],
  kind,
  timelines: topics,
  recipients: []
})

/** Records what cached timelines and streams receive. */
const listening = Effect.gen(function*() {
  const bus = yield* Bus
  const caches: Array<readonly [bigint, ReadonlyArray<string>]> = []
  const events = yield* Queue.unbounded<PublicTimelineEvent>()
  const deliveries = yield* bus.subscribe(publicTimelineSubject, { bufferMax: 2_000 })
  yield* Effect.forkScoped(
    Stream.runForEach(
      deliveries,
      (delivery) => delivery._tag === "Message" ? Queue.offer(events, decode(utf8.decode(delivery.data))) : Effect.void
    )
  )
  const deliver = yield* RemotePostDelivery.make(bus, {
    toCaches: (id, topics) => Effect.sync(() => void caches.push([id, topics]))
  })
  return { events, caches, deliver }
})

describe("live events of remote posts", () => {
  it.live("reach the caches and streams of their timelines", () =>
    Effect.scoped(Effect.gen(function*() {
      const { events, caches, deliver } = yield* listening
      const [made, edited, ended] = [
        postOf("update", ["*", "#rook"]),
        postOf("edit", ["*"]),
        postOf("delete", ["*", "#crow"])
      ]
      deliver([made, edited, ended])
      const received = yield* Queue.takeN(events, 3)
      assert.deepStrictEqual(
        received.map(({ kind, postId, topics }) => [kind, postId, topics]),
        [made, edited, ended].map(({ id, kind, timelines: topics }) => [kind, String(id), topics])
      )
      assert.deepStrictEqual(caches, [[made.id, ["*", "#rook"]], [edited.id, ["*"]]])
    })).pipe(Effect.provide(BusMemory.layer)))

  it.live("are sent for a direct message after a long cut, also within a large backlog (I9)", () =>
    Effect.scoped(Effect.gen(function*() {
      const { events, deliver } = yield* listening
      const message = { ...postOf("update", [], Date.now() - 3_600_000), recipients: [7n] }
      deliver([...Array.from({ length: 600 }, () => postOf("update", ["*"])), message])
      assert.strictEqual((yield* Queue.take(events)).postId, String(message.id))
    })).pipe(Effect.provide(BusMemory.layer)))

  it.live("name the recipients of a deleted message, also if its tombstone is applied again", () =>
    Effect.scoped(Effect.gen(function*() {
      const { events, deliver } = yield* listening
      const message = { ...postOf("update", []), recipients: [7n] }
      deliver([message, { ...message, kind: "delete", recipients: [] }, postOf("update", ["*"])])
      const [, second] = yield* Queue.takeN(events, 2)
      assert.deepInclude(second, { kind: "delete", postId: String(message.id), people: ["7"] })
    })).pipe(Effect.provide(BusMemory.layer)))

  it.live("are not sent for old posts, and prefer posts with hashtags if there are very many", () =>
    Effect.scoped(Effect.gen(function*() {
      const { events, caches, deliver } = yield* listening
      const [old, tagged] = [postOf("update", ["*"], Date.now() - 3_600_000), postOf("update", ["*", "#rook"])]
      deliver([old])
      deliver([...Array.from({ length: 2_000 }, () => postOf("update", ["*"])), tagged])
      const received = yield* Queue.takeN(events, 500)
      assert.strictEqual(received[0]!.postId, String(tagged.id))
      assert.isFalse(received.some(({ postId }) => postId === String(old.id)))
      assert.strictEqual(caches.length, 501)
    })).pipe(Effect.provide(BusMemory.layer)))
})
