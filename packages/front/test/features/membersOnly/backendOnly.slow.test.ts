/** Tests `BACKEND_ONLY`. `test/web/backendOnly.release.test.ts` covers the web app's pages and RSS. */
import { assert, it } from "@effect/vitest"
import { OAuthStore } from "@rookery/store/auth/OAuthStore"
import { makeBrowser } from "@rookery/testkit/Browser"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import * as ResetLink from "../../../src/features/logIn/passwords/ResetLink.ts"
import * as Front from "../../../src/Front.ts"
import * as OtherDatacenters from "../../../src/OtherDatacenters.ts"
import * as Apps from "../../fixtures/Apps.ts"
import { routedWithPages } from "../../fixtures/ContractPaths.ts"
import { type Client, eventually, makeClient, noPages, settingsOf, withFront } from "../../fixtures/FrontFixture.ts"
import * as Groups from "../../fixtures/Groups.ts"
import { startProvider } from "../../fixtures/OpenIdProvider.ts"
import * as Pictures from "../../fixtures/Pictures.ts"
import * as Receivers from "../../fixtures/Receivers.ts"
import { keyOf, newAccount, submit } from "../../fixtures/SetupForm.ts"
import * as Staff from "../../fixtures/Staff.ts"
import * as Streams from "../../fixtures/Streams.ts"
import { fromSettings, makeVisitor, password, signOn } from "../logIn/LogIns.ts"

/** Nothing connects to this address. */
const publicUrl = "http://localhost:8080"
const settings = { publicUrl }
const options = { settings, web: noPages }

/** A front with the setting, on the database of one without it. */
const startBackend = Effect.fnUntraced(function*(others: object) {
  const all = settingsOf({ settings: { ...others, frontId: "backend", isBackendOnly: true } })
  const front = yield* Front.serve(all, yield* OtherDatacenters.none, undefined, noPages)
  return { ...makeClient(`http://${front.host}:${front.port}`), setupLink: front.setupLink }
})

/** All calls that succeed without a token, or with one that any program can get. Think before you add one. */
const allowed = [
  "/.well-known/nodeinfo",
  "/.well-known/oauth-authorization-server",
  "/account-status",
  "/api/v1/apps/verify_credentials",
  "/api/v1/instance",
  "/api/v1/instance/languages",
  "/api/v1/instance/rules",
  "/api/v2/instance",
  "/api/x",
  "/api/x/openapi.json",
  "/api/x/status",
  "/auth/confirmation/new",
  "/auth/password/new",
  "/avatars/missing.svg",
  "/favicon.ico",
  "/forgot-password",
  "/headers/missing.png",
  "/headers/missing.svg",
  "/health",
  "/log-in",
  "/log-in/passkey",
  "/nodeinfo/2.0",
  "/ready",
  "/theme.css",
  "POST /account-status",
  "POST /forgot-password"
]

it.live("no route or stream shows anything without a token, while apps, media and webhooks work", () =>
  withFront(
    Effect.fnUntraced(function*(open) {
      const sql = yield* SqlClient.SqlClient
      const owner = yield* Staff.member(open, sql, "olga", "owner")
      const group = yield* Groups.make(open, owner, "zeldas")
      const { link: { code } } = yield* open.ok("POST", `/api/x/groups/${group.id}/link`, owner)
      const client = yield* startBackend(Receivers.settings)
      const app = yield* Apps.add(client, owner, "Recipes")
      const zelda = yield* app.person("1", { username: "zelda" })
      const hook = yield* Receivers.hook(client, owner, ["status.created"])
      const picture = Pictures.unsigned(yield* Pictures.added(client, zelda))
      const post = yield* client.post(zelda, "zelda's words #zelda", { media_ids: [picture.id], feeds: ["zelda"] })

      const query = `q=zelda&acct=zelda&resource=acct:zelda@rookery.example&invite_code=${code}`
      const callers = [{}, { token: yield* client.appToken() }]
      const succeeded = new Set<string>()
      const shown: Array<string> = []
      for (const { method, pattern } of routedWithPages) {
        const id = pattern.includes("accounts") ? zelda.id : pattern.includes("groups") ? group.id : post.id
        const path = pattern.replaceAll(":id", id).replace(":code", code).replaceAll(/:\w+/g, "zelda")
        for (const caller of callers) {
          const { status, text } = yield* client.call(method, `${path}?${query}&id[]=${id}`, caller)
          if (status < 300) succeeded.add(method === "GET" ? pattern : `${method} ${pattern}`)
          if (text.includes("zelda") || text.includes(post.id)) shown.push(`${method} ${pattern}`)
        }
      }
      assert.deepStrictEqual(shown, [])
      assert.deepStrictEqual([...succeeded].toSorted(), allowed)
      const { stats } = yield* client.ok("GET", "/api/v1/instance")
      assert.deepStrictEqual([stats.user_count, stats.status_count], [0, 0])
      for (
        const stream of ["public", "public/local", "hashtag?tag=zelda", "feed?feed=zelda", `group?group=${group.id}`]
      ) {
        for (const caller of callers) {
          assert.oneOf((yield* client.call("GET", `/api/v1/streaming/${stream}`, caller)).status, [401, 422], stream)
          yield* Effect.flip(Streams.socket(client.base, `/api/v1/streaming/${stream}`, caller))
        }
      }

      const signed = yield* Apps.sign(app.signing, "1")
      for (const token of [app.server.secret, zelda.token, signed]) {
        const [read] = yield* eventually(client.ok("GET", "/api/x/feeds/zelda/statuses", { token }), ([one]) => one)
        assert.strictEqual((yield* Pictures.fetched(client, read.media_attachments[0].url)).status, 200)
        assert.strictEqual(
          (yield* client.call("GET", `/api/v1/statuses/${post.id}`, { token })).headers.get("cache-control"),
          "private, no-store"
        )
      }
      assert.strictEqual((yield* Pictures.fetched(client, picture.url)).status, 404)
      const { secret: token } = yield* app.key("server", { scopes: "write" })
      assert.strictEqual((yield* client.call("GET", `/api/v1/statuses/${post.id}`, { token })).status, 403)
      yield* eventually(Effect.sync(hook.events), (events) => events.some(({ type }) => type === "status.created"))
      for (const json of [{ members_only: false }, { sign_up: "open" }]) {
        assert.include((yield* client.call("PATCH", "/api/x/admin/settings", { ...owner, json })).text, "BACKEND_ONLY")
      }
    }, Effect.scoped),
    // Either front may deliver the webhook.
    { settings: Receivers.settings, web: noPages }
  ))

