/** A message is in a conversation or in the requests until its recipient decides otherwise. */
import { assert, inject, it } from "@effect/vitest"
import * as OnlineChanges from "@rookery/store/db/online/OnlineChanges"
import { sweep } from "@rookery/store/db/Sweep"
import * as SafetyModes from "@rookery/store/notifications/SafetyModes"
import * as PostChanges from "@rookery/store/posts/PostChanges"
import { insertConversations, storedAsAccepted } from "@rookery/store/posts/PublishMentionsAndTags"
import * as Replay from "@rookery/testkit/Replay"
import * as Seeded from "@rookery/testkit/Seeded"
import { Effect } from "effect"
import { SqlClient, Statement } from "effect/sql"
import { withFront } from "../../fixtures/FrontFixture.ts"
import * as Streams from "../../fixtures/Streams.ts"
import { stepsOf } from "./Strangers.ts"

const test = (name, story) =>
  it.live(name, () =>
    withFront((client) =>
      Effect.scoped(Effect.gen(function*() {
        const join = (username) => Effect.map(client.signUp(username), (person) => stepsOf(client, person))
        const [ann, bob, cat, eve] = yield* Effect.forEach(["ann", "bob", "cat", "eve"], join)
        yield* story({ ann, bob, cat, client, eve, sql: yield* SqlClient.SqlClient })
      }))
    ), 120_000)

const setPolicy = (person, policy) => person.send("PUT", "v2/notifications/policy", policy)

/** The number of held messages of each sender. */
const heldFor = (person) =>
  Effect.map(
    person.send("GET", "x/conversations/requests"),
    (all) => Object.fromEntries(all.map((one) => [one.account.username, Number(one.notifications_count)]))
  )

const settleAll = (person, verb) =>
  Effect.flatMap(person.requestIds, (id) => person.send("POST", `v1/notifications/requests/${verb}`, { id }))

test("no policy keeps away the message of a followed person", function*({ ann, bob, eve }) {
  yield* ann.send("POST", `v1/accounts/${bob.id}/follow`)
  yield* setPolicy(ann, { for_not_followers: "drop" })
  for (const sender of [bob, eve]) yield* sender.message("@ann Tea?")
  assert.deepStrictEqual(yield* ann.inbox, { notified: "", held: "", messages: "bob" })

  yield* setPolicy(ann, { for_not_followers: "filter" })
  yield* bob.message("@ann Coffee?")
  assert.deepStrictEqual(yield* ann.inbox, { notified: "", held: "bob", messages: "bob bob" })
  yield* ann.send("DELETE", `v1/conversations/${(yield* ann.send("GET", "v1/conversations"))[0].id}`)
  assert.deepStrictEqual(yield* heldFor(ann), {})
})

test("a held message outlasts a muted chat, clearing, a filter and the sweep", function*({ ann, bob, eve, sql }) {
  const first = yield* eve.message("@ann Tea?")
  yield* ann.send("POST", `v1/statuses/${first.id}/mute`)
  yield* eve.message("@ann Or coffee?", { in_reply_to_id: first.id })
  yield* ann.send("PUT", "x/safety_mode", { duration: "day" })
  for (const sender of [bob, eve]) yield* sender.post("@ann No message")
  yield* ann.send("POST", "v1/notifications/clear")
  assert.deepStrictEqual(yield* ann.inbox, { notified: "", held: "eve", messages: "" })

  yield* ann.send("POST", "v1/filters", { phrase: "coffee", context: ["notifications"], irreversible: true })
  yield* sql`UPDATE notifications SET created_at = now() - interval '91 days'`
  yield* sql`UPDATE notification_requests SET updated_at = now() - interval '91 days'`
  yield* sweep({ notificationDays: 90 })
  assert.deepStrictEqual(yield* heldFor(ann), { eve: 2 })
  yield* settleAll(ann, "accept")
  assert.deepStrictEqual(yield* ann.inbox, { notified: "", held: "", messages: "eve eve" })
})

