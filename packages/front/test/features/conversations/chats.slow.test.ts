/** A chat of three, which one of its people leaves, or loses to a suspension or a deletion. */
import { assert, it } from "@effect/vitest"
import { Effect } from "effect"
import { eventually, withFront } from "../../fixtures/FrontFixture.ts"
import * as Moderators from "../../fixtures/Moderators.ts"
import { join, settings, startService } from "../../fixtures/PushService.ts"

const idsOf = (all) => all.map(({ id }) => id)

const story = (play) => () =>
  withFront(
    Effect.fnUntraced(function*(client) {
      const [ann, bob, cat] = yield* Effect.forEach(["ann", "bob", "cat"], (name) => join(client, name))
      const as = ({ token }, method, path, json?) => client.ok(method, `/api/${path}`, { token, ...json && { json } })
      const statusOf = ({ token }, method, path) =>
        Effect.map(client.call(method, `/api/${path}`, { token }), ({ status }) => status)
      const send = (by, text, more = {}) => client.post(by, text, { visibility: "direct", ...more })
      const list = (of) => as(of, "GET", "v1/conversations")
      const history = (of, { id }) => Effect.map(as(of, "GET", `x/conversations/statuses?conversation_id=${id}`), idsOf)
      const [pair, first] = [yield* send(bob, "@ann just us"), yield* send(bob, "@ann @cat all three")]
      yield* Effect.scoped(
        Effect.gen(() => play({ ann, as, bob, cat, client, first, history, list, pair, send, statusOf }))
      )
    }),
    { settings }
  )

it.live(
  "somebody who has left a chat gets no message, notification or push from it, until they write there",
  story(function*({ ann, as, bob, cat, client, first, history, list, send, statusOf }) {
    const [three, two] = yield* list(ann)
    const leave = (by, { id }) => statusOf(by, "POST", `x/conversations/${id}/leave`)
    assert.deepStrictEqual([yield* leave(ann, two), yield* leave(bob, three)], [422, 404])
    const own = yield* client.post(ann, "quote me")
    const farewell = yield* send(ann, "@bob @cat bye", { in_reply_to_id: first.id })
    assert.deepStrictEqual([yield* leave(ann, three), yield* leave(ann, three)], [200, 200])
    yield* as(ann, "POST", "v1/notifications/clear")
    const service = yield* startService(client)
    for (const [who, name] of [[ann, "ann"], [cat, "cat"]]) yield* service.subscribe(who, name, "mention quote")

    const missed = yield* send(bob, "@ann @cat in the thread", { in_reply_to_id: farewell.id })
    yield* as(bob, "PUT", `v1/statuses/${missed.id}`, { status: "@ann @cat edited" })
    yield* send(bob, "@cat @ann a new thread that quotes", { quoted_status_id: own.id })
    yield* as(ann, "PUT", `v1/statuses/${farewell.id}`, { status: "@bob @cat an edit does not rejoin" })
    yield* as(ann, "POST", `v1/accounts/${bob.id}/follow`)
    yield* send(bob, "@ann @cat from a friend")
    assert.deepStrictEqual(yield* service.titles, Array(3).fill("cat: bob mentioned you"))
    assert.isEmpty(yield* as(ann, "GET", "v1/notifications?include_filtered=true"))
    assert.deepStrictEqual((yield* list(ann)).map(({ id, left }) => [id, left]), [
      [three.id, true],
      [two.id, undefined]
    ])
    assert.deepStrictEqual(yield* history(ann, three), [farewell.id, first.id])

    yield* send(bob, "@ann another chat")
    yield* client.post(bob, "@ann @cat no message")
    assert.lengthOf(yield* as(ann, "GET", "v1/notifications"), 2)

    const [back, welcome] = [yield* send(ann, "@bob @cat back"), yield* send(cat, "@ann @bob welcome")]
    assert.deepStrictEqual(yield* history(ann, three), idsOf([welcome, back, farewell, first]))
    assert.include(yield* service.titles, "ann: cat mentioned you")
    assert.isFalse((yield* list(ann)).some(({ left }) => left))

    yield* as(bob, "PUT", `v1/statuses/${missed.id}`, { status: "@ann @cat edited after her return" })
    assert.notInclude((yield* as(ann, "GET", "v1/notifications")).map(({ status }) => status.id), missed.id)
  })
)

it.live(
  "a suspended or deleted member merges no chats, and hides none",
  story(function*({ ann, as, bob, cat, client, first, history, list, pair, send, statusOf }) {
    const last = yield* send(cat, "@ann @bob the last word", { in_reply_to_id: first.id })
    const [three, two] = yield* list(ann)
    assert.notStrictEqual(three.chat_id, two.chat_id)
    const summary = Effect.map(
      list(ann),
      (all) => all.map((one) => [one.chat_id, idsOf(one.accounts), one.gone_count, one.last_status.id])
    )
    const staysApart = Effect.gen(function*() {
      yield* eventually(summary, ([[, , gone, shown]]) => gone === 1 && shown === first.id)
      assert.deepStrictEqual(yield* summary, [
        [three.chat_id, [bob.id], 1, first.id],
        [two.chat_id, [bob.id], undefined, pair.id]
      ])
      assert.deepStrictEqual([yield* history(ann, three), yield* history(ann, two)], [[first.id], [pair.id]])
      assert.deepStrictEqual(idsOf(yield* as(ann, "GET", `x/conversations/statuses?account_ids[]=${bob.id}`)), [
        pair.id
      ])
    })
    const mona = yield* Moderators.make(client)
    yield* mona.suspend(cat)
    yield* staysApart
    yield* mona.unsuspend(cat)
    yield* eventually(summary, ([[, , gone, shown]]) => gone === undefined && shown === last.id)
    yield* mona.suspend(cat)
    yield* as(mona, "DELETE", `v1/admin/accounts/${cat.id}`)
    yield* eventually(statusOf(ann, "GET", `v1/accounts/${cat.id}`), (status) => status !== 200)
    yield* staysApart

    assert.isEmpty(yield* history(bob, three))
    assert.strictEqual(
      yield* statusOf(ann, "GET", `x/conversations/statuses?conversation_id=${three.id}&account_ids[]=${bob.id}`),
      422
    )
  })
)
