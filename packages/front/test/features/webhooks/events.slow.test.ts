/** Which events webhooks get, and what they contain. */
import { assert, it } from "@effect/vitest"
import * as Webhooks from "@rookery/domain/webhooks/Webhooks"
import { removeAccount } from "@rookery/store/accounts/AccountRemoval"
import { withoutWebhooks } from "@rookery/store/webhooks/Silence"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { WebhookEvent } from "../../../src/features/webhooks/WebhookSchemas.ts"
import * as Apps from "../../fixtures/Apps.ts"
import { answerProblem } from "../../fixtures/Described.ts"
import { atOnce, eventually, withFront } from "../../fixtures/FrontFixture.ts"
import * as Groups from "../../fixtures/Groups.ts"
import * as Receivers from "../../fixtures/Receivers.ts"
import { makeApply } from "../../fixtures/SignUps.ts"
import * as Staff from "../../fixtures/Staff.ts"

const described = {
  method: "POST",
  pattern: "/api/receiver",
  access: { kind: "open" },
  doc: { summary: "", answer: WebhookEvent }
}
const options = { settings: Receivers.settings }
/** notifications.slow.test.ts has the remaining one. */
const allEvents = Webhooks.events.filter((event) => event !== "notification.created")
const publicEvents = Webhooks.events.filter((event) => !Webhooks.isAlwaysPrivate(event))

const setUp = Effect.fnUntraced(function*(client) {
  const sql = yield* SqlClient.SqlClient
  const owner = yield* Staff.member(client, sql, "olga", "owner")
  const [ann, ben] = yield* Effect.forEach(["ann", "ben"], client.signUp)
  const open = yield* Receivers.hook(client, owner, publicEvents)
  const all = yield* Receivers.hook(client, owner, allEvents, { private: true })
  /** Does something, and returns what each hook got for it. Events arrive in any order, so no type may come twice. */
  const during = Effect.fnUntraced(function*(action) {
    const result = yield* action
    // It wakes the worker, which would otherwise take up to a second for each step.
    yield* open.ok("POST", "/ping")
    const [toOpen, toAll] = yield* Effect.forEach([open, all], (hook) =>
      Effect.map(hook.settled, () => {
        const events = hook.events().filter(({ type }) => type !== "ping")
        for (const { body } of hook.requests.splice(0)) {
          assert.isUndefined(answerProblem(described, { status: 200, body }))
        }
        const types = events.map(({ type }) => type)
        assert.sameMembers(types, [...new Set(types)], "give each write its own step")
        return Object.fromEntries(events.map(({ data, type }) => [type, data]))
      }))
    return { result, toOpen, toAll }
  })
  const by = ({ token }, method, path, json?: object) => client.ok(method, `/api/v1/${path}`, { token, json })
  return { sql, owner, ann, ben, during, by }
})

