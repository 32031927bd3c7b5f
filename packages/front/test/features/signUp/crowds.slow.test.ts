/** Whom a class, a launch and a wave of newcomers reach, and what the staff's vouching changes. */
import { assert, it } from "@effect/vitest"
import * as RequestLimits from "@rookery/domain/admission/RequestLimits"
import { SanctionStore } from "@rookery/store/moderation/sanctions/SanctionStore"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { eventually, noPages, withFront } from "../../fixtures/FrontFixture.ts"
import * as Groups from "../../fixtures/Groups.ts"
import { index, limits } from "../../fixtures/SearchAndTrends.ts"
import { makeApply, verify } from "../../fixtures/SignUps.ts"
import * as Staff from "../../fixtures/Staff.ts"
import * as Wave from "../../fixtures/Wave.ts"
import { stepsOf } from "../notifications/Strangers.ts"

const prepare = Effect.fnUntraced(function*(client) {
  const sql = yield* SqlClient.SqlClient
  const { batches, newcomers } = yield* SanctionStore
  const apply = yield* makeApply(client)
  const olga = stepsOf(client, yield* Staff.member(client, sql, "olga", "owner"))
  /** Returns undefined if the account has to wait. */
  const join = Effect.fnUntraced(function*(name, more = {}) {
    const token = (yield* apply(name, more)).body.access_token
    const { body, status } = yield* verify(client, token)
    assert.oneOf(status, [200, 403])
    return status === 200 ? stepsOf(client, { id: body.id, token }) : undefined
  })
  const joinMany = (size, name) => Effect.forEach(Array.from({ length: size }, (_, n) => name + n), (one) => join(one))
  const establish = sql`UPDATE sign_ups SET created_at = now() - interval '7 days' WHERE username <> 'olga'`
  const ann = yield* join("ann")
  yield* establish
  yield* olga.send("PATCH", "x/admin/settings", { spam_protection: true })
  const review = Effect.suspend(() => Effect.repeat(newcomers.reviewSlice(30), { while: (hadWork) => hadWork }))
  return {
    ann,
    client,
    establish,
    join,
    joinMany,
    olga,
    review,
    sql,
    vouch: Effect.fnUntraced(function*(people) {
      const json = { action: "vouch", account_ids: people.map(({ id }) => id) }
      const { id } = yield* olga.send("POST", "x/admin/batches", json)
      yield* batches.processSlice(100)
      return (yield* olga.send("GET", `x/admin/batches/${id}`)).changed
    }),
    addUnconfirmed: (size, name) =>
      Effect.andThen(
        Wave.make(size, name),
        sql`UPDATE sign_ups SET confirmed = false, ip = '127.0.0.1' WHERE starts_with(username, ${name})`
      )
  }
})

const test = (name, story) =>
  it.live(
    name,
    () => withFront((client) => Effect.flatMap(prepare(client), (parts) => Effect.gen(() => story(parts))), { limits }),
    240_000
  )

const countOf = (person, path) => Effect.map(person.send("GET", path), ({ length }) => length)
const mentions = (person) => countOf(person, "v1/notifications?types[]=mention&limit=80")
const chats = (person) => countOf(person, "v1/conversations?limit=40")

test("a surge moves the posts of a wave, but not accepted or answered chats", function*(parts) {
  const { ann, join, joinMany, olga, review, vouch } = parts
  const [accepted, answered] = yield* joinMany(2, "friend")
  for (let n = 0; n < 6; n++) yield* accepted.message(`@ann Hello ${n}`)
  yield* ann.send("POST", "v1/notifications/requests/accept", { id: yield* ann.requestIds })
  yield* ann.message("@friend1 Yes", { in_reply_to_id: (yield* answered.message("@ann Tea?")).id })
  const { id } = yield* ann.post("An opinion")
  const wave = []
  for (let n = 0; n < 120; n++) {
    const one = yield* join(`wave${n}`)
    if (one === undefined) continue
    wave.push(one)
    yield* Effect.all([one.post("@ann Buy"), one.post("@ann No", { in_reply_to_id: id }), one.message("@ann Now")])
    if (n < 20) yield* one.message("@olga Buy")
  }
  yield* eventually(mentions(ann), (count) => count <= 20)
  yield* review
  const { messages, notified } = yield* ann.inbox
  assert.deepStrictEqual([notified.match(/wave/g).length, notified.match(/friend/g).length], [5, 7])
  assert.deepStrictEqual([messages.match(/wave/g).length, messages.match(/friend/g).length], [1, 7])
  yield* wave.at(-1).message("@olga A first message")
  assert.strictEqual(yield* chats(olga), 5)

  yield* Effect.andThen(vouch([wave[10]]), review)
  assert.deepStrictEqual([yield* mentions(ann), yield* chats(olga)], [15, 6])
})

