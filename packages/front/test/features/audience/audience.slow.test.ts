/** Comments, narrowing and limiting past posts, where the random stories of `groups/stories.slow.test.ts` do not look. */
import { assert, it } from "@effect/vitest"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import { numberOf } from "@rookery/domain/notifications/Notification"
import { checkCounters } from "@rookery/store/db/CounterRepair"
import { importPosts } from "@rookery/store/graph/BulkImport"
import * as PastLimitStore from "@rookery/store/posts/audience/PastLimitStore"
import * as TimelineStore from "@rookery/store/timelines/TimelineStore"
import { readLog } from "@rookery/testkit/caches/Caches"
import * as SentStatements from "@rookery/testkit/caches/SentStatements"
import { Effect, Stream } from "effect"
import { drain } from "../../fixtures/Background.ts"
import { eventually } from "../../fixtures/FrontFixture.ts"
import { upload } from "../../fixtures/Pictures.ts"
import * as Receivers from "../../fixtures/Receivers.ts"
import * as SearchAndTrends from "../../fixtures/SearchAndTrends.ts"
import * as Staff from "../../fixtures/Staff.ts"
import * as Streams from "../../fixtures/Streams.ts"
import { withPeople } from "./People.ts"

const idsOf = (list) => list.map(({ id }) => id)

it.live("a comment is for the readers of its root, also if a restore makes that public", () =>
  withPeople(function*({ client, eva, jo, kim, readersOf, sam, sql }) {
    const root = yield* eva.post("For you", { visibility: "private" })
    const reply = (text, more = {}) => jo.post(text, { in_reply_to_id: root.id, ...more })
    const comment = yield* reply("@kim @sam look")
    assert.include(comment, { visibility: "private", audience: "comment", comment_on: root.id })
    assert.strictEqual(yield* readersOf(comment), "eva jo kim")
    const mentions = (person) => person.ok("GET", "v1/notifications?types[]=mention")
    assert.deepStrictEqual([(yield* mentions(kim)).length, (yield* mentions(sam)).length], [1, 0])

    // Only the member's setting makes a comment of what an app calls followers-only.
    const asApp = (more = {}) => Effect.flatMap(reply("@eva yes", { visibility: "private", ...more }), readersOf)
    assert.strictEqual(yield* asApp(), "eva jo sam")
    const later = yield* reply("@eva later", { visibility: "private", scheduled_at: new Date(Date.now() + 3_600_000) })
    const me = yield* jo.ok("PATCH", "v1/accounts/update_credentials", { source: { replies_as_comments: true } })
    assert.isTrue(me.source.replies_as_comments)
    assert.deepStrictEqual([yield* asApp(), yield* asApp({ as_comment: false })], ["eva jo kim", "eva jo sam"])
    const edited = (visibility?) => jo.ok("PUT", `v1/scheduled_statuses/${later.id}`, { status: "Soon", visibility })
    assert.notProperty((yield* edited()).params, "audience")
    yield* edited("comment")
    assert.strictEqual((yield* edited()).params.audience, "comment")

    yield* sql`UPDATE posts SET visibility = 0 WHERE id = ${BigInt(root.id)}`
    yield* eventually(Effect.andThen(readLog(client), readersOf(root)), (names) => names === "eva jo kim sam")
    assert.strictEqual(yield* readersOf(comment), "eva jo kim")
  }))

