/** Tests single sign-on against a real provider, and log-ins that arrive in another datacenter than their account's. */
import { assert, it } from "@effect/vitest"
import * as Logs from "@rookery/observe/Logs"
import { OAuthStore } from "@rookery/store/auth/OAuthStore"
import { makeBrowser } from "@rookery/testkit/Browser"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { cutOff, heal, withDatacenters } from "../../../fixtures/DatacentersFixture.ts"
import { type Client, eventually, withFront } from "../../../fixtures/FrontFixture.ts"
import { clientSecret, startProvider } from "../../../fixtures/OpenIdProvider.ts"
import { withLog } from "../../../fixtures/WithLog.ts"
import { addApp, addPasskey, fromSettings, makeVisitor, own, password, signOn } from "../LogIns.ts"

/** Nothing connects to this address. */
const publicUrl = "http://localhost:8080"

const people = {
  zoe: { preferred_username: "Zoë.Ray", email: "zoe@school.example", email_verified: true },
  twin: { preferred_username: "ann", email: "ann@rookery.example", email_verified: true },
  internal: { email: "sam@intranet" },
  banned: { email: "x@blocked.example", email_verified: true }
}

const makeOwner = Effect.fnUntraced(function*(client: Client, sql: SqlClient.SqlClient) {
  const olga = yield* client.signUpWith("olga", "read write admin:read admin:write")
  yield* sql`UPDATE accounts SET admin = true, role = 'owner' WHERE id = ${BigInt(olga.id)}`
  return olga
})

it.live("takes an invitation along to the provider and back", () =>
  withFront((client) =>
    Effect.scoped(Effect.gen(function*() {
      const provider = yield* startProvider(publicUrl, people)
      const olga = yield* makeOwner(client, yield* SqlClient.SqlClient)
      const staff = (method: string, path: string, json?: object) =>
        client.ok(method, path, { token: olga.token, json })
      yield* staff("PUT", "/api/x/admin/sso", provider.settings)
      yield* staff("PATCH", "/api/x/admin/settings", { sign_up: "invitation" })
      const { code } = yield* staff("POST", "/api/x/invitations", {})
      const zoe = yield* makeVisitor(client)
      const query = new URLSearchParams({ to: zoe.start, invite_code: code })
      const { location } = yield* zoe.visit(`/log-in/sso?${query.toString()}`)
      const form = yield* Effect.flatMap(zoe.visit(yield* provider.logIn(location!, "zoe")), zoe.follow)
      assert.match(form.text, /@olga.* has invited you.*name="follow_inviter"[^>]* checked/s)
      const refused = yield* zoe.send(form, { username: "olga", agreement: "1" })
      assert.match(refused.text, /name="agreement"[^>]* checked/)
      assert.notMatch(refused.text, /name="follow_inviter"[^>]* checked/)
      yield* zoe.send(refused, { username: "zoe", agreement: "1", follow_inviter: "1" })
      yield* eventually(staff("GET", `/api/v1/accounts/${olga.id}/followers`), (all) => all[0]?.username === "zoe")
    })), { settings: { publicUrl } }))

