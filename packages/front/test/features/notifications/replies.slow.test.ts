/** A reply notifies the author of its parent, and clients can ask for the replies to one post as a group. */
import { assert, it } from "@effect/vitest"
import { readLog } from "@rookery/testkit/caches/Caches"
import { Effect } from "effect"
import { withFront } from "../../fixtures/FrontFixture.ts"
import { join, settings, startService } from "../../fixtures/PushService.ts"

const story = (play) => () =>
  withFront(
    Effect.fnUntraced(function*(client) {
      const [ann, bob, cat] = yield* Effect.forEach(["ann", "bob", "cat"], (name) => join(client, name))
      const as = ({ token }, method, path, json?) => client.ok(method, `/api/${path}`, { token, ...json && { json } })
      const reply = (by, { id }, text = "so true", more = {}) => client.post(by, text, { in_reply_to_id: id, ...more })
      /** The list, with which the unread count must agree. */
      const groups = Effect.fnUntraced(function*(query = "grouped_types[]=reply") {
        const found = (yield* as(ann, "GET", `v2/notifications?${query}`)).notification_groups
        yield* readLog(client)
        assert.strictEqual((yield* as(ann, "GET", `v2/notifications/unread_count?${query}`)).count, found.length)
        return found
      })
      const own = yield* client.post(ann, "mine")
      yield* Effect.scoped(Effect.gen(() => play({ ann, as, bob, cat, client, groups, own, reply })))
    }),
    { settings }
  )

it.live(
  "a reply notifies the author of its parent, if they may read it",
  story(function*({ ann, as, bob, client, own, reply }) {
    const service = yield* startService(client)
    yield* service.subscribe(ann, "ann", "mention")
    const plain = yield* reply(bob, own)
    yield* reply(bob, plain, "continues the reply to ann")
    yield* reply(bob, own, "for my followers", { visibility: "private" })
    yield* reply(bob, own, "@cat a message", { visibility: "direct" })
    yield* reply(ann, own, "her own")
    yield* as(ann, "POST", `v1/accounts/${bob.id}/follow`)
    const readable = yield* reply(bob, own, "for my followers", { visibility: "private" })
    const message = yield* reply(bob, own, "@ann a message", { visibility: "direct" })

    const notified = (yield* as(ann, "GET", "v1/notifications")).map(({ status, type }) => [type, status.id])
    assert.deepStrictEqual(notified, [message, readable, plain].map(({ id }) => ["mention", id]))
    const titles = ["mentioned you", "replied to you", "replied to you"].map((title) => `ann: bob ${title}`)
    assert.deepStrictEqual(yield* service.titles, titles)

    // An edit is new text from a stranger.
    yield* as(ann, "POST", `v1/accounts/${bob.id}/unfollow`)
    yield* as(ann, "POST", "v1/markers", {
      notifications: { last_read_id: (yield* as(ann, "GET", "v1/notifications"))[0].id }
    })
    yield* as(ann, "PUT", "x/safety_mode", { duration: "day" })
    const isListed = Effect.map(
      as(ann, "GET", "v1/notifications"),
      (all) => all.some(({ status }) => status.id === plain.id)
    )
    assert.isTrue(yield* isListed)
    yield* as(bob, "PUT", `v1/statuses/${plain.id}`, { status: "an insult" })
    assert.isFalse(yield* isListed)
  })
)

it.live(
  "the unread count loses a followers-only reply when its author removes the follower",
  story(function*({ ann, as, bob, groups, own, reply }) {
    yield* as(ann, "POST", `v1/accounts/${bob.id}/follow`)
    yield* reply(bob, own, "for my followers", { visibility: "private" })
    assert.lengthOf(yield* groups(), 1)
    yield* as(bob, "POST", `v1/accounts/${ann.id}/remove_from_followers`)
    assert.isEmpty(yield* groups())
  })
)

it.live(
  "a group has each visible reply, and each person once",
  story(function*({ ann, as, bob, cat, client, groups, own, reply }) {
    const summary = Effect.map(
      groups(),
      (all) => all.map((one) => [one.in_reply_to_id, one.status_id, one.notifications_count, one.sample_account_ids])
    )
    const other = yield* reply(cat, yield* client.post(ann, "another"))
    yield* as(ann, "POST", `v1/accounts/${bob.id}/follow`)
    const [first, second] = [yield* reply(bob, own), yield* reply(cat, own, "@ann with the name")]
    const [third, fourth] = [yield* reply(bob, own, "spoiler"), yield* reply(bob, own, "hm", { visibility: "private" })]
    const rest = [other.in_reply_to_id, other.id, 1, [cat.id]]
    assert.deepStrictEqual(yield* summary, [[own.id, fourth.id, 4, [bob.id, cat.id]], rest])

    const single = [
      ...yield* as(ann, "GET", "v1/notifications"),
      ...yield* groups(""),
      ...yield* groups("grouped_types[]=mention")
    ]
    assert.lengthOf(single, 15)
    for (const one of single) assert.match(one.group_key, /^ungrouped-/)

    yield* as(ann, "POST", `v1/accounts/${bob.id}/unfollow`)
    yield* as(bob, "DELETE", `v1/statuses/${first.id}`)
    assert.deepStrictEqual(yield* summary, [[own.id, third.id, 2, [bob.id, cat.id]], rest])
    const path = `v2/notifications/${(yield* groups())[0].group_key}`
    assert.include((yield* as(ann, "GET", path)).notification_groups[0], {
      status_id: third.id,
      notifications_count: 2
    })

    const keywords_attributes = [{ keyword: "spoiler" }]
    const filter = yield* as(ann, "POST", "v2/filters", {
      title: "No",
      context: ["notifications"],
      filter_action: "hide",
      keywords_attributes
    })
    assert.deepStrictEqual((yield* groups()).map(({ status_id }) => status_id), [second.id, other.id])
    yield* as(ann, "DELETE", `v2/filters/${filter.id}`)

    yield* reply(bob, own)
    assert.deepStrictEqual((yield* as(ann, "GET", `${path}/accounts`)).map(({ id }) => id), [bob.id, cat.id])
    yield* as(ann, "POST", `${path}/dismiss`)
    assert.deepStrictEqual(yield* summary, [rest])
  })
)
