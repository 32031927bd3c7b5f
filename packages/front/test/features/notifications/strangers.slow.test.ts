/** Whom strangers reach: under a notification policy, in safety mode, and as newcomers. */
import { assert, it } from "@effect/vitest"
import { AuthorStore } from "@rookery/store/author/AuthorStore"
import { PostStore } from "@rookery/store/posts/PostStore"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { withFront } from "../../fixtures/FrontFixture.ts"
import * as Groups from "../../fixtures/Groups.ts"
import * as Staff from "../../fixtures/Staff.ts"
import * as Streams from "../../fixtures/Streams.ts"
import { stepsOf } from "./Strangers.ts"

const test = (name, story) =>
  it.live(name, () =>
    withFront((client) =>
      Effect.scoped(Effect.gen(function*() {
        const sql = yield* SqlClient.SqlClient
        const join = (username) => Effect.map(client.signUp(username), (person) => stepsOf(client, person))
        const olga = stepsOf(client, yield* Staff.member(client, sql, "olga", "owner"))
        const [ann, bob, eve] = yield* Effect.forEach(["ann", "bob", "eve"], join)
        yield* story({ ann, bob, client, eve, join, olga, sql })
      }))
    ), 120_000)

test("the policy decides about messages, but for answers and the staff's", function*({ ann, bob, client, eve, olga }) {
  const stream = yield* Streams.socket(client.base, "/api/v1/streaming?stream=direct", { token: ann.token })
  yield* ann.send("PUT", "v2/notifications/policy", { for_private_mentions: "drop" })
  const ignored = yield* eve.message("@ann spam")
  yield* eve.send("PUT", `v1/statuses/${ignored.id}`, { status: "@ann more spam" })
  yield* eve.message("@ann spam", { in_reply_to_id: (yield* ann.post("Hello @eve")).id })
  assert.deepStrictEqual(yield* ann.inbox, { notified: "", held: "", messages: "" })

  const answer = yield* bob.message("@ann Yes", { in_reply_to_id: (yield* ann.message("@bob Tea?")).id })
  yield* bob.message("@ann At five", { in_reply_to_id: answer.id })
  yield* olga.message("@ann About your report")
  yield* ann.send("PUT", "v2/notifications/policy", { for_private_mentions: "accept", for_not_following: "filter" })
  const held = yield* eve.message("@ann no spam")
  assert.deepStrictEqual(yield* ann.inbox, { notified: "bob bob olga", held: "eve", messages: "ann bob bob olga" })
  yield* bob.send("PUT", `v1/statuses/${answer.id}`, { status: "@ann Yes!" })
  yield* Streams.events(stream, "status.update", 1)
  assert.notInclude(JSON.stringify(stream.received), "spam")

  yield* ann.send("POST", "v1/notifications/requests/accept", { id: yield* ann.requestIds })
  assert.deepStrictEqual(yield* ann.inbox, { notified: "bob bob eve olga", held: "", messages: "ann bob bob eve olga" })
  const [{ last_status: last, unread }] = yield* ann.send("GET", "v1/conversations")
  assert.deepStrictEqual([last.id, unread], [held.id, true])

  yield* olga.act(eve, "action", { type: "silence" })
  yield* eve.message("@bob spam")
  assert.deepStrictEqual(yield* bob.inbox, { notified: "ann", held: "eve", messages: "ann bob bob" })
})

