/** Tests what is left of passwords while single sign-on is required, and what the owner is told before. */
import { assert, it } from "@effect/vitest"
import * as ErrorCodes from "@rookery/domain/errors/ErrorCodes"
import * as Logs from "@rookery/observe/Logs"
import { OAuthStore } from "@rookery/store/auth/OAuthStore"
import type { Page } from "@rookery/testkit/Browser"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { cutOff, withDatacenters } from "../../../fixtures/DatacentersFixture.ts"
import {
  type Client,
  eventually,
  noPages,
  type Options,
  type Reply,
  withFront
} from "../../../fixtures/FrontFixture.ts"
import { startProvider } from "../../../fixtures/OpenIdProvider.ts"
import { mailTo, makeApply, makeOwner, verify } from "../../../fixtures/SignUps.ts"
import { smtpSink } from "../../../fixtures/SmtpSink.ts"
import { withLog } from "../../../fixtures/WithLog.ts"
import { addApp, addPasskey, fromSettings, makeVisitor, own, password, signOn } from "../LogIns.ts"

/** Nothing connects to this address. */
const publicUrl = "http://localhost:8080"
const sso = "/api/x/admin/sso"

const refusalOf = ({ headers, status }: Reply) => [status, headers.get(ErrorCodes.header)]

/** The address of the page's main link. */
const linkIn = ({ text }: Page): string => /class="way" href="([^"]*)"/.exec(text)![1]!.replaceAll("&amp;", "&")

/** The owner olga and the member lia are linked. The member ann is not. */
const setUp = Effect.fnUntraced(function*(client: Client, sql: SqlClient.SqlClient) {
  const provider = yield* startProvider(publicUrl, {})
  const olga = yield* makeOwner(client, sql)
  const [ann, lia] = [yield* client.signUp("ann"), yield* client.signUp("lia")]
  yield* olga.as("PUT", sso, provider.settings)
  yield* fromSettings(client, provider, olga.token, "link", "olga")
  yield* fromSettings(client, provider, lia.token, "link", "lia")
  const require = (required = true) => client.ok("PATCH", sso, { token: olga.token, json: { required } })
  const { client_id, client_secret } = yield* client.register()
  const grant = (username: string, typed = password) =>
    client.call("POST", "/oauth/token", {
      json: { grant_type: "password", client_id, client_secret, username, password: typed }
    })
  const byPassword = Effect.fnUntraced(function*(username: string, typed = password) {
    const visitor = yield* makeVisitor(client)
    const sent = yield* visitor.press(visitor.page, "log_in", { username, password: typed })
    return { ...visitor, arrived: yield* visitor.follow(sent) }
  })
  const link = Effect.fnUntraced(
    function*(visitor: Effect.Success<ReturnType<typeof makeVisitor>>, page: Page, subject: string) {
      assert.include(linkIn(page), "prompt=login")
      return yield* visitor.visit(yield* provider.logIn(linkIn(page), subject))
    }
  )
  return { client, sql, provider, olga, ann, lia, require, grant, byPassword, link }
})

const withSchool = <A, E, R>(
  use: (school: Effect.Success<ReturnType<typeof setUp>>) => Effect.Effect<A, E, R>,
  settings: Options["settings"] = {}
) =>
  withFront(
    (client) => Effect.scoped(Effect.flatMap(SqlClient.SqlClient.use((sql) => setUp(client, sql)), use)),
    { settings: { publicUrl, ...settings }, web: noPages }
  )