it.live("every event arrives, signed and with its subject", () =>
  withFront(
    Effect.fnUntraced(function*(client) {
      const { ann, ben, by, during, owner, sql } = yield* setUp(client)
      const seen = new Set()
      const step = Effect.fnUntraced(function*(action, ...types) {
        const { result, toAll, toOpen } = yield* during(action)
        assert.sameMembers(Object.keys(toAll), types)
        assert.sameMembers(Object.keys(toOpen), types.filter((type) => publicEvents.includes(type)))
        for (const type of types) seen.add(type)
        return [toAll[types[0]], result, toOpen[types[0]]]
      })

      const [made, cleo, shown] = yield* step(client.signUp("cleo"), "account.created", "account.approved")
      assert.deepInclude(made, { id: cleo.id, email: "cleo@rookery.example" })
      assert.deepStrictEqual([shown.account.acct, JSON.stringify(shown).includes("cleo@")], ["cleo", false])
      const [renamed] = yield* step(
        by(cleo, "PATCH", "accounts/update_credentials", { display_name: "C" }),
        "account.updated"
      )
      assert.strictEqual(renamed.account.display_name, "C")

      const [posted, { id }] = yield* step(client.post(ann, "Grüße 🐦"), "status.created")
      assert.deepStrictEqual(posted, yield* client.ok("GET", `/api/v1/statuses/${id}`))
      const [edited] = yield* step(by(ann, "PUT", `statuses/${id}`, { status: "edited" }), "status.updated")
      assert.strictEqual(edited.content, "<p>edited</p>")
      const react = (emoji) => client.ok("PUT", `/api/x/statuses/${id}/reaction`, { token: ben.token, json: { emoji } })
      for (const [act, type, emoji] of [
        [by(ben, "POST", `statuses/${id}/favourite`), "favourite.created"],
        [react("🎉"), "favourite.updated", "🎉"],
        [by(ben, "POST", `statuses/${id}/unfavourite`), "favourite.deleted"],
        [react("👍"), "favourite.created", "👍"],
        [by(ben, "POST", `statuses/${id}/unfavourite`), "favourite.deleted"]
      ]) {
        const [like] = yield* step(act, type)
        assert.deepStrictEqual([like.account.id, like.status.id, like.emoji], [ben.id, id, emoji])
      }
      for (const [verb, type] of [["follow", "follow.created"], ["unfollow", "follow.deleted"]]) {
        const [follow] = yield* step(by(ben, "POST", `accounts/${ann.id}/${verb}`), type)
        assert.deepStrictEqual([follow.account.id, follow.target_account.id], [ben.id, ann.id])
      }
      const [report] = yield* step(
        by(ben, "POST", "reports", { account_id: ann.id, comment: "rude" }),
        "report.created"
      )
      assert.strictEqual(report.comment, "rude")
      const [assigned] = yield* step(by(owner, "POST", `admin/reports/${report.id}/assign_to_self`), "report.updated")
      assert.strictEqual(assigned.assigned_account.id, owner.id)
      const [resolved] = yield* step(by(owner, "POST", `admin/reports/${report.id}/resolve`), "report.updated")
      assert.isTrue(resolved.action_taken)
      const [deleted] = yield* step(by(ann, "DELETE", `statuses/${id}`), "status.deleted")
      assert.deepStrictEqual(deleted, { id, account_id: ann.id })

      const founding = Groups.make(client, ann, "choir", { visibility: "public" })
      const [founded, group] = yield* step(founding, "group.created", "group.joined")
      assert.deepInclude(founded, { id: group.id, acct: "choir", visibility: "public" })
      const [ruled] = yield* step(group.ok(ann, "PATCH", "", { rules: "Sing" }), "group.updated")
      assert.strictEqual(ruled.rules, "Sing")
      for (const [route, type] of [["/join", "group.joined"], ["/leave", "group.left"]]) {
        const [member] = yield* step(group.ok(ben, "POST", route), type)
        assert.deepStrictEqual([member.account.id, member.group.id], [ben.id, group.id])
      }
      for (const [account, type] of [[group, "group.deleted"], [cleo, "account.deleted"]]) {
        const { toAll, toOpen } = yield* during(removeAccount(sql, BigInt(account.id)))
        assert.deepStrictEqual([toAll[type], toOpen[type]], [{ id: account.id }, { id: account.id }])
        seen.add(type)
      }
      assert.sameMembers([...seen], allEvents)
    }),
    options
  ))

it.live("what visitors cannot see goes only to a private hook", () =>
  withFront(
    Effect.fnUntraced(function*(client) {
      const { ann, ben, by, during, owner, sql } = yield* setUp(client)
      const secretly = Effect.fnUntraced(function*(action, type) {
        const { result, toAll, toOpen } = yield* during(action)
        assert.deepStrictEqual(toOpen, {}, type)
        assert.property(toAll, type)
        return result
      })
      yield* during(by(ben, "POST", `accounts/${ann.id}/follow`))
      const group = yield* secretly(Groups.make(client, ann, "class"), "group.created")
      yield* secretly(group.add(ben), "group.joined")
      yield* secretly(group.ok(ann, "PATCH", "", { note: "4b" }), "group.updated")
      for (const more of [{ visibility: "private" }, { visibility: "direct" }, { group_id: group.id }]) {
        const { id } = yield* secretly(client.post(ann, "a secret for @ben", more), "status.created")
        yield* secretly(by(ann, "PUT", `statuses/${id}`, { status: "another for @ben" }), "status.updated")
        yield* secretly(by(ben, "POST", `statuses/${id}/favourite`), "favourite.created")
        yield* secretly(by(ben, "POST", `statuses/${id}/unfavourite`), "favourite.deleted")
        yield* secretly(by(ann, "DELETE", `statuses/${id}`), "status.deleted")
      }
      yield* secretly(group.ok(ben, "POST", "/leave"), "group.left")
      yield* during(client.post(ann, "goes with the group", { group_id: group.id }))
      yield* secretly(removeAccount(sql, BigInt(group.id)), "group.deleted")
      yield* during(by(ann, "PATCH", "accounts/update_credentials", { hide_collections: true }))
      yield* secretly(by(ben, "POST", `accounts/${ann.id}/unfollow`), "follow.deleted")

      const choose = (json) => client.ok("PATCH", "/api/x/admin/settings", { token: owner.token, json })
      yield* choose({ sign_up: "approval" })
      const apply = yield* makeApply(client)
      const applicant = Effect.fnUntraced(function*(name) {
        yield* secretly(apply(name), "account.created")
        return (yield* client.ok("GET", "/api/v1/admin/accounts?pending=true", owner))[0]
      })
      const eve = yield* applicant("eve")
      const isGone = eventually(sql`SELECT FROM accounts WHERE id = ${BigInt(eve.id)}`, (rows) => rows.length === 0)
      yield* secretly(Effect.andThen(by(owner, "POST", `admin/accounts/${eve.id}/reject`), isGone), "account.deleted")
      const dora = yield* applicant("dora")
      const { toOpen } = yield* during(by(owner, "POST", `admin/accounts/${dora.id}/approve`))
      assert.strictEqual(toOpen["account.approved"].username, "dora")

      yield* choose({ members_only: true })
      yield* atOnce(client.call("GET", "/api/v1/timelines/public"), ({ status }) => status === 401)
      yield* secretly(client.post(ann, "for members"), "status.created")
    }),
    options
  ))