it.live("a comment's quote notifies a reader, and its readers can report it until ten minutes after its root is gone", () =>
  withPeople(function*({ eva, jo, kim, sam, sql }) {
    const [deleted, narrowed] = [yield* eva.post("One", { visibility: "private" }), yield* eva.post("Two")]
    yield* eva.narrow(narrowed, "private")
    const comments = yield* Effect.forEach([deleted, narrowed], ({ id }) => jo.post("Rude", { in_reply_to_id: id }))

    for (const [person, count] of [[kim, 1], [sam, 0]]) {
      yield* jo.post("Look", { in_reply_to_id: deleted.id, quoted_status_id: (yield* person.post("A heron")).id })
      assert.lengthOf(
        yield* sql`SELECT FROM notifications WHERE account = ${BigInt(person.id)} AND from_account = ${BigInt(jo.id)}
        AND kind = ${numberOf("quote")}`,
        count
      )
      assert.lengthOf(yield* person.ok("GET", "v1/notifications?types[]=quote"), count)
    }

    yield* eva.ok("DELETE", `v1/statuses/${deleted.id}`)
    yield* eva.narrow(narrowed, "only_me")
    const reports = Effect.forEach(
      comments,
      ({ id }) =>
        Effect.forEach(
          [eva, kim, sam],
          (person) =>
            Effect.map(
              person.call("POST", "v1/reports", { account_id: jo.id, status_ids: [id] }),
              ({ status }) => status
            )
        )
    )
    assert.deepStrictEqual(yield* reports, [[200, 200, 404], [200, 200, 404]])
    yield* sql`UPDATE posts SET deleted_at = deleted_at - interval '11 minutes', parts = jsonb_set(parts, '{narrowed,at}', '1')
      WHERE author = ${BigInt(eva.id)}`
    assert.deepStrictEqual(yield* reports, [[404, 404, 404], [200, 404, 404]])
  }))

it.live("posts for only me are on my profile, also by hashtag, and cost followers no lookups", () =>
  withPeople(function*({ eva, jo, sql }) {
    const timelines = yield* TimelineStore.make
    const query = { sinceId: 0n, minId: 0n, limit: 20, shownTo: { viewer: BigInt(jo.id), context: "profile" } }
    const scans = Effect.map(
      sql`SELECT sum(idx_scan + seq_scan)::int AS scans FROM pg_stat_xact_user_tables WHERE relname LIKE 'posts%'`,
      ([row]) => row.scans
    )
    const lookups = sql.withTransaction(Effect.gen(function*() {
      const before = yield* scans
      assert.lengthOf(yield* timelines.authorPage(BigInt(eva.id), query), 1)
      return (yield* scans) - before
    }))
    yield* eva.post("#diary", { visibility: "private" })
    const few = yield* lookups
    for (let n = 0; n < 15; n++) yield* eva.post("#diary", { visibility: "only_me" })
    assert.isBelow(yield* lookups, few + 15)
    for (const path of ["statuses", "statuses?tagged=diary"]) {
      assert.lengthOf(yield* eva.ok("GET", `v1/accounts/${eva.id}/${path}`), 16)
      assert.lengthOf(yield* jo.ok("GET", `v1/accounts/${eva.id}/${path}`), 1)
    }
  }))

it.live("a thread's statements do not grow with its comments", () => {
  const { record, sent } = SentStatements.make()
  return record(withPeople(function*({ eva, jo, kim }) {
    const statementsFor = Effect.fnUntraced(function*(length) {
      const root = yield* eva.post("For you", { visibility: "private" })
      for (let n = 0; n < length; n++) yield* jo.post("Yes", { in_reply_to_id: root.id })
      const before = sent.length
      assert.lengthOf((yield* kim.ok("GET", `v1/statuses/${root.id}/context`)).descendants, length)
      return sent.length - before
    })
    const few = yield* statementsFor(2)
    assert.isAtMost(yield* statementsFor(25), few + 2)
  }))
})

it.live("nothing new is written while a datacenter of 0.11 runs", () =>
  withPeople(function*({ eva, jo, sql }) {
    const root = yield* eva.post("For you", { visibility: "private" })
    yield* sql`INSERT INTO gossip_datacenters (number, name, own, homes) VALUES (9, 'old', false, '{}')`
    yield* sql`INSERT INTO datacenter_levels VALUES (9, 7)`
    const narrowing = eva.call("PUT", `x/statuses/${root.id}/audience`, { visibility: "private" })
    yield* eventually(narrowing, ({ status }) => status === 503)
    for (const visibility of ["comment", "only_me"]) {
      const { status } = yield* jo.call("POST", "v1/statuses", { status: "Yes", in_reply_to_id: root.id, visibility })
      assert.strictEqual(status, 503)
    }
    assert.strictEqual((yield* eva.call("POST", "x/audience/past", { visibility: "private" })).status, 503)
    assert.notProperty(yield* jo.post("@eva Yes", { in_reply_to_id: root.id }), "audience")
  }))