it.live("a password or a passkey leads only to linking, after the second factor", () =>
  withSchool(Effect.fnUntraced(function*({ ann, byPassword, client, grant, lia, link, provider, require }) {
    const { codes, next } = yield* addApp(client, ann)
    const [annsKey, liasKey] = [yield* addPasskey(client, ann, publicUrl), yield* addPasskey(client, lia, publicUrl)]
    const begun = yield* byPassword("ann")
    yield* require()

    // Strangers learn nothing about an account.
    const grants = [yield* grant("lia"), yield* grant("ann"), yield* grant("ann", "wrong"), yield* grant("nobody")]
    for (const reply of grants) {
      assert.deepStrictEqual([...refusalOf(reply), reply.text], [400, "sso_required", grants[0]!.text])
    }
    const { grant_types_supported: types } = yield* client.ok("GET", "/.well-known/oauth-authorization-server")
    assert.notInclude(types, "password")
    for (const name of ["ann", "lia", "nobody"]) {
      assert.strictEqual((yield* byPassword(name, "wrong")).arrived.status, 422)
    }

    const linked = yield* byPassword("lia")
    assert.strictEqual(linked.arrived.status, 403)
    assert.match(linked.arrived.text, /requires single sign-on.*Log in with School.*<details open>/s)
    const page = yield* linked.visit("/log-in")
    assert.strictEqual((yield* linked.submit(page, { username: "lia", password })).status, 403)
    const byPasskey = Effect.fnUntraced(function*(passkey: typeof annsKey) {
      const form = yield* linked.visit("/log-in/passkey")
      return yield* linked.send(form, { credential: passkey.get(form) })
    })
    assert.strictEqual((yield* byPasskey(liasKey)).status, 403)
    assert.include((yield* byPasskey(annsKey)).text, "Link School")
    assert.isUndefined(yield* linked.who)

    // A log-in that began before the change ends in linking too.
    const earlier = yield* begun.send(begun.arrived, { otp: codes[0]! })
    assert.isUndefined(yield* begun.who)
    const atProvider = linkIn(earlier)

    const unlinked = yield* byPassword("ann")
    assert.notInclude(unlinked.arrived.text, "Link School")
    const offer = yield* unlinked.send(unlinked.arrived, { otp: next })
    assert.isUndefined(yield* unlinked.who)
    const taken = yield* link(unlinked, offer, "lia")
    assert.strictEqual(taken.status, 409)
    assert.strictEqual((yield* linked.visit(linkIn(taken))).status, 410, "in another browser")
    const reloaded = yield* unlinked.visit(linkIn(taken))
    assert.match((yield* link(unlinked, reloaded, "ann")).location!, /^\/oauth\/authorize\?client_id=/)
    assert.strictEqual((yield* verify(client, yield* unlinked.token)).body.username, "ann")

    // The password cannot replace the identity.
    assert.strictEqual((yield* begun.visit(yield* provider.logIn(atProvider, "thief"))).status, 410)
    assert.strictEqual((yield* byPassword("ann")).arrived.status, 403)
    const again = yield* signOn(client, provider, "ann")
    assert.include((yield* again.send(again.arrived, { otp: codes[1]! })).text, "@ann")
  })))

it.live("a password that leads to linking is not logged as a failure", () =>
  withLog((logged) =>
    withSchool(Effect.fnUntraced(function*({ byPassword, lia, require }) {
      yield* require()
      assert.include((yield* byPassword("ann")).arrived.text, "Link School")
      yield* byPassword("lia")
      assert.deepStrictEqual(logged(Logs.names.logInFailed).map(({ annotations }) => annotations["account"]), [lia.id])
    }))
  ))

it.live("people stay logged in, and confirm changes at the provider", () =>
  withSchool(Effect.fnUntraced(function*({ ann, client, lia, provider, require }) {
    const leaver = yield* client.signUp("leaver")
    yield* require()
    const change = (token: string, path: string) =>
      client.call("POST", path, { token, json: { password, new_password: "staple battery" } })
    assert.strictEqual((yield* client.ok("GET", own, { token: ann.token })).password_use, "linking")
    for (const path of [`${own}/totp/new`, "/api/x/account/password"]) {
      assert.deepStrictEqual(refusalOf(yield* change(ann.token, path)), [403, "link_required"])
    }
    assert.strictEqual((yield* fromSettings(client, provider, ann.token, "link", "ann", true)).location, "/settings")
    assert.strictEqual((yield* change(leaver.token, "/api/x/account/delete")).status, 200)

    const { methods: [{ id }], password_use: use } = yield* client.ok("GET", own, { token: lia.token })
    assert.strictEqual(use, "nothing")
    for (const path of [`${own}/totp/new`, "/log-in/sso/link"]) {
      assert.strictEqual((yield* change(lia.token, path)).body.details.password[0].error, "ERR_UNCONFIRMED")
    }
    yield* fromSettings(client, provider, lia.token, "confirm", "lia")
    assert.strictEqual((yield* change(lia.token, `${own}/totp/new`)).status, 200)
    assert.deepStrictEqual(refusalOf(yield* change(lia.token, "/api/x/account/password")), [403, "sso_required"])
    assert.deepStrictEqual(refusalOf(yield* change(lia.token, `${own}/methods/${id}/delete`)), [422, "sso_required"])
  })))

