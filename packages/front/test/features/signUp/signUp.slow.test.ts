/** Tests the modes of sign-up, invitations, and the confirmation and change of addresses. */
import { assert, it } from "@effect/vitest"
import { sweep } from "@rookery/store/db/Sweep"
import { makeBrowser } from "@rookery/testkit/Browser"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { type Client, eventually, withFront } from "../../fixtures/FrontFixture.ts"
import { mailTo, makeApply, makeOwner, password, verify } from "../../fixtures/SignUps.ts"
import { pathIn, type ReceivedMail, smtpSink } from "../../fixtures/SmtpSink.ts"

const withMail = <A, E>(
  use: (client: Client, mails: Array<ReceivedMail>) => Effect.Effect<A, E, SqlClient.SqlClient>
) =>
  Effect.scoped(
    Effect.flatMap(
      smtpSink,
      ({ mails, url }) =>
        withFront((client) => use(client, mails), { settings: { mail: { smtpUrl: url, from: "no@rookery.example" } } })
    )
  )

/** Opens the link of a mail, and presses its button. */
const confirm = (client: Client, mail: ReceivedMail) => {
  const browser = makeBrowser(client.base)
  return Effect.flatMap(browser.visit(pathIn(mail)), (page) => browser.submit(page, {}))
}

const announced = (client: Client) =>
  Effect.map(
    Effect.all([client.ok("GET", "/api/v1/instance"), client.ok("GET", "/api/v2/instance")]),
    ([v1, { registrations }]) => [v1.registrations, registrations.enabled, v1.approval_required, v1.invites_enabled]
  )

it.live("an invitation admits exactly as many as it says, also with REGISTRATIONS_OPEN=false", () =>
  withFront((client) =>
    Effect.gen(function*() {
      const sql = yield* SqlClient.SqlClient
      const apply = yield* makeApply(client)
      assert.strictEqual((yield* apply("olga")).body.error, "Registrations are closed")
      yield* sql`INSERT INTO server_options VALUES ('sign_up', '"invitation"')`
      yield* sql`INSERT INTO invitations (code, account, max_uses) VALUES ('first', 1, 1)`
      const scopes = "read write admin:read admin:write"
      const json = { username: "olga", email: "olga@rookery.example", password, agreement: true, invite_code: "first" }
      const { body: { access_token: token } } = yield* eventually(
        client.call("POST", "/api/v1/accounts", { token: yield* client.appToken(scopes), json }),
        ({ status }) => status === 200
      )
      const as = (method: string, path: string, body?: object) => client.call(method, path, { token, json: body })
      assert.strictEqual((yield* as("POST", "/api/x/invitations", {})).status, 403)
      yield* sql`UPDATE accounts SET admin = true, role = 'owner'`
      const tooOpen = yield* as("PATCH", "/api/x/admin/settings", { sign_up: "approval" })
      assert.include(tooOpen.body.error, "REGISTRATIONS_OPEN")
      yield* as("PATCH", "/api/x/admin/settings", { invitations_by: "member" })
      assert.deepStrictEqual(yield* announced(client), [false, false, false, true])
      assert.include((yield* apply("eve")).body.error, "need an invitation")

      const invite = (body: object = {}) => Effect.map(as("POST", "/api/x/invitations", body), (reply) => reply.body)
      assert.include((yield* invite({ max_uses: 0 })).error, "max_uses")
      const three = yield* invite({ max_uses: 3, expires_in: 600 })
      const crowd = (names: ReadonlyArray<string>) =>
        Effect.map(
          Effect.forEach(names, (name) => apply(name, { invite_code: three.code }), { concurrency: "unbounded" }),
          (replies) => replies.filter(({ status }) => status === 200).map(({ body }) => body.access_token)
        )
      // Whoever loses the name gives the use back.
      const [member, ...twins] = yield* crowd(["twin", "twin", "twin"])
      assert.lengthOf(twins, 0)
      assert.lengthOf(yield* crowd(Array.from({ length: 10 }, (_, n) => `guest${n}`)), 2)
      assert.deepInclude((yield* as("GET", "/api/x/invitations")).body[0], { uses: 3, state: "used_up" })

      const [revoked, expired, valid] = [yield* invite(), yield* invite({ expires_in: 60 }), yield* invite()]
      assert.strictEqual(
        (yield* client.call("POST", `/api/x/invitations/${valid.id}/revoke`, { token: member })).status,
        404
      )
      assert.strictEqual((yield* as("POST", `/api/x/invitations/${revoked.id}/revoke`)).body.state, "revoked")
      yield* sql`UPDATE invitations SET expires_at = expires_at - interval '60 seconds' WHERE code = ${expired.code}`
      for (const code of [revoked.code, expired.code, "unknown"]) {
        assert.include((yield* apply("eve", { invite_code: code })).body.error, "This invitation")
      }
      assert.strictEqual((yield* client.ok("GET", new URL(valid.url).pathname)).invite_code, valid.code)
      const ofMember = yield* client.ok("POST", "/api/x/invitations", { token: member })
      yield* as("POST", `/api/v1/admin/accounts/${ofMember.account_id}/action`, { type: "disable" })
      assert.include((yield* apply("eve", { invite_code: ofMember.code })).body.error, "This invitation")
      yield* as("PATCH", "/api/x/admin/settings", { sign_up: "closed" })
      assert.strictEqual((yield* apply("eve", { invite_code: valid.code })).status, 403)
      assert.deepStrictEqual(yield* announced(client), [false, false, false, false])
    }), { settings: { registrationsOpen: false } }))

