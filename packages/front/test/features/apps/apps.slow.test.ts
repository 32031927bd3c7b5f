/** Tests server keys and signed tokens as an app uses them. `everyRoute.slow.test.ts` has the wrong ones. */
import { assert, it } from "@effect/vitest"
import * as RequestLimits from "@rookery/domain/admission/RequestLimits"
import { AccountStore } from "@rookery/store/accounts/AccountStore"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import * as Apps from "../../fixtures/Apps.ts"
import { type Client, eventually, withFront, withFronts } from "../../fixtures/FrontFixture.ts"
import * as Staff from "../../fixtures/Staff.ts"
import * as Streams from "../../fixtures/Streams.ts"

const { accountsPath, mePath } = Apps

const setUp = Effect.fnUntraced(function*(client: Client) {
  const sql = yield* SqlClient.SqlClient
  const owner = yield* Staff.member(client, sql, "olga", "owner")
  return { sql, owner, app: yield* Apps.add(client, owner, "Recipes") }
})

const statusAt = (client: Client, token: string, path = mePath) =>
  Effect.map(client.call("GET", path, { token }), ({ status }) => status)

it.live("a server key creates accounts and acts for them, until it is revoked at any front", () =>
  withFronts(2, ([first, second]) =>
    Effect.scoped(Effect.gen(function*() {
      const [client, other] = [first!, second!]
      const { app, owner, sql } = yield* setUp(client)
      const ann = yield* app.person("auth0|1:a/b", { username: "ann", display_name: "Ann" })
      assert.strictEqual((yield* app.person("auth0|1:a/b", { username: "other" })).id, ann.id)
      const annPath = `${accountsPath}/${encodeURIComponent("auth0|1:a/b")}`
      const { account } = yield* other.ok("GET", annPath, { token: app.server.secret })
      assert.deepInclude(account, { id: ann.id, username: "ann", display_name: "Ann" })
      const foreign = yield* (yield* Apps.add(client, owner, "Other")).person("1")
      const ids = [owner, foreign, ann].map(({ id }) => `id[]=${id}`).join("&")
      assert.deepStrictEqual(
        yield* client.ok("GET", `${accountsPath}?${ids}`, { token: app.server.secret }),
        [{ external_id: "auth0|1:a/b", account }]
      )
      const post = yield* other.post(ann, "Soup")
      assert.deepStrictEqual([post.account.id, post.application.name], [ann.id, "Recipes"])

      const refusals = [
        [{ external_id: "two words" }, /External id must have/],
        [{ external_id: "2", username: "olga" }, /already been taken/],
        [{ external_id: "2", username: "admin" }, /reserved/],
        [{ external_id: "2", display_name: "x".repeat(31) }, /too long/]
      ] as const
      for (const [json, error] of refusals) {
        assert.match((yield* client.call("POST", accountsPath, { token: app.server.secret, json })).body.error, error)
      }
      assert.strictEqual(yield* statusAt(client, app.server.secret, `${accountsPath}/2`), 404)

      const next = yield* app.key("server")
      const rotated = `${next.secret}:auth0|1:a/b`
      assert.strictEqual((yield* other.ok("GET", mePath, { token: rotated })).id, ann.id)
      assert.strictEqual(yield* statusAt(other, `${next.secret}~%`), 401)
      const [ending, staying] = yield* Effect.forEach(
        [{ token: ann.token }, { protocol: `${next.secret}~${encodeURIComponent("auth0|1:a/b")}` }],
        (access) => Streams.socket(other.base, "/api/v1/streaming/user", access)
      )
      yield* app.revoke(app.server)
      assert.strictEqual(yield* statusAt(client, ann.token), 401)
      assert.strictEqual((yield* Streams.ended(ending!)).code, 1008)
      assert.strictEqual(yield* statusAt(other, ann.token), 401)
      yield* client.post({ ...ann, token: rotated }, "Still here")
      yield* eventually(Effect.sync(() => JSON.stringify(staying!.received)), (all) => all.includes("Still here"))

      const listed = yield* owner.get("/api/x/admin/apps")
      assert.deepStrictEqual(listed[0].keys.map(({ id }: Apps.Key) => id), [app.signing.id, next.id])
      const log = yield* sql<{ line: string }>`SELECT action || ' ' || subject AS line FROM moderation_log`
      assert.includeMembers(log.map(({ line }) => line), [
        "add_app Recipes",
        `create_key Recipes ${next.id}`,
        `revoke_key Recipes ${app.server.id}`
      ])
      const kept = JSON.stringify([listed, log, yield* sql`SELECT k::text FROM app_keys k`])
      for (const secret of [next.secret.slice(-43), "PRIVATE"]) assert.notInclude(kept, secret)

      // A role ends all that the app can do with the account.
      assert.strictEqual(yield* owner.appoint(ann, "moderator"), 200)
      assert.strictEqual((yield* Streams.ended(staying!)).code, 1008)
      assert.strictEqual(yield* statusAt(other, rotated), 403)
      assert.strictEqual((yield* client.call("DELETE", annPath, { token: next.secret })).status, 403)
    }))))

