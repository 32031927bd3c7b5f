/** A group's join link, and the way from an invitation into the group. test/web/school.release.test.ts has it in a browser. */
import { assert, it } from "@effect/vitest"
import * as RequestLimits from "@rookery/domain/admission/RequestLimits"
import { filledIn, makeBrowser, type Page } from "@rookery/testkit/Browser"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { type Client, eventually, noPages, type Someone, withFront } from "../../fixtures/FrontFixture.ts"
import * as Groups from "../../fixtures/Groups.ts"
import { mailTo, makeApply, makeOwner, password } from "../../fixtures/SignUps.ts"
import { pathIn, type ReceivedMail, smtpSink } from "../../fixtures/SmtpSink.ts"
import * as Staff from "../../fixtures/Staff.ts"

const publicUrl = "https://rookery.example"

const statusOf = (reply: Effect.Effect<{ readonly status: number }>) => Effect.map(reply, ({ status }) => status)

const join = (client: Client, { token }: Someone, code: string) => client.call("POST", `/api/x/join/${code}`, { token })

const stateIn = (group: Effect.Success<ReturnType<typeof Groups.make>>, who: Someone) =>
  Effect.map(group.ok(who, "GET"), ({ membership }) => membership.state)

const links = Effect.fnUntraced(function*(client: Client) {
  const sql = yield* SqlClient.SqlClient
  const owner = yield* makeOwner(client, sql)
  const [teacher, mod, ann, ben, cem] = yield* Effect.forEach(["teacher", "mona", "ann", "ben", "cem"], client.signUp)
  const group = yield* Groups.make(client, teacher, "class", { joining: "approval", display_name: "Class <5b>" })
  yield* group.add(mod, ann)
  const appoint = (role: string) => group.ok(teacher, "PUT", `/members/${mod.id}`, { role })
  const link = (by: Someone, method: string) => Effect.map(group.ok(by, method, "/link"), (answer) => answer.link)
  yield* appoint("moderator")
  yield* owner.options({ sign_up: "invitation", members_only: true })

  assert.isNull(yield* link(mod, "GET"))
  const { code, newcomers } = yield* link(mod, "POST")
  assert.strictEqual((yield* link(teacher, "POST")).code, code)
  for (const method of ["GET", "POST", "DELETE"]) {
    for (const one of [ann, ben]) assert.strictEqual(yield* statusOf(group.call(one, method, "/link")), 403)
  }

  // Its maker may not invite to the server, so it creates accounts only where strangers may.
  const apply = yield* makeApply(client)
  const browser = makeBrowser(client.base)
  assert.deepStrictEqual([newcomers, yield* statusOf(apply("stranger", { invite_code: code }))], ["refused", 403])
  assert.strictEqual((yield* browser.visit(`/invite/${code}`)).location, `/join?code=${code}`)
  const { text } = yield* browser.visit(`/sign-up?invite_code=${code}`)
  for (const part of ["Class &lt;5b&gt;", `/log-in?next=%2Fjoin%3Fcode%3D${code}`]) assert.include(text, part)
  yield* owner.options({ sign_up: "approval" })
  assert.strictEqual((yield* link(mod, "GET")).newcomers, "approval")
  const [early, late] = yield* Effect.forEach(
    ["early", "late"],
    (name) => Effect.map(apply(name, { invite_code: code }), ({ body }) => ({ token: body.access_token }))
  )
  const approve = Effect.fnUntraced(function*(name: string) {
    const { id } = (yield* owner.as("GET", "/api/x/admin/applications")).body.find(({ username }) => username === name)
    yield* owner.as("POST", `/api/v1/admin/accounts/${id}/approve`)
    yield* eventually(sql`SELECT FROM group_joins WHERE account = ${BigInt(id)}`, (rows) => rows.length === 0, 10_000)
  })
  yield* approve("early")
  assert.strictEqual(yield* stateIn(group, early), "member")
  yield* owner.options({ sign_up: "invitation", invitations_by: "member" })
  assert.strictEqual((yield* link(mod, "GET")).newcomers, "admitted")
  assert.deepInclude((yield* client.ok("GET", `/invite/${code}`)).groups[0], { username: "class" })
  yield* owner.options({ sign_up: "closed" })
  assert.strictEqual(yield* statusOf(apply("stranger", { invite_code: code })), 403)

  // A member's look joins nothing. Joining needs no approval, and counts once.
  assert.strictEqual((yield* client.ok("GET", `/api/x/join/${code}`, ben))[0].membership.state, "none")
  yield* group.ok(ben, "POST", "/join")
  for (const _ of [1, 2]) assert.strictEqual((yield* join(client, ben, code)).body[0].membership.state, "member")
  assert.strictEqual((yield* link(mod, "GET")).uses, 3)
  yield* group.ok(mod, "POST", "/bans", { account_id: ben.id })
  assert.include((yield* join(client, ben, code)).body.error, "banned")
  for (const wrong of ["0".repeat(24), "%00"]) assert.isAtLeast(yield* statusOf(join(client, cem, wrong)), 400)

  // It rests while its maker is no moderator, or the group is suspended.
  const look = statusOf(client.call("GET", `/api/x/join/${code}`, cem))
  yield* appoint("member")
  assert.deepStrictEqual([yield* statusOf(join(client, cem, code)), yield* link(teacher, "GET")], [403, null])
  yield* appoint("moderator")
  assert.strictEqual(yield* look, 200)
  const staff = Staff.actingAs(client, owner)
  assert.strictEqual(yield* staff.act(group, "action", { type: "suspend" }), 200)
  assert.strictEqual(yield* look, 403)
  yield* staff.act(group, "unsuspend")
  assert.strictEqual(yield* look, 200)

  // Any moderator ends it, also for accounts that still wait. It still leads members to the group.
  assert.isNull(yield* link(teacher, "DELETE"))
  assert.strictEqual(yield* statusOf(join(client, cem, code)), 403)
  assert.strictEqual((yield* client.ok("GET", `/api/x/join/${code}`, ann))[0].id, group.id)
  yield* approve("late")
  assert.strictEqual(yield* stateIn(group, late), "none")

  // An invitation to the server works for members too, as often as it may be used.
  yield* owner.options({ sign_up: "invitation" })
  const once = yield* client.ok("POST", "/api/x/invitations", { ...mod, json: { group_ids: [group.id], max_uses: 1 } })
  assert.strictEqual((yield* join(client, cem, once.code)).body[0].membership.state, "member")
  yield* group.ok(mod, "DELETE", `/members/${cem.id}`)
  for (const one of [cem, late]) assert.strictEqual(yield* statusOf(join(client, one, once.code)), 403)

  const next = yield* link(mod, "POST")
  assert.notStrictEqual(next.code, code)
  yield* group.ok(teacher, "DELETE")
  assert.strictEqual(yield* statusOf(join(client, cem, next.code)), 403)
  assert.strictEqual(yield* statusOf(apply("stranger", { invite_code: next.code })), 403)
})