test("safety mode keeps strangers away until it ends", function*({ ann, bob, client, eve, olga, sql }) {
  const { id } = yield* ann.post("An opinion")
  const elsewhere = yield* ann.post("True", { in_reply_to_id: (yield* bob.post("Another")).id })
  yield* ann.send("POST", `v1/accounts/${bob.id}/follow`)
  yield* eve.send("POST", `v1/accounts/${ann.id}/follow`)
  const [seen] = yield* ann.send("GET", "v1/notifications")
  yield* ann.send("POST", "v1/markers", { notifications: { last_read_id: seen.id } })
  const read = yield* eve.message("@ann read")
  yield* ann.send("POST", `v1/conversations/${(yield* ann.send("GET", "v1/conversations"))[0].id}/read`)
  yield* eve.message("@ann unread")
  yield* eve.post("@ann Wrong", { in_reply_to_id: id })
  const support = yield* bob.post("@ann Right", { in_reply_to_id: id })
  // More than one slice lies above these.
  yield* sql`INSERT INTO notifications (account, kind, object, from_account, dismissed)
    SELECT ${BigInt(ann.id)}, 0, n, 1, true FROM generate_series(1, 600) n`

  const refused = yield* client.call("PUT", "/api/x/safety_mode", { token: ann.token, json: { duration: "year" } })
  assert.strictEqual(refused.status, 422)
  const { ends_at: end } = yield* ann.send("PUT", "x/safety_mode", { duration: "week" })
  assert.closeTo(Date.parse(end), Date.now() + 7 * 86_400_000, 600_000)
  yield* eve.send("POST", `v1/statuses/${id}/favourite`)
  yield* eve.message("@ann again", { in_reply_to_id: read.id })
  assert.deepStrictEqual(yield* ann.inbox, { notified: "bob eve eve", held: "eve", messages: "eve" })
  assert.deepStrictEqual((yield* ann.send("GET", "v1/conversations")).map(({ unread }) => unread), [false])

  const ways = [
    ...[id, support.id, elsewhere.id].map((parent) => ({ in_reply_to_id: parent })),
    { quoted_status_id: id },
    { quoted_status_id: id, scheduled_at: new Date(Date.now() + 3_600_000).toISOString() }
  ]
  const results = (person) => Effect.map(Effect.forEach(ways, person.tries), (all) => [...new Set(all)].join())
  assert.deepStrictEqual(yield* Effect.forEach([eve, ann, bob, olga], results), ["safety_mode", "ok", "ok", "ok"])
  const barriers = (person) =>
    Effect.forEach([id, support.id, elsewhere.id], (post) => person.send("GET", `x/statuses/${post}/barriers`))
  const none = { reply: false, quote: false }
  assert.deepStrictEqual(yield* barriers(eve), [true, false, true].map((quote) => ({ reply: true, quote })))
  for (const person of [ann, bob, olga]) assert.deepStrictEqual(yield* barriers(person), [none, none, none])
  const ofMessage = `x/statuses/${(yield* ann.message("@eve Stop")).id}/barriers`
  assert.deepStrictEqual(yield* eve.send("GET", ofMessage), none)
  assert.strictEqual((yield* client.call("GET", `/api/${ofMessage}`, { token: bob.token })).status, 404)
  assert.strictEqual((yield* ann.send("GET", "v1/accounts/verify_credentials")).safety_mode_ends_at, end)
  yield* sql`UPDATE safety_modes SET ends_at = now()`
  assert.deepStrictEqual(yield* barriers(eve), [none, none, none])
  assert.notProperty(yield* ann.send("GET", "v1/accounts/verify_credentials"), "safety_mode_ends_at")
  assert.deepStrictEqual(yield* ann.send("GET", "x/safety_mode"), { ends_at: null })
  assert.strictEqual(yield* results(eve), "ok")

  const requests = { id: yield* ann.requestIds }
  for (const [person, blocked] of [[bob, []], [ann, [eve.id]]]) {
    yield* person.send("POST", "x/notifications/requests/block", requests)
    assert.deepStrictEqual((yield* person.send("GET", "v1/blocks")).map((one) => one.id), blocked)
  }
  assert.isEmpty(yield* ann.requestIds)
})

test("safety mode also holds an accepted sender, who stays accepted", function*({ ann, eve }) {
  const accept = Effect.flatMap(ann.requestIds, (id) => ann.send("POST", "v1/notifications/requests/accept", { id }))
  yield* ann.send("PUT", "v2/notifications/policy", { for_not_following: "filter" })
  yield* eve.message("@ann before")
  yield* accept
  yield* ann.send("PUT", "x/safety_mode", { duration: "day" })
  yield* eve.message("@ann during")
  assert.deepStrictEqual(yield* ann.inbox, { notified: "", held: "eve", messages: "" })
  yield* ann.send("DELETE", "x/safety_mode")
  yield* eve.message("@ann after")
  assert.deepStrictEqual(yield* ann.inbox, { notified: "eve", held: "eve", messages: "eve" })
  yield* accept
  assert.deepStrictEqual(yield* ann.inbox, { notified: "eve eve eve", held: "", messages: "eve eve eve" })
})