test("a few unconfirmed sign-ups do not keep a surge from moving a wave's posts", function*(parts) {
  const { addUnconfirmed, ann, join, joinMany, review, sql } = parts
  yield* Effect.andThen(addUnconfirmed(2, "typo"), Wave.make(20))
  yield* sql`UPDATE sign_ups SET ip = '127.0.0.1'`
  for (const one of yield* joinMany(20, "early")) yield* one.post("@ann Buy")
  assert.strictEqual(yield* mentions(ann), 20)
  for (let n = 0; n < 9; n++) yield* join(`late${n}`)
  assert.isUndefined(yield* join("held"))
  yield* review
  assert.strictEqual(yield* mentions(ann), 5)
})

test("at a launch, a first message reaches the staff, and vouching releases the rest", function*(parts) {
  const { ann, joinMany, olga, vouch } = parts
  const { id } = yield* olga.post("Welcome")
  const people = yield* joinMany(44, "person")
  for (const one of people.slice(0, 20)) yield* one.post("@olga Thanks", { in_reply_to_id: id })
  for (const text of ["Help", "Please"]) yield* people[19].message(`@olga ${text}`)
  assert.deepStrictEqual([yield* mentions(olga), (yield* olga.inbox).messages], [6, "person19"])

  yield* olga.send("POST", `v1/accounts/${people[20].id}/block`)
  yield* people[20].message("@olga Blocked")
  yield* olga.send("PUT", "v2/notifications/policy", { for_private_mentions: "filter" })
  yield* people[21].message("@olga Filtered")
  yield* olga.send("PUT", "v2/notifications/policy", { for_private_mentions: "accept" })
  yield* parts.sql`INSERT INTO safety_modes VALUES (${BigInt(olga.id)}, now() + interval '1 day')`
  yield* people[22].message("@olga Kept out")
  yield* olga.send("DELETE", "x/safety_mode")

  assert.strictEqual(yield* vouch([...people, ann, olga]), 44)
  yield* eventually(mentions(olga), (count) => count === 22)
  assert.include(yield* olga.inbox, { held: "person21 person22", messages: "person19 person19" })
  assert.isEmpty((yield* olga.send("GET", "x/admin/accounts/selection")).account_ids)
  assert.strictEqual(yield* vouch(people), 0)
})

test("vouching lifts no block, policy, safety mode or dismissal that came after the hold", function*(parts) {
  const { ann, client, establish, join, joinMany, review, vouch } = parts
  const members = yield* joinMany(5, "member")
  yield* establish
  const eve = yield* join("eve")
  const toAll = members.map((_, n) => `@member${n}`).join(" ")
  for (let n = 0; n < 5; n++) yield* eve.post(`${toAll} ${n}`)
  yield* eve.message(toAll)
  yield* eve.post("Look", { quoted_status_id: (yield* ann.post("Tea")).id })
  const group = yield* Groups.make(client, eve, "club", { visibility: "public" })
  yield* eve.send("POST", `x/groups/${group.id}/invitations`, { account_id: ann.id })
  assert.include(yield* ann.inbox, { notified: "", held: "eve" })

  yield* members[0].send("POST", `v1/accounts/${eve.id}/block`)
  yield* members[1].send("PUT", "v2/notifications/policy", { for_private_mentions: "filter" })
  yield* members[2].send("PUT", "x/safety_mode", { duration: "day" })
  yield* members[3].send("POST", "v1/notifications/requests/dismiss", { id: yield* members[3].requestIds })
  yield* Effect.andThen(vouch([eve]), review)
  assert.deepStrictEqual(yield* Effect.forEach(members, chats), [0, 0, 0, 0, 1])
  assert.include(yield* ann.inbox, { notified: "eve", held: "" })
  assert.strictEqual(yield* countOf(ann, "x/groups/mine"), 1)
})