it.live("events carry an app's ids, also after an erasure, and those of accounts only to a private hook", () =>
  withFront(
    Effect.fnUntraced(function*(client) {
      const { by, during, owner, sql } = yield* setUp(client)
      const app = yield* Apps.add(client, owner, "Runs")
      const idsOf = (external_id) => ({ external_id, app_id: app.path.split("/").at(-1) })
      const step = Effect.fnUntraced(function*(action) {
        const all = yield* during(action)
        assert.notMatch(JSON.stringify(all.toOpen), /user-|app_id/)
        return all
      })
      const { result: cleo, toAll: made } = yield* step(app.person("user-1"))
      assert.deepInclude(made["account.created"], idsOf("user-1"))
      const dan = yield* app.person("user-2")
      const custom = { id: cleo.id, username: "not an account" }
      const merge = { token: app.server.secret, json: { custom } }
      const updated = yield* step(client.ok("PATCH", `${Apps.accountsPath}/user-1/custom`, merge))
      for (const got of [updated.toAll, updated.toOpen]) assert.deepEqual(got["account.updated"].account.custom, custom)
      const followed = yield* step(by(dan, "POST", `accounts/${cleo.id}/follow`))
      assert.deepInclude(followed.toAll["follow.created"].target_account, idsOf("user-1"))

      const { result: run } = yield* step(by(cleo, "POST", "statuses", { status: "Ran", external_id: "run" }))
      const json = { status: "Fast", in_reply_to_id: run.id, external_id: "praise" }
      const { result: reply, toAll, toOpen } = yield* step(by(dan, "POST", "statuses", json))
      assert.deepInclude(toOpen["status.created"], { external_id: "praise", in_reply_to_external_id: "run" })
      assert.deepNestedInclude(toAll["status.created"], {
        "in_reply_to_account_external_id": "user-1",
        "account.external_id": "user-2"
      })

      // One transaction, so that nothing is sent before all is erased.
      const erased = yield* step(sql.withTransaction(removeAccount(sql, BigInt(dan.id))))
      const post = { id: reply.id, account_id: dan.id, external_id: "praise" }
      assert.deepStrictEqual(erased.toOpen["status.deleted"], post)
      assert.deepStrictEqual(erased.toAll["status.deleted"], { ...idsOf(""), ...post, account_external_id: "user-2" })
      assert.deepStrictEqual(erased.toAll["account.deleted"], { id: dan.id, ...idsOf("user-2") })
    }),
    options
  ))

it.live("an import causes no events, and ends nothing for later writes", () =>
  withFront(
    Effect.fnUntraced(function*(client) {
      const { ann, ben, during, sql } = yield* setUp(client)
      const { result: { id } } = yield* during(client.post(ann, "old"))
      const like = (person) => sql`INSERT INTO likes (account, post_id) VALUES (${BigInt(person.id)}, ${BigInt(id)})`
      assert.deepStrictEqual((yield* during(withoutWebhooks(sql, like(ann)))).toAll, {})
      assert.hasAllKeys((yield* during(like(ben))).toAll, ["favourite.created"])
    }),
    options
  ))