it.live("users create groups only if their app allows it", () =>
  withFront(
    Effect.fnUntraced(function*(open) {
      const owner = yield* Staff.member(open, yield* SqlClient.SqlClient, "olga", "owner")
      const earlier = yield* open.signUp("ben")
      const client = yield* startBackend(settings)
      const app = yield* Apps.add(client, owner, "Runs")
      const [ann, signed] = [yield* app.person("1"), { token: yield* Apps.sign(app.signing, "1", { aud: publicUrl }) }]
      const create = ({ token }, username: string) =>
        Effect.map(
          client.call("POST", Groups.path, { token, json: { username, visibility: "public" } }),
          (a) => a.status
        )
      const mayCreate = client.ok("GET", `${Groups.path}/permission`, signed)
      assert.deepStrictEqual(
        [yield* create(signed, "a"), yield* create(earlier, "b"), yield* create(ann, "c"), yield* create(owner, "d")],
        [403, 403, 200, 200]
      )
      assert.isFalse((yield* mayCreate).allowed)
      yield* client.ok("PATCH", app.path, { ...owner, json: { user_groups: true } })
      assert.isTrue((yield* mayCreate).allowed)
      assert.deepStrictEqual([yield* create(signed, "a"), yield* create(earlier, "b")], [200, 403])
    }, Effect.scoped),
    options
  ))

it.live("a server key keeps the routes of its app if the owner has chosen members only", () =>
  withFront(Effect.fnUntraced(function*(client) {
    const owner = yield* Staff.member(client, yield* SqlClient.SqlClient, "olga", "owner")
    const app = yield* Apps.add(client, owner, "Recipes")
    const { id } = yield* app.person("1")
    const { secret: token } = yield* app.key("server", { scopes: "read moderate" })
    yield* client.ok("PATCH", "/api/x/admin/settings", { ...owner, json: { members_only: true } })
    for (const path of ["/api/x/app/reports", `${Apps.accountsPath}/1/suspension`, `${Apps.accountsPath}/1/archive`]) {
      assert.strictEqual((yield* client.call("GET", path, { token })).status, 200, path)
    }
    assert.strictEqual((yield* client.call("GET", `/api/v1/accounts/${id}`, { token })).status, 422)
  })))

it.live("a running front without the setting follows one that has it", () =>
  withFront(
    Effect.fnUntraced(function*(open) {
      const owner = yield* Staff.member(open, yield* SqlClient.SqlClient, "olga", "owner")
      const app = yield* Apps.add(open, owner, "Recipes")
      const path = `/api/v1/statuses/${(yield* open.post(yield* app.person("1"), "Soup")).id}`
      yield* open.signUp("ann")
      const { access_token: token } = (yield* (yield* logInToWebApp(open, "ann")).exchange(open)).body
      yield* startBackend(settings)
      yield* eventually(open.call("GET", path), ({ status }) => status === 401)
      yield* open.ok("GET", path, { token: app.server.secret })
      assert.strictEqual((yield* open.call("GET", path, { token })).status, 401)
      assert.strictEqual((yield* open.ok("GET", "/api/v1/instance")).stats.user_count, 0)
    }, Effect.scoped),
    options
  ))