it.live("a join link admits people while its group, its maker and the server allow it", () =>
  withFront(links, { web: noPages }))

const nextOf = ({ location }: Page) => new URL(location!, publicUrl).searchParams.get("next")

const newcomers = Effect.fnUntraced(function*(client: Client, mails: Array<ReceivedMail>) {
  const sql = yield* SqlClient.SqlClient
  const owner = yield* makeOwner(client, sql)
  const group = yield* Groups.make(client, owner, "class", { joining: "invitation", display_name: "Class 5b" })
  const { code } = (yield* group.ok(owner, "POST", "/link")).link
  const firstPage = "/welcome?next=%2Fgroups%2F%40class&later=1"
  const signUp = Effect.fnUntraced(function*(username: string, domain = "rookery.example") {
    const browser = makeBrowser(client.base, { origin: publicUrl })
    const form = yield* browser.visit(`/sign-up?invite_code=${code}`)
    assert.include(form.text, "Class 5b")
    const email = `${username}@${domain}`
    const sent = yield* browser.submit(form, { username, email, password, agreement: "1" })
    const exchange = browser.visit("/log-in/token", new URLSearchParams())
    const state = Effect.flatMap(exchange, ({ text }) => stateIn(group, { token: JSON.parse(text).access_token }))
    return { ...browser, sent, state, loggedIn: statusOf(exchange), link: Effect.map(mailTo(mails, email), pathIn) }
  })

  const direct = yield* signUp("direct")
  assert.deepStrictEqual([nextOf(direct.sent), yield* direct.state], [firstPage, "member"])

  // Opening the link confirms nothing. Only the browser of the sign-up sends the form by itself, and is logged in.
  yield* owner.options({ confirm_emails: true })
  const [ann, ben, cem] = yield* Effect.forEach(["ann", "ben", "cem"], (name) => signUp(name))
  const toAnn = yield* ann.link
  for (const other of [makeBrowser(client.base), ben]) assert.notInclude((yield* other.visit(toAnn)).text, "<script")
  const page = yield* ann.visit(toAnn)
  assert.include(page.text, "submit()")
  assert.strictEqual(yield* ann.loggedIn, 401)
  assert.deepStrictEqual([nextOf(yield* ann.submit(page, {})), yield* ann.state], [firstPage, "member"])
  assert.include((yield* ann.visit(ann.sent.location!)).text, "Continue")

  const elsewhere = yield* cem.submit(yield* cem.visit(yield* ben.link), {})
  assert.include(elsewhere.text, `/log-in?next=${encodeURIComponent(firstPage)}`)
  assert.include((yield* ben.visit(ben.sent.location!)).text, "Your account is ready")
  assert.deepStrictEqual([yield* ben.loggedIn, yield* cem.loggedIn], [401, 401])

  // The cookie stands for neither a second factor nor an approval.
  yield* sql`
    INSERT INTO login_methods (account, kind, name, secret) SELECT id, 'totp', '', '' FROM accounts WHERE username = 'cem'`
  assert.include((yield* cem.submit(yield* cem.visit(yield* cem.link), {})).text, "Your account is ready")
  yield* owner.as("POST", "/api/v1/admin/email_domain_blocks", { domain: "far.example", allow_with_approval: true })
  const dan = yield* signUp("dan", "far.example")
  assert.include((yield* dan.submit(yield* dan.visit(yield* dan.link), {})).text, "waiting for approval")
  assert.deepStrictEqual([yield* cem.loggedIn, yield* dan.loggedIn], [401, 401])
})

