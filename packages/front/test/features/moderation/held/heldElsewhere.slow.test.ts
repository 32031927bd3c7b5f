/** Tests held posts where they meet restores, limits, apps, downloads and other datacenters. */
import { assert, it } from "@effect/vitest"
import { heldMax, heldPerAccountMax } from "@rookery/domain/moderation/Keywords"
import { holdOverduePosts } from "@rookery/store/backup/Restored"
import * as FailedPosts from "@rookery/store/posts/FailedPosts"
import { Effect } from "effect"
import * as Apps from "../../../fixtures/Apps.ts"
import { drain } from "../../../fixtures/Background.ts"
import { type Datacenter, withDatacenters } from "../../../fixtures/DatacentersFixture.ts"
import { eventually } from "../../../fixtures/FrontFixture.ts"
import { added, fetched } from "../../../fixtures/Pictures.ts"
import * as Staff from "../../../fixtures/Staff.ts"
import { download } from "../../../fixtures/Unzip.ts"
import { as, held, moderatorIn, queue, refused, test, tomorrow } from "./Held.ts"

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
