/** Tests that no way to a token skips the second factor. The web app's own page is in test/web/journey.fast.test.ts. */
import { assert, it } from "@effect/vitest"
import { AccountId } from "@rookery/domain/ids/Ids"
import { OAuthStore } from "@rookery/store/auth/OAuthStore"
import { InstanceStore } from "@rookery/store/instance/InstanceStore"
import { StaffStore } from "@rookery/store/moderation/sanctions/StaffStore"
import { formOf, makeBrowser } from "@rookery/testkit/Browser"
import { makePasskey } from "@rookery/testkit/SoftPasskey"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { globSync, readFileSync } from "node:fs"
import { basename } from "node:path"
import * as Secrets from "../../../../src/features/auth/Secrets.ts"
import * as ResetLink from "../../../../src/features/logIn/passwords/ResetLink.ts"
import { type Client, eventually, type Someone, withFront, withFronts } from "../../../fixtures/FrontFixture.ts"
import { tokenFor } from "../../../fixtures/Moderators.ts"
import { addApp, addPasskey, makeVisitor, own, password } from "../LogIns.ts"

const origin = "https://rookery.example"

const idOf = ({ id }: Someone) => AccountId.make(BigInt(id))

const grantFor = (client: Client, username: string) =>
  Effect.map(
    client.register(),
    ({ client_id, client_secret }) => (more: object = {}) =>
      client.call("POST", "/oauth/token", {
        json: { grant_type: "password", client_id, client_secret, username, password, ...more }
      })
  )