it.live("makes and links accounts by issuer and subject, and keeps the client secret to itself", () =>
  withLog((logged) =>
    withFront((client) =>
      Effect.scoped(Effect.gen(function*() {
        const provider = yield* startProvider(publicUrl, people)
        const olga = yield* makeOwner(client, yield* SqlClient.SqlClient)
        const ann = yield* client.signUp("ann")
        const staff = (method: string, path: string, json?: object) =>
          client.call(method, path, { token: olga.token, json })
        const configure = (change: object) => staff("PUT", "/api/x/admin/sso", { ...provider.settings, ...change })
        assert.include(
          (yield* configure({ issuer: `${provider.issuer}/none` })).body.error,
          "No OpenID provider answers"
        )
        assert.include((yield* configure({ issuer: "ftp://id.example" })).body.error, "https")
        assert.include((yield* configure({ client_secret: "a wrong one" })).body.error, "refuses this client")
        assert.notInclude((yield* makeVisitor(client)).page.text, "School")
        // As if the secret had expired since it was saved.
        const expired = { name: "School", issuer: provider.issuer, clientId: "rookery", clientSecret: "a wrong one" }
        yield* OAuthStore.use((oauth) =>
          oauth.setProvider({ ...expired, admitsEverybody: false }, { by: null, reason: "" })
        )
        yield* staff("GET", "/api/x/admin/sso")
        assert.include((yield* makeVisitor(client)).page.text, "Log in with School")
        assert.strictEqual((yield* signOn(client, provider, "zoe")).arrived.status, 502)
        const failures = JSON.stringify(logged(Logs.names.logInFailed))
        assert.include(failures, "invalid_client")
        assert.notInclude(failures, "a wrong one")
        const saved = yield* configure({})
        const moved = yield* configure({ issuer: `${provider.issuer}/other`, client_secret: "" })
        assert.include(moved.body.error, "client_secret")
        for (
          const { text } of [saved, yield* staff("GET", "/api/x/admin/sso"), yield* staff("GET", "/api/x/admin/log")]
        ) {
          assert.include(text, provider.issuer)
          assert.notInclude(text, clientSecret)
        }

        // The first log-in, while sign-ups are closed.
        assert.strictEqual((yield* staff("PATCH", "/api/x/admin/settings", { sign_up: "closed" })).status, 200)
        yield* staff("POST", "/api/x/admin/rules", { text: "Be kind" })
        const zoe = yield* signOn(client, provider, "zoe")
        assert.include(zoe.arrived.text, 'value="Zoe_Ray"')
        assert.include(zoe.arrived.text, "Be kind")
        assert.strictEqual((yield* zoe.visit(zoe.back)).status, 410)
        const join = (who: typeof zoe, username: string) => who.send(who.arrived, { username, agreement: "1" })
        assert.strictEqual((yield* join(zoe, "zoe")).status, 403)
        yield* configure({ client_secret: "", admits_everybody: true })
        assert.include((yield* join(zoe, "ann")).text, "already been taken")
        assert.include((yield* join(zoe, "zoe")).text, "@zoe")
        assert.strictEqual(yield* (yield* signOn(client, provider, "zoe")).who, "zoe")

        // Blocks apply all the same, and an address gives no access to the account that has it.
        yield* staff("POST", "/api/v1/admin/email_domain_blocks", { domain: "blocked.example" })
        for (const subject of ["banned", "twin"]) {
          const stranger = yield* signOn(client, provider, subject)
          assert.include((yield* join(stranger, "stranger")).text, "can’t be used")
          assert.isUndefined(yield* stranger.who)
        }

        // Without a password, the provider confirms changes.
        const token = yield* zoe.token
        const setPassword = client.call("POST", "/api/x/account/password", { token, json: { new_password: password } })
        assert.strictEqual((yield* fromSettings(client, provider, token, "confirm", "twin")).status, 403)
        assert.strictEqual((yield* setPassword).body.details.password[0].error, "ERR_UNCONFIRMED")
        assert.strictEqual((yield* fromSettings(client, provider, token, "confirm", "zoe")).location, "/settings")
        const { confirmed, has_password, methods: [{ id }] } = yield* client.ok("GET", own, { token })
        assert.deepStrictEqual([confirmed, has_password], [true, false])
        assert.include(
          (yield* client.call("POST", `${own}/methods/${id}/delete`, { token })).body.error,
          "password first"
        )
        assert.strictEqual((yield* setPassword).status, 200)

        // A member links their identity, and still needs their second factor.
        assert.strictEqual((yield* client.call("POST", "/log-in/sso/link", { token: ann.token })).status, 422)
        assert.strictEqual((yield* fromSettings(client, provider, ann.token, "link", "zoe")).status, 409)
        assert.strictEqual((yield* fromSettings(client, provider, ann.token, "link", "twin")).location, "/settings")
        const { next } = yield* addApp(client, ann)
        const linked = yield* signOn(client, provider, "twin")
        assert.isUndefined(yield* linked.who)
        assert.include((yield* linked.send(linked.arrived, { otp: next })).text, "@ann")

        // With approval, a new person waits, also at their next log-in.
        yield* staff("PATCH", "/api/x/admin/settings", { sign_up: "approval" })
        yield* configure({})
        const waiting = yield* signOn(client, provider, "internal")
        for (const page of [yield* join(waiting, "waiting"), (yield* signOn(client, provider, "internal")).arrived]) {
          assert.match(page.text, /approv/i)
        }
        assert.isUndefined(yield* waiting.who)

        // The same subject of another issuer is another person.
        const second = yield* startProvider(publicUrl, people)
        yield* configure(second.settings)
        assert.include((yield* signOn(client, second, "zoe")).arrived.text, "Choose the name")
        assert.isNull((yield* staff("DELETE", "/api/x/admin/sso")).body.provider)
        assert.strictEqual((yield* zoe.visit("/log-in/sso")).status, 404)
      })), { settings: { publicUrl } })
  ))