/** Logs in on the web app's page. `exchange` gets the token for that login. */
const logInToWebApp = Effect.fnUntraced(function*(client: Client, username: string) {
  const browser = makeBrowser(client.base)
  const page = yield* browser.submit(yield* browser.visit("/log-in"), { username, password })
  const cookie = [...browser.jar].map((pair) => pair.join("=")).join("; ")
  const exchange = (at: Client) => at.call("POST", "/log-in/token", { headers: { cookie, origin: publicUrl } })
  return { page, exchange }
})

it.live("nobody signs up, and only the staff logs in, by any way", () =>
  withFront(
    Effect.fnUntraced(function*(open) {
      const sql = yield* SqlClient.SqlClient
      const owner = yield* Staff.member(open, sql, "olga", "owner")
      const mona = yield* Staff.member(open, sql, "mona", "moderator")
      const ann = yield* open.signUp("ann")
      const person = (name: string) => ({ email: `${name}@school.example`, email_verified: true })
      const provider = yield* startProvider(publicUrl, { zoe: person("zoe"), ann: person("ann"), mona: person("mona") })
      yield* open.ok("PUT", "/api/x/admin/sso", { ...owner, json: provider.settings })
      yield* fromSettings(open, provider, ann.token, "link", "ann")
      yield* fromSettings(open, provider, mona.token, "link", "mona")
      const { code } = yield* open.ok("POST", "/api/x/invitations", owner)
      const earlier = yield* logInToWebApp(open, "ann")
      const earlierToken = (yield* earlier.exchange(open)).body.access_token
      const client = yield* startBackend(settings)
      const me = (token: string) => Effect.map(client.call("GET", Apps.mePath, { token }), ({ status }) => status)

      for (const invite_code of ["", code]) {
        const form = { ...newAccount("zoe"), agreement: "1", locale: "en", invite_code }
        const refused = yield* client.call("POST", "/api/v1/accounts", { token: yield* client.appToken(), form })
        assert.deepStrictEqual([refused.status, refused.body.error], [403, "Registrations are closed"])
        assert.strictEqual((yield* client.call("GET", `/sign-up?invite_code=${invite_code}`)).status, 403)
      }
      assert.strictEqual((yield* client.call("POST", "/api/x/invitations", owner)).status, 403)
      const zoe = yield* signOn(client, provider, "zoe")
      assert.strictEqual(zoe.arrived.status, 403)
      assert.lengthOf(yield* sql`SELECT FROM accounts`, 3)

      assert.deepStrictEqual([(yield* earlier.exchange(client)).status, yield* me(earlierToken)], [403, 401])
      assert.strictEqual(yield* me(ann.token), 200)
      const reset = new URL(yield* ResetLink.make(yield* OAuthStore, settings, BigInt(ann.id)))
      yield* client.ok("POST", ResetLink.path, { form: { key: reset.searchParams.get("key")!, password } })
      const { client_id, client_secret } = yield* client.register()
      for (const [username, isStaff] of [["ann", false], ["mona", true]] as const) {
        const { exchange, page } = yield* logInToWebApp(client, username)
        const visitor = yield* makeVisitor(client)
        yield* visitor.press(visitor.page, "log_in", { username, password })
        const json = { grant_type: "password", client_id, client_secret, username, password }
        const ways = {
          page: !page.text.includes("Only the staff can log in"),
          webApp: (yield* exchange(client)).status === 200,
          oauth: (yield* visitor.who) === username,
          passwordGrant: (yield* client.call("POST", "/oauth/token", { json })).status === 200,
          singleSignOn: (yield* (yield* signOn(client, provider, username)).who) === username
        }
        assert.deepStrictEqual(Object.entries(ways).filter(([, isIn]) => isIn !== isStaff), [], username)
      }

      const monas = (yield* (yield* logInToWebApp(client, "mona")).exchange(client)).body.access_token
      assert.strictEqual(yield* me(monas), 200)
      assert.strictEqual(yield* Staff.actingAs(client, owner).appoint(mona, "none"), 200)
      assert.strictEqual(yield* me(monas), 401)
    }, Effect.scoped),
    options
  ))

for (const isExisting of [false, true]) {
  it.live(`the setup makes ${isExisting ? "an existing" : "a new"} account the owner`, () =>
    withFront(
      Effect.fnUntraced(function*(open) {
        if (isExisting) yield* open.signUp("olga")
        const client = yield* startBackend(settings)
        const key = keyOf(yield* client.setupLink)
        assert.notMatch((yield* client.call("GET", `/setup?key=${key}`)).text, /name="(?:sign_up|readers)"/)
        yield* submit(client, key, { ...newAccount("olga"), ...isExisting && { account: "existing" } })
        assert.strictEqual((yield* (yield* logInToWebApp(client, "olga")).exchange(client)).status, 200)
      }, Effect.scoped),
      options
    ))
}
