/** Fronts answer unread counts from memory, and tell streams of every change that is no new notification. */
import { assert, it } from "@effect/vitest"
import * as JobStates from "@rookery/observe/JobStates"
import { readLog, wrongEntries } from "@rookery/testkit/caches/Caches"
import * as SentStatements from "@rookery/testkit/caches/SentStatements"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { drain } from "../../fixtures/Background.ts"
import { eventually, withFronts } from "../../fixtures/FrontFixture.ts"
import * as Moderators from "../../fixtures/Moderators.ts"
import * as Streams from "../../fixtures/Streams.ts"

const event = "notifications_changed"
const own = "supported_types[]=group.request"

/** `readLog` would wake both fronts. */
const wakeFirstFront = Effect.sync(() => JobStates.running().find(({ name }) => name === "change-log").due.openUnsafe())

/** Ann's stream is at the front `near`. The front `far` reads the change log only when a test says so. */
const withInbox = (use) => {
  const { record, sent } = SentStatements.make()
  return withFronts(
    2,
    Effect.fnUntraced(function*([near, far]) {
      const sql = yield* SqlClient.SqlClient
      const [ann, bob, cat] = yield* Effect.forEach(["ann", "bob", "cat"], near.signUp)
      const act = ({ token }, path, json = {}, method = "POST") => near.ok(method, `/api/${path}`, { token, json })
      const get = (path) => far.ok("GET", `/api/${path}`, { token: ann.token })
      const count = (query = own, version = "v1") =>
        Effect.map(get(`${version}/notifications/unread_count?${query}`), ({ count }) => count)
      const settle = Effect.all([drain(sql, "outbox"), readLog(near), readLog(far)])
      const post = yield* near.post(ann, "mine")
      yield* settle
      const socket = yield* Streams.socket(near.base, "/api/v1/streaming?stream=user", ann)
      const told = () => socket.received.filter((one) => one.event === event).length
      const statementsOf = Effect.fnUntraced(function*(requests) {
        sent.length = 0
        yield* requests
        return sent.length
      })
      /** After `change`, an event comes, and the count at the other front has gone from `before` to `after`. */
      const changes = Effect.fnUntraced(function*(label, before, change, after) {
        yield* Effect.andThen(settle, Effect.sleep(20))
        assert.strictEqual(yield* count(), before, `before ${label}`)
        assert.strictEqual(yield* statementsOf(count()), 0, `the count is cached before ${label}`)
        const earlier = told()
        yield* change
        yield* eventually(Effect.map(wakeFirstFront, told), (now) => now > earlier)
        assert.strictEqual(yield* count(), after, label)
      })
      const tools = { act, ann, bob, cat, changes, count, far, get, near, post, settle, socket, sql, statementsOf }
      return yield* use({ ...tools, told })
    }),
    { auditsCaches: true, limits: { homeCheckMillis: 600_000 } }
  ).pipe(record)
}

it.live("a marker that no notification has reached can be corrected, and any other never moves back", () =>
  withInbox(Effect.fnUntraced(function*({ act, ann, bob, count, get, near, settle }) {
    const save = (id) => act(ann, "v1/markers", { notifications: { last_read_id: id } })
    for (const text of ["one", "two", "three"]) yield* near.post(bob, `@ann ${text}`)
    yield* settle
    const [, second, first] = yield* get("v1/notifications")
    yield* near.ok("GET", "/api/v1/markers?timeline[]=notifications", { token: ann.token })
    for (const [id, unread] of [["999999", 0], [second.id, 1], [first.id, 1]]) {
      yield* Effect.andThen(save(id), settle)
      assert.strictEqual(yield* count(), unread, id)
    }
  })))

it.live("an unchanged count costs no statement, and each set of parameters has its own", () =>
  withInbox(Effect.fnUntraced(function*({ act, ann, bob, cat, count, far, near, post, settle, sql, statementsOf }) {
    for (const fan of [bob, cat]) yield* act(fan, `v1/statuses/${post.id}/favourite`)
    yield* near.post(bob, "@ann hello")
    yield* settle
    const single = yield* Effect.andThen(count("limit=50"), statementsOf(count("limit=51")))
    const crowd = Effect.all(Array.from({ length: 10 }, () => count("limit=52")), { concurrency: 10 })
    assert.strictEqual(yield* statementsOf(crowd), single)

    const all = Effect.all([count(""), count("", "v2"), count("types[]=mention"), count("limit=2")])
    assert.deepStrictEqual(yield* all, [3, 2, 1, 2])
    assert.strictEqual(yield* count(`account_id=${cat.id}`), 1)
    const other = yield* near.post(ann, "changes nothing")
    yield* act(bob, `v1/statuses/${(yield* near.post(cat, "elsewhere")).id}/favourite`)
    yield* act(ann, "v1/markers", { home: { last_read_id: other.id } })
    yield* settle
    assert.strictEqual(yield* statementsOf(Effect.map(all, (now) => assert.deepStrictEqual(now, [3, 2, 1, 2]))), 0)

    yield* sql.withTransaction(Effect.all([
      sql`SET LOCAL session_replication_role = replica`,
      sql`DELETE FROM notifications WHERE kind = 4`
    ]))
    assert.deepStrictEqual([...new Set(yield* wrongEntries(far, 500))], [`unread ${ann.id}`])
    assert.deepStrictEqual(yield* all, [2, 1, 0, 2])
  })))

