/** Who may reply: policies, hidden replies, locks, and groups in which only moderators start threads. */
import { assert, it } from "@effect/vitest"
import * as GroupRefusals from "@rookery/domain/groups/Refusals"
import { blocked, texts } from "@rookery/domain/replies/Refusals"
import { hiddenMax } from "@rookery/domain/replies/ReplyRules"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import * as Apps from "../../fixtures/Apps.ts"
import { eventually, withFront } from "../../fixtures/FrontFixture.ts"
import * as Groups from "../../fixtures/Groups.ts"
import * as Receivers from "../../fixtures/Receivers.ts"
import * as Staff from "../../fixtures/Staff.ts"
import * as Streams from "../../fixtures/Streams.ts"
import { unzip } from "../../fixtures/Unzip.ts"

const { idsOf } = Groups
const tomorrow = () => new Date(Date.now() + 86_400_000).toISOString()

/** People with shorthands for paths below `/api`. */
const signUp = (client, ...names) =>
  Effect.forEach(names, (name) =>
    Effect.map(client.signUp(name), ({ id, token }) => {
      const call = (method, path, json?, headers?) => client.call(method, `/api/${path}`, { token, json, headers })
      const ok = (method, path, json?) => client.ok(method, `/api/${path}`, { token, json })
      const post = (status, more = {}) => ok("POST", "v1/statuses", { status, ...more })
      return {
        id,
        token,
        call,
        ok,
        post,
        reply: (to, more = {}) => post("Well", { in_reply_to_id: to.id, ...more }),
        /** The status and the error of a post. */
        tries: (json) => Effect.map(call("POST", "v1/statuses", { status: "Well", ...json }), outcomeOf),
        read: ({ id }, rest = "") => ok("GET", `v1/statuses/${id}${rest}`),
        limit: ({ id }, json) => ok("PUT", `v1/statuses/${id}/interaction_policy`, json)
      }
    }))

const outcomeOf = ({ body, status }) => [status, body.error]
const accepted = [200, undefined]

const publishDue = Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  yield* sql`UPDATE scheduled_posts SET attempt_at = now()`
  yield* eventually(sql`SELECT FROM scheduled_posts WHERE attempt_at IS NOT NULL`, (rows) => rows.length === 0)
})

