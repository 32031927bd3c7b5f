/** Tests streams of public timelines, hashtags and conversations. */
import { assert, describe, it } from "@effect/vitest"
import { Effect } from "effect"
import { problems } from "../../fixtures/Contract.ts"
import { withFront, withFronts } from "../../fixtures/FrontFixture.ts"
import * as Pictures from "../../fixtures/Pictures.ts"
import * as Streams from "../../fixtures/Streams.ts"

const idOf = ({ payload }: Streams.Received): string => JSON.parse(payload).id

describe("shared streams", () => {
  it.live(
    "send public posts, their edits and deletions on every front, for each stream name",
    () =>
      withFronts(2, ([client, other]) =>
        Effect.gen(function*() {
          const [ann, bob, eve] = [
            yield* client!.signUp("ann"),
            yield* client!.signUp("bob"),
            yield* client!.signUp("eve")
          ]
          yield* client!.ok("POST", `/api/v1/accounts/${ann.id}/block`, { token: eve.token })
          const many = yield* Streams.socket(other!.base, "/api/v1/streaming?stream=public:local", { token: bob.token })
          many.send({ type: "subscribe", stream: "hashtag", tag: "TEA" })
          const barred = yield* Streams.socket(other!.base, "/api/v1/streaming?stream=public", { token: eve.token })
          const sse = yield* Streams.serverSent(client!.base, "/api/v1/streaming/hashtag/local?tag=Tea", bob.token)
          yield* client!.post(bob, "to know by that the subscriptions stand #tea")
          yield* Streams.events(many, "update", 2)
          yield* Streams.events(sse, "update", 1)
          const post = yield* client!.post(ann, "of #Tea")
          yield* client!.post(ann, "quiet #tea", { visibility: "unlisted" })
          yield* client!.post(ann, "closed #tea", { visibility: "private" })
          const found = (yield* Streams.events(many, "update", 4)).slice(2)
          assert.deepStrictEqual(found.map(idOf), [post.id, post.id])
          assert.sameDeepMembers(found.map(({ stream }) => stream), [["public:local"], ["hashtag", "tea"]])
          assert.deepStrictEqual(problems("Status", JSON.parse(found[0]!.payload)), [])
          assert.strictEqual(idOf((yield* Streams.events(sse, "update", 2))[1]!), post.id)
          yield* client!.ok("PUT", `/api/v1/statuses/${post.id}`, { token: ann.token, json: { status: "more #tea" } })
          const [edited] = yield* Streams.events(sse, "status.update", 1)
          assert.include(JSON.parse(edited!.payload).content, "more ")
          yield* client!.ok("DELETE", `/api/v1/statuses/${post.id}`, { token: ann.token })
          assert.strictEqual((yield* Streams.events(many, "delete", 2))[0]!.payload, post.id)
          const last = yield* client!.post(bob, "the last")
          yield* Streams.events(many, "update", 5)
          assert.lengthOf(many.received.filter(({ event }) => event === "update"), 5)
          assert.deepStrictEqual((yield* Streams.events(barred, "update", 2)).map(idOf).at(-1), last.id)
          assert.notInclude(barred.received.filter(({ event }) => event === "update").map(idOf), post.id)
        }).pipe(Effect.scoped)),
    60_000
  )

  it.live(
    "send only posts with pictures, if the client asks for these",
    () =>
      withFront((client) =>
        Effect.gen(function*() {
          const ann = yield* client.signUp("ann")
          const open = (query: string) =>
            Streams.socket(client.base, `/api/v1/streaming?stream=${query}`, { token: ann.token })
          const local = yield* open("public:local:media")
          const all = yield* open("public&only_media=True")
          all.send({ type: "subscribe", stream: "public" })
          const remote = yield* open("public:remote:media")
          remote.send({ type: "subscribe", stream: "public:local" })
          const plain = yield* client.post(ann, "without")
          const { id: picture } = yield* Pictures.added(client, ann)
          const post = yield* client.post(ann, "with", { media_ids: [picture] })
          const found = yield* Effect.forEach(
            [local, all, remote],
            (reader) => Streams.events(reader, "update", reader === all ? 3 : reader === remote ? 2 : 1)
          )
          assert.deepStrictEqual(
            found.map((events) => events.map((event) => `${event.stream?.[0]} ${idOf(event)}`).toSorted()),
            [
              [`public:local:media ${post.id}`],
              [`public ${plain.id}`, `public ${post.id}`, `public:media ${post.id}`],
              [`public:local ${plain.id}`, `public:local ${post.id}`]
            ]
          )
        }).pipe(Effect.scoped)
      ),
    60_000
  )

  it.live(
    "send a direct post's conversation to its members, and nothing to others",
    () =>
      withFront((client) =>
        Effect.gen(function*() {
          const [ann, bob, eve] = [
            yield* client.signUp("ann"),
            yield* client.signUp("bob"),
            yield* client.signUp("eve")
          ]
          const open = (token: string) => Streams.socket(client.base, "/api/v1/streaming?stream=direct", { token })
          const streams = [yield* open(ann.token), yield* open(bob.token), yield* open(eve.token)] as const
          const notifications = yield* Streams.socket(client.base, "/api/v1/streaming?stream=user:notification", {
            token: bob.token
          })
          const post = yield* client.post(ann, "@bob psst", { visibility: "direct" })
          for (const [i, unread] of [[0, false], [1, true]] as const) {
            const [event] = yield* Streams.events(streams[i], "conversation", 1)
            const conversation = JSON.parse(event!.payload)
            assert.deepStrictEqual(problems("Conversation", conversation), [])
            assert.deepStrictEqual([conversation.unread, conversation.last_status.id], [unread, post.id])
          }
          const [notification] = yield* Streams.events(notifications, "notification", 1)
          assert.deepStrictEqual(
            [JSON.parse(notification!.payload).type, JSON.parse(notification!.payload).status.id],
            ["mention", post.id]
          )
          yield* client.post(ann, "@eve now you", { visibility: "direct" })
          assert.lengthOf(yield* Streams.events(streams[2], "conversation", 1), 1)
          assert.lengthOf(streams[1].received, 1)
        }).pipe(Effect.scoped)
      ),
    60_000
  )

  it.live("do not send a mention twice, also after an edit, or if the author is blocked", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const [ann, bob, eve] = [yield* client.signUp("ann"), yield* client.signUp("bob"), yield* client.signUp("eve")]
        yield* client.ok("POST", `/api/v1/accounts/${ann.id}/block`, { token: eve.token })
        const post = yield* client.post(ann, "@bob @eve @ann hello @bob")
        yield* client.ok("PUT", `/api/v1/statuses/${post.id}`, { token: ann.token, json: { status: "@bob again" } })
        const of = (who: { token: string }) =>
          client.ok("GET", "/api/v1/notifications?types[]=mention", { token: who.token })
        const [mention, ...more] = yield* of(bob)
        assert.deepStrictEqual(problems("Notification", mention), [])
        assert.deepStrictEqual([mention.status.id, more], [post.id, []])
        assert.deepStrictEqual([yield* of(eve), yield* of(ann)], [[], []])
      })
    ))
})
