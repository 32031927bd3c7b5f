/** Text that is meant for a private group reaches it or is refused, however it is written (I20). */
import { assert, it } from "@effect/vitest"
import { AccountStore } from "@rookery/store/accounts/AccountStore"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { type Client, eventually, type Someone, withFront } from "../../fixtures/FrontFixture.ts"
import * as Groups from "../../fixtures/Groups.ts"

const later = () => new Date(Date.now() + 3_600_000).toISOString()

const setUp = Effect.fnUntraced(function*(client: Client) {
  const [teacher, mia, fan] = yield* Effect.forEach(["teacher", "mia", "fan"], client.signUp)
  const group = yield* Groups.make(client, teacher, "class")
  const chess = yield* Groups.make(client, teacher, "chess", { visibility: "public" })
  yield* Effect.all([group.add(mia), chess.add(mia)])
  yield* client.ok("POST", `/api/v1/accounts/${mia.id}/follow`, fan)
  /** Returns the name of the post's group, its visibility if it has none, or the status of the refusal. */
  const send = (json: object, path = "", { token }: Someone = mia) =>
    Effect.map(
      client.call(path === "" ? "POST" : "PUT", `/api/v1/statuses${path}`, { token, json }),
      ({ body, status }) => status === 200 ? body.group?.acct ?? body.visibility : status
    )
  return { teacher, mia, fan, group, chess, send }
})

it.live("a new post goes to the group that it addresses, and is refused where that is unclear", () =>
  withFront(Effect.fnUntraced(function*(client) {
    const { chess, fan, group, mia, send, teacher } = yield* setUp(client)
    const host = (yield* client.ok("GET", "/api/v2/instance")).domain
    const inside = yield* client.post(teacher, "@class Welcome")
    const open = yield* client.post(teacher, "Hello")
    const advert = yield* client.post(teacher, "Join @class")
    for (
      const [expected, json] of [
        ["class", { status: "\u200f@class secret" }],
        ["class", { status: "\u2068＠Cl\u200bass\u2069: secret" }],
        ["class", { status: `\u3164@class@${host} secret`, visibility: "private" }],
        ["class", { spoiler_text: "\u200e@class secret" }],
        ["class", { status: "secret", spoiler_text: "@class", group_id: group.id }],
        ["class", { status: "@teacher @class secret", in_reply_to_id: inside.id }],
        ["class", { status: "\u200f@class secret", quoted_status_id: open.id }],
        [422, { status: "@teacher @class secret" }],
        [422, { status: "@teacher @class secret", in_reply_to_id: open.id }],
        [422, { status: "@teacher @class secret", scheduled_at: later() }],
        [422, { status: "\u200f@class secret", in_reply_to_id: open.id }],
        [422, { status: "\u200f@class secret", group_id: chess.id }],
        [422, { status: "@chess @class secret" }],
        [422, { status: "@class.secret" }],
        [422, { status: "secret", spoiler_text: "For @class", visibility: "private" }],
        ["direct", { status: "@teacher @class psst", visibility: "direct", in_reply_to_id: inside.id }],
        ["public", { status: "@teacher @class Gladly", in_reply_to_id: advert.id }],
        ["public", { status: "I like @class" }],
        ["public", { status: "@teacher @chess is fun" }]
      ]
    ) assert.strictEqual(yield* send(json), expected, JSON.stringify(json))
    assert.strictEqual(yield* send({ status: "\u200f@class secret" }, "", fan), 403)
    assert.notInclude(JSON.stringify(yield* client.ok("GET", `/api/v1/accounts/${mia.id}/statuses`, fan)), "secret")
  })))

it.live("an edit cannot newly address another private group", () =>
  withFront(Effect.fnUntraced(function*(client) {
    const { chess, group, mia, send } = yield* setUp(client)
    const older = yield* client.post(mia, "@choir Who would join?")
    yield* Groups.make(client, mia, "choir")
    const [open, message, inChess, inClass] = yield* Effect.forEach(
      [{}, { visibility: "direct" }, { group_id: chess.id }, { group_id: group.id }],
      (more) => client.post(mia, "Hello", more)
    )
    for (
      const [expected, { id }, json] of [
        ...[open, message, inChess].map((post) => [422, post, { status: "\u200f@class secret" }]),
        [422, open, { status: "@teacher @class secret" }],
        [422, open, { spoiler_text: "@class" }],
        [422, inClass, { status: "@choir secret" }],
        ["class", inClass, { status: "@class secret" }],
        ["public", open, { status: "@chess is fun, and so is @class" }],
        ["public", older, { status: "@choir Who will join?" }]
      ]
    ) assert.strictEqual(yield* send(json, `/${id}`), expected, JSON.stringify(json))
  })))

