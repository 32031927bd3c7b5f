/** Tests what happens to names, posts and logins when an app or an admin renames an account. */
import { assert, it } from "@effect/vitest"
import { AccountStore } from "@rookery/store/accounts/AccountStore"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import * as Apps from "../../fixtures/Apps.ts"
import { type Client, type Someone, withFront } from "../../fixtures/FrontFixture.ts"
import * as Staff from "../../fixtures/Staff.ts"

const setUp = Effect.fnUntraced(function*(client: Client) {
  const sql = yield* SqlClient.SqlClient
  const olga = yield* Staff.member(client, sql, "olga", "owner")
  return {
    sql,
    olga,
    ann: yield* client.signUp("ann"),
    bob: yield* client.signUp("bob"),
    rename: (whom: Someone, username: string, more = {}, { token }: Someone = olga) =>
      client.call("POST", `/api/x/admin/accounts/${whom.id}/rename`, { token, json: { username, ...more } }),
    lookUp: (acct: string) =>
      Effect.map(client.call("GET", `/api/v1/accounts/lookup?acct=${acct}`), ({ body }) => body.id)
  }
})

const idsOf = ({ mentions }: { mentions: Array<Someone> }) => mentions.map(({ id }) => id)

it.live("the old name stays taken, leads to the account, and does not log in", () =>
  withFront(Effect.fnUntraced(function*(client) {
    const { ann, bob, lookUp, olga, rename, sql } = yield* setUp(client)
    const accounts = yield* AccountStore
    const post = yield* client.post(ann, "Soup")
    const read = client.ok("GET", `/api/v1/statuses/${post.id}`)
    yield* read
    yield* client.ok("PATCH", "/api/v1/accounts/update_credentials", { token: bob.token, json: { note: "With @ann" } })
    const bio = Effect.map(client.ok("GET", `/api/v1/accounts/${bob.id}`), ({ note }) => note)

    assert.deepInclude((yield* rename(ann, "Anna", { reason: "Asked" })).body, { id: ann.id, acct: "Anna" })
    assert.deepNestedInclude(yield* read, { url: post.url.replace("@ann", "@Anna"), "account.username": "Anna" })
    assert.deepStrictEqual([yield* lookUp("ANN"), yield* lookUp("anna")], [ann.id, ann.id])
    assert.include(yield* bio, "href")
    const found = yield* client.ok("GET", `/api/v2/search?q=${encodeURIComponent(post.url)}`)
    assert.strictEqual(found.statuses[0].id, post.id)
    assert.isUndefined(yield* accounts.credentials("ann"))
    assert.strictEqual(String((yield* accounts.credentials("anna"))?.id), ann.id)
    assert.strictEqual((yield* rename(bob, "ann")).headers.get("x-rookery-error"), "username_taken")
    const [entry] = yield* olga.get("/api/x/admin/log")
    assert.deepInclude(entry, { action: "rename_account", subject: "ann → Anna", reason: "Asked" })
    assert.deepStrictEqual(yield* sql`SELECT login FROM mails WHERE kind = 'renamed'`, [{ login: "Anna" }])

    // Back, then only the capitals, then away without a redirect.
    for (const name of ["ann", "Ann", "Ann"]) assert.strictEqual((yield* rename(ann, name)).body.username, name)
    assert.strictEqual(yield* lookUp("anna"), ann.id)
    yield* rename(ann, "zoe", { redirect: false })
    assert.deepStrictEqual(yield* Effect.forEach(["ann", "anna", "zoe"], lookUp), [undefined, undefined, ann.id])
    assert.notInclude(yield* bio, "href")

    const app = yield* Apps.add(client, olga, "Recipes")
    const create = (username: string) =>
      client.call("POST", Apps.accountsPath, { token: app.server.secret, json: { external_id: "1", username } })
    assert.strictEqual((yield* create("anna")).status, 422)
    yield* accounts.remove(BigInt(ann.id))
    assert.isEmpty(yield* sql`SELECT FROM former_usernames`)
    for (const name of ["ann", "anna", "zoe"]) assert.strictEqual((yield* rename(bob, name)).status, 422)
    assert.isTrue(yield* accounts.freeUsername("anna"))
    assert.strictEqual((yield* create("anna")).status, 200)
  })))

