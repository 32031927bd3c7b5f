/** Tests the keyword rules that refuse a post, or hold it for a moderator. */
import { assert, it } from "@effect/vitest"
import { heldMax, heldPerAccountMax } from "@rookery/domain/moderation/Keywords"
import { holdOverduePosts } from "@rookery/store/backup/Restored"
import { sweepMedia } from "@rookery/store/media/MediaSweep"
import * as FailedPosts from "@rookery/store/posts/FailedPosts"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import * as Apps from "../../../fixtures/Apps.ts"
import { drain } from "../../../fixtures/Background.ts"
import { type Datacenter, withDatacenters } from "../../../fixtures/DatacentersFixture.ts"
import { type Client, eventually, type Someone, withFront } from "../../../fixtures/FrontFixture.ts"
import { added, fetched } from "../../../fixtures/Pictures.ts"
import * as Staff from "../../../fixtures/Staff.ts"
import { download } from "../../../fixtures/Unzip.ts"

const queue = "x/admin/held_posts"
const tomorrow = new Date(Date.now() + 86_400_000).toISOString()
const [held, refused] = ["422 held_for_review", "422 keyword_refused"]

const as = (client: Client, someone: Someone) => {
  const { id, token } = someone
  const ok = (request: string, json?: object) => {
    const [method, path] = request.split(" ")
    return client.ok(method, `/api/${path}`, { token, json })
  }
  /** Returns the status, and the code of an error. */
  const tries = (request: string, json?: object, headers = {}) => {
    const [method, path] = request.split(" ")
    return Effect.map(
      client.call(method, `/api/${path}`, { token, json, headers }),
      (answer) => `${answer.status} ${answer.headers.get("x-rookery-error") ?? ""}`.trim()
    )
  }
  return {
    ...someone,
    ok,
    tries,
    writes: (json: object, key?: string) => tries("POST v1/statuses", json, key ? { "idempotency-key": key } : {}),
    posts: ok(`GET v1/accounts/${id}/statuses`),
    unpublished: ok("GET v1/scheduled_statuses"),
    told: Effect.map(
      ok("GET v1/notifications?types[]=review.pending&types[]=review.approval&types[]=review.rejection"),
      (list) => list.map(({ type }) => type)
    )
  }
}

/** Makes a moderator, and rules that hold "casino" and refuse "pills". */
const moderatorIn = Effect.fnUntraced(function*(client: Client, sql: SqlClient.SqlClient) {
  const mona = as(client, yield* client.signUpWith("mona", "read write follow admin:read admin:write"))
  yield* sql`UPDATE accounts SET role = 'moderator' WHERE id = ${BigInt(mona.id)}`
  const addRules = Effect.all([
    mona.ok("POST x/admin/keywords", { keyword: "casino", action: "hold" }),
    mona.ok("POST x/admin/keywords", { keyword: "pills", action: "refuse" })
  ])
  const count = Effect.map(mona.ok("GET x/admin/overview"), ({ held_posts }) => held_posts)
  return { ...mona, addRules, count, waiting: mona.ok(`GET ${queue}`) }
})

const castOf = Effect.fnUntraced(function*(client: Client) {
  const sql = yield* SqlClient.SqlClient
  const [ann, bob] = [as(client, yield* client.signUp("ann")), as(client, yield* client.signUp("bob"))]
  const published = eventually(
    sql`SELECT FROM scheduled_posts WHERE attempt_at <= now() + interval '1 hour'`,
    (rows) => rows.length === 0
  )
  return { ann, bob, client, mona: yield* moderatorIn(client, sql), published, sql }
})

const test = (name: string, body) =>
  it.live(name, () => withFront((client) => Effect.flatMap(castOf(client), Effect.fnUntraced(body))), 90_000)

