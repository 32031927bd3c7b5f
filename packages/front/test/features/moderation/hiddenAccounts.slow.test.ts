/** Hidden accounts take no place in lists, and hide nothing public from the staff. */
import { assert, it } from "@effect/vitest"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { drain } from "../../fixtures/Background.ts"
import { withFront } from "../../fixtures/FrontFixture.ts"
import * as Groups from "../../fixtures/Groups.ts"
import * as Staff from "../../fixtures/Staff.ts"
import * as Wave from "../../fixtures/Wave.ts"

const { idsOf } = Groups

/** Follows the links until there is none. */
const pagesOf = Effect.fnUntraced(function*(client, { token }, first, relation = "next") {
  const pages = []
  for (let path = first; path !== undefined;) {
    const { body, headers } = yield* client.call("GET", `/api/${path}`, { token })
    pages.push(idsOf(body))
    path = headers.get("link")?.split(", ").find((one) => one.endsWith(`"${relation}"`)).split("/api/")[1].split(">")[0]
  }
  return pages
})

it.live("pages of people are full past suspended and blocked accounts, in both directions (I7)", () =>
  withFront((client) => Effect.gen(function*() {
    const [ann, bob, cat] = yield* Effect.forEach(["ann", "bob", "cat"], (name) => client.signUp(name))
    const post = yield* client.post(ann, "hello")
    const group = yield* Groups.make(client, ann, "club", { visibility: "public" })
    const arrive = (size, name) =>
      Effect.tap(Wave.make(size, name), (wave) => Effect.all([wave.follow([ann.id, group.id]), wave.like([post.id])]))
    const [a] = (yield* arrive(1, "a")).ids
    const many = yield* arrive(1_700, "many")
    const [b] = (yield* arrive(1, "b")).ids
    const [c] = (yield* arrive(1, "c")).ids
    const some = yield* arrive(150, "some")
    yield* Effect.all([some.blockedBy(client, bob), some.blockedBy(client, cat), many.blockedBy(client, cat)])
    const followers = `v1/accounts/${ann.id}/followers?limit=2`
    assert.deepStrictEqual(yield* pagesOf(client, cat, followers), [[c, b], [], [a], []])

    yield* many.suspend
    for (const path of [followers, `v1/statuses/${post.id}/favourited_by?limit=2`]) {
      assert.deepStrictEqual(yield* pagesOf(client, bob, path), [[c, b], [a], []], path)
    }
    const members = `x/groups/${group.id}/members?limit=2`
    assert.deepStrictEqual(yield* pagesOf(client, bob, members), [[c, b], [a, ann.id], []])
    const [{ id }] = yield* (yield* SqlClient.SqlClient)`SELECT min(id) AS id FROM follows`
    assert.deepStrictEqual(yield* pagesOf(client, bob, `${members}&min_id=${id}`, "prev"), [[b, a], [c], []])
    assert.deepStrictEqual((yield* pagesOf(client, cat, "v1/blocks?limit=80")).map(({ length }) => length), [80, 70, 0])
  })))

it.live("Top replies and suggestions reach past suspended and blocked accounts", () =>
  withFront((client) => Effect.gen(function*() {
    const [ann, bob, cat] = yield* Effect.forEach(["ann", "bob", "cat"], (name) => client.signUp(name))
    const root = yield* client.post(ann, "root")
    const [suspended, blocked, fans] = [yield* Wave.make(450), yield* Wave.make(60, "rude"), yield* Wave.make(8, "fan")]
    yield* fans.like([...yield* suspended.post(root.id), ...yield* blocked.post(root.id)])
    const [plain, liked, loved] = yield* fans.post(root.id)
    yield* Effect.all([
      fans.like([liked], 1),
      fans.like([loved], 4),
      fans.follow(suspended.ids, 2),
      fans.follow([ann.id], 1)
    ])
    yield* Effect.all([suspended.suspend, blocked.blockedBy(client, bob)])
    const { descendants } = yield* client.ok("GET", `/api/v1/statuses/${root.id}/context?order=top`, {
      token: bob.token
    })
    assert.deepStrictEqual(idsOf(descendants).slice(0, 3), [loved, liked, plain])

    const suggested = Effect.map(client.ok("GET", "/api/v1/suggestions?limit=1", { token: cat.token }), idsOf)
    assert.deepStrictEqual(yield* suggested, [ann.id])
    yield* client.ok("POST", `/api/v1/accounts/${fans.ids[1]}/follow`, { token: cat.token })
    assert.deepStrictEqual(yield* suggested, [ann.id])
  })))

