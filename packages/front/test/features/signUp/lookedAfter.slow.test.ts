/** Tests personal invitations, and how admins help people who cannot get in. */
import { assert, it } from "@effect/vitest"
import { sweep } from "@rookery/store/db/Sweep"
import { makeBrowser } from "@rookery/testkit/Browser"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { type Client, eventually, withFront } from "../../fixtures/FrontFixture.ts"
import * as Groups from "../../fixtures/Groups.ts"
import { mailTo, makeApply, makeOwner, password, proveAddresses, verify } from "../../fixtures/SignUps.ts"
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

const path = "/api/x/admin/personal_invitations"
const at = (name: string) => `${name}@rookery.example`
const codeIn = (link: string) => link.split("/").at(-1)!

it.live("a list is judged row by row, invites nobody twice, and its mailed links confirm the address", () =>
  withMail((client, mails) =>
    Effect.gen(function*() {
      const sql = yield* SqlClient.SqlClient
      const owner = yield* makeOwner(client, sql)
      const tom = yield* client.signUpWith("tom", "read write")
      yield* owner.options({ groups_by: "member", confirm_emails: true })
      const own = yield* Groups.make(client, owner, "chess", { display_name: "Chess, advanced" })
      const foreign = yield* Groups.make(client, tom, "class5b", { display_name: "Class 5b" })
      yield* Groups.make(client, tom, "other", { display_name: "Chess" })
      yield* owner.as("POST", "/api/v1/admin/canonical_email_blocks", { email: at("mallory") })
      yield* proveAddresses(sql, "tom")
      const [{ email: toms }] = yield* sql`SELECT email FROM accounts WHERE username = 'tom'`
      const rows = [
        [null, " Ada@Rookery.example", "<b>Ada</b>\r\nBcc: x", "CLASS 5B; @chess"],
        [null, at("bob"), "", "Chess, advanced"],
        ["duplicate", at("ada"), "Ada again", ""],
        ["invalid_email", "x,cem@rookery.example", "", ""],
        ["member", toms, "", ""],
        ["blocked_email", at("mal.lory+1"), "", ""],
        ["invalid_name", at("dan"), "J\uFFFDrgen", ""],
        ["invalid_name", at("don"), "\x1B[32mDon", ""],
        ["unknown_group", at("eve"), "", "@tom"],
        ["ambiguous_group", at("fay"), "", "chess"],
        ["too_many_groups", at("gus"), "", Array.from({ length: 21 }, (_, n) => n).join()]
      ]
      const people = rows.map(([, email, name, groups]) => ({ email, name, groups }))
      const problemsOf = ({ body }) => body.people.map(({ problem }) => problem)
      const logged = Effect.map(
        sql`SELECT action, subject FROM moderation_log WHERE action IN ('invite_people', 'change_group') ORDER BY id`,
        (found) => found.map(({ action, subject }) => [action, subject].join(" "))
      )

      const preview = yield* owner.as("POST", `${path}/preview`, { people })
      assert.deepStrictEqual(problemsOf(preview), rows.map(([problem]) => problem))
      assert.deepStrictEqual(preview.body.people[0].groups.map(({ moderated }) => moderated), [false, true])
      assert.deepStrictEqual([(yield* owner.as("GET", path)).body, yield* logged], [[], []])
      assert.strictEqual((yield* owner.as("POST", path, { people, expires_in: 31 * 86_400 })).status, 422)

      const sent = yield* owner.as("POST", path, { people, locale: "de" })
      assert.deepStrictEqual(problemsOf(sent), problemsOf(preview))
      assert.deepStrictEqual(yield* logged, ["change_group invitation link", "invite_people 2"])
      const again = yield* owner.as("POST", path, { people })
      assert.deepStrictEqual(problemsOf(again).slice(0, 2), ["invited", "invited"])
      const [toAda, toBob] = [yield* mailTo(mails, at("ada")), yield* mailTo(mails, at("bob"))]
      assert.include(toAda.text, "Hallo <b>Ada</b> Bcc: x,")
      assert.match(toAda.text, /@olga lädt dich zu .+ ein\. Du wirst Mitglied von Chess, advanced und Class 5b\./)
      const code = codeIn(pathIn(toAda))
      const lists = yield* Effect.forEach(
        [path, "/api/x/invitations", "/api/x/admin/invitations", "/api/x/admin/log"],
        (one) => owner.as("GET", one)
      )
      assert.lengthOf(lists[0]!.body, 2)
      assert.notInclude(JSON.stringify([sent, again, ...lists].map(({ body }) => body)), code)

      const apply = yield* makeApply(client)
      const { access_token: token } = (yield* apply("ada", { invite_code: code })).body
      const ada = (yield* verify(client, token)).body
      assert.strictEqual(ada.display_name, "<b>Ada</b> Bcc: x")
      for (const [group, by] of [[own, owner], [foreign, tom]] as const) {
        yield* eventually(group.ok(by, "GET", "/members"), (members) => JSON.stringify(members).includes(ada.id))
      }
      assert.strictEqual((yield* apply("twin", { invite_code: code })).status, 403)
      // Another address proves nothing.
      const bob = yield* apply("robert", { invite_code: codeIn(pathIn(toBob)) })
      assert.strictEqual((yield* verify(client, bob.body.access_token)).status, 403)
      assert.deepStrictEqual(problemsOf(yield* owner.as("POST", path, { people })).slice(0, 2), ["member", "member"])

      yield* sql`UPDATE invitations SET expires_at = now() - interval '31 days'`
      yield* sweep({ notificationDays: 30 })
      assert.lengthOf(yield* sql`SELECT 1 FROM personal_invitations UNION SELECT 1 FROM invitation_groups`, 0)
    })
  ))

