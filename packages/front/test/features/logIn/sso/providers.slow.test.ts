/** Tests single sign-on against models of the providers that people use, on a server without mail. */
import { assert, it } from "@effect/vitest"
import * as Issuers from "@rookery/domain/accounts/Issuers"
import * as Logs from "@rookery/observe/Logs"
import { models, startModel } from "@rookery/testkit/servers/ProviderModels"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import * as OpenId from "../../../../src/features/logIn/sso/OpenId.ts"
import * as Profiles from "../../../../src/features/logIn/sso/Profiles.ts"
import { type Client, withFront } from "../../../fixtures/FrontFixture.ts"
import { makeOwner } from "../../../fixtures/SignUps.ts"
import { withLog } from "../../../fixtures/WithLog.ts"
import { fromSettings, makeVisitor, signOn } from "../LogIns.ts"

const people = {
  zoe: { username: "zray", email: "zoe@school.example" },
  thief: { username: "thief", email: "thief@school.example" },
  olga: { username: "olga2", email: "olga@rookery.example" }
}

const settings = { publicUrl: "http://localhost:8080" }

const setUp = Effect.fnUntraced(function*(client: Client, model: Parameters<typeof startModel>[0]) {
  const provider = yield* startModel(model, people)
  const owner = yield* makeOwner(client, yield* SqlClient.SqlClient)
  const configure = (change = {}) => owner.as("PUT", "/api/x/admin/sso", { ...provider.settings, ...change })
  assert.strictEqual((yield* configure()).body.provider.issuer, provider.issuer)
  const require = (required = true) => owner.as("PATCH", "/api/x/admin/sso", { required })
  const link = fromSettings(client, provider, owner.token, "link", "olga")
  return { provider, configure, link, require }
})

const join = Effect.fnUntraced(function*(client: Client, provider: Parameters<typeof signOn>[1]) {
  const zoe = yield* signOn(client, provider, "zoe")
  yield* zoe.send(zoe.arrived, { username: "zoe", agreement: "1" })
  return { form: zoe.arrived.text, token: yield* zoe.token }
})

const expected = {
  google: ["zoe", true],
  gitlab: ["zray", true],
  entra: ["zray", false],
  keycloak: ["zray", true],
  authentik: ["zray", false]
} as const

for (const [name, [username, isVerified]] of Object.entries(expected)) {
  it.live(`${name}: somebody joins, returns after a change of keys, and deletes their account`, () =>
    withFront((client) =>
      Effect.scoped(Effect.gen(function*() {
        const { provider } = yield* setUp(client, models[name as keyof typeof models])
        const sql = yield* SqlClient.SqlClient
        yield* signOn(client, provider, "zoe")
        const [step] = yield* sql<{ data: string }>`SELECT data FROM pending_logins WHERE step = 'username'`
        assert.include(JSON.parse(step!.data), { email: people.zoe.email, isEmailVerified: String(isVerified) })
        const { form, token } = yield* join(client, provider)
        assert.include(form, `value="${username}"`)
        provider.rotateKeys()
        assert.strictEqual(yield* (yield* signOn(client, provider, "zoe")).who, "zoe")

        // Somebody who has only the token cannot confirm anything.
        const remove = client.call("POST", "/api/x/account/delete", { token })
        const refused = yield* fromSettings(client, provider, token, "confirm", "thief")
        assert.deepStrictEqual([refused.status, refused.text.includes("try again with another account")], [403, true])
        assert.include((yield* remove).body.error, "/log-in/sso/confirm")
        assert.strictEqual((yield* fromSettings(client, provider, token, "confirm", "zoe")).location, "/settings")
        assert.strictEqual((yield* remove).status, 200)
      })), { settings }))
}

it.live("works with a provider that sends 100 Continue unasked, and names the cause if one is unreachable", () =>
  withFront((client) =>
    Effect.scoped(Effect.gen(function*() {
      const { configure, provider } = yield* setUp(client, { ...models.gitlab, sendsContinue: true })
      assert.include((yield* join(client, provider)).form, 'value="zray"')
      const stopped = yield* Effect.scoped(startModel(models.gitlab, people))
      assert.include((yield* configure(stopped.settings)).body.error, "ECONNREFUSED")
    })), { settings }))