test("messages that 0.8 hid return as requests, unless they were dismissed", function*({ ann, bob, cat, eve, sql }) {
  const store = (table, sender, change) => sql.unsafe(`UPDATE ${table} SET ${change} WHERE from_account = ${sender.id}`)
  yield* setPolicy(ann, { for_private_mentions: "filter" })
  for (const sender of [bob, cat, eve]) yield* sender.message("@ann Tea?")
  // As 0.8 stored it: all is cleared, Cat is then accepted, and Eve dismissed.
  yield* sql`UPDATE notifications SET dismissed = true`
  yield* store("notifications", cat, "filtered = false")
  yield* store("notification_requests", cat, "accepted = true")
  yield* store("notification_requests", eve, "dismissed = true")
  // Bob has an older notification, so he has not cleared. He dismisses Ann, who writes again.
  yield* cat.post("@bob Hello")
  yield* setPolicy(bob, { for_private_mentions: "filter" })
  yield* ann.message("@bob Dismissed")
  yield* store("notifications", ann, "dismissed = true")
  yield* ann.message("@bob Again")
  yield* sql`UPDATE rookery_migrations SET created_at = now()`
  // The same rows prove no dismissal if they are from after the upgrade.
  yield* eve.message("@bob Kept")
  yield* store("notifications", eve, "dismissed = true")
  yield* eve.message("@bob Again")

  yield* sql`INSERT INTO table_fills SELECT 'cleared_messages', min(id), min(id) - 1, max(id) FROM accounts`
  yield* sql.withTransaction(OnlineChanges.finishWhileLocked(sql, "all tables"))
  assert.deepStrictEqual(yield* ann.inbox, { notified: "", held: "bob cat", messages: "ann ann" })
  assert.deepStrictEqual(yield* heldFor(bob), { ann: 1, eve: 2 })
  yield* eve.message("@ann Again")
  yield* settleAll(ann, "accept")
  assert.deepStrictEqual(yield* ann.inbox, { notified: "eve", held: "", messages: "ann ann bob cat eve" })
})

test("a cleared message that 0.8 has accepted returns after the upgrade", function*({ ann, eve, sql }) {
  const fill = sql.withTransaction(OnlineChanges.finishWhileLocked(sql, "all tables"))
  yield* setPolicy(ann, { for_private_mentions: "filter" })
  yield* eve.message("@ann Tea?")
  yield* sql`INSERT INTO table_fills SELECT 'cleared_messages', min(id), min(id) - 1, 9223372036854775807 FROM accounts`
  yield* sql`UPDATE notifications SET dismissed = true, filtered = false`
  yield* sql`UPDATE notification_requests SET accepted = true`
  yield* fill
  assert.deepStrictEqual(yield* heldFor(ann), { eve: 1 })
})

test("replication does not deliver a dismissed message after a follow", function*({ ann, eve, sql }) {
  yield* setPolicy(ann, { for_private_mentions: "filter" })
  const { id } = yield* eve.message("@ann Tea?")
  yield* settleAll(ann, "dismiss")
  yield* ann.send("POST", `v1/accounts/${eve.id}/follow`)
  yield* sql`WITH ${storedAsAccepted(sql, sql`ARRAY[${BigInt(id)}::bigint]`)}, ${insertConversations(sql)} SELECT`
  assert.isEmpty((yield* ann.inbox).messages)
})

test("a recipient whom an edit adds gets a chat or a request", function*({ ann, bob, cat, eve }) {
  yield* setPolicy(cat, { for_private_mentions: "filter" })
  const { id } = yield* eve.message("@bob Tea?")
  yield* bob.send("DELETE", `v1/conversations/${(yield* bob.send("GET", "v1/conversations"))[0].id}`)
  yield* eve.send("PUT", `v1/statuses/${id}`, { status: "@ann @bob @cat Tea?" })
  assert.include(yield* ann.inbox, { held: "", messages: "eve" })
  assert.include(yield* bob.inbox, { held: "", messages: "" })
  assert.include(yield* cat.inbox, { held: "eve", messages: "" })
})

test("the held messages of blocked and suspended senders expire", function*({ ann, bob, cat, eve, sql }) {
  yield* setPolicy(ann, { for_private_mentions: "filter" })
  for (const sender of [bob, cat, eve]) yield* sender.message("@ann Tea?")
  yield* ann.send("POST", `v1/accounts/${bob.id}/block`)
  yield* ann.send("POST", `v1/accounts/${cat.id}/mute`)
  yield* sql`INSERT INTO restrictions (account, suspended_at) VALUES (${BigInt(eve.id)}, now())`
  yield* sql`UPDATE notifications SET created_at = now() - interval '91 days'`
  yield* sweep({ notificationDays: 90 })
  assert.deepStrictEqual(yield* sql`SELECT from_account::text AS id FROM notifications`, [{ id: cat.id }])
})