it.live("the policy of the first post holds for the whole thread, and each status tells its viewer", () =>
  withFront(Effect.fnUntraced(function*(client) {
    const sql = yield* SqlClient.SqlClient
    const [ann, fan, named, other] = yield* signUp(client, "ann", "fan", "named", "other")
    yield* fan.ok("POST", `v1/accounts/${ann.id}/follow`)
    const root = yield* ann.post("Hello @named", { quote_approval_policy: "nobody" })
    assert.doesNotHaveAnyKeys(root, ["reply_policy", "reply_refusal", "thread_locked"])
    const below = yield* other.reply(yield* other.reply(root))
    const message = yield* other.post("@fan Psst", { in_reply_to_id: root.id, visibility: "direct" })
    const stream = yield* Streams.socket(client.base, "/api/v1/streaming?stream=user", fan)

    const admitted = { followers: [ann, fan, named], mentioned: [ann, named], everybody: [ann, fan, named, other] }
    for (const [policy, people] of Object.entries({ ...admitted, nobody: [ann] })) {
      const changed = yield* ann.limit(root, { reply_policy: policy })
      assert.deepStrictEqual(
        [changed.reply_policy ?? "everybody", changed.edited_at, changed.quote_approval.automatic],
        [policy, null, []]
      )
      for (const one of [ann, fan, named, other]) {
        const refusal = people.includes(one) ? undefined : policy
        const { ancestors } = yield* one.read(below, "/context")
        for (const status of [yield* one.read(root), yield* one.read(below), ...ancestors]) {
          assert.strictEqual(status.reply_refusal, refusal)
        }
        for (const json of [{ in_reply_to_id: root.id }, { in_reply_to_id: below.id, visibility: "direct" }]) {
          assert.deepStrictEqual(yield* one.tries(json), refusal ? [403, texts[refusal]] : accepted)
        }
      }
    }
    const told = ({ event, payload }) => event === "status.update" && JSON.parse(payload).reply_refusal === "nobody"
    yield* eventually(Effect.sync(() => stream.received.some(told)), Boolean)
    const repost = yield* other.ok("POST", `v1/statuses/${root.id}/reblog`)
    assert.strictEqual(repost.reblog.reply_refusal, "nobody")
    assert.deepStrictEqual(yield* other.tries({ in_reply_to_id: repost.id }), [403, texts.nobody])
    assert.strictEqual((yield* ann.limit(root, { quote_approval_policy: "public" })).reply_policy, "nobody")

    const app = yield* Apps.add(client, yield* Staff.member(client, sql, "olga", "owner"), "Shop")
    const { token } = yield* app.person("u1", { username: "buyer" })
    const byKey = client.call("POST", "/api/v1/statuses", { token, json: { status: "Hi", in_reply_to_id: root.id } })
    assert.deepStrictEqual(outcomeOf(yield* byKey), [403, texts.nobody])

    // Messages go on, but are no way back into the thread. Earlier replies can still be edited.
    assert.deepStrictEqual(yield* fan.tries({ in_reply_to_id: message.id, visibility: "direct" }), accepted)
    assert.deepStrictEqual(yield* fan.tries({ in_reply_to_id: message.id, visibility: "public" }), [403, texts.nobody])
    yield* other.ok("PUT", `v1/statuses/${below.id}`, { status: "Better" })
    for (const json of [{ in_reply_to_id: root.id }, { visibility: "direct" }, { reply_policy: "friends" }]) {
      assert.strictEqual((yield* ann.tries({ reply_policy: "nobody", ...json }))[0], 422)
    }

    // An edit keeps the policy or changes it, and decides who is mentioned.
    const edit = (json) => ann.ok("PUT", `v1/statuses/${root.id}`, json)
    assert.strictEqual((yield* edit({ status: "Hello @other" })).reply_policy, "nobody")
    yield* edit({ reply_policy: "mentioned" })
    assert.deepStrictEqual(yield* named.tries({ in_reply_to_id: root.id }), [403, texts.mentioned])
    const once = other.call(
      "POST",
      "v1/statuses",
      { status: "Once", in_reply_to_id: root.id },
      { "idempotency-key": "k" }
    )
    const first = (yield* once).body
    const waiting = yield* other.reply(below, { scheduled_at: tomorrow() })

    // No cache hears of this change, as if the reply had overtaken its announcement.
    yield* other.read(root)
    yield* sql`UPDATE posts SET parts = '{"replyPolicy": "nobody"}' WHERE id = ${BigInt(root.id)}`
    assert.deepStrictEqual(yield* other.tries({ in_reply_to_id: root.id }), [403, texts.nobody])
    assert.strictEqual((yield* once).body.id, first.id)
    const later = yield* ann.post("Later", { scheduled_at: tomorrow(), reply_policy: "followers" })
    assert.strictEqual(later.params.reply_policy, "followers")
    yield* publishDue
    assert.deepStrictEqual(idsOf(yield* other.ok("GET", "v1/scheduled_statuses")), [waiting.id])
    assert.strictEqual((yield* ann.ok("GET", `v1/accounts/${ann.id}/statuses`))[0].reply_policy, "followers")
    const again = { in_reply_to_id: below.id, scheduled_at: tomorrow() }
    assert.deepStrictEqual(yield* other.tries(again), [403, texts.nobody])
    const postponed = yield* other.call("PUT", `v1/scheduled_statuses/${waiting.id}`, again)
    assert.deepStrictEqual(outcomeOf(postponed), [403, texts.nobody])

    assert.strictEqual((yield* ann.ok("DELETE", `v1/statuses/${root.id}`)).reply_policy, "nobody")
    assert.deepStrictEqual(yield* other.tries({ in_reply_to_id: below.id }), accepted)
  }, Effect.scoped)))