it.live("a notification on a stream and a person's own writes count at once at another front", () =>
  withInbox(Effect.fnUntraced(function*({ act, ann, bob, count, far, get, near, socket }) {
    for (let n = 1; n <= 4; n++) {
      assert.strictEqual(yield* count(), n - 1)
      yield* near.post(bob, `@ann ${n}`)
      yield* Streams.events(socket, "notification", n)
    }
    const [fourth, third, , first] = yield* get("v1/notifications")
    const steps = [
      Effect.void,
      act(ann, `v1/notifications/${fourth.id}/dismiss`),
      act(ann, `v2/notifications/${third.group_key}/dismiss`),
      act(ann, "v1/markers", { notifications: { last_read_id: first.id } }),
      act(ann, "v1/notifications/clear")
    ]
    assert.deepStrictEqual(yield* Effect.forEach(steps, (step) => Effect.andThen(step, count())), [4, 3, 2, 1, 0])
    assert.isEmpty(yield* wrongEntries(far))
  })))

it.live("so do hiding a reply and answering a follow request", () =>
  withInbox(Effect.fnUntraced(function*({ act, ann, bob, cat, count, near, post, settle, sql }) {
    yield* act(ann, "v1/accounts/update_credentials", { locked: true }, "PATCH")
    yield* act(cat, `v1/accounts/${ann.id}/follow`)
    const reply = yield* near.post(bob, "@ann rude", { in_reply_to_id: post.id })
    const hide = act(ann, `x/statuses/${reply.id}/hidden`, {}, "PUT")
    // Hiding edits the thread, and then dismisses the notification. The count is read between these steps.
    yield* Effect.all([hide, sql`UPDATE notifications SET dismissed = false`, settle])
    assert.strictEqual(yield* count(), 2)
    yield* hide
    assert.strictEqual(yield* count(), 1)
    yield* act(ann, `v1/follow_requests/${cat.id}/reject`)
    assert.strictEqual(yield* count(), 0)
  })))

it.live("undoing, deleting, reading and deciding requests tell the stream, and the count agrees", () =>
  withInbox(Effect.fnUntraced(function*({ act, ann, bob, cat, changes, get, near, post, sql }) {
    const ofPost = (verb) => act(bob, `v1/statuses/${post.id}/${verb}`)
    const remove = (author, { id }) => act(author, `v1/statuses/${id}`, {}, "DELETE")
    yield* Effect.all([
      ofPost("favourite"),
      ofPost("reblog"),
      act(ann, `v1/accounts/${bob.id}/follow`, { notify: true })
    ])
    const reply = yield* act(bob, "v1/statuses", { status: "@ann reply", in_reply_to_id: post.id })
    const quote = yield* act(bob, "v1/statuses", { status: "quote", quoted_status_id: post.id })
    const belled = yield* near.post(bob, "rings the bell")
    yield* changes("unlike", 5, ofPost("unfavourite"), 4)
    yield* changes("like again", 4, ofPost("favourite"), 5)
    yield* changes("unrepost", 5, ofPost("unreblog"), 4)
    yield* changes("deleted reply", 4, remove(bob, reply), 3)
    yield* changes("deleted quote", 3, remove(bob, quote), 2)
    yield* changes("deleted post with a bell", 2, remove(bob, belled), 1)
    yield* changes("deleted own post", 1, remove(ann, post), 0)

    yield* act(ann, "v2/notifications/policy", { for_not_following: "filter" }, "PUT")
    yield* changes("held", 0, Effect.all([near.post(cat, "@ann one"), near.post(cat, "@ann two")]), 0)
    const [request] = yield* get("v1/notifications/requests")
    yield* changes("accepted", 0, act(ann, `v1/notifications/requests/${request.id}/accept`), 2)
    const [, older] = yield* get("v1/notifications")
    yield* changes("read", 2, act(ann, "v1/markers", { notifications: { last_read_id: older.id } }), 1)
    yield* changes("cleared", 1, act(ann, "v1/notifications/clear"), 0)
    assert.isEmpty(yield* sql`SELECT FROM cache_changes WHERE kind = 'allNotifications'`)
  })))