test("moving the last day stops at older notifications", function*({ ann, eve, sql }) {
  yield* sql`
    INSERT INTO notifications (account, kind, object, from_account, created_at)
    SELECT ${BigInt(ann.id)}, 4, n, ${BigInt(eve.id)}, now() - interval '2 days' FROM generate_series(1, 1100) n`
  let statements = 0
  const counted = (statement) => Effect.as(Effect.sync(() => statements++), statement)
  yield* Effect.provideService(SafetyModes.make(sql).holdRecent(BigInt(ann.id)), Statement.CurrentTransformer, counted)
  assert.strictEqual(statements, 1)
})

const readAll = Effect.fnUntraced(function*(person) {
  const [{ id }] = yield* person.send("GET", "v1/notifications")
  yield* person.send("POST", "v1/markers", { notifications: { last_read_id: id } })
})

test("safety mode can move the last day, but for accepted and answered chats", function*({ ann, bob, cat, eve, sql }) {
  yield* eve.message("@ann Yesterday")
  yield* sql`UPDATE notifications SET created_at = now() - interval '25 hours'`
  yield* eve.message("@ann Today")
  yield* eve.post("@ann Wrong")
  yield* ann.message("@bob Yes", { in_reply_to_id: (yield* bob.message("@ann Tea?")).id })
  yield* setPolicy(ann, { for_private_mentions: "filter" })
  yield* cat.message("@ann Hello")
  yield* settleAll(ann, "accept")
  yield* readAll(ann)
  yield* ann.send("PUT", "x/safety_mode", { duration: "day" })
  assert.isEmpty(yield* ann.requestIds)
  yield* ann.send("PUT", "x/safety_mode", { duration: "day", hold_recent: true })
  assert.deepStrictEqual(yield* ann.inbox, { notified: "bob cat eve", held: "eve", messages: "ann bob cat eve" })
})

test("an answered chat is all threads with the same people", function*({ ann, bob, cat, client, eve, sql }) {
  const join = (name) => Effect.map(client.signUp(name), (person) => stepsOf(client, person))
  const [dan, fay, gus] = yield* Effect.forEach(["dan", "fay", "gus"], join)
  const answer = (text, { id }) => ann.message(text, { in_reply_to_id: id })
  yield* answer("@bob Yes", yield* bob.message("@ann Tea?"))
  yield* ann.message("@cat @dan I begin")
  yield* ann.message("@fay @gus Gus will be suspended")
  yield* ann.post("@eve No message", { visibility: "private" })
  yield* cat.message("@eve Not from Ann")
  const stay = [yield* bob.message("@ann New thread"), yield* cat.message("@dan @ann Same people")]
  const move = [yield* bob.message("@ann @eve More people"), yield* dan.message("@ann Fewer people")]
  move.push(yield* eve.message("@ann Unanswered"), yield* fay.message("@ann Without Gus"))
  yield* sql`UPDATE accounts SET disabled_at = now() WHERE id = ${BigInt(gus.id)}`
  yield* readAll(ann)
  yield* ann.send("PUT", "x/safety_mode", { duration: "day", hold_recent: true })
  const ids = (yield* ann.send("GET", "v1/timelines/direct")).map(({ id }) => id)
  const shown = [...stay, ...move].filter(({ id }) => ids.includes(id))
  assert.deepStrictEqual(shown.map(({ content }) => content), stay.map(({ content }) => content))
  assert.deepStrictEqual(yield* heldFor(ann), { bob: 1, dan: 1, eve: 1, fay: 1 })
})