it("knows every module that makes a token, a code or a browser's log-in", () => {
  const makers = globSync(`${import.meta.dirname}/../../../../src/**/*.ts`).filter((path) =>
    /giveToken\(|BrowserSession\.logIn\(|\.create(?:Code|Login|Token)\(/.test(readFileSync(path, "utf8"))
  )
  // A new one needs a row in docs/community/log-in.md, and a test that it asks for the second factor.
  assert.sameMembers(makers.map((path) => basename(path, ".ts")), [
    "AuthorizeRoutes",
    "BrowserSession",
    "Cells",
    "Finish",
    "SetupRoutes",
    "SignUpRoutes",
    "StatusRoutes",
    "TokenRoutes",
    "WebLogInRoutes"
  ])
})

it.live("asks for a code on every way to a token, on any front, and takes each code once", () =>
  withFronts(2, ([client, other]) =>
    Effect.gen(function*() {
      const ann = yield* client.signUp("ann")
      const { token } = ann
      const grant = yield* grantFor(other, "ann")

      // What a password alone has opened ends with the first second factor.
      const earlier = yield* makeVisitor(client)
      yield* earlier.logIn(earlier.page, "ann")
      const redeem = yield* earlier.allow
      const { access_token: old } = (yield* grant()).body
      const refused = yield* client.call("POST", `${own}/totp/new`, { token, json: { password: "wrong" } })
      assert.strictEqual(refused.status, 422)
      yield* client.ok("POST", `${own}/totp/new`, { token, json: { password } })
      assert.strictEqual((yield* other.call("POST", `${own}/totp`, { token, json: { otp: "12345" } })).status, 422)
      assert.strictEqual(yield* earlier.who, "ann")
      const { codes, next, used } = yield* addApp(client, ann)
      assert.strictEqual(new Set(codes).size, 10)
      assert.isUndefined(yield* earlier.who)
      assert.strictEqual((yield* redeem).status, 400)
      assert.strictEqual((yield* client.call("GET", own, { token: old })).status, 401)

      // The password grant.
      const bare = yield* grant()
      assert.deepStrictEqual([bare.status, bare.body.error], [400, "invalid_grant"])
      assert.include(bare.body.error_description, "second factor")
      assert.notInclude((yield* grant({ password: "wrong", otp: next })).text, "second factor")
      assert.strictEqual((yield* grant({ otp: used })).status, 400)
      const atOnce = yield* Effect.all([next, next, next].map((otp) => grant({ otp })), { concurrency: 3 })
      assert.sameMembers(atOnce.map(({ status }) => status), [200, 400, 400])

      // The authorize page. Its second step works only in its own browser, and once.
      const visitor = yield* makeVisitor(client)
      const asks = yield* visitor.logIn(visitor.page, "ann")
      assert.isUndefined(yield* visitor.who)
      const skipping = formOf(visitor.page, "log_in")
      skipping.set("step", "allow")
      assert.include((yield* visitor.visit("/oauth/authorize", skipping)).text, 'name="password"')
      for (const otp of ["", next]) assert.strictEqual((yield* visitor.submit(asks, { otp })).status, 422)
      const elsewhere = makeBrowser(other.base)
      assert.strictEqual((yield* elsewhere.submit(asks, { otp: codes[0]! })).status, 410)
      for (const [name, value] of visitor.jar) elsewhere.jar.set(name, value)
      const done = yield* elsewhere.submit(asks, { otp: ` ${codes[0]!.toUpperCase()} ` })
      assert.include((yield* elsewhere.visit(done.location!)).text, "@ann")
      const secondStep = /action="([^"]+)"/.exec(asks.text)![1]!
      assert.strictEqual((yield* elsewhere.visit(secondStep)).location, "/", "Back after the login")
      assert.strictEqual((yield* makeBrowser(other.base).visit(secondStep)).status, 410)
      assert.strictEqual((yield* visitor.submit(asks, { otp: codes[1]! })).status, 410)
      assert.strictEqual((yield* grant({ otp: codes[0] })).status, 400)

      // Guessing stops, also if it is simultaneous. Recovery codes still work.
      yield* (yield* SqlClient.SqlClient)`UPDATE login_methods SET failures = 0, blocked_until = NULL`
      const guesses = yield* Effect.all(Array.from({ length: 8 }, () => grant({ otp: used })), { concurrency: 4 })
      assert.sameMembers(guesses.map(({ status }) => status), [400, 400, 400, 400, 400, 429, 429, 429])
      assert.strictEqual((yield* grant({ otp: codes[1] })).status, 200)

      // A sign-up cannot take over the account.
      const form = { username: "ann", email: "ann@rookery.example", password, agreement: "1" }
      assert.strictEqual(
        (yield* client.call("POST", "/api/v1/accounts", { token: yield* client.appToken(), form })).status,
        422
      )

      // The set-up link.
      const instance = yield* InstanceStore
      const key = Secrets.mint()
      yield* instance.addSetupLink(Secrets.digest(key), 600_000)
      const setup = yield* visitor.visit(`/setup?key=${key}&account=existing`)
      const typed = { username: "ann", password, title: "T", description: "D", contact_email: "a@rookery.example" }
      const again = yield* visitor.submit(setup, typed)
      assert.deepStrictEqual(
        [again.status, again.text.includes('name="otp"'), yield* instance.hasOwner],
        [422, true, false]
      )
      yield* visitor.submit(again, { ...typed, otp: codes[2]! })
      assert.isTrue(yield* instance.hasOwner)

      // New recovery codes replace the old ones.
      const { recovery_codes: [fresh] } = yield* client.ok("POST", `${own}/recovery-codes`, {
        token,
        json: { password }
      })
      assert.strictEqual((yield* grant({ otp: codes[3] })).status, 400)

      // A link to choose a password logs nobody in, keeps the factor, and ends log-ins that wait for it.
      const waiting = yield* visitor.logIn(visitor.page, "ann")
      const link = yield* ResetLink.make(yield* OAuthStore, { publicUrl: "" }, idOf(ann))
      assert.strictEqual(
        (yield* visitor.submit(yield* visitor.visit(link), { password: "seven late trains" })).status,
        200
      )
      assert.isUndefined(yield* visitor.who)
      assert.strictEqual((yield* visitor.submit(waiting, { otp: fresh })).status, 410)
      assert.strictEqual((yield* grant({ password: "seven late trains" })).status, 400)
      assert.strictEqual((yield* grant({ password: "seven late trains", otp: fresh })).status, 200)
    })))

it.live("takes a passkey as the second factor, and alone if it has checked who holds it", () =>
  withFront((client) =>
    Effect.gen(function*() {
      const ann = yield* client.signUp("ann")
      const { token } = ann
      const bobs = yield* addPasskey(client, yield* client.signUp("bob"), origin)
      const options = yield* client.ok("POST", `${own}/passkeys/new`, { token, json: { password } })
      const wrong = {
        "not the JSON": "{",
        "origin": makePasskey("https://other.example").create(options),
        "challenge": makePasskey(origin).create({ ...options, challenge: "AAAA" }),
        "attestation": makePasskey(origin).create(options, "apple")
      }
      for (const [cause, credential] of Object.entries(wrong)) {
        const { body } = yield* client.call("POST", `${own}/passkeys`, { token, json: { name: "Key", credential } })
        assert.include(body.error, cause)
      }
      const passkey = yield* addPasskey(client, ann, origin)
      assert.strictEqual((yield* (yield* grantFor(client, "ann"))()).status, 400)

      const first = yield* makeVisitor(client)
      const asks = yield* first.logIn(first.page, "ann")
      for (const credential of [bobs.get(asks), passkey.get(asks, { from: "https://other.example" })]) {
        assert.strictEqual((yield* first.submit(asks, { credential })).status, 422)
      }
      assert.include((yield* first.send(asks, { credential: passkey.get(asks, { isVerified: false }) })).text, "@ann")

      const second = yield* makeVisitor(client)
      assert.include(second.page.text, 'href="/log-in/passkey?to=%2Foauth%2Fauthorize')
      const open = second.visit("/log-in/passkey?to=//other.example")
      const attempt = (credentialFor: (page: typeof asks) => string) =>
        Effect.flatMap(open, (page) => second.submit(page, { credential: credentialFor(page) }))
      assert.strictEqual((yield* attempt((page) => passkey.get(page, { isVerified: false }))).status, 422)
      assert.strictEqual((yield* attempt(() => passkey.get(asks))).status, 422)
      // A copy of the key, whose counter is behind.
      passkey.state.counter = 0
      assert.strictEqual((yield* attempt(passkey.get)).status, 422)
      // The key of this page does not open the page of the second step.
      const key = /key=([\w-]+)/.exec((yield* open).text)![1]
      assert.strictEqual((yield* second.visit(`/log-in/continue?key=${key}`)).status, 410)
      assert.isUndefined(yield* second.who)
      passkey.state.counter = 50
      assert.deepStrictEqual([(yield* attempt(passkey.get)).location, yield* second.who], ["/", "ann"])

      const { methods: [{ id, last_used_at, name }] } = yield* client.ok("GET", own, { token })
      assert.deepStrictEqual([name, typeof last_used_at], ["Phone", "string"])
      assert.strictEqual((yield* client.call("POST", `${own}/methods/${id}/delete`, { token })).status, 422)
      yield* client.ok("POST", `${own}/methods/${id}/delete`, { token, json: { password } })
      assert.deepInclude(yield* client.ok("GET", own, { token }), { methods: [], recovery_codes_left: 0 })
      assert.strictEqual((yield* attempt(passkey.get)).status, 422)
    })
  ))

it.live("closes the staff's routes to staff without a required second factor, and lets admins reset lower roles", () =>
  withFront((client) =>
    Effect.gen(function*() {
      const staff = yield* StaffStore
      const [olga, adam, mona] = yield* Effect.forEach(
        ["owner", "admin", "moderator"] as const,
        (role) =>
          Effect.gen(function*() {
            const person = yield* client.signUp(`an_${role}_here`)
            yield* staff.setRole(idOf(person), role)
            return { id: person.id, token: yield* tokenFor(person, "read write admin:read admin:write") }
          })
      )
      const require = client.call("PATCH", "/api/x/admin/settings", {
        token: olga.token,
        json: { staff_second_factor: true }
      })
      const log = ({ token }: Someone) => client.call("GET", "/api/x/admin/log", { token })
      const heard = Effect.map(
        client.ok("GET", "/api/v1/notifications", mona),
        (list) => list.map(({ type }: { type: string }) => type)
      )
      const ann = yield* client.signUp("ann")
      yield* client.ok("POST", "/api/v1/reports", { token: ann.token, json: { account_id: adam.id } })
      assert.include((yield* require).body.error, "your own account")
      assert.strictEqual((yield* log(mona)).status, 200)
      yield* addApp(client, olga)
      assert.strictEqual((yield* require).status, 200)

      const closed = yield* log(mona)
      assert.deepStrictEqual([closed.status, closed.body.error.includes("/settings/security")], [403, true])
      assert.strictEqual((yield* client.call("POST", "/api/x/invitations", mona)).body.error, closed.body.error)
      yield* client.post(mona, "I can still post")
      assert.deepStrictEqual(yield* heard, [])
      for (const person of [mona, adam]) yield* addApp(client, person)
      assert.deepStrictEqual(yield* heard, ["admin.report", "admin.sign_up"])
      assert.strictEqual((yield* log(mona)).status, 200)
      const { methods: [{ id }] } = yield* client.ok("GET", own, olga)
      const last = yield* client.call("POST", `${own}/methods/${id}/delete`, { token: olga.token, json: { password } })
      assert.include(last.body.error, "must have a second factor")

      const reset = ({ token }: Someone, target: Someone) =>
        client.call("POST", `/api/x/admin/accounts/${target.id}/reset_second_factors`, {
          token,
          json: { reason: "lost" }
        })
      for (const [by, target] of [[adam, olga], [adam, adam], [mona, adam]]) {
        assert.strictEqual((yield* reset(by, target)).status, 403)
      }
      assert.deepStrictEqual(
        [(yield* reset(adam, mona)).body, (yield* reset(adam, mona)).body],
        [{ changed: true }, { changed: false }]
      )
      yield* eventually(log(mona), ({ status }) => status === 401)
      assert.strictEqual((yield* (yield* grantFor(client, "an_moderator_here"))()).status, 200)
      const entries = (yield* log(olga)).body.filter(({ action }) => action === "reset_second_factors")
      assert.deepStrictEqual(entries.map(({ account_id, by, reason }) => [by, account_id, reason]), [[
        adam.id,
        mona.id,
        "lost"
      ]])
    })
  ))