test(
  "a rule refuses each text of a post and of an edit, but reads nothing private",
  function*({ ann, bob, client, mona }) {
    const old = yield* ann.ok("POST v1/statuses", { status: "pills, before the rule" })
    const later = yield* ann.ok("POST v1/statuses", { status: "later", scheduled_at: tomorrow })
    assert.strictEqual(yield* mona.tries("POST x/admin/keywords", { keyword: "x", action: "ban" }), "422 invalid")
    yield* mona.addRules
    const picture = (yield* added(client, ann)).id
    yield* ann.ok(`PUT v1/media/${picture}`, { description: "PILLS" })
    const root = yield* bob.ok("POST v1/statuses", { status: "@ann look", visibility: "private" })
    yield* ann.ok(`POST v1/accounts/${bob.id}/follow`)
    const [open, closed] = yield* Effect.forEach(
      ["public", "private"],
      (visibility) => ann.ok("POST x/groups", { username: `${visibility}_club`, display_name: "Club", visibility })
    )
    const texts = [
      { status: "casino and pills" },
      { status: "x", spoiler_text: "pills" },
      { status: "x", poll: { options: ["a", "pills"], expires_in: 600 } },
      { status: "x", media_ids: [picture] },
      { status: "[here](https://pills.example)", content_type: "text/markdown" }
    ]
    const places = [
      { visibility: "private" },
      { scheduled_at: tomorrow },
      { quoted_status_id: old.id },
      { in_reply_to_id: root.id, visibility: "comment" },
      { group_id: open.id }
    ]
    for (const json of [...texts, ...places.map((place) => ({ status: "pills", ...place }))]) {
      assert.strictEqual(yield* ann.writes(json), refused, JSON.stringify(json))
    }
    for (const json of texts) {
      for (const path of [`statuses/${old.id}`, `scheduled_statuses/${later.id}`]) {
        assert.strictEqual(yield* ann.tries(`PUT v1/${path}`, json), refused, `${path} ${JSON.stringify(json)}`)
      }
    }
    assert.strictEqual(yield* ann.tries(`PUT v1/statuses/${old.id}`, { status: "casino" }), "422 edit_needs_review")
    assert.strictEqual(yield* ann.tries(`PUT v1/statuses/${old.id}`, { sensitive: true }), "200")
    const described = (description: string) => ({
      status: "x",
      media_ids: [picture],
      media_attributes: [{ id: picture, description }]
    })
    assert.strictEqual(yield* ann.tries(`PUT v1/statuses/${old.id}`, described("a rook")), "200")
    assert.strictEqual(yield* ann.tries(`PUT v1/statuses/${old.id}`, described("pills")), refused)
    for (const place of [{ visibility: "direct" }, { visibility: "only_me" }, { group_id: closed.id }]) {
      const { id } = yield* ann.ok("POST v1/statuses", { status: "pills casino", ...place })
      assert.strictEqual(yield* ann.tries(`PUT v1/statuses/${id}`, { status: "more pills" }), "200")
    }
    assert.isEmpty(yield* mona.waiting)
  }
)

test(
  "a held post stays private and unchanged, and its approval publishes it once",
  function*({ ann, bob, client, mona, published, sql }) {
    yield* mona.addRules
    const picture = (yield* added(client, ann)).id
    const json = { status: "@bob the casino burnt down", media_ids: [picture] }
    for (const key of ["first", "first", "another", undefined]) assert.strictEqual(yield* ann.writes(json, key), held)
    const [own, ...others] = yield* ann.unpublished
    assert.deepStrictEqual(
      [own.review, own.failure, others, yield* ann.told],
      ["pending", undefined, [], ["review.pending"]]
    )
    for (const change of [
      { scheduled_at: tomorrow },
      { status: "harmless" },
      { media_attributes: [{ id: picture, description: "x" }] }
    ]) {
      assert.strictEqual(yield* ann.tries(`PUT v1/scheduled_statuses/${own.id}`, change), "422 reviewed_post")
    }
    assert.strictEqual(yield* ann.tries(`PUT v1/media/${picture}`, { description: "unread" }), "404 not_found")
    assert.strictEqual(yield* ann.writes({ status: "harmless", media_ids: [picture] }), "422 attachment_gone")
    // This is how 0.11 gives a post a new time.
    assert.isTrue(yield* Effect.isFailure(sql`UPDATE scheduled_posts SET attempt_at = now(), failure = NULL`))
    yield* sql`UPDATE media SET expires_at = expires_at - interval '1 year'`
    yield* sweepMedia

    const [entry] = yield* mona.waiting
    assert.deepInclude(entry, { text: json.status, keywords: '"casino"', visibility: "public" })
    const { url } = entry.media_attachments[0]
    assert.strictEqual((yield* fetched(client, url)).status, 200)
    assert.notStrictEqual((yield* fetched(client, url.split("?")[0])).status, 200)
    assert.deepStrictEqual([yield* mona.count, yield* ann.posts, yield* bob.ok("GET v1/notifications")], [1, [], []])

    const twice = Effect.all([1, 2].map(() => mona.tries(`POST ${queue}/${entry.id}/approve`)), { concurrency: 2 })
    assert.sameMembers(yield* twice, ["200", "404 not_found"])
    yield* published
    const repeat = yield* client.ok("POST", "/api/v1/statuses", {
      token: ann.token,
      json,
      headers: { "idempotency-key": "first" }
    })
    const posts = yield* eventually(ann.posts, (list) => list.length > 0)
    assert.deepStrictEqual(posts.map(({ id, media_attachments: [one] }) => [id, one.id, one.description]), [[
      repeat.id,
      picture,
      null
    ]])
    assert.deepStrictEqual([yield* mona.count, yield* ann.unpublished, yield* ann.told], [0, [], ["review.approval"]])
    const approvals = ann.ok("GET v1/notifications?types[]=review.approval")
    assert.deepStrictEqual((yield* approvals).map(({ status }) => status?.id), [repeat.id])
    yield* ann.ok(`DELETE v1/statuses/${repeat.id}`)
    assert.deepStrictEqual(
      [yield* approvals, (yield* ann.ok("GET v1/notifications/unread_count?types[]=review.approval")).count],
      [[], 0]
    )
    const log = yield* mona.ok("GET x/admin/log")
    assert.deepStrictEqual(log.map(({ action }) => action), ["approve_post", "add_refuse_keyword", "add_hold_keyword"])
  }
)

