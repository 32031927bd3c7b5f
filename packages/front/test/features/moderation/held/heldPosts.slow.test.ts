/** Tests the keyword rules that refuse a post, or hold it for a moderator. */
import { assert } from "@effect/vitest"
import { sweepMedia } from "@rookery/store/media/MediaSweep"
import { Effect } from "effect"
import { eventually } from "../../../fixtures/FrontFixture.ts"
import { added, fetched } from "../../../fixtures/Pictures.ts"
import * as Staff from "../../../fixtures/Staff.ts"
import { as, held, queue, refused, test, tomorrow } from "./Held.ts"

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

test("nobody decides about a higher role's post, and only the highest role about their own", function*(cast) {
  const { client, mona, sql } = cast
  yield* mona.addRules
  const peer = as(client, yield* Staff.member(client, sql, "peer", "moderator"))
  const olga = as(client, yield* Staff.member(client, sql, "olga", "owner"))
  for (const author of [mona, peer, olga]) assert.strictEqual(yield* author.writes({ status: "casino" }), held)
  for (const [reader, authors] of [[mona, ["peer"]], [olga, ["olga", "peer", "mona"]]] as const) {
    assert.deepStrictEqual((yield* reader.ok(`GET ${queue}`)).map(({ account }) => account.username), authors)
    assert.strictEqual((yield* reader.ok("GET x/admin/overview")).held_posts, authors.length)
  }
  const [ofOlga, ofPeer, ofMona] = yield* olga.ok(`GET ${queue}`)
  assert.strictEqual(yield* mona.tries(`POST ${queue}/${ofOlga.id}/reject`), "404 not_found")
  assert.strictEqual(yield* mona.tries(`POST ${queue}/${ofMona.id}/approve`), "404 not_found")
  yield* mona.ok(`POST ${queue}/${ofPeer.id}/approve`)
  yield* olga.ok(`POST ${queue}/${ofOlga.id}/approve`)
  yield* sql`UPDATE accounts SET admin = false, role = NULL WHERE id = ${BigInt(olga.id)}`
  yield* mona.ok(`POST ${queue}/${ofMona.id}/approve`)
})
