/** What members share under default settings: presence, the audience of replies, hidden replies and failed posts. */
import { assert, it } from "@effect/vitest"
import * as PastIds from "@rookery/domain/ids/PastIds"
import * as PostErasure from "@rookery/store/erasure/PostErasure"
import * as ImportPosts from "@rookery/store/imports/ImportPosts"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { eventually, withFront } from "../../fixtures/FrontFixture.ts"
import * as Groups from "../../fixtures/Groups.ts"
import * as Streams from "../../fixtures/Streams.ts"

const tomorrow = () => new Date(Date.now() + 86_400_000).toISOString()

/** People with shorthands for paths below `/api`. */
const signUp = (client, ...names) =>
  Effect.forEach(names, (name) =>
    Effect.map(client.signUp(name), ({ id, token }) => {
      const call = (method, path, json?) => client.call(method, `/api/${path}`, { token, json })
      const ok = (method, path, json?) => client.ok(method, `/api/${path}`, { token, json })
      return { id, token, call, ok, post: (status, more = {}) => ok("POST", "v1/statuses", { status, ...more }) }
    }))

it.live("presence is hidden until the member turns it on", () =>
  withFront(Effect.fnUntraced(function*(client) {
    const [ann, bob] = yield* signUp(client, "ann", "bob")
    yield* bob.ok("POST", `v1/accounts/${ann.id}/follow`)
    yield* Streams.socket(client.base, "/api/v1/streaming?stream=user", ann)
    const state = Effect.map(
      Effect.all([ann.ok("GET", "x/presence"), bob.ok("GET", "x/presence")]),
      ([hers, his]) => [hers.visible, his.online]
    )
    assert.deepStrictEqual(yield* state, [false, []])
    yield* ann.ok("PUT", "x/presence", { visible: true })
    assert.deepStrictEqual(yield* state, [true, [ann.id]])
    yield* ann.ok("PUT", "x/presence", { visible: false })
    assert.deepStrictEqual(yield* state, [false, []])
    yield* ann.ok("PUT", "x/presence", { visible: true })
    assert.deepStrictEqual(yield* state, [true, [ann.id]])
  }, Effect.scoped)))

it.live("a reply without a visibility is no wider than its parent, and reaches the parent's author", () =>
  withFront(Effect.fnUntraced(function*(client) {
    const [ann, bob, cat] = yield* signUp(client, "ann", "bob", "cat")
    for (const fan of [bob, cat]) yield* fan.ok("POST", `v1/accounts/${ann.id}/follow`)
    yield* ann.ok("POST", `v1/accounts/${cat.id}/follow`)
    const [open, unlisted, forFollowers, message] = yield* Effect.forEach(
      ["public", "unlisted", "private", "direct"],
      (visibility) => ann.post("@bob Hello", { visibility })
    )
    const privateReply = yield* ann.post("Hi", { visibility: "private", in_reply_to_id: (yield* cat.post("Hi")).id })
    const check = Effect.fnUntraced(function*(cases) {
      for (const [expected, by, parent, status, more] of cases) {
        const { body } = yield* by.call("POST", "v1/statuses", { status, in_reply_to_id: parent.id, ...more })
        const outcome = body.error?.includes("@ann could not read")
          ? "refused"
          : body.audience ?? (body.params ?? body).visibility
        assert.strictEqual(outcome, expected, `"${status}" below a post that is ${parent.visibility}`)
      }
    })
    yield* check([
      ["direct", bob, message, "@ann Yes"],
      ["direct", bob, message, "@ann Yes", { visibility: "" }],
      ["direct", bob, message, "@ann Later", { scheduled_at: tomorrow() }],
      ["direct", ann, message, "@bob And"],
      ["refused", bob, message, "Yes"],
      ["refused", bob, message, "Later", { scheduled_at: tomorrow() }],
      ["comment", bob, forFollowers, "@Ann Yes"],
      ["comment", bob, forFollowers, "She does not follow me"],
      ["private", ann, forFollowers, "My own"],
      ["private", bob, privateReply, "@Ann Yes"],
      ["private", cat, privateReply, "She follows me"],
      ["refused", bob, privateReply, "She does not follow me"],
      ["only_me", ann, yield* ann.post("A note", { visibility: "only_me" }), "@bob Another"],
      ["unlisted", bob, unlisted, "Yes"],
      ["public", bob, open, "Yes"],
      ["public", bob, message, "My choice", { visibility: "public" }],
      ["private", bob, open, "My choice", { visibility: "private" }]
    ])

    const group = yield* Groups.make(client, ann, "class", { visibility: "private", joining: "open" })
    yield* bob.ok("POST", `x/groups/${group.id}/join`)
    const inGroup = yield* ann.post("Homework", { group_id: group.id })
    assert.strictEqual((yield* bob.post("Done", { in_reply_to_id: inGroup.id })).group.id, group.id)

    yield* bob.ok("PATCH", "v1/accounts/update_credentials", { source: { privacy: "private" } })
    yield* check([["private", bob, open, "@ann Yes"], ["refused", bob, open, "Yes"]])
  })))