test(
  "a held post ends with a rejection, a correction, its deletion, or that of its parent",
  function*({ ann, bob, mona, published }) {
    const rules = yield* mona.addRules
    const hold = (json: object, key?: string) =>
      Effect.gen(function*() {
        assert.strictEqual(yield* ann.writes(json, key), held)
        return {
          path: `${queue}/${(yield* mona.waiting)[0].id}`,
          own: `v1/scheduled_statuses/${(yield* ann.unpublished)[0].id}`
        }
      })
    const first = yield* hold({ status: "casino", external_id: "7" })
    const corrected = yield* hold({ status: "casino!", external_id: "7" })
    assert.strictEqual(yield* mona.tries(`POST ${first.path}/approve`), "404 not_found")
    yield* mona.ok(`POST ${corrected.path}/reject`, { reason: "spam" })
    assert.deepStrictEqual(
      [(yield* ann.ok(`GET ${corrected.own}`)).review, yield* ann.told],
      ["rejected", ["review.rejection"]]
    )
    assert.strictEqual(yield* ann.writes({ status: "casino!", external_id: "7" }), refused)
    assert.strictEqual(yield* ann.tries(`PUT ${corrected.own}`, { scheduled_at: tomorrow }), "422 reviewed_post")
    assert.strictEqual(yield* mona.tries(`POST ${corrected.path}/approve`), "404 not_found")
    assert.deepInclude((yield* mona.ok("GET x/admin/log"))[0], {
      action: "reject_post",
      account_id: ann.id,
      reason: "spam"
    })

    const withdrawn = yield* hold({ status: "casino 2" })
    yield* ann.ok(`DELETE ${withdrawn.own}`)
    assert.strictEqual(yield* mona.tries(`POST ${withdrawn.path}/approve`), "404 not_found")

    const parent = yield* bob.ok("POST v1/statuses", { status: "where?" })
    const reply = yield* hold({ status: "casino 3", in_reply_to_id: parent.id })
    yield* bob.ok(`DELETE v1/statuses/${parent.id}`)
    yield* mona.ok(`POST ${reply.path}/approve`)
    yield* published
    assert.strictEqual((yield* ann.ok(`GET ${reply.own}`)).failure.code, "parent_deleted")
    assert.deepStrictEqual(yield* ann.told, ["review.rejection"])
    assert.lengthOf(yield* ann.ok("GET v1/notifications?types[]=scheduled_status.failure"), 1)

    const overtaken = yield* hold({ status: "casino 4" }, "key")
    for (const { id } of rules) yield* mona.ok(`DELETE x/admin/keywords/${id}`)
    assert.strictEqual(yield* ann.writes({ status: "casino 4" }, "key"), "200")
    yield* mona.ok(`POST ${overtaken.path}/approve`)
    yield* published
    assert.lengthOf(yield* ann.posts, 1)
  }
)