it.live("a newcomer goes from the form to the group, and a confirmation logs in only the browser of the sign-up", () =>
  Effect.scoped(Effect.flatMap(smtpSink, ({ mails, url }) =>
    withFront((client) => newcomers(client, mails), {
      web: noPages,
      settings: { mail: { smtpUrl: url, from: "no@rookery.example" } }
    }))))

const crowd = Effect.fnUntraced(function*(client: Client) {
  const owner = yield* makeOwner(client, yield* SqlClient.SqlClient)
  const member = yield* client.signUp("member")
  const codeBy = Effect.fnUntraced(function*(maker: Someone, name: string) {
    const group = yield* Groups.make(client, maker, name)
    return (yield* eventually(group.call(maker, "POST", "/link"), ({ status }) => status === 200)).body.link.code
  })
  const [ofStaff, ofMember] = [yield* codeBy(owner, "class"), yield* codeBy(member, "club")]
  const signUp = Effect.fnUntraced(function*(username: string, code: string, url?: string) {
    const browser = makeBrowser(client.base)
    const typed = { username, email: `${username}@rookery.example`, password, agreement: "1" }
    const { action, fields } = filledIn(yield* browser.visit(`/sign-up?invite_code=${code}`), typed)
    return yield* statusOf(browser.visit(url ?? action, fields))
  })
  for (const n of [1, 2, 3, 4, 5, 6]) assert.strictEqual(yield* signUp(`pupil${n}`, ofStaff), 303)
  for (const code of [ofMember, ""]) assert.strictEqual(yield* signUp("sly", code, "/sign-up?together"), 403)
  const others = yield* Effect.forEach([1, 2, 3, 4, 5, 6], (n) => signUp(`friend${n}`, ofMember))
  assert.deepStrictEqual([others[0], others.at(-1)], [303, 429])
})

it.live("a class signs up from one address with the staff's link, but not with a member's", () =>
  withFront(crowd, {
    web: noPages,
    settings: { rateLimits: { ...RequestLimits.none, "sign-up": RequestLimits.defaults["sign-up"] } }
  }))