it.live("the author of a thread hides replies, which stay with their authors and in the count", () =>
  withFront(Effect.fnUntraced(function*(client) {
    const sql = yield* SqlClient.SqlClient
    const [ann, ben, cat] = yield* signUp(client, "ann", "ben", "cat")
    const root = yield* ann.post("Hello")
    const [rude, kind] = [yield* ben.reply(root), yield* cat.reply(root)]
    const below = yield* cat.reply(rude)
    const secret = yield* ben.reply(root, { visibility: "private" })
    const message = yield* cat.post("@ann Psst", { in_reply_to_id: kind.id, visibility: "direct" })
    const hide = (by, { id }, method = "PUT") => Effect.map(by.call(method, `x/statuses/${id}/hidden`), (r) => r.status)
    const threadFor = (one, query = "") =>
      Effect.map(one.read(root, `/context${query}`), ({ descendants, has_hidden_replies }) => [
        descendants.filter(({ visibility }) => visibility === "public").map((status) =>
          status.reply_hidden ? [status.id] : status.id
        ),
        has_hidden_replies
      ])
    const refused = [[ben, below], [cat, secret], [ann, secret], [ann, root], [ann, message]]
    assert.deepStrictEqual(yield* Effect.forEach(refused, ([by, one]) => hide(by, one)), [403, 404, 404, 422, 422])

    assert.deepStrictEqual([yield* hide(ann, rude), yield* hide(ann, rude)], [200, 200])
    const whole = [[[rude.id], below.id, kind.id], undefined]
    for (const one of [ann, cat]) assert.deepStrictEqual(yield* threadFor(one), [[kind.id], true])
    assert.deepStrictEqual([yield* threadFor(ben), yield* threadFor(cat, "?with_hidden=true")], [whole, whole])
    const paged = yield* cat.call("GET", `v1/statuses/${root.id}/context?with_hidden=true&page_size=1`)
    assert.include(paged.headers.get("link"), "with_hidden=true")
    assert.isTrue((yield* cat.read(rude)).reply_hidden)
    assert.deepStrictEqual(idsOf((yield* cat.read(rude, "/context")).descendants), [below.id])
    const [own, others] = [yield* ann.read(root), yield* cat.read(root)]
    assert.deepStrictEqual(
      [own.hidden_reply_ids, others.hidden_reply_ids, own.replies_count, own.edited_at],
      [[rude.id], undefined, 2, null]
    )
    const quiet = yield* client.post(ben, "@ann For my followers", { in_reply_to_id: root.id, visibility: "private" })
    yield* hide(ann, quiet)
    assert.deepStrictEqual([own.folded_reply_ids, (yield* cat.read(root)).folded_reply_ids], [undefined, [rude.id]])
    yield* hide(ann, quiet, "DELETE")
    yield* ben.ok("DELETE", `v1/statuses/${quiet.id}`)

    yield* ann.limit(root, { reply_policy: "followers" })
    const { pathname } = new URL((yield* ann.ok("POST", "x/account/archive")).url)
    const zip = yield* Effect.promise(async () => (await fetch(client.base + pathname)).arrayBuffer())
    const downloaded = [...unzip(Buffer.from(zip)).values()].join().replaceAll(/\s/g, "")
    for (const text of ['"reply_policy":"followers"', `"hidden_reply_ids":["${rude.id}"]`]) {
      assert.include(downloaded, text)
    }

    // A block does not keep the author from it, and changes at the same time all count.
    yield* ann.ok("POST", `v1/accounts/${ben.id}/block`)
    yield* Effect.all([hide(ann, rude, "DELETE"), hide(ann, below), hide(ann, kind)], { concurrency: 3 })
    assert.deepStrictEqual(yield* threadFor(cat), [[rude.id, [below.id], [kind.id]], undefined])

    // Deleted replies give way in a full list.
    const fill = (ids) =>
      sql`UPDATE posts SET parts = ${JSON.stringify({ hiddenReplies: ids })}::text::jsonb WHERE id = ${BigInt(root.id)}`
    yield* fill(Array(hiddenMax).fill(kind.id))
    assert.strictEqual(yield* hide(ann, rude), 422)
    yield* cat.ok("DELETE", `v1/statuses/${kind.id}`)
    assert.strictEqual(yield* hide(ann, rude), 422, "it still hides a reply")
    yield* cat.ok("DELETE", `v1/statuses/${message.id}`)
    assert.strictEqual(yield* hide(ann, rude), 200)
    assert.deepStrictEqual((yield* ann.read(root)).hidden_reply_ids, [rude.id])
  })))