it.live("so does all that hides notifications, and its end", () =>
  withInbox(Effect.fnUntraced(function*({ act, ann, bob, cat, changes, count, near, settle, sql }) {
    const mona = yield* Moderators.make(near)
    const mention = yield* near.post(bob, "@ann hello")
    const ofBob = (verb, json = {}) => act(ann, `v1/accounts/${bob.id}/${verb}`, json)
    yield* changes("suspended", 1, mona.suspend(bob), 0)
    yield* changes("unsuspended", 0, mona.unsuspend(bob), 1)
    yield* changes("blocked by", 1, act(bob, `v1/accounts/${ann.id}/block`), 0)
    yield* changes("unblocked by", 0, act(bob, `v1/accounts/${ann.id}/unblock`), 1)
    yield* changes("muted", 1, ofBob("mute", { duration: 3_600 }), 0)
    const withoutLog = sql`SET LOCAL session_replication_role = replica`
    const expire = sql`UPDATE mutes SET expires_at = clock_timestamp() + interval '100 ms'`
    yield* changes("the mute ended", 0, sql.withTransaction(Effect.all([withoutLog, expire])), 1)

    const filter = { title: "x", context: ["notifications"], filter_action: "hide" }
    const { id } = yield* act(ann, "v2/filters", { ...filter, keywords_attributes: [{ keyword: "spoiler" }] })
    yield* changes("edited", 1, act(bob, `v1/statuses/${mention.id}`, { status: "@ann spoiler" }, "PUT"), 0)
    yield* act(ann, `v2/filters/${id}`, { expires_in: 2 }, "PUT")
    assert.strictEqual(yield* Effect.andThen(settle, count()), 0)
    yield* eventually(count(), (now) => now === 1)

    const club = yield* act(ann, "x/groups", { username: "club", visibility: "private", joining: "approval" })
    yield* act(cat, `x/groups/${club.id}/join`)
    yield* changes("a request to join was taken back", 2, act(cat, `x/groups/${club.id}/leave`), 1)
    const den = yield* act(cat, "x/groups", { username: "den", visibility: "private", joining: "open" })
    yield* act(ann, `x/groups/${den.id}/join`)
    yield* near.post(cat, "@den @ann secret")
    yield* changes("left", 2, act(ann, `x/groups/${den.id}/leave`), 1)
  })))

it.live("a burst is one event, a new notification is none, and only streams with notifications get it", () =>
  withInbox(Effect.fnUntraced(function*({ act, ann, bob, get, near, settle, socket, told }) {
    const sse = yield* Streams.serverSent(near.base, "/api/v1/streaming/user/notification", ann.token)
    const others = [
      yield* Streams.serverSent(near.base, "/api/x/stream", ann.token),
      yield* Streams.serverSent(near.base, "/api/v1/streaming/user", yield* Moderators.tokenFor(ann, "read:statuses")),
      yield* Streams.serverSent(near.base, "/api/v1/streaming/user", bob.token)
    ]
    for (let n = 0; n < 3; n++) yield* near.post(bob, `@ann ${n}`)
    yield* settle
    for (const { id } of yield* get("v1/notifications")) yield* act(ann, `v1/notifications/${id}/dismiss`)
    assert.strictEqual(told(), 0)
    yield* settle
    assert.deepInclude((yield* Streams.events(sse, event, 1))[0], { payload: "{}" })
    yield* Effect.andThen(settle, Effect.sleep(200))
    assert.deepStrictEqual(socket.received.filter((one) => one.event === event), [{ stream: ["user"], event }])
    assert.notInclude(others.flatMap(({ received }) => received.map((one) => one.event)), event)
  })))

it.live("a change for more people than the log names still reaches everybody", () =>
  withInbox(Effect.fnUntraced(function*({ act, ann, bob, changes, near, sql }) {
    const { id } = yield* near.post(bob, "for a crowd")
    yield* sql`
      INSERT INTO notifications (account, kind, object, from_account)
      SELECT person, 6, ${id}::bigint, ${bob.id}::bigint
      FROM (SELECT generate_series(1, 5000) UNION ALL SELECT ${ann.id}::bigint) p (person)`
    yield* changes("deleted", 1, act(bob, `v1/statuses/${id}`, {}, "DELETE"), 0)
    assert.isBelow((yield* sql`SELECT count(*)::int FROM cache_changes`)[0].count, 300)
    assert.isNotEmpty(yield* sql`SELECT FROM cache_changes WHERE kind = 'allNotifications'`)
  })))
