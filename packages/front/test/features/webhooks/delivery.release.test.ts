/** How deliveries fare with receivers that hang, fail or are not allowed. */
import { assert, it } from "@effect/vitest"
import * as Webhooks from "@rookery/domain/webhooks/Webhooks"
import * as WebhookSweep from "@rookery/store/webhooks/WebhookSweep"
import * as WebhookReceiver from "@rookery/testkit/servers/WebhookReceiver"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { failuresInRowMax, perHook } from "../../../src/features/webhooks/WebhookWorker.ts"
import { drain } from "../../fixtures/Background.ts"
import { eventually, withFront } from "../../fixtures/FrontFixture.ts"
import * as Receivers from "../../fixtures/Receivers.ts"
import { nextMail, smtpSink } from "../../fixtures/SmtpSink.ts"
import * as Staff from "../../fixtures/Staff.ts"

const withOwner = (use, settings: object = Receivers.settings) =>
  withFront(
    Effect.fnUntraced(function*(client) {
      const sql = yield* SqlClient.SqlClient
      const owner = yield* Staff.member(client, sql, "olga", "owner")
      const hook = (more = {}, events = ["status.created"]) => Receivers.hook(client, owner, events, more)
      yield* Effect.gen(() => use({ client, hook, owner, sql }))
    }),
    { settings }
  )

/** Waits until the hook's newest delivery has the result of an attempt, and returns it. */
const attempted = (hook, isIt = (_delivery) => true) =>
  eventually(
    Effect.map(hook.ok("GET", "/deliveries"), ([newest]) => newest),
    (newest) => newest.attempted_at !== null && isIt(newest)
  )

const pauseOf = ({ attempted_at, next_attempt_at }) => (Date.parse(next_attempt_at) - Date.parse(attempted_at)) / 1_000

const answering = (status, headers = {}) => (response) => response.writeHead(status, headers).end()

it.live("a receiver that hangs holds up no post and no other receiver", () =>
  withOwner(function*({ client, hook, owner }) {
    const [hanging, other] = [yield* hook(), yield* hook()]
    const open = new Set()
    hanging.answer = (response) => open.add(response.on("close", () => open.delete(response)))
    const posts = yield* Effect.forEach(Array.from({ length: 3 * perHook }), (_, n) => client.post(owner, `post ${n}`))
    const idsAt = (receiver) => [...new Set(receiver.events().map(({ data }) => data.id))]

    yield* other.settled
    assert.sameMembers(idsAt(other), posts.map(({ id }) => id))
    yield* eventually(Effect.sync(() => open.size), (size) => size === perHook)
    assert.strictEqual((yield* hanging.ok("GET")).pending_count, posts.length)

    hanging.answer = answering(204)
    open.forEach(hanging.answer)
    yield* hanging.settled
    assert.sameMembers(idsAt(hanging), idsAt(other))
  }))

it("pauses grow up to an hour, and end after a day", () => {
  const pauses = []
  for (let ageSeconds = 0;;) {
    const pause = Webhooks.pauseSecondsAfter({ ageSeconds, attempts: pauses.length + 1 }, 0)
    if (pause === undefined) break
    pauses.push(pause)
    ageSeconds += pause
  }
  assert.deepStrictEqual(pauses, [5, 20, 80, 320, 1_280, ...Array.from({ length: 24 }, () => 3_600)])
})