test(
  "a scheduled post is checked when it is written, and again when it is due",
  function*({ ann, client, mona, published, sql }) {
    const picture = (yield* added(client, ann)).id
    for (const json of [{ status: "pills" }, { status: "harmless" }, { status: "x", media_ids: [picture] }]) {
      yield* ann.ok("POST v1/statuses", { ...json, scheduled_at: tomorrow })
    }
    yield* mona.addRules
    yield* ann.ok(`PUT v1/media/${picture}`, { description: "casino" })
    yield* sql`UPDATE scheduled_posts SET scheduled_at = now(), attempt_at = now()`
    yield* published
    const left = yield* ann.unpublished
    assert.deepStrictEqual(left.map(({ failure, review }) => review ?? failure.code), ["pending", "keyword_refused"])
    assert.lengthOf(yield* ann.posts, 1)

    assert.strictEqual(yield* ann.writes({ status: "casino", scheduled_at: tomorrow }), held)
    for (const { id } of yield* mona.waiting) yield* mona.ok(`POST ${queue}/${id}/approve`)
    yield* published
    yield* eventually(ann.posts, (list) => list[0].media_attachments[0]?.description === "casino")
    const [approved] = yield* ann.unpublished
    assert.deepInclude(approved, { review: "approved", scheduled_at: tomorrow })
    const path = `v1/scheduled_statuses/${approved.id}`
    assert.strictEqual(yield* ann.tries(`PUT ${path}`, { status: "unread" }), "422 reviewed_post")
    assert.strictEqual(yield* ann.tries(`PUT ${path}`, { scheduled_at: "2099-01-01T00:00:00Z" }), "200")
  }
)

test("an early approval ends with its deleted post", function*({ ann, mona }) {
  yield* mona.addRules
  assert.strictEqual(yield* ann.writes({ status: "casino", scheduled_at: tomorrow }), held)
  for (const { id } of yield* mona.waiting) yield* mona.ok(`POST ${queue}/${id}/approve`)
  assert.deepStrictEqual(yield* ann.told, ["review.approval"])
  for (const { id } of yield* ann.unpublished) yield* ann.ok(`DELETE v1/scheduled_statuses/${id}`)
  assert.deepStrictEqual(yield* ann.told, [])
})

test(
  "an early approval gets its post when that is published, and gives way to a failure",
  function*({ ann, bob, mona, published, sql }) {
    yield* mona.addRules
    const parent = yield* bob.ok("POST v1/statuses", { status: "where?" })
    for (const json of [{ external_id: "7" }, { in_reply_to_id: parent.id }]) {
      assert.strictEqual(yield* ann.writes({ status: "casino", scheduled_at: tomorrow, ...json }), held)
    }
    for (const { id } of yield* mona.waiting) yield* mona.ok(`POST ${queue}/${id}/approve`)
    const approvals = ann.ok("GET v1/notifications?types[]=review.approval")
    const early = yield* approvals
    assert.sameMembers(early.map((one) => one.scheduled_status.id), (yield* ann.unpublished).map(({ id }) => id))
    yield* bob.ok(`DELETE v1/statuses/${parent.id}`)
    yield* sql`UPDATE scheduled_posts SET scheduled_at = now(), attempt_at = now()`
    yield* published
    const [post] = yield* eventually(ann.posts, (list) => list.length > 0)
    assert.deepStrictEqual((yield* approvals).map(({ id, status }) => [id, status?.id]), [[early[0].id, post.id]])
  }
)

test("a correction under the same key takes the place of a held post", function*({ ann, client, mona }) {
  yield* mona.addRules
  const media_ids = [(yield* added(client, ann)).id]
  assert.strictEqual(yield* ann.writes({ status: "casino", media_ids, scheduled_at: tomorrow }, "key"), held)
  assert.strictEqual(yield* ann.writes({ status: "casino", media_ids }, "key"), held)
  assert.deepStrictEqual((yield* mona.waiting).map(({ scheduled_at }) => scheduled_at < tomorrow), [true])
  assert.strictEqual(yield* ann.writes({ status: "harmless", media_ids }, "key"), "200")
  assert.deepStrictEqual([yield* mona.waiting, yield* ann.told, (yield* ann.posts).length], [[], [], 1])
})