test("a request opens with the messages that it counts", function*({ ann, bob, eve, sql }) {
  const opened = Effect.fnUntraced(function*(more = "") {
    const query = `account_id=${eve.id}&include_filtered=true${more}`
    const ids = (yield* ann.send("GET", `v1/notifications?${query}`)).map(({ status }) => status.id)
    const { notification_groups: groups } = yield* ann.send("GET", `v2/notifications?${query}`)
    assert.deepStrictEqual(groups.map(({ status_id }) => status_id), ids)
    return ids
  })
  yield* setPolicy(ann, { for_not_following: "filter" })
  const first = yield* eve.message("@ann Tea?")
  yield* ann.send("POST", `v1/statuses/${first.id}/mute`)
  const inMutedChat = yield* eve.message("@ann Or coffee?", { in_reply_to_id: first.id })
  yield* eve.post("@ann No message")
  yield* bob.message("@ann Hello")
  yield* ann.send("POST", "v1/notifications/clear")
  const messages = [(yield* eve.message("@ann Still there?")).id, inMutedChat.id, first.id]
  assert.deepStrictEqual(yield* opened(), messages)
  assert.deepStrictEqual(yield* heldFor(ann), { bob: 1, eve: 3 })
  assert.isEmpty(yield* opened("&types[]=favourite"))
  assert.isEmpty(yield* ann.send("GET", `v1/notifications?account_id=${eve.id}`))
  assert.lengthOf(yield* ann.send("GET", "v1/notifications?include_filtered=true"), 1)

  // Behind so many other notifications, the search merges indexes instead of scanning.
  yield* sql`
    INSERT INTO notifications (account, kind, object, from_account, dismissed)
    SELECT ${BigInt(ann.id)}, 0, n, ${BigInt(bob.id)}, true FROM generate_series(1, 2000) n`
  assert.deepStrictEqual(yield* opened(), messages)
  const [, second] = yield* ann.send("GET", `v1/notifications?account_id=${eve.id}&include_filtered=true&limit=2`)
  assert.deepStrictEqual(yield* opened(`&max_id=${second.id}`), [first.id])

  yield* settleAll(ann, "dismiss")
  assert.isEmpty(yield* opened())
})

test("a stranger's edits do not pass safety mode", function*({ ann, bob, client, eve, sql }) {
  const old = yield* eve.message("@ann Its notification has expired")
  yield* sql`DELETE FROM notifications`
  const [reposted, quoted] = yield* Effect.forEach(["One", "Two"], (text) => eve.post(text))
  yield* ann.send("POST", `v1/statuses/${reposted.id}/reblog`)
  const own = yield* ann.post("Look", { quoted_status_id: quoted.id })
  const quoting = yield* eve.post("Thanks", { quoted_status_id: own.id })
  const mentioning = [old, yield* eve.message("@ann Hello"), yield* eve.post("@ann Hello")]
  yield* ann.send("POST", `v1/accounts/${bob.id}/follow`)
  const friendly = yield* bob.message("@ann Tea?")
  yield* readAll(ann)
  yield* ann.send("PUT", "x/safety_mode", { duration: "day" })
  const stream = yield* Streams.socket(client.base, "/api/v1/streaming?stream=direct", { token: ann.token })

  for (const { id } of mentioning) yield* eve.send("PUT", `v1/statuses/${id}`, { status: "@ann insult" })
  for (const { id } of [reposted, quoted, quoting]) yield* eve.send("PUT", `v1/statuses/${id}`, { status: "insult" })
  yield* bob.send("PUT", `v1/statuses/${friendly.id}`, { status: "@ann Coffee?" })
  yield* Streams.events(stream, "status.update", 1)
  assert.notInclude(JSON.stringify(stream.received), "insult")
  assert.deepStrictEqual(yield* ann.inbox, { notified: "bob", held: "eve", messages: "bob eve" })
})

test("a refused edit moves nothing, but one that removes the mention does", function*({ ann, eve, sql }) {
  const { id } = yield* eve.post("@ann Hello")
  yield* readAll(ann)
  yield* ann.send("PUT", "x/safety_mode", { duration: "day" })
  const change = { text: "insult", spoiler: "", sensitive: false, language: null }
  assert.isUndefined(yield* PostChanges.edit(sql, BigInt(id), 7, change))
  assert.include(yield* ann.inbox, { notified: "eve", held: "" })
  yield* eve.send("PUT", `v1/statuses/${id}`, { status: "insult" })
  assert.deepStrictEqual(yield* sql`SELECT filtered FROM notifications`, [{ filtered: true }])
})