it.live("old posts keep their recipients", () =>
  withFront(Effect.fnUntraced(function*(client) {
    const { ann, bob, rename } = yield* setUp(client)
    const edit = ({ id }: Someone, json: object) =>
      client.ok("PUT", `/api/v1/statuses/${id}`, { token: bob.token, json })
    const message = yield* client.post(bob, "@ann Psst", { visibility: "direct" })
    yield* client.ok("POST", "/api/x/groups", { token: bob.token, json: { username: "club", visibility: "private" } })
    const inGroup = yield* client.post(bob, "@club Ask @ann")
    yield* rename(ann, "anna")
    for (const text of ["@ann Hello", "@ann and @anna"]) {
      assert.deepStrictEqual(idsOf(yield* client.post(bob, text, { visibility: "direct" })), [ann.id])
    }

    yield* rename(ann, "zoe", { redirect: false })
    assert.isEmpty((yield* client.post(bob, "@ann Hello again")).mentions)
    for (
      const json of [{ status: "@ann Psst!" }, { sensitive: true }, { status: "@ann is @zoe" }, { status: "@zoe" }]
    ) {
      assert.deepStrictEqual(idsOf(yield* edit(message, json)), [ann.id])
      yield* client.ok("GET", `/api/v1/statuses/${message.id}`, { token: ann.token })
    }
    assert.deepStrictEqual(idsOf(yield* edit(inGroup, { status: "@club Do ask @ann" })), idsOf(inGroup))
    assert.include(idsOf(inGroup), ann.id)
    assert.isEmpty((yield* edit(message, { status: "Nobody" })).mentions)

    // The name is freed after a deletion, and another person is renamed to it.
    const accounts = yield* AccountStore
    const [cat, dan] = [yield* client.signUp("cat"), yield* client.signUp("dan")]
    const secret = yield* client.post(bob, "@zoe @cat Psst", { visibility: "direct" })
    yield* Effect.andThen(accounts.remove(BigInt(cat.id)), accounts.freeUsername("cat"))
    assert.strictEqual((yield* rename(dan, "cat")).status, 200)
    for (const json of [{ sensitive: true }, { status: "@zoe Psst" }]) {
      assert.deepStrictEqual(idsOf(yield* edit(secret, json)), [ann.id])
    }
  })))

it.live("who may rename whom, and to what", () =>
  withFront(Effect.fnUntraced(function*(client) {
    const { ann, bob, olga, rename, sql } = yield* setUp(client)
    const statusOf = (...given: Parameters<typeof rename>) => Effect.map(rename(...given), ({ status }) => status)
    for (const name of ["", "a b", "Mods", "BOB", "a".repeat(31)]) {
      assert.strictEqual(yield* statusOf(ann, name), 422, name)
    }
    const json = { username: "club", visibility: "public" }
    const group = yield* client.ok("POST", "/api/x/groups", { token: bob.token, json })
    assert.include((yield* rename(group, "team7x")).body.error, "group")
    const adam = yield* Staff.member(client, sql, "adam", "admin")
    assert.deepStrictEqual([yield* statusOf(olga, "o", {}, adam), yield* statusOf(adam, "Adam", {}, adam)], [403, 200])
    const race = yield* Effect.forEach([ann, bob], (one) => statusOf(one, "first"), { concurrency: 2 })
    assert.sameMembers(race, [200, 422])

    const [app, other] = [yield* Apps.add(client, olga, "Recipes"), yield* Apps.add(client, olga, "Shop")]
    const cook = yield* app.person("7", { username: "cook" })
    const byApp = (token: string, username: string) =>
      client.call("POST", `${Apps.accountsPath}/7/rename`, { token, json: { username } })
    assert.strictEqual((yield* byApp(app.server.secret, "chef")).body.account.username, "chef")
    assert.strictEqual((yield* client.ok("GET", Apps.mePath, cook)).username, "chef")
    assert.strictEqual((yield* byApp(other.server.secret, "x1")).status, 404)
    assert.strictEqual((yield* byApp(cook.token, "x1")).status, 403)
    yield* sql`
      INSERT INTO former_usernames (account, username, username_key, redirects)
      SELECT ${BigInt(cook.id)}, 'n' || n, 'n' || n, true FROM generate_series(2, 100) n`
    assert.include((yield* byApp(app.server.secret, "x1")).body.error, "100 former names")
    assert.strictEqual((yield* byApp(app.server.secret, "cook")).status, 200)
    const chosen = { token: app.server.secret, json: { external_id: "8", datacenter: "west" } }
    assert.include((yield* client.call("POST", Apps.accountsPath, chosen)).body.error, "only one")
  })))