it.live("a narrowed post leaves streams, trends, media links and ordinary webhooks", () =>
  withPeople(function*({ client, eva, jo, kim, readersOf, sam, sql }) {
    const owner = yield* Staff.member(client, sql, "olga", "owner")
    const hookOf = (more) => Receivers.hook(client, owner, ["status.updated", "status.deleted"], more)
    const [ordinary, trusted] = [yield* hookOf({}), yield* hookOf({ private: true })]
    const file = (yield* upload(client, eva, Buffer.from("notes"), {}, { filename: "notes.txt" })).body
    const post = yield* eva.post("@kim #herons", { media_ids: [file.id] })
    yield* eva.ok("POST", `v1/statuses/${post.id}/pin`)
    yield* sam.ok("POST", "v1/tags/herons/follow")
    for (const fan of [jo, kim, sam]) yield* fan.ok("POST", `v1/statuses/${post.id}/favourite`)
    yield* SearchAndTrends.index
    yield* SearchAndTrends.computeTrends
    const lists = Effect.forEach(
      ["timelines/public", "timelines/tag/herons", "trends/statuses"],
      (path) => Effect.map(jo.ok("GET", `v1/${path}`), ({ length }) => length)
    )
    const link = Effect.map(client.call("GET", new URL(post.media_attachments[0].url).pathname), ({ status }) => status)
    assert.deepStrictEqual([yield* lists, yield* link], [[1, 1, 1], 200])

    yield* drain(sql, "outbox")
    yield* Streams.earlierTransactionsEnded
    const open = (person, stream) => Streams.socket(client.base, `/api/v1/streaming?stream=${stream}`, person)
    const resumable = (person) => Streams.serverSent(client.base, "/api/x/stream", person.token)
    const strangers = [
      yield* open(sam, "public"),
      yield* open(sam, "hashtag&tag=herons"),
      yield* open(sam, "user"),
      yield* resumable(sam)
    ]
    const followers = [yield* open(jo, "user"), yield* resumable(jo)]
    const own = [yield* open(eva, "user"), yield* resumable(eva)]
    const getOnly = Effect.fnUntraced(function*(streams, event) {
      for (const stream of streams) yield* Streams.events(stream, event, 1)
      yield* drain(sql, "outbox")
      const events = streams.flatMap(({ received }) => received.splice(0)).map((one) => one.event)
      assert.notInclude(events, event === "delete" ? "status.update" : "delete")
    })

    const edit = yield* eva.call("PUT", `v1/statuses/${post.id}`, { status: "Hush", visibility: "private" })
    assert.strictEqual(edit.status, 422)
    const narrowed = yield* eva.narrow(post, "private")
    assert.include(narrowed, {
      visibility: "private",
      favourites_count: 3,
      edited_at: null,
      created_at: post.created_at
    })
    yield* getOnly(strangers, "delete")
    yield* getOnly([...followers, ...own], "status.update")
    assert.deepStrictEqual([yield* lists, yield* link], [[0, 0, 0], 404])

    const report = sam.call("POST", "v1/reports", { account_id: eva.id, status_ids: [post.id] })
    assert.include(yield* eva.narrow(post, "only_me"), { visibility: "direct", audience: "only_me", pinned: false })
    yield* getOnly(followers, "delete")
    yield* getOnly(own, "status.update")
    assert.strictEqual(yield* readersOf(post), "eva")
    assert.strictEqual((yield* report).status, 200)
    yield* sql`UPDATE posts SET parts = jsonb_set(parts, '{narrowed,at}', '1') WHERE id = ${BigInt(post.id)}`
    assert.strictEqual((yield* report).status, 404)

    for (const hook of [ordinary, trusted]) yield* hook.settled
    const typesAt = (hook) => hook.events().map(({ type }) => type)
    assert.deepStrictEqual(
      [typesAt(ordinary), typesAt(trusted)],
      [["status.deleted"], ["status.updated", "status.updated"]]
    )
  }, { settings: Receivers.settings, limits: SearchAndTrends.limits }))