it.live("takes an issuer in the forms that providers show, and says what to enter instead of others", () =>
  withFront((client) =>
    Effect.scoped(Effect.gen(function*() {
      const { configure, provider } = yield* setUp(client, models.authentik)
      for (const issuer of [provider.issuer.slice(0, -1), `${provider.issuer}.well-known/openid-configuration`]) {
        assert.strictEqual((yield* configure({ issuer, client_secret: "" })).body.provider.issuer, provider.issuer)
      }
      const entra = yield* startModel(models.entra, people)
      const at = (path: string) => configure({ ...entra.settings, issuer: entra.origin + path })
      const template = yield* at("/common/v2.0")
      assert.deepStrictEqual([template.status, template.body.error.includes("/TENANT_ID/v2.0")], [422, true])
      assert.include((yield* at("/application/o/global/")).body.error, `calls itself ${entra.origin}/.`)
      assert.strictEqual((yield* at("/school.example/v2.0")).body.provider.issuer, entra.issuer)
      assert.include((yield* join(client, entra)).form, "Choose the name")
    })), { settings }))

it.live("says what to do next after each refusal", () =>
  withLog((logged) =>
    withFront((client) =>
      Effect.scoped(Effect.gen(function*() {
        const { configure, provider } = yield* setUp(client, { ...models.keycloak, forcesLogIn: false })
        for (
          const [error, status, advice] of [
            ["access_denied", 403, "was cancelled"],
            ["temporarily_unavailable", 502, "in a few minutes"]
          ] as const
        ) {
          const visitor = yield* makeVisitor(client)
          const { location } = yield* visitor.visit("/log-in/sso?to=/home")
          const page = yield* visitor.visit(yield* provider.refuse(location!, error))
          assert.strictEqual(page.status, status)
          assert.include(page.text, advice)
          assert.include(page.text, 'href="/log-in/sso?to=%2Fhome"')
        }
        const taken = (yield* signOn(client, provider, "olga")).arrived.text
        assert.match(taken, /Log in to that account[^<]*no password[^<]*Forgot your password/)

        const { token } = yield* join(client, provider)
        assert.include((yield* fromSettings(client, provider, token, "confirm", "zoe")).text, "Log out at Keycloak")
        assert.strictEqual((yield* client.call("POST", "/api/x/account/delete", { token })).status, 422)

        // Tokens that are not for this server.
        for (const claims of [{ iss: "https://other.example" }, { aud: "other" }, { nonce: "other" }, { exp: 1 }]) {
          provider.model.idToken = () => claims
          assert.strictEqual((yield* signOn(client, provider, "zoe")).arrived.status, 502, JSON.stringify(claims))
        }

        // Without userinfo, an address in the token is enough, and nothing less.
        provider.model.userInfo = () => undefined
        provider.model.idToken = () => ({})
        assert.strictEqual((yield* signOn(client, provider, "thief")).arrived.status, 502)
        provider.model.idToken = ({ email }) => ({ email })
        assert.include((yield* signOn(client, provider, "thief")).arrived.text, 'value="thief"')

        for (const method of ["client_secret_basic", "client_secret_post"]) {
          Object.assign(provider.model, { decodesBasic: false, methods: [method] })
          yield* configure()
          assert.strictEqual(yield* (yield* signOn(client, provider, "zoe")).who, "zoe", method)
        }
        provider.model.secret = "the old one has expired"
        assert.strictEqual((yield* signOn(client, provider, "zoe")).arrived.status, 502)
        assert.include(JSON.stringify(logged(Logs.names.logInFailed)), "enter the secret again")
      })), { settings })
  ))