it.live("an imported reply without a visibility is no wider than its parent", () =>
  withFront(Effect.fnUntraced(function*(client) {
    const sql = yield* SqlClient.SqlClient
    const [ann, bob] = yield* signUp(client, "ann", "bob")
    const line = (externalId, parent, visibility?) => ({
      externalId,
      author: BigInt(ann.id),
      at: Date.now() - 3_600_000 + externalId.charCodeAt(0),
      parent: parent && { externalId: parent, author: null },
      inheritsVisibility: visibility === undefined,
      isComment: visibility === undefined,
      draft: {
        text: "Old",
        spoiler: "",
        sensitive: false,
        visibility: visibility ?? "public",
        language: null,
        repostOf: null
      }
    })
    const write = (...lines) =>
      sql.withTransaction(ImportPosts.write(sql, { id: 1n, client: 1n }, PastIds.make(0, 0), lines))
    yield* write(line("root", undefined, "private"))
    const { ids } = yield* write(line("a", "root"), line("b", "a"), line("c", "b", "public"), line("d", undefined))
    const posts = yield* Effect.forEach(ids, (id) => ann.ok("GET", `v1/statuses/${id}`))
    assert.deepStrictEqual(posts.map(({ visibility }) => visibility), ["private", "private", "public", "public"])

    const byBob = (...given) => ({ ...line(...given), author: BigInt(bob.id) })
    const comments = yield* write(byBob("e", "b"), line("f", "e"))
    for (const id of comments.ids) {
      assert.strictEqual((yield* ann.ok("GET", `v1/statuses/${id}`)).comment_on, String(ids[1]))
    }
  })))

it.live("hidden replies stay hidden after the first post is deleted and erased", () =>
  withFront(Effect.fnUntraced(function*(client) {
    const [ann, bob, cat] = yield* signUp(client, "ann", "bob", "cat")
    for (const isErased of [false, true]) {
      const root = yield* ann.post("Hello")
      const kind = yield* cat.post("Hi", { in_reply_to_id: root.id })
      const rude = yield* bob.post("Go away", { in_reply_to_id: kind.id })
      yield* ann.ok("PUT", `x/statuses/${rude.id}/hidden`)
      yield* ann.ok("DELETE", `v1/statuses/${root.id}`)
      if (isErased) yield* PostErasure.erase(yield* SqlClient.SqlClient, [BigInt(root.id)])
      const context = yield* cat.ok("GET", `v1/statuses/${kind.id}/context`)
      assert.deepStrictEqual([context.descendants, context.has_hidden_replies], [[], true])
      assert.isTrue((yield* cat.ok("GET", `v1/statuses/${rude.id}`)).reply_hidden)
    }
  })))

it.live("the author of a scheduled post that fails is notified, and the list says why", () =>
  withFront(Effect.fnUntraced(function*(client) {
    const sql = yield* SqlClient.SqlClient
    const [ann, bob] = yield* signUp(client, "ann", "bob")
    const [gone, limited, quoted] = yield* Effect.forEach(["a", "b", "c"], (text) => bob.post(text))
    const group = yield* Groups.make(client, bob, "class", { joining: "open" })
    yield* ann.ok("POST", `x/groups/${group.id}/join`)
    const ways = {
      parent_deleted: { in_reply_to_id: gone.id },
      reply_refused: { in_reply_to_id: limited.id },
      quote_refused: { quoted_status_id: quoted.id },
      group_refused: { group_id: group.id }
    }
    for (const [code, way] of Object.entries(ways)) yield* ann.post(code, { ...way, scheduled_at: tomorrow() })
    yield* ann.post("works", { scheduled_at: tomorrow() })
    yield* bob.ok("DELETE", `v1/statuses/${gone.id}`)
    yield* bob.ok("PUT", `v1/statuses/${limited.id}/interaction_policy`, { reply_policy: "nobody" })
    yield* bob.ok("PUT", `v1/statuses/${quoted.id}/interaction_policy`, { quote_approval_policy: "nobody" })
    yield* ann.ok("POST", `x/groups/${group.id}/leave`)

    const publishDue = Effect.andThen(
      sql`UPDATE scheduled_posts SET attempt_at = now() WHERE attempt_at IS NOT NULL`,
      eventually(sql`SELECT FROM scheduled_posts WHERE attempt_at IS NOT NULL`, (rows) => rows.length === 0)
    )
    const notified = Effect.map(
      ann.ok("GET", "v1/notifications?types[]=scheduled_status.failure"),
      (all) => all.map(({ scheduled_status }) => scheduled_status.id)
    )
    yield* publishDue
    const failed = yield* ann.ok("GET", "v1/scheduled_statuses")
    assert.deepStrictEqual(failed.map(({ failure }) => failure?.code), Object.keys(ways).toReversed())
    assert.include(failed.at(-1).failure.message, "deleted")
    assert.sameMembers(yield* notified, Groups.idsOf(failed))

    // The notification ends with the failure, and a second failure notifies again.
    const [, , reply, orphan] = failed
    yield* ann.ok("DELETE", `v1/scheduled_statuses/${orphan.id}`)
    yield* bob.ok("PUT", `v1/statuses/${limited.id}/interaction_policy`, { reply_policy: "everybody" })
    assert.notProperty(
      yield* ann.ok("PUT", `v1/scheduled_statuses/${reply.id}`, { scheduled_at: tomorrow() }),
      "failure"
    )
    assert.sameMembers(yield* notified, Groups.idsOf(failed.slice(0, 2)))
    yield* bob.ok("DELETE", `v1/statuses/${limited.id}`)
    yield* publishDue
    assert.strictEqual((yield* notified)[0], reply.id)
    assert.strictEqual((yield* ann.ok("GET", `v1/scheduled_statuses/${reply.id}`)).failure.code, "parent_deleted")
  })))
