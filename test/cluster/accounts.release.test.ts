/** Tests `rookery accounts …` while a server is running. */
import * as PgClient from "@effect/sql-pg/PgClient"
import { assert, describe, inject, it } from "@effect/vitest"
import * as TestDatabase from "@rookery/testkit/TestDatabase"
import { codeOf } from "@rookery/testkit/Totp"
import { Effect, Redacted } from "effect"
import { soon } from "./Actors.ts"
import { ask, commandOn, makeToken, startOne } from "./One.ts"
import * as Program from "./Program.ts"

const setUp = Effect.gen(function*() {
  const env = { DATA_DIR: yield* Program.folder }
  const { one, url } = yield* startOne(env.DATA_DIR)
  return {
    env,
    one,
    url,
    signUp: (name: string, ...flags: ReadonlyArray<string>) => makeToken(env, name, ...flags),
    accounts: (...args: ReadonlyArray<string>) => Program.run("rookery", ["accounts", ...args], env),
    check: (token: string) =>
      Effect.map(ask(`${url}/api/v1/accounts/verify_credentials`, token), ({ status }) => status)
  }
})

describe("accounts", () => {
  it.live(
    "cannot sign up with default settings until a command has made an owner",
    () =>
      Effect.scoped(Effect.gen(function*() {
        const env = { DATA_DIR: yield* Program.folder }
        const { url } = yield* startOne(env.DATA_DIR, { REGISTRATIONS_OPEN: undefined })
        const person = { username: "eve", email: "eve@example.org", password: "staple-battery", agreement: "true" }
        const apply = ask(`${url}/api/v1/accounts`, yield* makeToken(env, "ada"), person)
        assert.include((yield* apply).body.error, "until this server has an owner")
        yield* Program.run("rookery", ["accounts", "role", "ada", "owner"], env)
        assert.strictEqual((yield* apply).status, 200)
      })),
    120_000
  )

  it.live(
    "get their role from --admin or from an operator, who may choose a common password",
    () =>
      Effect.scoped(Effect.gen(function*() {
        const { accounts, one, signUp, url } = yield* setUp
        const boss = yield* signUp("boss", "--admin")
        const ada = yield* signUp("ada")
        const administer = (token: string) =>
          Effect.map(ask(`${url}/api/x/admin/accounts`, token), ({ status }) => status)
        assert.strictEqual(yield* administer(boss), 200)
        assert.strictEqual(yield* administer(ada), 403)
        assert.match((yield* accounts("list")).stdout, /^\d+ +boss +admin +0 /m)

        assert.strictEqual((yield* accounts("role", "boss", "none")).stdout, "boss is now an ordinary member\n")
        assert.strictEqual(yield* administer(boss), 403)
        assert.strictEqual((yield* accounts("role", "@ada", "moderator")).stdout, "ada is now a moderator\n")
        assert.strictEqual(yield* administer((yield* accounts("token", "ada")).stdout.trim()), 200)

        const [link] = yield* one.says(/http:\S+\/setup\?key=\S+/)
        const open = Effect.promise(async () => (await fetch(link)).status)
        assert.strictEqual(yield* open, 200)
        yield* accounts("role", "ada", "owner")
        assert.strictEqual(yield* open, 410)

        const weak = yield* accounts("create", "script", "--email", "script@localhost", "--password", "password")
        assert.deepStrictEqual([weak.code, weak.stdout.includes("warning")], [0, false])
        assert.include(weak.output, "warning: the password is easy to guess")
      })),
    120_000
  )

  it.live(
    "are renamed by an operator, and their pages follow",
    () =>
      Effect.scoped(Effect.gen(function*() {
        const { accounts, signUp, url } = yield* setUp
        const bob = yield* signUp("bob")
        const open = (path: string) => Effect.promise(() => fetch(url + path, { redirect: "manual" }))
        assert.include((yield* accounts("rename", "bob", "Robert")).stdout, "bob is now Robert")
        yield* soon(ask(`${url}/api/v1/accounts/verify_credentials`, bob), ({ body }) => body.username === "Robert")
        const { headers } = yield* open("/@bob")
        // A browser that kept this redirect would go round in circles once the account returns to its old name.
        assert.deepStrictEqual(
          [headers.get("location"), headers.get("cache-control")],
          ["/@Robert", "private, no-store"]
        )
        assert.strictEqual((yield* open("/@bob.rss")).status, 200)
        const refused = yield* accounts("rename", "robert", "mods")
        assert.deepStrictEqual([refused.code, refused.output.includes("is reserved")], [1, true])
        assert.include((yield* accounts("free-name", "bob")).output, "Robert still exists")
        yield* accounts("rename", "robert", "rob", "--no-redirect")
        yield* soon(open("/@bob.rss"), ({ status }) => status === 404)
      })),
    120_000
  )

  it.live(
    "can be disabled and enabled, as well as suspended and unsuspended",
    () =>
      Effect.scoped(Effect.gen(function*() {
        const { accounts, check, signUp } = yield* setUp
        const bob = yield* signUp("bob")
        assert.include((yield* accounts("disable", "bob", "--reason", "a test")).stdout, "bob is suspended")
        yield* soon(check(bob), (status) => status === 403)
        assert.match((yield* accounts("list")).stdout, /bob +suspended /)
        assert.include((yield* accounts("suspend", "bob")).stdout, "bob is already suspended")
        assert.include((yield* accounts("enable", "bob")).stdout, "bob is not suspended")
        yield* soon(check(bob), (status) => status === 200)
        assert.match((yield* accounts("--help")).stdout, /suspend, disable [^]*unsuspend, enable /)
      })),
    120_000
  )

  it.live(
    "get a new password or a link for one from an operator, and are logged out",
    () =>
      Effect.scoped(Effect.gen(function*() {
        const { accounts, check, signUp, url } = yield* setUp
        const bob = yield* signUp("bob")
        assert.strictEqual(yield* check(bob), 200)
        const refused = yield* accounts("password", "bob", "--password", "bob-12345")
        assert.deepStrictEqual([refused.code, refused.output.includes("easy to guess")], [1, true])
        assert.include(
          (yield* accounts("password", "bob", "--password", "staple-battery")).stdout,
          "bob has a new password"
        )
        yield* soon(check(bob), (status) => status === 401)

        const printed = yield* accounts("password", "bob")
        const page = yield* Effect.promise(() => fetch(/^http:\S+/.exec(printed.stdout)![0]))
        assert.deepStrictEqual([page.status, printed.stdout.startsWith(`${url}/reset-password?key=`)], [200, true])

        const token = yield* signUp("cleo")
        const totp = `${url}/api/x/account/log-in/totp`
        const { secret } = (yield* ask(`${totp}/new`, token, { password: "correct-horse" })).body
        assert.strictEqual((yield* ask(totp, token, { otp: codeOf(secret) })).status, 200)
        assert.include((yield* accounts("reset-second-factors", "cleo")).stdout, "cleo needs no second factor now")
        yield* soon(check(token), (status) => status === 401)
      })),
    120_000
  )

  it.live(
    "lose other ways in with a new password, if the operator says so",
    () =>
      Effect.scoped(Effect.gen(function*() {
        const databaseUrl = yield* TestDatabase.make({
          serverUrl: inject("postgresUrl"),
          template: "empty",
          migrate: () => Effect.void
        })
        const env = { DATA_DIR: yield* Program.folder, DATABASE_URL: databaseUrl }
        const accounts = (...args) => Program.run("rookery", ["accounts", ...args], env)
        const query = (text) =>
          Effect.provide(
            PgClient.PgClient.use((sql) => sql.unsafe(text)),
            PgClient.layer({ url: Redacted.make(databaseUrl) })
          )
        assert.strictEqual((yield* Program.run("rookery", ["migrate"], env)).code, 0)
        yield* accounts("create", "bob", "--email", "bob@example.org", "--password", "correct-horse")
        yield* query(`INSERT INTO login_methods (account, kind, secret, name, handle)
        SELECT id, 'sso', 'subject', 'School', 'handle' FROM accounts WHERE username = 'bob'`)

        const change = ["password", "bob", "--password", "staple-battery"]
        assert.match(
          (yield* accounts(...change, "--no-end-other-ways")).output,
          /warning: an identity at .School. still logs in/
        )
        assert.lengthOf(yield* query("SELECT FROM mails WHERE kind = 'password-changed'"), 1)
        assert.strictEqual((yield* accounts("password", "bob", "--end-other-ways")).code, 1)
        assert.lengthOf(yield* query("SELECT FROM login_methods"), 1)
        assert.match((yield* accounts(...change)).output, /an identity at .School. no longer logs in/)
        assert.isEmpty(yield* query("SELECT FROM login_methods"))
      })),
    120_000
  )

  it.live("get back in when an operator lifts the block of their network", () =>
    Effect.scoped(Effect.gen(function*() {
      const env = { DATA_DIR: yield* Program.folder, TRUSTED_PROXIES: "127.0.0.1" }
      const { url } = yield* startOne(env.DATA_DIR, env)
      const rookery = commandOn(env.DATA_DIR)
      const admin = yield* makeToken(env, "boss", "--admin")
      yield* ask(`${url}/api/v1/admin/ip_blocks`, admin, { ip: "192.0.2.0/24", severity: "no_access" })
      yield* ask(`${url}/api/v1/admin/canonical_email_blocks`, admin, { email: "eve@example.org" })
      const status = Effect.promise(async () =>
        (await fetch(`${url}/api/v2/instance`, { headers: { "x-forwarded-for": "192.0.2.7" } })).status
      )
      assert.strictEqual(yield* status, 403)
      yield* rookery(["blocks", "list"], 0, /network 192\.0\.2\.0\/24 no_access\n\d+ {2}address /)
      yield* rookery(["blocks", "lift", "192.0.3.7"], 1, /no block of 192\.0\.3\.7/)
      yield* rookery(["blocks", "lift", "192.0.2.7"], 0, /^lifted: network \S+ no_access\n$/)
      yield* rookery(["blocks", "lift", "E.ve@example.org"], 0, /lifted: address/)
      yield* soon(status, (found) => found === 200)
    })), 120_000)

  it.live(
    "of an app are created with a key that an operator makes and revokes",
    () =>
      Effect.scoped(Effect.gen(function*() {
        const { check, env, url } = yield* setUp
        const rookery = commandOn(env.DATA_DIR)
        yield* rookery(["apps", "add", "Recipes"], 0, /added the app "Recipes"/)
        const made = yield* Program.run("rookery", ["apps", "keys", "create", "recipes", "--days", "1", "--json"], env)
        const { id, secret } = JSON.parse(made.stdout)
        yield* ask(`${url}/api/x/app/accounts`, secret, { external_id: "42" })
        assert.strictEqual(yield* check(`${secret}:42`), 200)
        yield* ask(`${url}/api/v1/statuses`, `${secret}:42`, { status: "Soup", external_id: "s:1" })
        for (const post of ["ext:42:s:1", "ext::s:1"]) {
          yield* rookery(["timeline", "explain", "ext:42", post], 0, /The home timeline has the post/)
        }
        yield* rookery(
          ["timeline", "explain", "ext:42", "ext:42:none"],
          1,
          /no app has the post ext:42:none.*in that cell/
        )
        yield* rookery(["timeline", "explain", "ext:43", "1"], 1, /no app has the user ext:43/)
        yield* rookery(["apps", "spread", "Recipes"], 0, /are spread over the cells/)
        yield* rookery(
          ["apps", "list"],
          0,
          new RegExp(`spreads its accounts\\s+server key ${id}: read write, 6000 requests a minute, until`)
        )
        yield* rookery(["apps", "keys", "revoke", id], 0, /revoked the key/)
        yield* soon(check(`${secret}:42`), (status) => status === 401)
        yield* rookery(["apps", "remove", "Recipes"], 1, /has keys, accounts or groups/)
      })),
    120_000
  )

  it.live("lose their posts and tokens at once when deleted", () =>
    Effect.scoped(Effect.gen(function*() {
      const { accounts, check, env, signUp, url } = yield* setUp
      const eve = yield* signUp("eve")
      const bob = yield* signUp("bob")
      const posted = yield* ask(`${url}/api/v1/statuses`, eve, { status: "soon gone" })
      const { id } = posted.body as { readonly id: string }
      const statusOf = (path: string) => Effect.map(ask(url + path, bob), ({ status }) => status)
      assert.strictEqual(yield* statusOf(`/api/v1/statuses/${id}`), 200)
      const explained = yield* Program.run("rookery", ["timeline", "explain", "bob", `${url}/@eve/${id}`], env)
      assert.strictEqual(
        explained.stdout,
        "The home timeline does not have the post: @bob follows neither @eve nor a hashtag of the post.\n"
      )
      assert.include((yield* accounts("delete", "eve")).stdout, "deleted eve, posts: 1")
      yield* soon(check(eve), (status) => status === 401)
      yield* soon(statusOf(`/api/v1/statuses/${id}`), (status) => status === 404)
      yield* soon(statusOf("/api/v1/accounts/lookup?acct=eve"), (status) => status === 404)
      assert.strictEqual(yield* check(bob), 200)
      const again = yield* accounts("delete", "eve")
      assert.strictEqual(again.code, 1)
      assert.include(again.output, "there is no account eve")
      assert.notMatch((yield* accounts("list")).stdout, /eve/)
    })), 120_000)
})