it.live("the staff reads only the open posts of somebody who blocks them, or is suspended", () =>
  withFront((client) => Effect.gen(function*() {
    const mona = yield* Staff.member(client, yield* SqlClient.SqlClient, "mona", "moderator")
    const ann = yield* client.signUp("ann")
    const group = yield* Groups.make(client, ann, "club")
    const [open, unlisted, ...closed] = idsOf([
      ...yield* Effect.forEach(
        ["public", "unlisted", "private", "direct"],
        (visibility) => client.post(ann, "hi", { visibility })
      ),
      yield* client.post(ann, "secret", { group_id: group.id })
    ])
    const check = Effect.gen(function*() {
      assert.deepStrictEqual(yield* pagesOf(client, mona, `x/admin/accounts/${ann.id}/posts?limit=1`), [
        [unlisted],
        [open],
        []
      ])
      assert.isEmpty(yield* mona.get(`/api/x/admin/accounts/${group.id}/posts`))
      assert.include((yield* mona.get(`/api/x/admin/posts/${open}`)).content, "hi")
      for (const id of closed) {
        assert.strictEqual((yield* client.call("GET", `/api/x/admin/posts/${id}`, { token: mona.token })).status, 404)
      }
    })
    yield* client.ok("POST", `/api/v1/accounts/${mona.id}/block`, { token: ann.token })
    yield* check
    assert.strictEqual(yield* mona.act(ann, "action", { type: "suspend" }), 200)
    yield* check
  })))

it.live("a profile that was cached during a suspension shows reposts of that person as soon as it ends", () =>
  withFront((client) => Effect.gen(function*() {
    const sql = yield* SqlClient.SqlClient
    const mona = yield* Staff.member(client, sql, "mona", "moderator")
    const [ann, bob] = yield* Effect.forEach(["ann", "bob"], (name) => client.signUp(name))
    const { id } = yield* client.post(ann, "hello")
    const repost = yield* client.ok("POST", `/api/v1/statuses/${id}/reblog`, bob)
    const profile = Effect.map(mona.get(`/api/v1/accounts/${bob.id}/statuses`), idsOf)
    assert.strictEqual(yield* mona.act(ann, "action", { type: "suspend" }), 200)
    // A late invalidation for the repost would drop the cached page.
    yield* drain(sql, "outbox")
    assert.deepStrictEqual(yield* profile, [])
    assert.strictEqual(yield* mona.act(ann, "unsuspend"), 200)
    assert.deepStrictEqual(yield* profile, [repost.id])
  })))

it.live("a display name that shows nothing is empty", () =>
  withFront((client) => Effect.gen(function*() {
    const { token } = yield* client.signUp("ann")
    const kept = ["علی\u200cرضا", "👩‍🚀"]
    for (const name of ["\u200c \u200d", "\u3164", "\u2800", "\u202e\ufe0f", ...kept]) {
      const shown = yield* client.ok("PATCH", "/api/v1/accounts/update_credentials", {
        token,
        json: { display_name: name }
      })
      assert.strictEqual(shown.display_name, kept.includes(name) ? name : "")
    }
  })))

it.live("a group of notifications counts and names the people behind a suspended wave", () =>
  withFront((client) => Effect.gen(function*() {
    const sql = yield* SqlClient.SqlClient
    const [ann, bob, cat] = yield* Effect.forEach(["ann", "bob", "cat"], (name) => client.signUp(name))
    const { id } = yield* client.post(ann, "hello")
    const like = ({ token }) => client.ok("POST", `/api/v1/statuses/${id}/favourite`, { token })
    yield* like(bob)
    const wave = yield* Wave.make(200)
    yield* sql`
      INSERT INTO notifications (account, kind, object, from_account, group_key)
      SELECT account, kind, object, sender::bigint, group_key
      FROM notifications, string_to_table(${wave.ids.join()}, ',') sender`
    yield* like(cat)
    const group = Effect.map(client.ok("GET", "/api/v2/notifications", ann), (page) => page.notification_groups[0])
    assert.include(yield* group, { notifications_count: 202 })
    yield* wave.suspend
    assert.deepInclude(yield* group, { notifications_count: 2, sample_account_ids: [cat.id, bob.id] })
  })))