test("pending and suspended accounts make no crowd, and their surge moves nothing", function*(parts) {
  const { addUnconfirmed, join, joinMany, olga, review } = parts
  yield* addUnconfirmed(11, "early")
  yield* (yield* Wave.make(11)).suspend
  for (const pupil of yield* joinMany(30, "pupil")) {
    yield* Effect.andThen(pupil.message("@olga Here"), pupil.post("@olga Done"))
  }
  assert.deepStrictEqual([yield* chats(olga), yield* mentions(olga)], [30, 60])
  yield* addUnconfirmed(50, "late")
  assert.isUndefined(yield* join("held"))
  yield* review
  assert.deepStrictEqual([yield* chats(olga), yield* mentions(olga)], [30, 60])
})

test("unconfirmed sign-ups do not turn a launch into a surge that holds messages", function*(parts) {
  const { addUnconfirmed, join, joinMany, olga, review, sql } = parts
  yield* Wave.make(37)
  yield* sql`UPDATE sign_ups SET ip = '127.0.0.1'`
  const [last, ...people] = yield* joinMany(7, "person")
  for (const one of people) yield* one.message("@olga Help")
  yield* addUnconfirmed(6, "late")
  assert.isUndefined(yield* join("held"))
  yield* Effect.andThen(review, last.message("@olga Help"))
  assert.strictEqual(yield* chats(olga), 7)
})

test(
  "applicants count for a surge soon after its hour, but not hours later",
  function*({ joinMany, olga, review, sql }) {
    const people = yield* joinMany(6, "person")
    yield* Wave.make(38)
    for (const one of people) yield* one.message("@olga Help")
    const applyIn = (minutes) => sql`
    INSERT INTO sign_ups (account, approved, confirmed, username)
    SELECT ${
      BigInt(olga.id) + (BigInt(minutes * 60_000) << 22n)
    } + n, false, true, 'later' || n FROM generate_series(1, 10) n`
    yield* sql`INSERT INTO sign_up_hold (surge_began_at, ends_at) VALUES (now() - interval '30 minutes', now() + interval '1 hour')`
    yield* Effect.andThen(applyIn(120), review)
    assert.strictEqual(yield* chats(olga), 6)
    yield* Effect.andThen(applyIn(45), review)
    assert.strictEqual(yield* chats(olga), 5)
  }
)

test("a moderator's hold revives no surge", function*({ joinMany, olga, review, sql }) {
  const people = yield* joinMany(6, "person")
  yield* Wave.make(50)
  yield* sql`INSERT INTO sign_up_hold (surge_began_at, ends_at) VALUES (now() - interval '8 hours', now())`
  for (const one of people) yield* one.message("@olga Help")
  yield* Effect.andThen(olga.send("PUT", "x/admin/sign_up_hold", { hours: 1 }), review)
  assert.strictEqual(yield* chats(olga), 6)
})

test("a chat stays unread when a surge moves a part of it", function*({ ann, joinMany, review, sql }) {
  for (const one of yield* joinMany(2, "new")) {
    const { id } = yield* one.message("@ann One")
    for (const text of ["Two", "Three"]) yield* one.message(`@ann ${text}`, { in_reply_to_id: id })
  }
  yield* Wave.make(50)
  yield* sql`INSERT INTO sign_up_hold (surge_began_at, ends_at) VALUES (now() - interval '1 hour', now() + interval '1 hour')`
  yield* review
  assert.include(yield* ann.inbox, { held: "new1" })
  assert.deepStrictEqual((yield* ann.send("GET", "v1/conversations")).map(({ unread }) => unread), [true, true])
})