test("a repeat is no new post, although it has a former name", function*({ ann, bob, client, mona, sql }) {
  yield* mona.addRules
  const { token } = yield* Staff.member(client, sql, "olga", "owner")
  yield* client.ok("POST", `/api/x/admin/accounts/${bob.id}/rename`, { token, json: { username: "robert" } })
  const json = { status: "@bob casino" }
  for (const key of ["key", undefined]) assert.strictEqual(yield* ann.writes(json, key), held)
  const waiting = yield* mona.waiting
  assert.lengthOf(waiting, 1)
  yield* mona.ok(`POST ${queue}/${waiting[0].id}/reject`)
  assert.deepStrictEqual([yield* ann.writes(json, "key"), yield* mona.count], [refused, 0])
})

test("a restore takes held posts out of the queue, until their authors repeat them", function*({ ann, mona }) {
  yield* mona.addRules
  assert.strictEqual(yield* ann.writes({ status: "casino" }, "key"), held)
  yield* holdOverduePosts
  const [own] = yield* ann.unpublished
  assert.deepStrictEqual([yield* mona.count, yield* ann.told, own.failure?.code], [0, [], "restored"])
  assert.deepStrictEqual([yield* ann.writes({ status: "casino" }, "key"), yield* mona.count], [held, 1])
})

test("the repeat of an approved post that has failed waits for a moderator again", function*({ ann, mona, sql }) {
  yield* mona.addRules
  assert.strictEqual(yield* ann.writes({ status: "casino", scheduled_at: tomorrow }, "key"), held)
  yield* mona.ok(`POST ${queue}/${(yield* mona.waiting)[0].id}/approve`)
  yield* FailedPosts.fail(sql, sql`true`, "account_locked")
  assert.deepStrictEqual([yield* ann.writes({ status: "casino" }, "key"), yield* mona.count], [held, 1])
  assert.deepStrictEqual((yield* ann.unpublished).map(({ review }) => review), ["pending"])
})

test("erasing an account removes its held post", function*({ ann, bob, client, mona, sql }) {
  yield* mona.addRules
  for (const author of [ann, bob]) assert.strictEqual(yield* author.writes({ status: "casino" }), held)
  const olga = yield* Staff.member(client, sql, "olga", "owner")
  assert.strictEqual(yield* olga.act(ann, "action", { type: "suspend" }), 200)
  yield* client.ok("DELETE", `/api/v1/admin/accounts/${ann.id}`, { token: olga.token })
  yield* drain(sql, "account_removals")
  assert.deepStrictEqual(yield* sql`SELECT account::text FROM scheduled_posts`, [{ account: bob.id }])
})

test("an account has few held posts, and they leave the queue while it is suspended", function*({ ann, mona }) {
  yield* mona.addRules
  const all = Array.from({ length: heldPerAccountMax + 2 }, (_, i) => ann.writes({ status: `casino ${i}` }))
  const results = yield* Effect.all(all, { concurrency: 3 })
  assert.deepStrictEqual(results.filter((one) => one !== held), ["422 too_many_held", "422 too_many_held"])
  const [{ id }] = yield* mona.waiting
  yield* mona.ok(`POST x/admin/accounts/${ann.id}/suspend`)
  assert.deepStrictEqual([yield* mona.waiting, yield* mona.count], [[], 0])
  assert.strictEqual(yield* mona.tries(`POST ${queue}/${id}/approve`), "404 not_found")
  yield* mona.ok(`POST x/admin/accounts/${ann.id}/unsuspend`)
  assert.strictEqual(yield* mona.count, heldPerAccountMax)
})

test("a full queue refuses further posts until a decision", function*({ ann, bob, mona, sql }) {
  yield* mona.addRules
  assert.strictEqual(yield* ann.writes({ status: "casino" }), held)
  yield* sql`
    INSERT INTO scheduled_posts (account, scheduled_at, draft, media, request_key, review, review_id, keywords)
    SELECT account, scheduled_at, draft, media, n::text, review, review_id + n, keywords
    FROM scheduled_posts, generate_series(1, ${heldMax - 1}::int) n`
  assert.deepStrictEqual([yield* bob.writes({ status: "casino" }), yield* bob.unpublished], ["422 too_many_held", []])
  assert.strictEqual(yield* bob.writes({ status: "harmless" }), "200")
  yield* mona.ok(`POST ${queue}/${(yield* mona.waiting)[0].id}/reject`)
  assert.strictEqual(yield* bob.writes({ status: "casino" }), held)
})