it.live("a signed token creates one account at its first uses, and its stream ends with it", () =>
  withFronts(2, (clients) =>
    Effect.scoped(Effect.gen(function*() {
      const client = clients[0]!
      const { app, owner } = yield* setUp(client)
      const me = (sub: string, claims: object, at = client) =>
        Effect.flatMap(Apps.sign(app.signing, sub, claims), (token) => at.ok("GET", mePath, { token }))
      const firsts = yield* Effect.all(
        ["bob", "bob", "bob", "bob", undefined, undefined].map((name, n) =>
          me("7", { preferred_username: name, name: "Bob" }, clients[n % 2])
        ),
        { concurrency: "unbounded" }
      )
      const bob = yield* app.person("7")
      for (const one of firsts) assert.deepInclude(one, { id: bob.id, display_name: "Bob" })
      assert.strictEqual((yield* (yield* AccountStore).totals).accounts, 2)
      assert.match((yield* me("8", { preferred_username: "olga" })).username, /^olga_[0-9a-f]{10}$/)
      assert.match((yield* me("9", { preferred_username: "admin" })).username, /^user_[0-9a-f]{10}$/)

      const token = yield* Apps.sign(app.signing, "7")
      const stream = yield* Streams.socket(client.base, "/api/v1/streaming/user", { protocol: token })
      const short = yield* Apps.sign(app.signing, "7", { exp: Apps.now() + 3 })
      const ending = yield* Streams.serverSent(client.base, "/api/v1/streaming/user", short)
      yield* client.ok("PATCH", "/api/x/admin/settings", { token: owner.token, json: { members_only: true } })
      const { id } = yield* client.post({ id: bob.id, token }, "Stew")
      yield* Streams.events(stream, "update", 1)
      assert.strictEqual(yield* statusAt(client, token, `/api/v1/statuses/${id}`), 200)
      assert.strictEqual(yield* statusAt(client, app.server.secret, `/api/v1/statuses/${id}`), 422)
      yield* Streams.ended(ending)
      assert.match((yield* client.call("GET", mePath, { token: short })).body.error, /has expired/)
      assert.isFalse(stream.ended.isOver)

      assert.strictEqual(yield* owner.act(bob, "action", { type: "suspend" }), 200)
      yield* Streams.ended(stream)
      for (const one of [token, bob.token]) assert.strictEqual(yield* statusAt(client, one), 403)

      // Only the app's server can give the id of a deleted account a new one.
      yield* client.ok("DELETE", `${accountsPath}/8`, { token: app.server.secret })
      const gone = yield* Apps.sign(app.signing, "8")
      assert.include([401, 403], yield* statusAt(client, gone))
      yield* eventually(client.call("GET", mePath, { token: gone }), ({ text }) => text.includes("was deleted"))
      const again = yield* app.person("8")
      assert.strictEqual((yield* client.ok("GET", mePath, { token: gone })).id, again.id)

      // For its app, a deleted account is gone before it is erased.
      const server = { token: app.server.secret }
      yield* client.ok("DELETE", `${accountsPath}/8`, server)
      assert.strictEqual(yield* statusAt(client, server.token, `${accountsPath}/8`), 404)
      assert.isEmpty(yield* client.ok("GET", `${accountsPath}?id[]=${again.id}`, server))
      const json = { external_id: 8, username: null, display_name: 1984 }
      const created = client.call("POST", accountsPath, { ...server, json })
      const { body: third } = yield* eventually(created, ({ status }) => status !== 409)
      assert.notStrictEqual(third.account.id, again.id)
      assert.deepStrictEqual([third.external_id, third.account.display_name], ["8", "1984"])

      // An app's JSON has numbers as ids, and null for what it lacks.
      const byNumber = yield* Apps.sign(app.signing, 8, { scope: null, name: null })
      assert.strictEqual((yield* client.ok("GET", mePath, { token: byNumber })).id, third.account.id)
      const write = (method: string, path: string, given: object) =>
        client.ok(method, `/api/v1/${path}`, { token: byNumber, json: given })
      const poll = { options: [2024, 2025], expires_in: 600, multiple: null }
      const posted = yield* write("POST", "statuses", { status: "When?", external_id: 77, poll, custom: { a: null } })
      assert.deepStrictEqual(
        [posted.external_id, posted.poll.options[0].title, posted.custom],
        ["77", "2024", { a: null }]
      )
      const profile = { note: "Cook", locked: null, display_name: null, source: { privacy: null } }
      assert.strictEqual((yield* write("PATCH", "accounts/update_credentials", profile)).display_name, "1984")
      yield* write("POST", `accounts/${owner.id}/follow`, { reblogs: null, notify: null })
    }))))

it.live("a key has its own rate limit, which replaces that of the server's address", () =>
  withFront((client) =>
    Effect.gen(function*() {
      const { app, owner } = yield* setUp(client)
      yield* Effect.forEach(["1", "2"], (id) => app.person(id))
      const server = yield* app.key("server", { requests_per_minute: 3 })
      const signing = yield* app.key("signing", { requests_per_minute: 3 })
      const statuses = (tokens: ReadonlyArray<string>) => Effect.forEach(tokens, (token) => statusAt(client, token))
      const people = ["1", "2", "1", "2"]
      assert.deepStrictEqual(yield* statuses(people.map((id) => `${server.secret}:${id}`)), [200, 200, 200, 429])
      const signed = yield* Effect.forEach(people, (id) => Apps.sign(signing, id))
      assert.deepStrictEqual(yield* statuses(signed), [200, 200, 200, 429])

      const wrongTerms = [{ scopes: "admin:read" }, { scopes: "" }, { days: 0 }, { requests_per_minute: -1 }]
      for (const terms of wrongTerms) {
        const json = { kind: "server", ...terms }
        assert.strictEqual((yield* client.call("POST", `${app.path}/keys`, { token: owner.token, json })).status, 422)
      }
      assert.strictEqual((yield* client.call("DELETE", app.path, { token: owner.token })).status, 422)

      yield* eventually(statusAt(client, owner.token), (status) => status === 429)
      assert.strictEqual(yield* statusAt(client, `${app.server.secret}:1`), 200)
    }), { settings: { rateLimits: { ...RequestLimits.none, address: { limit: 30, windowSeconds: 300 } } } }))
