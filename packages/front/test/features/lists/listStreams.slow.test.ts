/** Tests the streams of lists. */
import { assert, describe, it } from "@effect/vitest"
import { Effect } from "effect"
import { problems } from "../../fixtures/Contract.ts"
import { eventually, type Someone, withFront } from "../../fixtures/FrontFixture.ts"
import * as Streams from "../../fixtures/Streams.ts"
import { notThere, people, speak } from "./ListSteps.ts"

describe("lists", () => {
  it.live(
    "stream the posts, edits and deletions of their members to their owner only",
    () =>
      withFront((client) =>
        Effect.gen(function*() {
          const [ann, bob, eve] = yield* people(client, "ann", "bob", "eve") as Effect.Effect<
            [Someone, Someone, Someone]
          >
          const { add, change, drop, follow, make } = speak(client, ann)
          const [tea, news] = [yield* make("Tea"), yield* make("News", { replies_policy: "none" })]
          for (const list of [tea, news]) yield* add(list, bob)
          const sse = yield* Streams.serverSent(client.base, `/api/v1/streaming/list?list=${tea}`, ann.token)
          const socket = yield* Streams.socket(client.base, "/api/v1/streaming", { token: ann.token })
          for (const list of [tea, news]) socket.send({ type: "subscribe", stream: "list", list })
          const barred = yield* Streams.socket(client.base, "/api/v1/streaming", { token: bob.token })
          barred.send({ type: "subscribe", stream: "list", list: tea })
          yield* eventually(Effect.sync(() => barred.received), (messages) => messages.length > 0)
          assert.deepStrictEqual<unknown>(barred.received, [{ error: "Record not found", status: 400 }])
          const refused = yield* client.call("GET", `/api/v1/streaming/list?list=${tea}`, { token: bob.token })
          assert.deepStrictEqual([refused.status, refused.body.error], notThere)
          assert.strictEqual((yield* client.call("GET", "/api/v1/streaming/list", { token: ann.token })).status, 400)

          const first = yield* client.post(bob, "hello")
          const got = yield* Streams.events(socket, "update", 2)
          assert.sameDeepMembers(got.map(({ stream }) => stream), [["list", tea], ["list", news]])
          assert.deepStrictEqual(problems("Status", JSON.parse(got[0]!.payload)), [])
          yield* client.post(eve, "not in a list")
          const closed = yield* client.post(bob, "closed", { visibility: "private" })
          yield* client.post(bob, "@ann psst", { visibility: "direct" })
          const reply = yield* client.post(bob, "a reply", { in_reply_to_id: (yield* client.post(eve, "hm")).id })
          yield* client.ok("PUT", `/api/v1/statuses/${first.id}`, { token: bob.token, json: { status: "hello again" } })
          const [edited] = yield* Streams.events(sse, "status.update", 1)
          assert.include(JSON.parse(edited!.payload).content, "hello again")
          yield* client.ok("DELETE", `/api/v1/statuses/${first.id}`, { token: bob.token })
          for (const stream of [sse, socket]) {
            assert.strictEqual((yield* Streams.events(stream, "delete", 1))[0]!.payload, first.id)
          }

          // A change of the members reaches open streams.
          yield* drop(tea, bob)
          yield* add(tea, eve)
          yield* client.post(bob, "no longer in this list")
          const last = yield* client.post(eve, "now in the list")
          yield* Streams.events(sse, "update", 2)
          const ids = sse.received.filter(({ event }) => event === "update").map(({ payload }): string =>
            JSON.parse(payload).id
          )
          assert.deepStrictEqual(ids, [first.id, last.id])
          assert.notInclude(ids, closed.id)
          assert.notInclude(ids, reply.id)

          // Posts of members of an exclusive list reach the stream of the list, but not that of the home timeline.
          yield* change(news, { exclusive: true })
          for (const other of [bob, eve]) yield* follow(other)
          socket.send({ type: "subscribe", stream: "user" })
          const before = socket.received.length
          const apart = yield* client.post(bob, "apart")
          const home = yield* client.post(eve, "at home")
          const sent = yield* eventually(Effect.sync(() => socket.received.slice(before)), ({ length }) => length >= 3)
          assert.sameDeepMembers(sent.map(({ payload, stream }) => [stream, JSON.parse(payload).id]), [
            [["list", news], apart.id],
            [["list", tea], home.id],
            [["user"], home.id]
          ])
        }).pipe(Effect.scoped)
      ),
    60_000
  )

  it.live("stream the deletion of a followers-only post to an owner whom it mentions", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const [ann, bob] = yield* people(client, "ann", "bob") as Effect.Effect<[Someone, Someone]>
        const { add, make } = speak(client, ann)
        const list = yield* make("Tea")
        yield* add(list, bob)
        const stream = yield* Streams.serverSent(client.base, `/api/v1/streaming/list?list=${list}`, ann.token)
        const closed = yield* client.post(bob, "closed", { visibility: "private" })
        yield* client.signUp("eve")
        const toOther = yield* client.post(bob, "@eve hello", { visibility: "private" })
        const message = yield* client.post(bob, "@ann psst", { visibility: "direct" })
        const mention = yield* client.post(bob, "@ann hello", { visibility: "private" })
        yield* Streams.events(stream, "update", 1)
        for (const { id } of [closed, toOther, message, mention]) {
          yield* client.ok("DELETE", `/api/v1/statuses/${id}`, { token: bob.token })
        }
        assert.deepStrictEqual(yield* Streams.deletedIds(stream, 1), [mention.id])
      }).pipe(Effect.scoped)
    ))
})