it.live("a refused delivery comes again under its id for a day, and then when the owner repeats it", () =>
  withOwner(function*({ hook, sql }) {
    const receiver = yield* hook()
    receiver.answer = answering(503, { "retry-after": "600" })
    const { id } = yield* receiver.ok("POST", "/ping")
    const first = yield* attempted(receiver)
    assert.deepInclude(first, { state: "pending", status: 503, attempts: 1 })
    assert.closeTo(pauseOf(first), 630, 30.01)

    const hoursLater = Effect.fnUntraced(function*(hours, status) {
      receiver.answer = answering(status, { "retry-after": "999999" })
      yield* sql`UPDATE webhook_deliveries SET queued_at = now() - ${hours}::int * interval '1 hour', due_at = now()`
      return yield* attempted(receiver, (delivery) => delivery.status === status)
    })
    assert.closeTo(pauseOf(yield* hoursLater(23, 500)), 3_780, 180.01)
    assert.deepInclude(yield* hoursLater(24, 404), { state: "failed", attempts: 3, next_attempt_at: null })
    assert.deepInclude(yield* receiver.ok("GET"), { pending_count: 0, failed_count: 1 })

    receiver.answer = answering(200)
    assert.deepStrictEqual(yield* receiver.ok("POST", "/repeat_failed"), { count: 1 })
    yield* receiver.settled

    // Receivers with either secret accept it.
    const { secret } = yield* receiver.ok("POST", "/rotate")
    yield* receiver.ok("POST", `/deliveries/${id}/repeat`)
    yield* receiver.settled
    assert.deepStrictEqual(receiver.events().map((event) => event.id), Array.from({ length: 5 }, () => `msg_${id}`))
    assert.throws(() => receiver.events(secret), /No matching signature/)
    receiver.requests.splice(0, 4)
    assert.lengthOf(receiver.events(secret), 1)

    yield* sql`UPDATE webhooks SET rotated_at = now() - interval '25 hours'`
    receiver.requests.length = 0
    receiver.answer = answering(410)
    yield* receiver.ok("POST", "/ping")
    assert.deepInclude(yield* attempted(receiver), { state: "failed", status: 410 })
    assert.isFalse((yield* receiver.ok("GET")).enabled)
    assert.lengthOf(receiver.events(secret), 1)
    assert.throws(() => receiver.events(), /No matching signature/)
  }))

it.live("after a 429, all events of that hook wait, for at most an hour", () =>
  withOwner(function*({ client, hook, owner, sql }) {
    const [busy, other] = [yield* hook(), yield* hook()]
    busy.answer = answering(429, { "retry-after": "999999" })
    yield* busy.ok("POST", "/ping")
    yield* attempted(busy)
    busy.answer = answering(200)
    for (const text of ["one", "two"]) yield* Effect.andThen(client.post(owner, text), other.settled)
    const [newest] = yield* busy.ok("GET", "/deliveries")
    assert.deepStrictEqual([busy.requests.length, newest.attempts], [1, 0])
    assert.closeTo(Date.parse(newest.next_attempt_at) - Date.now(), 3_540_000, 60_000)
    yield* sql`UPDATE webhook_pauses SET ends_at = now()`
    yield* busy.until((events) => events.length === 3)
  }))

it.live("the owner is told of a hook that a 410 has turned off", () =>
  Effect.scoped(Effect.gen(function*() {
    const sink = yield* smtpSink
    const mail = { smtpUrl: sink.url, from: "rookery@rookery.example" }
    yield* withOwner(function*({ client, hook, owner, sql }) {
      const [gone] = [yield* hook(), yield* hook({ enabled: false })]
      const waiting = Effect.map(owner.get("/api/x/admin/overview"), (overview) => overview.shut_off_webhooks)
      yield* sql`UPDATE accounts SET email = 'olga@rookery.example' WHERE username = 'olga'`
      gone.answer = answering(410)
      yield* Effect.forEach(["one", "two", "three"], (text) => client.post(owner, text))
      assert.include((yield* nextMail(sink.mails)).text, `/admin/webhooks?hook=${gone.id}`)
      yield* drain(sql, "mails")
      assert.isEmpty(sink.mails)
      assert.isString((yield* gone.ok("GET")).shut_off_at)
      assert.strictEqual(yield* waiting, 1)
      assert.isNull((yield* gone.ok("PATCH", "", { enabled: false })).shut_off_at)
      assert.strictEqual(yield* waiting, 0)
    }, { ...Receivers.settings, mail })
  })))