it.live("what an app gets back leads into the group again", () =>
  withFront(Effect.fnUntraced(function*(client) {
    const { chess, group, mia, send, teacher } = yield* setUp(client)
    const parent = yield* client.post(teacher, "@class Welcome")
    const full = "x".repeat(500)
    for (
      const [name, text, more] of [
        ["class", "secret", { group_id: group.id }],
        ["class", "@CLASS secret", {}],
        ["class", "@teacher secret", { in_reply_to_id: parent.id }],
        ["class", "secret", { quoted_status_id: parent.id }],
        ["class", full, { group_id: group.id }],
        ["chess", "e4", { group_id: chess.id, visibility: "unlisted" }]
      ]
    ) {
      const { content, id } = yield* client.post(mia, text, more)
      const source = client.ok("GET", `/api/v1/statuses/${id}/source`, mia)
      const first = yield* source
      assert.strictEqual(first.original_text ?? first.text, text)
      const edited = yield* client.ok("PUT", `/api/v1/statuses/${id}`, { ...mia, json: { status: first.text } })
      assert.deepStrictEqual([edited.content, yield* source], [content, first])
      const { params } = yield* client.post(mia, text, { ...more, scheduled_at: later() })
      for (const back of [first, params, yield* client.ok("DELETE", `/api/v1/statuses/${id}`, mia)]) {
        assert.strictEqual(back.text, first.text)
        assert.strictEqual(yield* send({ status: back.text, visibility: back.visibility }), name, text)
      }
    }
    for (const status of [`@class ${full}x`, `@teacher ${full}`]) assert.strictEqual(yield* send({ status }), 422)
  })))

it.live("nothing gets out after somebody has left, or the group is deleted", () =>
  withFront(Effect.fnUntraced(function*(client) {
    const { chess, fan, group, mia, send, teacher } = yield* setUp(client)
    const sql = yield* SqlClient.SqlClient
    const schedule = (status: string, more = {}) => client.post(mia, status, { scheduled_at: later(), ...more })
    const publishAll = Effect.gen(function*() {
      yield* sql`UPDATE scheduled_posts SET attempt_at = now()`
      yield* eventually(sql`SELECT FROM scheduled_posts WHERE attempt_at IS NOT NULL`, (rows) => rows.length === 0)
      return (yield* sql`SELECT FROM posts WHERE text LIKE '%secret%'`).length
    })
    const path = `/api/v1/scheduled_statuses/${(yield* schedule("secret", { group_id: group.id })).id}`
    const postpone = Effect.map(client.call("PUT", path, { ...mia, json: { scheduled_at: later() } }), (r) => r.status)
    // Release 0.4 took this for a public post.
    const { id } = yield* schedule("placeholder")
    yield* sql`UPDATE scheduled_posts SET draft = draft || jsonb_build_object('text', ${"\u200f@class secret"}::text)
      WHERE id = ${BigInt(id)}`
    assert.strictEqual(yield* postpone, 200)
    yield* group.ok(mia, "POST", "/leave")
    assert.deepStrictEqual([yield* postpone, yield* publishAll], [403, 0])

    yield* group.add(mia)
    yield* Effect.all([group.ok(teacher, "DELETE"), chess.ok(teacher, "DELETE")])
    assert.strictEqual(yield* send({ status: "@class secret" }), 404)
    yield* client.ok("POST", "/api/x/account/delete", { token: fan.token, json: { password: "correct horse" } })
    yield* eventually(sql`SELECT FROM retired_usernames`, (rows) => rows.length === 3)
    const open = yield* client.post(mia, "Hello")
    assert.deepStrictEqual(
      yield* Effect.all([
        send({ status: "\u200f@Class secret" }),
        send({ status: "@class secret", scheduled_at: later() }),
        send({ status: "@teacher @class secret" }),
        send({ status: "@class secret" }, `/${open.id}`),
        send({ status: "@fan hi" }),
        send({ status: "@chess was fun" }),
        postpone,
        publishAll
      ]),
      [404, 404, 422, 422, "public", "public", 404, 0]
    )
    for (const [method, to, status] of [["POST", "", "@teacher @class x"], ["PUT", `/${open.id}`, "@class x"]]) {
      const { body } = yield* client.call(method, `/api/v1/statuses${to}`, { ...mia, json: { status } })
      assert.include(body.error, "@class is suspended or was deleted")
    }
    const params = Effect.map(client.ok("GET", path, mia), ({ params }) => [params.text, params.visibility])
    assert.deepStrictEqual(yield* params, ["@class secret", "private"])

    yield* client.ok("DELETE", `/api/v1/scheduled_statuses/${id}`, mia)

    // A name that the operator has freed means the group until somebody has it.
    assert.isTrue(yield* (yield* AccountStore).freeUsername("class"))
    assert.strictEqual(yield* send({ status: "@class secret" }), 404)
    yield* client.signUp("class")
    assert.strictEqual(yield* send({ status: "@class Nice name" }), "public")
    assert.deepStrictEqual([yield* params, yield* publishAll], [["secret", "direct"], 0])
  })))

it.live("an edit of a message that answers a private group's post adds members, and no outsider", () =>
  withFront(Effect.fnUntraced(function*(client) {
    const { fan, group, mia, teacher } = yield* setUp(client)
    const ben = yield* client.signUp("ben")
    yield* group.add(ben)
    const parent = yield* client.post(teacher, "@class Welcome")
    const { id } = yield* client.post(mia, "@ben psst", { in_reply_to_id: parent.id, visibility: "direct" })
    yield* group.ok(ben, "POST", "/leave")
    const json = { status: "@ben @teacher psst, @fan is annoying" }
    const { mentions } = yield* client.ok("PUT", `/api/v1/statuses/${id}`, { ...mia, json })
    assert.sameMembers([...Groups.idsOf(mentions)], [ben.id, teacher.id])
    assert.strictEqual((yield* client.call("GET", `/api/v1/statuses/${id}`, fan)).status, 404)
  })))