test("the rules bind an app's server, and an approval keeps its fields", function*({ client, mona, published, sql }) {
  yield* mona.addRules
  const app = yield* Apps.add(client, yield* Staff.member(client, sql, "olga", "owner"), "Runs")
  const finn = as(client, yield* app.person("finn"))
  const fields = { external_id: "run-1", activity_type: "run", custom: { km: 5 }, shown_at: "2026-01-02T03:04:05.000Z" }
  assert.strictEqual(yield* finn.writes({ status: "pills", ...fields }), refused)
  assert.strictEqual(yield* finn.writes({ status: "to the casino", ...fields }), held)
  assert.isEmpty(yield* finn.posts)
  yield* mona.ok(`POST ${queue}/${(yield* mona.waiting)[0].id}/approve`)
  yield* published
  const [post] = yield* eventually(finn.posts, (list) => list.length > 0)
  assert.deepInclude(post, { activity_type: "run", custom: fields.custom, created_at: fields.shown_at })
  assert.strictEqual((yield* finn.ok("POST v1/statuses", { status: "to the casino", ...fields })).id, post.id)
})

test("an author's download has the held post and its picture", function*({ ann, client, mona }) {
  yield* mona.addRules
  const picture = yield* added(client, ann)
  assert.strictEqual(yield* ann.writes({ status: "casino", media_ids: [picture.id] }), held)
  const files = yield* download(client, ann)
  const posts = JSON.parse(String(files.get("scheduled_posts.json")))
  assert.deepStrictEqual(posts.map(({ params, review }) => [params.text, review]), [["casino", "pending"]])
  assert.isTrue(files.has(`pictures/${new URL(picture.url).pathname.split("/").at(-1)}`))
})

test("rules only flag while a datacenter runs 0.11", function*({ mona, sql }) {
  yield* sql`INSERT INTO gossip_datacenters (number, name, own, homes) VALUES (5, 'old', false, '{5}')`
  yield* sql`INSERT INTO datacenter_levels VALUES (5, 7)`
  // The front may have read the levels just before.
  const probe = mona.tries("POST x/admin/keywords", { keyword: "probe", action: "hold" })
  yield* eventually(probe, (answer) => answer === "503 upgrading")
  for (const action of ["hold", "refuse"]) {
    assert.strictEqual(yield* mona.tries("POST x/admin/keywords", { keyword: "casino", action }), "503 upgrading")
  }
  assert.deepInclude(yield* mona.ok("POST x/admin/keywords", { keyword: "casino" }), { action: "flag" })
})

it.live(
  "a moderator decides about a post that another datacenter holds",
  () =>
    withDatacenters(({ all }) =>
      Effect.gen(function*() {
        const [east, west] = all as [Datacenter, Datacenter]
        const mona = yield* moderatorIn(west.client, west.sql)
        yield* mona.addRules
        const ann = as(east.client, yield* east.client.signUp("ann"))
        yield* west.addRemoteAccount(ann, "ann")
        yield* eventually(
          ann.writes({ status: "pills", scheduled_at: "2000-01-01T00:00:00Z" }),
          (one) => one === refused
        )
        assert.strictEqual(
          yield* ann.writes({ status: "casino", media_ids: [(yield* added(east.client, ann)).id] }),
          held
        )
        const [entry] = yield* mona.waiting
        assert.deepStrictEqual([entry.text, entry.account.id, yield* mona.count], ["casino", ann.id, 1])
        assert.strictEqual((yield* fetched(east.client, entry.media_attachments[0].url)).status, 200)
        yield* mona.ok(`POST ${queue}/${entry.id}/approve`)
        assert.strictEqual(yield* mona.tries(`POST ${queue}/${entry.id}/reject`), "404 not_found")
        yield* eventually(ann.posts, (list) => list.length === 1)
        yield* eventually(mona.ok("GET x/admin/log"), ([{ action }]) => action === "approve_post")
      })
    ),
  90_000
)