it.live("a personal invitation passes the block of a mail domain, for the invited address only", () =>
  withFront((client) =>
    Effect.gen(function*() {
      const sql = yield* SqlClient.SqlClient
      const owner = yield* makeOwner(client, sql)
      yield* owner.as("POST", "/api/v1/admin/email_domain_blocks", { domain: "spam.example" })
      const people = ["ida", "ivo", "ina"].map((name) => ({ email: `${name}@mx.spam.example` }))
      const { body } = yield* owner.as("POST", path, { people })
      assert.deepStrictEqual(body.people.map(({ problem }) => problem), [null, null, null])
      const [ida, ivo, ina] = body.people.map(({ invitation }) => codeIn(invitation.url))
      const apply = yield* makeApply(client)
      const statusOf = (name, invite_code) =>
        Effect.map(apply(name, { email: `${name}@mx.spam.example`, invite_code }), ({ status }) => status)
      assert.deepStrictEqual([yield* statusOf("eve", ida), yield* statusOf("ida", "")], [422, 422])
      assert.strictEqual(yield* statusOf("ida", ida), 200)
      yield* owner.as("POST", "/api/v1/admin/canonical_email_blocks", people[1])
      assert.strictEqual(yield* statusOf("ivo", ivo), 422)
      yield* sql`DELETE FROM account_roles`
      assert.strictEqual(yield* statusOf("ina", ina), 422)
    })
  ))

it.live("the admin gets the link of an invitation whose mail is lost, and that link confirms no address", () =>
  withMail((client, mails) =>
    Effect.gen(function*() {
      const sql = yield* SqlClient.SqlClient
      const owner = yield* makeOwner(client, sql)
      yield* owner.options({ confirm_emails: true })
      const people = ["ada", "no-mailbox", "full-mailbox"].map((name) => ({ email: at(name) }))
      yield* owner.as("POST", path, { people })
      yield* mailTo(mails, at("ada"))
      const waiting = sql`SELECT attempt_at > now() + interval '5 minutes' AS deferred FROM mails`
      yield* eventually(waiting, (rows) => rows.length === 1 && rows[0]!.deferred === true)
      const again = Effect.map(
        owner.as("POST", path, { people }),
        ({ body }) => body.people.map((one) => one.invitation)
      )
      const shown = Effect.map(again, (all) => all.map(({ undelivered, url }) => [undelivered, url !== null]))
      assert.deepStrictEqual(yield* shown, [[false, false], [true, true], [false, false]])

      yield* sql`UPDATE mails SET created_at = now() - interval '25 hours'`
      yield* sweep({ notificationDays: 30 })
      assert.deepStrictEqual(yield* shown, [[false, false], [true, true], [true, true]])

      const joined = yield* (yield* makeApply(client))("pupil", {
        email: at("no-mailbox"),
        invite_code: codeIn((yield* again)[1].url)
      })
      assert.strictEqual((yield* verify(client, joined.body.access_token)).status, 403)
    })
  ))

it.live("a row says when its groups are not those of the person's earlier invitation", () =>
  withFront((client) =>
    Effect.gen(function*() {
      const owner = yield* makeOwner(client, yield* SqlClient.SqlClient)
      yield* owner.options({ groups_by: "member" })
      for (const name of ["chess", "choir"]) yield* Groups.make(client, owner, name)
      const send = (groups: string) =>
        Effect.map(
          owner.as("POST", path, { people: [{ email: at("ada"), groups }] }),
          ({ body }) => body.people[0].groups_ignored
        )
      assert.deepStrictEqual(
        yield* Effect.forEach(["@chess", "@chess", "", "@chess, @choir", "@choir", "@none"], send),
        [false, false, false, true, true, true]
      )
    })
  ))