it.live("sign-up and mailed links follow the rule", () =>
  Effect.scoped(Effect.flatMap(smtpSink, ({ mails, url }) =>
    withSchool(
      Effect.fnUntraced(function*({ ann, byPassword, client, lia, olga, provider, require, sql }) {
        const visitor = yield* makeVisitor(client)
        const linkTo = (name: string) =>
          Effect.map(mailTo(mails, `${name}@rookery.example`), ({ text }) => /:8080(\S+)/.exec(text)![1]!)
        const forget = (username: string) =>
          Effect.flatMap(visitor.visit("/forgot-password"), (form) => visitor.submit(form, { username }))
        yield* linkTo("lia")
        yield* forget("lia")
        const earlier = yield* linkTo("lia")
        const resetForm = yield* visitor.visit(earlier)
        const signUpForm = yield* visitor.visit("/sign-up")
        const person = (username: string) => ({
          username,
          email: `${username}@rookery.example`,
          password,
          agreement: "1"
        })
        yield* olga.options({ confirm_emails: true })
        const pending = yield* makeVisitor(client)
        yield* pending.submit(yield* pending.visit("/sign-up"), person("pia"))
        yield* require()

        const { code } = (yield* olga.as("POST", "/api/x/invitations", {})).body
        const apply = yield* makeApply(client)
        for (const reply of [yield* apply("new"), yield* apply("ann"), yield* apply("new", { invite_code: code })]) {
          assert.deepStrictEqual(refusalOf(reply), [403, "sso_required"])
        }
        assert.strictEqual((yield* client.ok("GET", "/api/v2/instance")).registrations.url, `${publicUrl}/sign-up`)
        const refused = yield* visitor.submit(signUpForm, person("new"))
        assert.deepStrictEqual([refused.status, refused.text.includes("Log in with School")], [403, true])
        const { text } = yield* visitor.visit(`/sign-up?invite_code=${code}`)
        assert.notInclude(text, "<form")
        assert.match(text, new RegExp(`href="/log-in/sso[^"]*invite_code=${code}"`))
        const zoe = yield* signOn(client, provider, "zoe")
        assert.include((yield* zoe.send(zoe.arrived, { username: "zoe", agreement: "1" })).text, "@zoe")

        yield* pending.submit(yield* pending.visit(yield* linkTo("pia")), {})
        assert.isUndefined(yield* pending.who)
        assert.include((yield* byPassword("pia")).arrived.text, "Link School")

        // The form for a new password could also remove the link.
        assert.strictEqual((yield* visitor.visit(earlier)).status, 403)
        assert.strictEqual((yield* visitor.submit(resetForm, { password: "staple battery" })).status, 403)
        const help = (id: string) => olga.as("POST", `/api/x/admin/accounts/${id}/send_password_reset`)
        assert.deepStrictEqual(refusalOf(yield* help(lia.id)), [409, "sso_required"])
        const answers = [yield* forget("lia"), yield* forget("nobody"), yield* forget("ann")]
        assert.strictEqual(new Set(answers.map((one) => one.text)).size, 1)
        yield* visitor.submit(yield* visitor.visit(yield* linkTo("ann")), { password: "staple battery" })
        assert.include((yield* byPassword("ann", "staple battery")).arrived.text, "Link School")
        assert.strictEqual((yield* help(ann.id)).status, 200)
        yield* eventually(sql`SELECT FROM mails`, (rows) => rows.length === 0)
        assert.isEmpty(mails.filter(({ to }) => to === "lia@rookery.example"))
      }),
      { mail: { smtpUrl: url, from: "no-reply@rookery.example" } }
    ))))