test("allowances last a day, and posts from before a crowd use up the crowd's", function*({ ann, joinMany, sql }) {
  const [first, second] = yield* joinMany(2, "new")
  const age = (hours) => sql`UPDATE newcomer_mentions SET created_at = now() - ${hours}::int * interval '1 hour'`
  for (let n = 0; n < 5; n++) yield* first.post(`@ann Buy ${n}`)
  yield* Effect.andThen(age(23), first.post("@ann More"))
  yield* Effect.andThen(Wave.make(45), second.post("@ann Buy"))
  assert.include(yield* ann.inbox, { held: "new0 new1" })
  yield* Effect.andThen(age(25), first.post("@ann Again"))
  assert.strictEqual(yield* mentions(ann), 6)
})

test("a suspended account uses up no allowance", function*({ ann, joinMany, olga }) {
  yield* Wave.make(45)
  const [spammer, honest] = yield* joinMany(2, "new")
  for (let n = 0; n < 5; n++) yield* spammer.post(`@ann Buy ${n}`)
  yield* olga.act(spammer, "action", { type: "suspend" })
  yield* honest.message("@ann Hello")
  assert.include(yield* ann.inbox, { held: "", messages: "new1" })
})

test("the group link of a member who may not invite brings ordinary newcomers", function*(parts) {
  const { ann, client, join, olga, sql } = parts
  const group = yield* Groups.make(client, ann, "club")
  const { body } = yield* eventually(group.call(ann, "POST", "/link"), ({ status }) => status === 200)
  const link = { invite_code: body.link.code }
  for (let n = 0; n < 60; n++) yield* join(`guest${n}`, link)
  const newcomers = Effect.map(
    sql`SELECT FROM sign_ups WHERE NOT pending AND is_newcomer(account)`,
    ({ length }) => length
  )
  assert.strictEqual(yield* newcomers, 49, "with the owner's sign-up, they are a surge")
  yield* olga.send("PUT", "x/admin/sign_up_hold", { hours: 1 })
  assert.isUndefined(yield* join("held", link))
  yield* olga.send("PATCH", "x/admin/settings", { invitations_by: "member" })
  assert.isDefined(yield* join("invited", link))
  assert.strictEqual(yield* newcomers, 49)
})

test("an application is mailed after the staff has prolonged a surge's hold", function*(parts) {
  const { addUnconfirmed, join, olga, sql } = parts
  yield* Effect.andThen(addUnconfirmed(50, "wave"), join("first"))
  yield* olga.send("PUT", "x/admin/sign_up_hold", { hours: 48 })
  yield* Effect.andThen(join("second"), join("third"))
  assert.lengthOf(yield* sql`SELECT FROM mails WHERE kind = 'applied'`, 1)
})

test("search offers no hashtag that only suspended accounts used", function*({ ann, join, olga }) {
  const eve = yield* join("eve")
  yield* Effect.all([ann.post("#pillow"), eve.post("#pills #pillow"), index, eve.post("#pillage")])
  const offered = Effect.map(ann.send("GET", "v2/search?q=pill"), ({ hashtags }) => hashtags.map(({ name }) => name))
  yield* olga.act(eve, "action", { type: "suspend" })
  assert.deepStrictEqual(yield* offered, ["pillow"])
  yield* olga.act(eve, "unsuspend")
  assert.sameMembers(yield* offered, ["pillow", "pills", "pillage"])
})

it.live("the sixth pupil on a network reads that the staff's invitation passes the limit", () =>
  withFront((client) => Effect.gen(function*() {
    const apply = yield* makeApply(client)
    for (let n = 0; n < 5; n++) yield* apply(`pupil${n}`)
    const form = { method: "POST", headers: { accept: "text/html" }, body: new URLSearchParams({ username: "sixth" }) }
    const response = yield* Effect.promise(() => fetch(`${client.base}/sign-up`, form))
    assert.strictEqual(response.status, 429)
    assert.include(yield* Effect.promise(() => response.text()), "invitation link from the staff")
  }), {
    web: noPages,
    settings: { rateLimits: RequestLimits.defaults }
  }))