it.live("logs in and resets factors from any datacenter", () =>
  withDatacenters((fixture) =>
    Effect.gen(function*() {
      const [east, west, south] = fixture.all
      const provider = yield* startProvider(publicUrl, people)
      const olga = yield* makeOwner(east.client, east.sql)
      const ann = yield* west.client.signUp("ann")
      yield* east.addRemoteAccount(ann, "ann")
      yield* east.client.ok("PUT", "/api/x/admin/sso", { token: olga.token, json: provider.settings })
      for (const { client } of [west, south]) {
        yield* eventually(makeBrowser(client.base).visit("/log-in/sso"), ({ status }) => status === 303)
      }
      assert.strictEqual((yield* fromSettings(east.client, provider, ann.token, "link", "twin")).status, 303)
      assert.strictEqual((yield* fromSettings(east.client, provider, olga.token, "link", "twin")).status, 409)
      const { codes, next } = yield* addApp(east.client, ann)
      const passkey = yield* addPasskey(east.client, ann, publicUrl)

      const byPassword = yield* makeVisitor(east.client)
      const asks = yield* byPassword.logIn(byPassword.page, "ann")
      assert.isUndefined(yield* byPassword.who)
      yield* byPassword.submit(asks, { credential: "", otp: next })
      assert.strictEqual(yield* byPassword.who, "ann")

      const byProvider = yield* signOn(south.client, provider, "twin")
      assert.isUndefined(yield* byProvider.who)
      assert.include((yield* byProvider.send(byProvider.arrived, { otp: codes[0]! })).text, "@ann")

      const byPasskey = yield* makeVisitor(south.client)
      const page = yield* byPasskey.visit("/log-in/passkey")
      const credential = passkey.get(page)
      const passed = yield* byPasskey.submit(page, { credential })
      assert.strictEqual(passed.status, 307)
      yield* byPasskey.visit(passed.location!, new URLSearchParams({ credential }))
      assert.strictEqual(yield* byPasskey.who, "ann")

      // Nobody gets a second account because theirs cannot be reached.
      const reset = east.client.call("POST", `/api/x/admin/accounts/${ann.id}/reset_second_factors`, {
        token: olga.token
      })
      const cut = yield* makeVisitor(south.client)
      cutOff(fixture, 1)
      const back = yield* provider.logIn((yield* cut.visit("/log-in/sso")).location!, "twin")
      const during = yield* Effect.all([cut.visit(back), reset], { concurrency: 2 })
      assert.deepStrictEqual(during.map(({ status }) => status), [503, 503])
      yield* heal(fixture, 1)

      // The role in the account's own datacenter counts.
      yield* west.sql`UPDATE accounts SET admin = true, role = 'owner' WHERE id = ${BigInt(ann.id)}`
      assert.strictEqual((yield* reset).status, 403)
      yield* west.sql`UPDATE accounts SET role = NULL WHERE id = ${BigInt(ann.id)}`
      assert.deepStrictEqual((yield* reset).body, { changed: true })
      yield* eventually(west.client.call("GET", own, { token: ann.token }), ({ status }) => status === 401)
      assert.strictEqual(yield* (yield* signOn(south.client, provider, "twin")).who, "ann")
    }), { publicUrl }))