it.live("without mail the admin gets the links, which have a limit of their own", () =>
  withFront((client) =>
    Effect.gen(function*() {
      const sql = yield* SqlClient.SqlClient
      const owner = yield* makeOwner(client, sql)
      const listOf = (length: number, prefix = "p") => Array.from({ length }, (_, n) => ({ email: at(prefix + n) }))
      assert.strictEqual((yield* owner.as("POST", path, { people: listOf(1_001) })).status, 422)
      const send = owner.as("POST", path, { people: listOf(1_000) })
      const both = yield* Effect.all([send, send], { concurrency: 2 })
      assert.lengthOf(both.flatMap(({ body }) => body.people).filter(({ problem }) => problem === null), 1_000)
      const { body } = yield* send
      assert.deepInclude(body, { sends_mail: false, left_today: 4_000 })
      const [first, second] = body.people.map(({ invitation }) => invitation)
      assert.strictEqual((yield* owner.as("POST", "/api/x/invitations", {})).status, 200)
      assert.strictEqual((yield* (yield* makeApply(client))("p0", { invite_code: codeIn(first.url) })).status, 200)

      yield* owner.as("POST", `/api/x/admin/invitations/${second.id}/revoke`)
      const renewed = (yield* owner.as("POST", path, { people: listOf(3) })).body.people
      assert.deepStrictEqual(renewed.map(({ problem }) => problem), ["member", null, "invited"])

      yield* sql`
        WITH made AS (INSERT INTO invitations (code, account) SELECT n::text, 1 FROM generate_series(1, 3998) n RETURNING id)
        INSERT INTO personal_invitations SELECT id, '', '', '', false FROM made`
      assert.include((yield* owner.as("POST", path, { people: listOf(2, "q") })).body.error, "Nobody was invited")
      assert.strictEqual((yield* owner.as("POST", path, { people: listOf(1, "q") })).body.left_today, 0)

      const member = yield* client.signUpWith("ann", "read write")
      const reset = yield* owner.as("POST", `/api/x/admin/accounts/${member.id}/send_password_reset`)
      assert.include(reset.body.error, "sends no mail")
      yield* owner.options({ sign_up: "closed" })
      assert.strictEqual((yield* owner.as("POST", `${path}/preview`, { people: listOf(1) })).status, 403)
    })
  ))

it.live("an admin confirms only the address that they saw, and a reset reaches only the member's own", () =>
  withMail((client, mails) =>
    Effect.gen(function*() {
      const sql = yield* SqlClient.SqlClient
      const owner = yield* makeOwner(client, sql)
      const admin = yield* client.signUpWith("adam", "read write admin:read admin:write")
      yield* sql`UPDATE accounts SET admin = true WHERE username = 'adam'`
      yield* owner.options({ confirm_emails: true })
      const { access_token: token } = (yield* (yield* makeApply(client))("ann")).body
      const as = (method: string, route: string, json?: object) =>
        client.call(method, `/api/x/admin/${route}`, { token: admin.token, json })
      const [ann, ...others] = (yield* as("GET", "accounts?unconfirmed=true")).body
      assert.deepStrictEqual([ann.username, ann.confirmed, others], ["ann", false, []])
      const confirm = (email: string) => as("POST", `accounts/${ann.id}/confirm`, { email })
      const reset = (id: string = ann.id) => as("POST", `accounts/${id}/send_password_reset`)

      assert.strictEqual((yield* reset()).status, 409)
      assert.strictEqual((yield* confirm(at("adam"))).status, 409)
      assert.deepStrictEqual((yield* confirm(at("ann"))).body, { changed: true })
      assert.strictEqual((yield* verify(client, token)).status, 200)
      assert.isTrue((yield* as("GET", `accounts/${ann.id}`)).body.confirmed)

      // Somebody at her open browser has entered their own address.
      yield* sql`
        INSERT INTO account_keys (key_hash, account, purpose, email, expires_at)
        VALUES ('waiting', ${BigInt(ann.id)}, 'new-email', ${at("thief")}, now() + interval '1 day')`
      assert.deepStrictEqual((yield* confirm(at("thief"))).body, { changed: false })
      assert.deepStrictEqual((yield* reset()).body, {})
      const mail = (yield* eventually(Effect.sync(() => mails.find(({ text }) => text.includes("/reset-"))), Boolean))!
      assert.strictEqual(mail.to, at("ann"))
      assert.strictEqual((yield* verify(client, token)).status, 200)
      const browser = makeBrowser(client.base)
      yield* browser.submit(yield* browser.visit(pathIn(mail)), { password: `${password} anew` })
      assert.strictEqual((yield* verify(client, token)).status, 401)

      const statuses = yield* Effect.forEach([owner.id, admin.id, ann.id, ann.id, ann.id], (id) => reset(id))
      assert.deepStrictEqual(statuses.map(({ status }) => status), [403, 403, 200, 200, 429])
      const log = (yield* as("GET", `log?account_id=${ann.id}`)).body.map(({ action }) => action)
      assert.deepStrictEqual(log, [...Array(3).fill("send_password_reset"), "confirm_email"])
    })
  ))