it.live("a hidden branch stays hidden, and blocks do not take a thread from its author", () =>
  withFront(Effect.fnUntraced(function*(client) {
    const sql = yield* SqlClient.SqlClient
    const [mod, ann, cat] = yield* signUp(client, "max", "ann", "cat")
    const staff = yield* Staff.member(client, sql, "olga", "owner")
    const group = yield* Groups.make(client, mod, "class")
    yield* group.add(ann, cat)
    const begin = Effect.fnUntraced(function*(name) {
      const [ben] = yield* signUp(client, name)
      yield* group.add(ben)
      const root = yield* ann.post("@class Hello")
      const rude = yield* ben.post("@ann No", { in_reply_to_id: root.id })
      return { ben, root, rude, below: yield* cat.reply(rude), path: `x/statuses/${rude.id}/hidden` }
    })
    const notified = Effect.map(ann.ok("GET", "v1/notifications"), (all) => all.map(({ status }) => status?.id))
    const endings = {
      deleted: ({ ben, rude }) => ben.ok("DELETE", `v1/statuses/${rude.id}`),
      suspended: ({ ben }) => client.ok("POST", `/api/x/admin/accounts/${ben.id}/suspend`, { token: staff.token }),
      muted: ({ ben }) => cat.ok("POST", `v1/accounts/${ben.id}/mute`),
      blocking: ({ ben }) => ben.ok("POST", `v1/accounts/${cat.id}/block`)
    }
    for (const [name, end] of Object.entries(endings)) {
      const { below, ben, path, root, rude } = yield* begin(name)
      assert.include(yield* notified, rude.id)
      yield* ann.ok("PUT", path)
      yield* ben.ok("PUT", `v1/statuses/${rude.id}`, { status: "@ann Never" })
      assert.notInclude(yield* notified, rude.id)
      yield* end({ ben, rude })
      assert.deepInclude(yield* cat.read(root, "/context"), { descendants: [], has_hidden_replies: true }, name)
      yield* ann.ok("DELETE", path)
      assert.include(idsOf((yield* cat.read(root, "/context")).descendants), below.id, name)
    }
    for (const isByAuthor of [true, false]) {
      const { below, ben, path, root, rude } = yield* begin(`ben_${isByAuthor}`)
      const [one, other] = isByAuthor ? [ann, ben] : [ben, ann]
      yield* one.ok("POST", `v1/accounts/${other.id}/block`)
      for (const { id } of [rude, below]) {
        assert.deepStrictEqual(yield* ben.tries({ in_reply_to_id: id }), [403, blocked])
      }
      yield* ann.ok("PUT", path)
      assert.isEmpty((yield* cat.read(root, "/context")).descendants)
      yield* one.ok("POST", `v1/accounts/${other.id}/unblock`)
      yield* ben.reply(rude)
    }

    const byStaff = (action) => client.ok("POST", `/api/x/admin/accounts/${group.id}/${action}`, { token: staff.token })
    yield* byStaff("suspend")
    assert.strictEqual((yield* ann.tries({ group_id: group.id, scheduled_at: tomorrow() }))[0], 404)
    yield* byStaff("unsuspend")

    // The log names who deleted the group, and reads the entries of release 0.5 as deletions too.
    yield* sql`INSERT INTO moderation_log (action, account, reason) VALUES ('suspend', 1, 'deleted by an operator')`
    yield* group.ok(mod, "DELETE", "")
    const [latest, earlier] = yield* client.ok("GET", "/api/x/admin/log", { token: staff.token })
    assert.deepInclude(latest, { action: "delete_group", by_username: "max", subject: "class" })
    assert.deepInclude(earlier, { action: "delete_account", by: null })
  })))

