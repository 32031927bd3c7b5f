import { assert, it } from "@effect/vitest"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import { StoreError } from "@rookery/store/StoreError"
import { eventually } from "@rookery/testkit/runner/Waiting"
import { Effect } from "effect"
import * as Applier from "../../src/gossip/Applier.ts"
import * as ApplyListener from "../../src/gossip/ApplyListener.ts"
import * as RemotePostDelivery from "../../src/gossip/RemotePostDelivery.ts"
import * as LinksMemory from "../../src/memory/LinksMemory.ts"
import * as GossipMessage from "../../src/messages/GossipMessage.ts"
import * as Fixture from "./GossipFixture.ts"

const all = ["delete", "edit", "update"]

it.live.each([
  ["a first delivery", 1, 0, []],
  ["a second delivery", 2, 0, all],
  ["a retry after a lost commit response", 1, 1, all]
])(
  "events and invalidations of changes that are stored already: %s (I9)",
  ([, deliveries, failures, expected]) =>
    Effect.gen(function*() {
      let attempts = 0
      const timeout = new StoreError({ operation: "apply", cause: new Error("timeout") })
      const apply = () => attempts++ < failures ? Effect.fail(timeout) : Effect.succeed(Fixture.nothingApplied)
      const context = yield* Fixture.make(LinksMemory.make(Fixture.names), 1, { apply })
      const { author, id } = Fixture.post(0)
      const changes = [Fixture.post(0), Fixture.post(0, { version: 2 }), {
        _tag: "Tombstone",
        id,
        author,
        deletedAt: 1
      }]
      const { message } = Fixture.arrival(GossipMessage.encode("east", changes), deliveries)
      const heard = []
      const listener = { onApplied: (_, applied) => Effect.sync(() => heard.push(applied)) }
      yield* Applier.applyAll(context, 0, { listener, askPosts: () => {} }, [message])
      assert.sameMembers(heard[0].liveEvents.map(({ kind }) => kind), expected)
      assert.lengthOf(heard[0].changedPosts, expected.length)
    })
)

it.live("a post that is edited before its first arrival is invalidated (I9)", () =>
  Effect.gen(function*() {
    const sent = []
    const bus = { ping: Effect.void, publish: (_, data) => Effect.sync(() => sent.push(Buffer.from(data).toString())) }
    const [plain, edited] = [Fixture.post(0), Fixture.post(0, { version: 2 })]
    yield* ApplyListener.make({ bus, postsReceived: () => Effect.void }).onApplied(
      [plain, edited],
      Fixture.nothingApplied
    )
    const invalidations = sent.filter((text) => text.includes("PostChanged")).join()
    assert.include(invalidations, String(edited.id))
    assert.notInclude(invalidations, String(plain.id))
  }))

it.live("hashtag streams get remote posts while the cached timeline is unavailable (I9)", () =>
  Effect.scoped(Effect.gen(function*() {
    const sent = []
    const bus = {
      ping: Effect.void,
      publish: (_, data) => Effect.sync(() => sent.push(JSON.parse(Buffer.from(data).toString()).postId))
    }
    const deliver = yield* RemotePostDelivery.make(bus, { toCaches: () => Effect.fail(new Error("no runner")) })
    const ids = [1, 2].map((sequence) => Snowflake.make(Date.now(), 0, sequence))
    deliver(ids.map((id) => ({ id, kind: "update", timelines: ["#birds"], recipients: [] })))
    yield* eventually(Effect.sync(() => sent.length), (count) => count === ids.length)
    assert.deepStrictEqual(sent, ids.map(String))
  })))