test("random steps lose no message, and bring back none", function*({ ann, bob, cat, eve, sql }) {
  const random = Seeded.make(inject("oracleSeed"))
  const senders = Object.entries({ bob, cat, eve }).map(([name, steps]) => ({ ...steps, name }))
  const policy = {}
  const log = []
  /** The messages that Ann must have, and the ids of those in her conversations. */
  let [owed, delivered] = [[], []]
  const owedBy = (sender) => owed.filter((one) => one.sender === sender)
  const heldBy = (sender) => owedBy(sender).filter(({ id }) => !delivered.includes(id))
  const toggle = (sender, verb) => {
    sender[verb] = !sender[verb]
    return ann.send("POST", `v1/accounts/${sender.id}/${sender[verb] ? "" : "un"}${verb}`)
  }
  const settle = function*(sender, verb) {
    const request = (yield* ann.send("GET", "v1/notifications/requests")).find((one) => one.account.id === sender.id)
    if (request !== undefined) yield* ann.send("POST", `v1/notifications/requests/${request.id}/${verb}`)
    return request !== undefined
  }
  const steps = {
    *message(sender) {
      const parent = random.chance(0.5) ? owedBy(sender).at(-1) : undefined
      const { id } = yield* sender.message(`@ann ${log.length}`, { in_reply_to_id: parent?.id })
      const isIgnored = !sender.follow && !sender.isAccepted && Object.values(policy).includes("drop")
      if (!isIgnored) owed.push({ id, sender, thread: parent?.thread ?? id })
    },
    *edit(sender) {
      const last = owedBy(sender).at(-1)
      if (last) yield* sender.send("PUT", `v1/statuses/${last.id}`, { status: `@ann ${log.length}` })
    },
    *policy() {
      const name = random.pick(["for_not_following", "for_not_followers", "for_new_accounts", "for_private_mentions"])
      policy[name] = random.weighted({ accept: 4, filter: 3, drop: 1 })
      yield* setPolicy(ann, policy)
    },
    *safety() {
      const start = { duration: "day", hold_recent: random.chance(0.5) }
      yield* random.chance(0.6) ? ann.send("PUT", "x/safety_mode", start) : ann.send("DELETE", "x/safety_mode")
    },
    *clear() {
      yield* ann.send("POST", "v1/notifications/clear")
    },
    *expire() {
      yield* sql`UPDATE notifications SET created_at = now() - interval '91 days'`
      yield* sql`UPDATE notification_requests SET updated_at = now() - interval '91 days'`
      yield* sweep({ notificationDays: 90 })
    },
    *muteChat() {
      if (owed.length > 0) yield* ann.send("POST", `v1/statuses/${random.pick(owed).id}/mute`)
    },
    *follow(sender) {
      yield* toggle(sender, "follow")
    },
    *hideForAWhile(sender) {
      const verb = random.pick(["block", "mute"])
      yield* toggle(sender, verb)
      yield* sender.message(`@ann Unwanted ${log.length}`)
      assert.notProperty(yield* heldFor(ann), sender.name)
      yield* toggle(sender, verb)
      if (verb === "block") sender.follow = false
    },
    *accept(sender) {
      if (yield* settle(sender, "accept")) sender.isAccepted = true
      assert.notProperty(yield* heldFor(ann), sender.name)
    },
    *dismiss(sender) {
      const held = heldBy(sender)
      yield* settle(sender, "dismiss")
      owed = owed.filter((one) => !held.includes(one))
    },
    *deleteChat() {
      const chat = (yield* ann.send("GET", "v1/conversations")).at(-1)
      if (chat === undefined) return
      yield* ann.send("DELETE", `v1/conversations/${chat.id}`)
      const { thread } = owed.find(({ id }) => id === chat.last_status.id)
      owed = owed.filter((one) => one.thread !== thread || !delivered.includes(one.id))
    }
  }
  const weights = { ...Object.fromEntries(Object.keys(steps).map((name) => [name, 1])), policy: 3, safety: 3 }
  const run = Effect.gen(function*() {
    while (log.length < 150) {
      // All messages fit on one page.
      const [name, sender] = [random.weighted({ ...weights, message: owed.length < 40 ? 7 : 0 }), random.pick(senders)]
      log.push(`${name} ${sender.name}`)
      yield* steps[name](sender)
      delivered = (yield* ann.send("GET", "v1/timelines/direct?limit=40")).map(({ id }) => id)
      assert.includeMembers(owed.map(({ id }) => id), delivered)
      const held = yield* heldFor(ann)
      assert.deepStrictEqual(senders.map((one) => held[one.name] ?? 0), senders.map((one) => heldBy(one).length))
    }
  })
  yield* Replay.nameSeedOnFailure(Replay.fromSeed(random.seed), run, () => `step ${log.length}`, () => log.join(", "))
})
