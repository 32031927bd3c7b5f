/** A chat is unread only while it has a message that its reader has not read, or if they have marked it. */
import { assert, it } from "@effect/vitest"
import { Effect } from "effect"
import { withFront } from "../../fixtures/FrontFixture.ts"
import * as Streams from "../../fixtures/Streams.ts"

it.live("a chat is read again when all its unread messages are deleted", () =>
  withFront(Effect.fnUntraced(function*(client) {
    const [ada, bob] = yield* Effect.forEach(["ada", "bob"], client.signUp)
    const stream = yield* Streams.socket(client.base, "/api/v1/streaming?stream=direct", ada)
    const first = yield* client.post(bob, "@ada hello", { visibility: "direct" })
    const send = (by = bob) => client.post(by, "@ada @bob more", { visibility: "direct", in_reply_to_id: first.id })
    const remove = ({ id }, by = bob) => client.ok("DELETE", `/api/v1/statuses/${id}`, by)
    const chat = Effect.map(client.ok("GET", "/api/v1/conversations", ada), ([one]) => one)
    const isUnread = Effect.map(chat, ({ unread }) => unread)
    const { id } = yield* chat
    const mark = (as) => client.ok("POST", `/api/v1/conversations/${id}/${as}`, ada)

    const early = yield* send()
    yield* remove(early)
    assert.isTrue(yield* isUnread, "the first message is still unread")
    yield* mark("read")
    const gone = yield* send()
    assert.isTrue(yield* isUnread)
    yield* remove(gone)
    assert.deepStrictEqual(yield* Streams.deletedIds(stream, 2), [early.id, gone.id])
    assert.isFalse(yield* isUnread)
    assert.isEmpty(yield* client.ok("GET", "/api/v1/conversations?only_unread=true", ada))

    for (const order of [[0, 1], [1, 0]]) {
      const two = [yield* send(), yield* send()]
      const states = yield* Effect.forEach(order, (i) => Effect.andThen(remove(two[i]), isUnread))
      assert.deepStrictEqual(states, [true, false], `deleted in the order ${order.join()}`)
    }

    const answered = yield* send()
    const answer = yield* send(ada)
    const last = yield* send()
    yield* Effect.all([remove(answer, ada), remove(last)])
    assert.deepNestedInclude(yield* chat, { unread: false, "last_status.id": answered.id })

    yield* mark("unread")
    yield* remove(yield* send())
    assert.isTrue(yield* isUnread, "her own mark stays")
  })))