it.live("a receiver that is down is left alone, and its backlog is bounded", () =>
  withOwner(function*({ client, hook, owner, sql }) {
    const [down, other] = [yield* hook(), yield* hook()]
    down.answer = answering(500)
    const backlog = 1_000
    yield* sql`
      INSERT INTO webhook_deliveries (hook, event) SELECT ${
        BigInt(down.id)
      }, 'ping' FROM generate_series(1, ${backlog})`
    const began = Date.now()
    yield* other.ok("POST", "/ping")
    yield* down.until((events) => events.length >= failuresInRowMax)
    // Each of these takes a round of the worker, in which it would also serve the other hook.
    for (let round = 0; round < 20; round++) yield* Effect.andThen(other.ok("POST", "/ping"), other.settled)
    yield* down.ok("PATCH", "", { enabled: false })
    assert.isAtMost(down.requests.length, (failuresInRowMax + perHook) * Math.ceil((Date.now() - began) / 10_000))

    const newest = Effect.map(down.ok("GET", "/deliveries?limit=5"), (page) => page.map(({ id }) => id))
    const kept = yield* newest
    yield* WebhookSweep.sweepSurplus(sql, backlog + 100, { ...Webhooks.keptMax, pending: 5 })
    assert.deepStrictEqual([(yield* down.ok("GET")).pending_count, yield* newest], [5, kept])

    yield* sql`UPDATE webhook_deliveries SET queued_at = now() - interval '8 days' WHERE id = ${BigInt(kept[0])}`
    assert.strictEqual(yield* WebhookSweep.sweepOld(sql, backlog), 1)
    yield* client.post(owner, "not for a hook that is off")
    yield* other.ok("DELETE")
    yield* WebhookSweep.sweepOld(sql, backlog)
    assert.deepStrictEqual(yield* sql`SELECT count(*)::int AS count FROM webhook_deliveries`, [{ count: 4 }])
  }))

it.live("new posts and likes run a trigger of webhooks only while a hook wants their events", () =>
  withOwner(function*({ hook, sql }) {
    // 12: on INSERT or DELETE. The only other one is for edited and deleted posts.
    const triggers = Effect.map(
      sql`SELECT tgname::text FROM pg_trigger WHERE tgname LIKE 'webhook%' AND tgtype & 12 <> 0
        AND tgrelid = ANY ('{posts,likes,post_counts,authors,outbox,notifications}'::regclass[]) ORDER BY 1`,
      (rows) => rows.map(({ tgname }) => tgname)
    )
    const one = yield* hook({}, ["follow.created"])
    assert.deepStrictEqual(yield* triggers, [])
    yield* one.ok("PATCH", "", { events: ["status.created", "favourite.created"] })
    yield* WebhookSweep.dropUnusedTriggers(sql)
    assert.deepStrictEqual(yield* triggers, ["webhook_liked", "webhook_posted"])
    yield* one.ok("DELETE")
    yield* eventually(Effect.andThen(WebhookSweep.dropUnusedTriggers(sql), triggers), (names) => names.length === 0)
  }))

it.live("a redirect is not followed, and localhost needs no DNS", () =>
  withOwner(function*({ hook }) {
    const [moved, target] = [yield* hook(), yield* WebhookReceiver.start]
    moved.answer = answering(307, { location: target.url })
    yield* moved.ok("PATCH", "", { url: moved.url.replace("127.0.0.1", "localhost") })
    yield* moved.ok("POST", "/ping")
    assert.deepInclude(yield* attempted(moved), { state: "pending", status: 307 })
    assert.isEmpty(target.requests)
  }))