it.live("moderators lock threads, and keep new ones to themselves", () =>
  withFront(
    Effect.fnUntraced(function*(client) {
      const sql = yield* SqlClient.SqlClient
      const [mod, ann, ben] = yield* signUp(client, "max", "ann", "ben")
      const staff = yield* Staff.member(client, sql, "olga", "owner")
      const group = yield* Groups.make(client, mod, "class")
      yield* group.add(ann, ben)
      const hook = yield* Receivers.hook(client, staff, ["status.updated", "group.updated"], { private: true })
      const hookGets = (fields) =>
        eventually(
          Effect.sync(() => hook.events().map(({ data }) => data)),
          (all) => all.some((data) => Object.entries(fields).every(([key, value]) => data[key] === value))
        )
      const root = yield* ann.post("@class Ask @ben", { reply_policy: "mentioned" })
      const below = yield* ben.reply(root)
      yield* ann.limit(root, { reply_policy: "nobody" })
      for (const one of [root, below]) {
        assert.notProperty(yield* mod.read(one), "reply_refusal")
        assert.deepStrictEqual(yield* mod.tries({ in_reply_to_id: one.id }), accepted)
        assert.deepStrictEqual(yield* ben.tries({ in_reply_to_id: one.id }), [403, texts.nobody])
      }
      yield* ann.limit(root, { reply_policy: "everybody" })
      yield* hookGets({ id: root.id, reply_policy: undefined })
      yield* ben.reply(below, { scheduled_at: tomorrow() })
      yield* ben.post("@class Later", { scheduled_at: tomorrow() })

      const outside = yield* ann.post("Hello")
      assert.strictEqual((yield* group.call(ann, "PUT", `/locks/${root.id}`)).status, 403)
      assert.strictEqual((yield* group.call(mod, "PUT", `/locks/${outside.id}`)).status, 404)
      yield* group.ok(mod, "PUT", `/locks/${below.id}`)
      yield* hookGets({ id: root.id, thread_locked: true })
      for (const [one, refusal] of [[ann, "locked"], [ben, "locked"], [mod, undefined]]) {
        const listed = (yield* group.ok(one, "GET", "/timeline")).at(-1)
        for (const status of [listed, yield* one.read(below)]) {
          assert.deepStrictEqual([status.thread_locked, status.reply_refusal], [true, refusal])
          assert.deepStrictEqual(
            yield* one.tries({ in_reply_to_id: status.id }),
            refusal ? [403, texts.locked] : accepted
          )
        }
      }

      assert.strictEqual((yield* group.call(ann, "PATCH", "", { posting: "moderators" })).status, 403)
      assert.strictEqual((yield* group.ok(mod, "PATCH", "", { posting: "moderators" })).posting, "moderators")
      yield* hookGets({ posting: "moderators" })
      const ways = [
        { status: "@class Hi" },
        { quoted_status_id: root.id },
        { group_id: group.id, scheduled_at: tomorrow() }
      ]
      for (const json of ways) assert.deepStrictEqual(yield* ben.tries(json), [403, GroupRefusals.texts.onlyModerators])
      yield* ben.reply(yield* mod.post("@class News"))
      yield* publishDue
      assert.lengthOf(yield* ben.ok("GET", "v1/scheduled_statuses"), 2)

      // Deleting the first post does not open the thread. What the staff does is logged.
      yield* ann.ok("DELETE", `v1/statuses/${root.id}`)
      assert.deepStrictEqual(yield* ann.tries({ in_reply_to_id: below.id }), [403, texts.locked])
      yield* group.ok(staff, "DELETE", `/locks/${below.id}`)
      assert.lengthOf(yield* sql`SELECT FROM moderation_log WHERE action = 'change_group'`, 1)
      assert.deepStrictEqual(yield* ann.tries({ in_reply_to_id: below.id }), accepted)
    }, Effect.scoped),
    { settings: Receivers.settings }
  ))