it.live("a secret that the provider refuses is neither saved nor required", () =>
  withFront((client) =>
    Effect.scoped(Effect.gen(function*() {
      const { configure, link, provider, require } = yield* setUp(client, models.keycloak)
      yield* Effect.andThen(link, require())
      for (const { clientRefusal } of [models.keycloak, models.authentik, { clientRefusal: undefined }]) {
        Object.assign(provider.model, { clientRefusal })
        for (const change of [{ client_secret: "mistyped" }, { client_id: "mistyped", ends_requirement: true }]) {
          const { body, status } = yield* configure(change)
          assert.deepStrictEqual([status, /refuses this client id or secret/.test(body.error)], [422, true])
        }
      }
      assert.strictEqual(yield* (yield* signOn(client, provider, "olga")).who, "olga")

      provider.model.secret = "the next one"
      assert.isTrue((yield* configure({ client_secret: "the next one" })).body.provider.required)
      provider.model.secret = "it has expired"
      assert.isFalse((yield* require(false)).body.provider.required)
      assert.include((yield* require()).body.error, "refuses this client id or secret")
    })), { settings }))

it.live("a new secret that cannot be checked ends the requirement, if the owner agrees", () =>
  withFront((client) =>
    Effect.scoped(Effect.gen(function*() {
      const { configure, link, provider, require } = yield* setUp(client, models.entra)
      yield* Effect.andThen(link, require())
      assert.isTrue((yield* configure({ name: "Work" })).body.provider.required)
      assert.include((yield* configure({ client_secret: "mistyped" })).body.error, "ends_requirement")
      assert.isFalse((yield* configure({ client_secret: "mistyped", ends_requirement: true })).body.provider.required)
      assert.match((yield* require()).body.error, /Log in through the provider/)
      yield* configure()
      assert.strictEqual(yield* (yield* signOn(client, provider, "olga")).who, "olga")
      yield* configure({ name: "Office" })
      assert.isTrue((yield* require()).body.provider.required)

      // The secret may have expired since that log-in.
      const sql = yield* SqlClient.SqlClient
      yield* require(false)
      yield* sql`UPDATE sso_provider SET secret_since = NULL, client_since = NULL`
      yield* sql`UPDATE login_methods SET used_at = now() - interval '61 minutes'`
      assert.match((yield* require()).body.error, /Log in through the provider/)
    })), { settings }))

it.live("reads the error beside a challenge, and takes a 401 without a known error as unclear", () =>
  withFront((client) =>
    Effect.scoped(Effect.gen(function*() {
      const { configure, link, provider, require } = yield* setUp(client, models.gitlab)
      yield* Effect.andThen(link, require())
      for (const challengeFor of [() => 'Basic realm="provider"', provider.model.challengeFor]) {
        Object.assign(provider.model, { challengeFor })
        assert.include((yield* configure({ client_secret: "mistyped" })).body.error, "refuses this client")
      }
      for (const unknownCodeStatus of [400, 401]) {
        const secret = `gloas-${unknownCodeStatus}`
        Object.assign(provider.model, { secret, unknownCodeStatus })
        assert.isTrue((yield* configure({ client_secret: secret })).body.provider?.required, secret)
      }
      provider.model.clientRefusal = [401, ""]
      assert.include((yield* configure({ client_secret: "mistyped" })).body.error, "ends_requirement")
    })), { settings }))

it.live("asks the provider no more than the decision needs", () =>
  withFront((client) =>
    Effect.scoped(Effect.gen(function*() {
      const { link, provider, require } = yield* setUp(client, models.google)
      const once = ["/.well-known/openid-configuration", "/token"]
      assert.deepStrictEqual(provider.paths, once)
      yield* link
      provider.paths.length = 0
      assert.isTrue((yield* require()).body.provider.required)
      assert.deepStrictEqual(provider.paths, once)
    })), { settings }))

it("reads issuers and claims", () => {
  const google = "https://accounts.google.com"
  assert.strictEqual(Issuers.ofTyped(" accounts.google.com "), google)
  assert.deepStrictEqual(
    ["accounts.google.com", `${google}/`, "http://accounts.google.com", `${google}.example`, ""]
      .map((written) => Issuers.isSame(written, google)),
    [true, true, false, false, false]
  )
  assert.deepStrictEqual(OpenId.askingAgain({ issuer: google }), { prompt: "select_account" })
  const email = "a@school.example"
  assert.deepStrictEqual(
    [
      { email_verified: "True" },
      { xms_edov: true },
      { email_verified: "false" },
      {},
      { email: "b@school.example", email_verified: true }
    ].map((more) => Profiles.of({ email }, more).isEmailVerified),
    [true, true, false, false, false]
  )
})