it.live("the owner learns who would be locked out, and cannot lock herself out", () =>
  withSchool(Effect.fnUntraced(function*({ byPassword, client, grant, olga, provider, require, sql }) {
    const zoe = yield* signOn(client, provider, "zoe")
    yield* zoe.send(zoe.arrived, { username: "zoe", agreement: "1" })
    const [bot, gone] = [yield* client.signUp("app_user"), yield* client.signUp("suspended")]
    yield* sql`UPDATE accounts SET password_hash = NULL WHERE id = ${BigInt(bot.id)}`
    yield* olga.as("POST", `/api/v1/admin/accounts/${gone.id}/action`, { type: "suspend" })
    const second = yield* startProvider(publicUrl, {})
    const lockouts = (query: string) =>
      Effect.map(
        olga.as("GET", `${sso}/lockouts?${query}`),
        ({ body }) => [body.must_link.usernames, body.locked_out.usernames]
      )
    assert.deepStrictEqual(yield* lockouts(`issuer=${provider.issuer}/&required=true`), [["ann"], []])
    assert.deepStrictEqual(yield* lockouts(`issuer=${provider.issuer}`), [[], []])
    assert.deepStrictEqual(yield* lockouts(`issuer=${second.issuer}`), [[], ["zoe"]])
    assert.deepStrictEqual(yield* lockouts(""), [[], ["zoe"]])

    const isRequired = (reply: Reply): boolean => reply.body.provider.required
    const turnOn = olga.as("PATCH", sso, { required: true })
    yield* require()
    assert.isTrue(isRequired(yield* olga.as("PUT", sso, { ...provider.settings, name: "College" })))
    for (const other of [second.settings, { ...provider.settings, client_id: "other" }]) {
      assert.deepStrictEqual(refusalOf(yield* olga.as("PUT", sso, other)), [422, "sso_required"])
    }
    assert.isFalse(isRequired(yield* olga.as("PUT", sso, { ...second.settings, ends_requirement: true })))
    assert.deepStrictEqual(refusalOf(yield* turnOn), [422, "link_required"])
    assert.strictEqual((yield* grant("olga")).status, 200)

    // A link counts for another client only once it has been used there.
    yield* olga.as("PUT", sso, { ...provider.settings, client_id: "other" })
    assert.deepStrictEqual(refusalOf(yield* turnOn), [422, "link_required"])
    yield* olga.as("PUT", sso, provider.settings)
    assert.deepStrictEqual(yield* lockouts(`issuer=${provider.issuer}&required=true`), [["olga", "ann", "lia"], []])
    yield* signOn(client, provider, "olga")
    yield* require()
    assert.include((yield* byPassword("lia")).arrived.text, "Link School")
    yield* signOn(client, provider, "lia")
    assert.strictEqual((yield* byPassword("lia")).arrived.status, 403)

    yield* olga.as("DELETE", sso)
    assert.strictEqual((yield* grant("olga")).status, 200)
    assert.strictEqual((yield* turnOn).status, 422)
    assert.isFalse(isRequired(yield* olga.as("PUT", sso, provider.settings)))

    // What the operator's command does.
    yield* fromSettings(client, provider, olga.token, "confirm", "olga")
    yield* require()
    assert.strictEqual((yield* grant("olga")).status, 400)
    yield* OAuthStore.use((oauth) => oauth.allowPasswords({ by: null, reason: "" }))
    yield* eventually(grant("olga"), ({ status }) => status === 200)
    assert.lengthOf((yield* olga.as("GET", "/api/x/admin/log")).text.match(/sso_required = false/g)!, 3)
  })))

it.live("cannot be required while a datacenter of 0.11 runs", () =>
  withSchool(Effect.fnUntraced(function*({ olga, require, sql }) {
    yield* sql`INSERT INTO gossip_datacenters (number, name, own, homes) VALUES (9, 'old', false, '{}')`
    yield* sql`INSERT INTO datacenter_levels VALUES (9, 7)`
    const reply = yield* eventually(olga.as("PATCH", sso, { required: true }), ({ status }) => status !== 200)
    assert.deepStrictEqual(refusalOf(reply), [503, "upgrading"])
    assert.isFalse((yield* require(false)).provider.required)
  })))

it.live("a copy of the server takes passwords", () =>
  withSchool(
    Effect.fnUntraced(function*({ byPassword, grant, require }) {
      assert.isTrue((yield* require()).provider.required)
      assert.strictEqual((yield* grant("lia")).status, 200)
      assert.strictEqual(yield* (yield* byPassword("lia")).who, "lia")
    }),
    { isCopy: true }
  ))

it.live("counts and links the people of all datacenters, and names a silent one", () =>
  withDatacenters((fixture) =>
    Effect.gen(function*() {
      const [east, west] = fixture.all
      const { byPassword, link, olga, provider, require } = yield* setUp(east.client, east.sql)
      yield* east.addRemoteAccount(yield* west.client.signUp("abe"), "abe")
      const count = Effect.map(
        olga.as("GET", `${sso}/lockouts?issuer=${provider.issuer}&required=true`),
        ({ body }) => body
      )
      const all = yield* count
      assert.deepStrictEqual([all.must_link, all.silent_datacenters], [{ count: 2, usernames: ["abe", "ann"] }, []])

      yield* require()
      yield* eventually(
        west.client.call("GET", "/.well-known/oauth-authorization-server"),
        ({ text }) => !text.includes('"password"')
      )
      const abe = yield* byPassword("abe")
      assert.isUndefined(yield* abe.who)
      yield* link(abe, abe.arrived, "abe")
      assert.strictEqual(yield* abe.who, "abe")

      cutOff(fixture, 1)
      const some = yield* count
      assert.deepStrictEqual([some.must_link.usernames, some.silent_datacenters], [["ann"], ["west"]])
    }), { publicUrl }))