it.live("an applicant can do nothing and is hidden until confirmation and approval", () =>
  withMail((client, mails) =>
    Effect.gen(function*() {
      const sql = yield* SqlClient.SqlClient
      const owner = yield* makeOwner(client, sql)
      yield* owner.options({ sign_up: "approval", confirm_emails: true })
      assert.deepStrictEqual(yield* announced(client), [true, true, true, false])
      const apply = yield* makeApply(client)
      assert.property((yield* apply("ann", { reason: "a".repeat(421) })).body.details, "reason")
      const { access_token: token } = (yield* apply("ann", { email: "typo@rookery.example", reason: "Birds" })).body
      const isConfirmed = client.ok("GET", "/api/v1/emails/check_confirmation", { token })
      assert.isFalse(yield* isConfirmed)
      assert.include((yield* verify(client, token)).body.error, "missing a confirmed e-mail address")

      const toTypo = yield* mailTo(mails, "typo@rookery.example")
      yield* client.ok("POST", "/api/v1/emails/confirmations", { token, form: { email: "ann@rookery.example" } })
      assert.strictEqual((yield* makeBrowser(client.base).visit(pathIn(toTypo))).status, 410)
      const toAnn = yield* mailTo(mails, "ann@rookery.example")
      assert.include((yield* confirm(client, toAnn)).text, "waiting for approval")
      assert.strictEqual((yield* makeBrowser(client.base).visit(pathIn(toAnn))).status, 410)
      assert.isTrue(yield* isConfirmed)
      assert.strictEqual((yield* client.call("POST", "/api/v1/emails/confirmations", { token })).status, 403)
      assert.strictEqual(pathIn(yield* mailTo(mails, "olga@rookery.example")), "/admin/applications")

      const [ann] = (yield* owner.as("GET", "/api/x/admin/applications")).body
      assert.deepInclude(ann, { email: "ann@rookery.example", reason: "Birds", confirmed: true, ip: "127.0.0.1" })
      yield* owner.as("POST", `/api/x/admin/accounts/${ann.id}/unsuspend`)
      const post = client.call("POST", "/api/v1/statuses", { token, json: { status: "Hello" } })
      assert.include((yield* post).body.error, "pending approval")
      for (const path of [`accounts/${ann.id}`, "accounts/lookup?acct=ann"]) {
        assert.strictEqual((yield* client.call("GET", `/api/v1/${path}`)).status, 404, path)
      }
      for (const path of ["/api/v1/directory?order=new", "/api/v2/search?q=ann", `/api/v1/accounts?id[]=${ann.id}`]) {
        assert.notInclude((yield* owner.as("GET", path)).text, ann.id, path)
      }
      assert.strictEqual((yield* owner.as("POST", `/api/v1/accounts/${ann.id}/follow`)).status, 404)

      const { client_id } = yield* client.register()
      const browser = makeBrowser(client.base)
      const query = new URLSearchParams({ client_id, response_type: "code", redirect_uri: "urn:ietf:wg:oauth:2.0:oob" })
      const loggedIn = yield* browser.logIn(yield* browser.visit(`/oauth/authorize?${query.toString()}`), "ann")
      assert.include(loggedIn.text, "waiting for approval")

      const decide = (id: string, verb: string) => owner.as("POST", `/api/v1/admin/accounts/${id}/${verb}`)
      assert.deepInclude((yield* decide(ann.id, "approve")).body, { approved: true, invite_request: "Birds" })
      assert.include((yield* mailTo(mails, "ann@rookery.example")).text, "has been approved")
      assert.strictEqual((yield* post).status, 200)
      for (const verb of ["approve", "reject"]) assert.strictEqual((yield* decide(ann.id, verb)).status, 403)

      // A rejection frees the name and the address. So does a week without confirmation.
      yield* apply("bob", { locale: "de" })
      yield* confirm(client, yield* mailTo(mails, "bob@rookery.example"))
      const [bob] = (yield* owner.as("GET", "/api/x/admin/applications")).body
      assert.strictEqual((yield* decide(bob.id, "reject")).status, 200)
      assert.oneOf((yield* decide(bob.id, "approve")).status, [403, 404])
      assert.include((yield* mailTo(mails, "bob@rookery.example")).text, "abgelehnt")
      yield* eventually(apply("bob"), ({ status }) => status === 200)
      yield* sql`UPDATE sign_ups SET created_at = now() - interval '91 days'`
      yield* sweep({ notificationDays: 30 })
      const kept = yield* eventually(
        sql`SELECT username, email, ip FROM sign_ups ORDER BY 1`,
        (rows) => rows.length < 3
      )
      assert.deepStrictEqual(kept, ["ann", "olga"].map((username) => ({ username, email: null, ip: null })))
    })
  ))