test("a stranger's group is no way around safety mode or a suspension", function*({ ann, client, eve, olga }) {
  const { id } = yield* Groups.make(client, eve, "insult", { visibility: "public" })
  yield* ann.send("PUT", "x/safety_mode", { duration: "day" })
  yield* eve.send("POST", `x/groups/${id}/invitations`, { account_id: ann.id })
  assert.isEmpty(yield* ann.send("GET", "x/groups/mine"))
  yield* ann.send("DELETE", "x/safety_mode")
  assert.lengthOf(yield* ann.send("GET", "x/groups/mine"), 1)

  const directory = (isProtected) =>
    Effect.andThen(
      olga.send("PATCH", "x/admin/settings", { spam_protection: isProtected }),
      ann.send("GET", "x/groups")
    )
  assert.lengthOf(yield* directory(true), 1)
  yield* olga.act(eve, "action", { type: "suspend" })
  assert.isEmpty(yield* directory(true))
  assert.isEmpty(yield* ann.send("GET", "x/groups/mine"))
  assert.lengthOf(yield* directory(false), 1)
})

test(
  "a newcomer reaches a few strangers, a class everybody, and a crowd a few",
  function*({ ann, bob, client, eve, join, olga, sql }) {
    const names = ["a", "b", "c", "d", "e", "f", "g"].map((letter) => `pupil_${letter}`)
    const pupils = yield* Effect.forEach(names, join)
    const toAll = names.map((name) => `@${name}`).join(" ")
    const reached = ({ id }) =>
      Effect.map(sql`SELECT FROM notifications WHERE object = ${BigInt(id)} AND NOT filtered`, (rows) => rows.length)
    const reach = (posting) => Effect.flatMap(posting, reached)
    const setAge = (pattern, days) =>
      sql`UPDATE sign_ups SET created_at = now() - ${days}::int * interval '1 day' WHERE username ~ ${pattern}`
    const addSignUps = (from, to) => sql`INSERT INTO sign_ups (account, approved, confirmed, username)
    SELECT ${BigInt(eve.id)} + n, true, true, 'other' FROM generate_series(${from}::int, ${to}::int) n`

    yield* setAge("ann|bob|pupil", 4)
    assert.strictEqual(yield* reach(eve.post(toAll)), 7, "the option is off")
    yield* olga.send("PATCH", "x/admin/settings", { spam_protection: true })
    const byEstablished = yield* bob.post(toAll)
    assert.strictEqual(yield* reached(byEstablished), 7)
    yield* bob.send("DELETE", `v1/statuses/${byEstablished.id}`)
    assert.strictEqual(yield* reach(eve.message(toAll)), 5)
    for (const { inbox } of pupils) {
      const { held, messages } = yield* inbox
      assert.strictEqual(held + messages, "eve")
    }
    assert.strictEqual(yield* reach(eve.post("@ann", { quoted_status_id: (yield* ann.post("Tea")).id })), 0)
    assert.strictEqual(
      yield* reach(eve.send("PUT", `v1/statuses/${(yield* eve.post("Hi")).id}`, { status: "@ann" })),
      0
    )
    const group = yield* Groups.make(client, eve, "deals", { visibility: "public" })
    yield* eve.send("POST", `x/groups/${group.id}/invitations`, { account_id: bob.id })
    assert.isEmpty(yield* bob.send("GET", "x/groups/mine"))
    yield* ann.post("Welcome, @eve")
    yield* bob.send("POST", `v1/accounts/${eve.id}/follow`)
    assert.strictEqual(yield* reach(eve.post("@ann @bob")), 2)

    yield* setAge("pupil", 0)
    yield* addSignUps(1, 22)
    for (const pupil of pupils) assert.strictEqual(yield* reach(pupil.post(`@ann ${toAll}`)), 7, "a class of thirty")
    const repeated = (text) => Effect.replicateEffect(reach(pupils[0].post(text)), 7)
    assert.deepStrictEqual(yield* repeated("@ann"), [1, 1, 1, 1, 0, 0, 0])
    assert.deepStrictEqual(yield* repeated("@olga"), [1, 1, 1, 1, 1, 1, 1], "the teacher is of the staff")
    yield* addSignUps(23, 200)
    assert.deepStrictEqual(yield* repeated("@olga"), [1, 1, 1, 1, 1, 0, 0])
    assert.deepStrictEqual(yield* Effect.forEach(pupils, (pupil) => reach(pupil.post("@bob"))), [1, 1, 1, 1, 1, 0, 0])
  }
)