it.live("full parts do not prevent narrowing", () =>
  withPeople(function*({ eva, readersOf, sql }) {
    const post = yield* eva.post("@jo Hello", { activity_type: "run" })
    yield* sql`UPDATE posts SET parts = parts || jsonb_build_object('later', repeat('x', 16340)) WHERE id = ${
      BigInt(post.id)
    }`
    assert.include(yield* eva.narrow(post, "only_me"), { visibility: "direct", activity_type: "run" })
    assert.strictEqual(yield* readersOf(post), "eva")
  }))

it.live("limiting past posts goes on after a crash, and sends no live events", () =>
  withPeople(function*({ client, eva, jo, sam, sql }) {
    // With these, the runner needs three steps.
    const [{ id: author, no: authorNo }] = yield* sql`SELECT id, no FROM accounts WHERE username = 'eva'`
    const idOf = (n) => Snowflake.make(Date.now() - 60_000, 900, n)
    yield* importPosts(Array.from({ length: 238 }, (_, n) => ({ id: idOf(n), author, authorNo, text: "Old" })))
    const other = yield* sam.post("Hello")
    const posts = yield* Effect.forEach(
      Array.from({ length: 12 }),
      (_, n) => eva.post(`Post ${n}`, n % 2 === 0 ? { in_reply_to_id: other.id } : {})
    )
    yield* eva.ok("POST", `v1/statuses/${other.id}/reblog`)
    yield* drain(sql, "outbox")
    yield* Streams.earlierTransactionsEnded
    const streams = [
      yield* Streams.socket(client.base, "/api/v1/streaming?stream=user", jo),
      yield* Streams.socket(client.base, "/api/v1/streaming?stream=public", jo),
      yield* Streams.serverSent(client.base, "/api/x/stream", jo.token)
    ]
    assert.strictEqual((yield* eva.ok("GET", "x/audience/past")).state, "none")

    // The runner sees the request only when one step has committed and the next one has failed.
    const store = yield* PastLimitStore.make
    yield* sql.withTransaction(Effect.gen(function*() {
      yield* store.start(BigInt(eva.id), "private")
      assert.strictEqual(yield* store.step(5), 4)
      yield* Effect.flip(sql.withTransaction(Effect.andThen(store.step(5), Effect.fail("crash"))))
      assert.include(yield* store.progress(BigInt(eva.id)), { isRunning: true, changed: 4, total: 250 })
    }))
    const progress = yield* eventually(eva.ok("GET", "x/audience/past"), ({ state }) => state === "done")
    assert.deepStrictEqual(progress, { state: "done", visibility: "private", changed: 250, total: 250 })

    yield* drain(sql, "outbox")
    const readBy = (person) => person.ok("GET", `v1/statuses?${posts.map(({ id }) => `id[]=${id}`).join("&")}`)
    yield* eventually(readBy(sam), ({ length }) => length === 0)
    assert.deepStrictEqual(idsOf(yield* readBy(jo)), idsOf(posts))
    assert.strictEqual((yield* sam.ok("GET", `v1/statuses/${other.id}`)).replies_count, 0)
    const counted = yield* Stream.runCollect(checkCounters({ repair: false }))
    assert.isEmpty(counted.flatMap(({ wrong }) => wrong))

    yield* eva.post("The end")
    for (const stream of streams) {
      yield* Streams.events(stream, "update", 1)
      assert.isEmpty(stream.received.filter(({ event }) => event === "delete" || event === "status.update"))
    }
  }))