it.live("a new address counts after its confirmation, and the old one is told", () =>
  withMail((client, mails) =>
    Effect.gen(function*() {
      const owner = yield* makeOwner(client, yield* SqlClient.SqlClient)
      const { token } = yield* client.signUp("ann")
      const path = "/api/x/account/email"
      const change = (email: string, typed = password) =>
        client.call("POST", path, { token, json: { email, password: typed } })
      yield* owner.options({ confirm_emails: true })
      yield* owner.as("POST", "/api/v1/admin/email_domain_blocks", { domain: "spam.example" })
      assert.property((yield* change("new@rookery.example", "wrong")).body.details, "password")
      const refused = {
        "olga@rookery.example": "ERR_TAKEN",
        "a@spam.example": "ERR_BLOCKED",
        "a,b@c.de": "ERR_INVALID"
      }
      for (const [email, error] of Object.entries(refused)) {
        assert.strictEqual((yield* change(email)).body.details.email[0].error, error)
      }

      assert.deepStrictEqual((yield* change("Thief@rookery.example")).body, {
        email: "ann@rookery.example",
        unconfirmed_email: "thief@rookery.example"
      })
      assert.include((yield* mailTo(mails, "ann@rookery.example")).text, "change your password now")
      const toThief = yield* mailTo(mails, "thief@rookery.example")
      const withoutPassword = { token, json: { email: "other@rookery.example" } }
      assert.strictEqual((yield* client.call("POST", "/api/v1/emails/confirmations", withoutPassword)).status, 403)
      const next = "battery staple 7"
      yield* client.ok("POST", "/api/x/account/password", { token, json: { password, new_password: next } })
      assert.strictEqual((yield* makeBrowser(client.base).visit(pathIn(toThief))).status, 410)

      yield* change("new@rookery.example", next)
      assert.strictEqual((yield* confirm(client, yield* mailTo(mails, "new@rookery.example"))).status, 200)
      assert.deepStrictEqual(yield* client.ok("GET", path, { token }), {
        email: "new@rookery.example",
        unconfirmed_email: null
      })

      yield* owner.options({ confirm_emails: false })
      assert.strictEqual((yield* change("third@rookery.example", next)).body.email, "third@rookery.example")
      assert.include((yield* mailTo(mails, "new@rookery.example")).subject, "is being changed")
    })
  ))
