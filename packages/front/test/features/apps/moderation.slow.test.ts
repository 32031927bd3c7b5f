/** Tests a server key that suspends its app's accounts, and works on their reports. */
import { assert, it } from "@effect/vitest"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import * as Apps from "../../fixtures/Apps.ts"
import { type Client, type Someone, withFront } from "../../fixtures/FrontFixture.ts"
import * as Groups from "../../fixtures/Groups.ts"
import * as Staff from "../../fixtures/Staff.ts"

const setUp = Effect.fnUntraced(function*(client: Client) {
  const owner = yield* Staff.member(client, yield* SqlClient.SqlClient, "olga", "owner")
  const [app, other] = [yield* Apps.add(client, owner, "Shop"), yield* Apps.add(client, owner, "Other")]
  const { secret } = yield* app.key("server", { scopes: "moderate" })
  const call = (method: string, path: string, json?: object, token = secret) =>
    client.call(method, `/api/x/app/${path}`, { token, json })
  const ok = (method: string, path: string, json?: object) =>
    client.ok(method, `/api/x/app/${path}`, { token: secret, json })
  const staff = (method: string, path: string, json?: object) =>
    client.ok(method, `/api/x/admin/${path}`, { token: owner.token, json })
  return { owner, app, other, secret, call, ok, staff, ann: yield* app.person("ann"), bob: yield* app.person("bob") }
})

it.live("an app suspends its accounts, and lifts only its own suspensions", () =>
  withFront(Effect.fnUntraced(function*(client) {
    const { ann, app, bob, call, ok, other, owner, secret, staff } = yield* setUp(client)
    const path = "accounts/ann/suspension"
    const statusOfAnn = Effect.map(client.call("GET", Apps.mePath, ann), ({ status }) => status)
    const foreign = yield* other.key("server", { scopes: "read write moderate" })
    for (const [token, status] of [[app.server.secret, 403], [`${secret}:bob`, 403], [foreign.secret, 404]] as const) {
      assert.strictEqual((yield* call("POST", path, {}, token)).status, status)
    }
    const signing = { token: owner.token, json: { kind: "signing", scopes: "read moderate" } }
    assert.strictEqual((yield* client.call("POST", `${app.path}/keys`, signing)).status, 422)
    assert.strictEqual((yield* call("POST", path, { duration: -1 })).status, 422)
    assert.strictEqual(yield* statusOfAnn, 200)

    const first = yield* ok("POST", path, { text: "Spam" })
    assert.deepNestedInclude(first, { suspended: true, "by_app.text": "Spam", "by_app.ends_at": null })
    assert.deepStrictEqual(yield* ok("POST", path, { duration: 60 }), first)
    assert.strictEqual(yield* statusOfAnn, 403)
    assert.deepStrictEqual(yield* ok("DELETE", path, { reason: "Sorry" }), { suspended: false, by_app: null })
    assert.strictEqual(yield* statusOfAnn, 200)
    const log = yield* staff("GET", `log?account_id=${ann.id}`)
    assert.deepStrictEqual(log.map(({ action, by_app, reason }) => [action, by_app, reason]), [
      ["unsuspend", "Shop", "Sorry"],
      ["suspend", "Shop", "Spam"]
    ])

    // The staff's suspension counts, although the app has one in force.
    yield* ok("POST", path)
    yield* staff("POST", `accounts/${ann.id}/suspend`)
    for (let times = 0; times < 2; times++) {
      assert.deepStrictEqual(yield* ok("DELETE", path), { suspended: true, by_app: null })
    }
    assert.strictEqual(yield* statusOfAnn, 403)
    assert.isString((yield* ok("POST", path, { duration: 60 })).by_app.ends_at)
    yield* staff("POST", `accounts/${ann.id}/unsuspend`)
    assert.deepStrictEqual(yield* ok("GET", path), { suspended: false, by_app: null })

    yield* staff("PUT", `accounts/${bob.id}/role`, { role: "moderator" })
    assert.strictEqual((yield* call("POST", "accounts/bob/suspension")).status, 403)
  })))

it.live("an app gets only the reports among its accounts, without what is for the staff", () =>
  withFront(Effect.fnUntraced(function*(client) {
    const { ann, app, bob, call, ok, other, owner, staff } = yield* setUp(client)
    const [mod, stranger] = [yield* app.person("mod"), yield* other.person("ann")]
    const report = ({ token }: Someone, about: Someone, status_ids: ReadonlyArray<string> = []) =>
      client.ok("POST", "/api/v1/reports", { token, json: { account_id: about.id, status_ids, comment: "Rude" } })
    const hidden = [
      yield* report(ann, owner),
      yield* report(owner, ann),
      yield* report(ann, stranger),
      yield* report(stranger, ann),
      yield* report(ann, mod),
      yield* report(mod, ann)
    ]
    yield* staff("PUT", `accounts/${mod.id}/role`, { role: "moderator" })
    const group = yield* Groups.make(client, owner, "club", { visibility: "private" })
    yield* group.add(ann, bob)
    const open = yield* client.post(bob, "Open")
    const [kept, deleted] = yield* Effect.forEach([1, 2], () => client.post(bob, "Secret", { group_id: group.id }))
    const { id } = yield* report(ann, bob, [open.id, kept.id, deleted.id])
    yield* client.ok("DELETE", `/api/v1/statuses/${deleted.id}`, bob)
    yield* staff("POST", `reports/${id}/notes`, { text: "Secret note" })
    yield* staff("POST", `reports/${id}/assign_to_self`)

    const listed = yield* ok("GET", "reports")
    assert.lengthOf(listed, 1)
    assert.deepInclude(listed[0], {
      id,
      account_external_id: "ann",
      target_account_external_id: "bob",
      status_ids: [open.id]
    })
    assert.notMatch(JSON.stringify(listed), /Secret|club|olga/)
    assert.deepStrictEqual(yield* ok("GET", `reports/${id}`), listed[0])
    assert.strictEqual((yield* call("GET", "reports", undefined, app.server.secret)).status, 403)
    for (const one of hidden) {
      assert.strictEqual((yield* call("GET", `reports/${one.id}`)).status, 404)
      assert.strictEqual((yield* call("POST", `reports/${one.id}/resolve`)).status, 404)
    }

    assert.isTrue((yield* ok("POST", `reports/${id}/resolve`)).action_taken)
    assert.isEmpty(yield* ok("GET", "reports"))
    assert.lengthOf(yield* ok("GET", "reports?resolved=true"), 1)
    assert.deepInclude((yield* staff("GET", "log"))[0], { action: "resolve", by_app: "Shop", report_id: id })
  })))