it.live("a private address gets nothing, also if it is allowed for link previews", () =>
  withOwner(function*({ client, owner }) {
    const receiver = yield* WebhookReceiver.start
    const call = (method, route, json?: object) => client.call(method, Receivers.path + route, { ...owner, json })
    const make = (host) =>
      call("POST", "", { url: receiver.url.replace("127.0.0.1", host), events: ["follow.created"] })
    for (const host of ["127.0.0.1", "2130706433", "0x7f.1", "[::ffff:127.0.0.1]"]) {
      const { body, status } = yield* make(host)
      assert.match(`${status} ${body.error}`, /^422 .*not a public address.*WEBHOOK_ALLOWED_NETWORKS/, host)
    }
    for (const host of ["receiver.test", "localhost"]) {
      const { body: { id } } = yield* make(host)
      const hook = { ok: (method, route) => Effect.map(call(method, `/${id}${route}`), ({ body }) => body) }
      yield* hook.ok("POST", "/ping")
      assert.match((yield* attempted(hook)).reason, /has no public address.*WEBHOOK_ALLOWED_NETWORKS/)
    }
    assert.isEmpty(receiver.requests)
  }, { ...Receivers.settings, webhookNetworks: [] }))

it.live("bad input names its cause, and changes nothing", () =>
  withOwner(function*({ client, hook, owner, sql }) {
    const [one, off] = [yield* hook(), yield* hook({ enabled: false })]
    const ping = yield* Effect.tap(one.ok("POST", "/ping"), one.settled)
    const state = sql`SELECT (SELECT json_agg(w)::text FROM webhooks w), (SELECT count(*) FROM moderation_log)`
    const before = yield* state
    const refused = Effect.fnUntraced(function*(method, route, json, says) {
      const { body, status } = yield* client.call(method, Receivers.path + route, { token: owner.token, json })
      assert.match(`${status} ${body.error}`, says, `${method} ${route} ${JSON.stringify(json)}`)
    })
    const good = { url: one.url, events: ["status.created"] }
    const bad = [
      [{ url: "" }, /url must be an address/],
      [{ url: "receiver.test/hook" }, /url must be an address/],
      [{ url: `${one.url}\n/x` }, /url must be an address/],
      [{ url: `${one.url}/${"a".repeat(2_000)}` }, /at most 2000/],
      [{ url: one.url.replace("http", "ftp") }, /only http and https/],
      [{ url: one.url.replace("//", "//ann:secret@") }, /username or password/],
      [{ url: "http://receiver.invalid:25/" }, /port 25/],
      [{ events: [] }, /at least one event/],
      [{ events: ["status.liked"] }, /events/],
      [{ events: ["report.created"] }, /only a private hook gets report.created/],
      [{ description: "a".repeat(201) }, /at most 200/],
      [{ enabled: "perhaps" }, /enabled/]
    ]
    for (const [json, says] of bad) {
      yield* refused("POST", "", { ...good, ...json }, new RegExp(`^422 .*${says.source}`))
      yield* refused("PATCH", `/${one.id}`, json, new RegExp(`^422 .*${says.source}`))
    }
    yield* refused("POST", "", { url: one.url }, /^422 .*required/)
    yield* refused("PATCH", `/${one.id}`, { private: true }, /^422 .*cannot be changed/)
    yield* refused("POST", `/${off.id}/ping`, {}, /^422 .*turned off/)
    yield* refused("GET", `/${one.id}/deliveries?state=lost`, undefined, /^422 .*state/)
    for (const id of ["1", "x", "9".repeat(30)]) {
      yield* refused("DELETE", `/${id}`, {}, /^404/)
      yield* refused("POST", `/${id}/rotate`, {}, /^404/)
      yield* refused("POST", `/${one.id}/deliveries/${id}/repeat`, {}, /^404/)
    }
    assert.deepStrictEqual(yield* state, before)

    const third = yield* hook()
    yield* refused("POST", `/${third.id}/deliveries/${ping.id}/repeat`, {}, /^404/)
    for (let n = 3; n < Webhooks.hooksMax; n++) yield* client.ok("POST", Receivers.path, { ...owner, json: good })
    yield* refused("POST", "", good, /^422 .*at most 20 webhooks/)
    assert.notInclude(JSON.stringify(yield* client.ok("GET", Receivers.path, owner)), "whsec_")
  }))