test("those for whom somebody vouches are no newcomers", function*({ ann, bob, eve, olga, sql }) {
  yield* sql`UPDATE sign_ups SET created_at = now() - interval '73 hours' WHERE username = 'ann'`
  const isNew = ({ id }) => Effect.map(sql`SELECT is_newcomer(${BigInt(id)}) AS yes`, ([{ yes }]) => yes)
  const after = (change) =>
    Effect.andThen(sql.unsafe(`UPDATE sign_ups SET ${change} WHERE username = 'eve'`), isNew(eve))
  assert.deepStrictEqual(yield* Effect.forEach([olga, ann, bob], isNew), [false, false, true])
  assert.deepStrictEqual(yield* Effect.forEach([olga, ann, bob], ({ id }) => after(`invited_by = ${id}`)), [
    false,
    false,
    true
  ])
  yield* olga.act(ann, "action", { type: "silence" })
  assert.isTrue(yield* after(`invited_by = ${ann.id}`))
  assert.isFalse(yield* after("vouched = true"))
  yield* sql`INSERT INTO sign_up_decisions VALUES (${BigInt(eve.id)}, true)`
  assert.isFalse(yield* after("vouched = false"))
  yield* sql`DELETE FROM sign_ups WHERE username = 'bob'`
  assert.isFalse(yield* isNew(bob))
})

test("an answer without the name makes a newcomer known, unless it is a message", function*({ ann, eve, olga, sql }) {
  yield* olga.send("PATCH", "x/admin/settings", { spam_protection: true })
  yield* sql`UPDATE sign_ups SET created_at = now() - interval '7 days' WHERE username <> 'eve'`
  const toAnn = { in_reply_to_id: (yield* ann.post("An opinion")).id }
  const replies = yield* Effect.replicateEffect(eve.post("True", toAnn), 5)
  const toEve = { in_reply_to_id: replies[0].id }
  yield* ann.message("@olga Is this spam?", toEve)
  yield* eve.post("Held", toAnn)
  assert.include(yield* ann.inbox, { notified: "eve eve eve eve eve", held: "eve" })
  yield* ann.post("Thanks", toEve)
  yield* eve.post("Shown", toAnn)
  assert.include(yield* ann.inbox, { notified: "eve eve eve eve eve eve" })
})

test("a comment that answers a newcomer makes them known", function*({ ann, eve, olga, sql }) {
  yield* olga.send("PATCH", "x/admin/settings", { spam_protection: true })
  yield* sql`UPDATE sign_ups SET created_at = now() - interval '7 days' WHERE username <> 'eve'`
  yield* eve.send("POST", `v1/accounts/${ann.id}/follow`)
  const toAnn = { in_reply_to_id: (yield* ann.post("Among us", { visibility: "private" })).id, visibility: "comment" }
  const comments = yield* Effect.replicateEffect(eve.post("True", toAnn), 5)
  yield* ann.post("Thanks", { ...toAnn, in_reply_to_id: comments[0].id })
  yield* eve.post("Shown", toAnn)
  assert.include(yield* ann.inbox, { held: "" })
})

test("a batch uses a newcomer's allowance in the order of its posts", function*({ eve, join, olga, sql }) {
  yield* olga.send("PATCH", "x/admin/settings", { spam_protection: true })
  const names = ["one", "two", "three", "four", "five", "six", "seven", "eight"]
  const people = (yield* Effect.forEach(names.toReversed(), join)).toReversed()
  yield* sql`UPDATE sign_ups SET created_at = now() - interval '7 days' WHERE username <> 'eve'`
  const first = BigInt((yield* olga.post("Hello")).id)
  const author = BigInt(eve.id)
  const { version } = yield* AuthorStore.use((authors) => authors.load(author))
  const rows = names.map((name, i) => ({
    id: first + BigInt(i + 1),
    author,
    version,
    requestKey: name,
    claimMillis: 60_000,
    draft: {
      text: `@${name} Buy`,
      mentions: [name],
      spoiler: "",
      sensitive: false,
      visibility: name === "eight" ? "direct" : "public",
      language: null,
      replyTo: null,
      repostOf: null
    }
  }))
  yield* PostStore.use((posts) => posts.publish(rows))
  const [shown, held] = [{ notified: "eve", held: "", messages: "" }, { notified: "", held: "eve", messages: "" }]
  assert.deepStrictEqual(yield* Effect.forEach(people, ({ inbox }) => inbox), names.map((_, i) => i < 5 ? shown : held))
})
