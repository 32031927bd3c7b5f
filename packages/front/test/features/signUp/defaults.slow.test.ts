/** Tests who gets into a server and its private groups while nobody has changed a setting. */
import { assert, it } from "@effect/vitest"
import { StaffStore } from "@rookery/store/moderation/sanctions/StaffStore"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import * as Front from "../../../src/Front.ts"
import * as OtherDatacenters from "../../../src/OtherDatacenters.ts"
import { eventually, makeClient, settingsOf, withFront } from "../../fixtures/FrontFixture.ts"
import * as Groups from "../../fixtures/Groups.ts"
import { keyOf, newAccount, submit } from "../../fixtures/SetupForm.ts"
import { mailTo, makeApply, makeOwner, password, verify } from "../../fixtures/SignUps.ts"
import { pathIn, smtpSink } from "../../fixtures/SmtpSink.ts"
import * as Staff from "../../fixtures/Staff.ts"

/** The fixture's own front stands for `REGISTRATIONS_OPEN=true`. This one shares its database. */
const defaultFront = Effect.gen(function*() {
  const settings = settingsOf({ settings: { frontId: "default", admitsBeforeOwner: undefined } })
  const front = yield* Front.serve(settings, yield* OtherDatacenters.none)
  const client = makeClient(`http://${front.host}:${front.port}`)
  const registrations = Effect.map(client.ok("GET", "/api/v2/instance"), (instance) => instance.registrations)
  return { client, key: keyOf(yield* front.setupLink), apply: yield* makeApply(client), registrations }
})

const personal = "/api/x/admin/personal_invitations"
const at = (name: string) => `${name}@rookery.example`
const isProtected = SqlClient.SqlClient.use((sql) => Effect.map(sql`SELECT spam_protection() AS on`, ([row]) => row.on))

it.live("a server takes no sign-ups before its setup, which turns on spam protection despite earlier accounts", () =>
  withFront(Effect.fnUntraced(function*(open) {
    yield* open.signUp("earlier")
    const { apply, client, key, registrations } = yield* defaultFront
    const { body, status } = yield* apply("eve")
    assert.deepStrictEqual([status, body.error], [403, "Registrations are closed until this server has an owner"])
    assert.isFalse((yield* registrations).enabled)
    assert.include((yield* client.call("GET", `/setup?key=${key}`)).text, `name="sign_up" value="open" checked`)

    assert.strictEqual((yield* submit(client, key, newAccount("olga"))).status, 200)
    assert.strictEqual((yield* apply("eve")).status, 200)
    assert.isTrue(yield* isProtected)
  })))

it.live("an owner from the terminal opens sign-up at once, for good, and with spam protection", () =>
  withFront(Effect.fnUntraced(function*(open) {
    const id = BigInt((yield* open.signUp("olga")).id)
    const { apply } = yield* defaultFront
    const statuses = []
    for (const role of ["admin", "owner", "none"]) {
      yield* (yield* StaffStore).setRole(id, role)
      statuses.push([(yield* apply(`under_${role}`)).status, yield* isProtected])
    }
    assert.deepStrictEqual(statuses, [[403, false], [200, true], [200, true]])
  })))

it.live("spam protection stays off for a second owner, and where an owner has turned it off", () =>
  withFront(Effect.fnUntraced(function*(open) {
    // Like the owner of a server that is older than the option.
    const first = yield* makeOwner(open, yield* SqlClient.SqlClient)
    const [staff, second] = [yield* StaffStore, BigInt((yield* open.signUp("sam")).id)]
    yield* staff.setRole(second, "owner")
    assert.isFalse(yield* isProtected)

    yield* first.options({ spam_protection: false })
    for (const id of [BigInt(first.id), second]) yield* staff.setRole(id, "none")
    yield* staff.setRole(second, "owner")
    assert.isFalse(yield* isProtected)
  })))

it.live("members only changes open sign-up to approval, until the owner opens it again", () =>
  withFront(Effect.fnUntraced(function*(client) {
    const owner = yield* makeOwner(client, yield* SqlClient.SqlClient)
    const modeAfter = (change: object) => Effect.map(owner.options(change), (settings) => settings.sign_up)
    assert.strictEqual(yield* modeAfter({ members_only: true }), "approval")
    const token = (yield* (yield* makeApply(client))("eve")).body.access_token
    assert.strictEqual((yield* client.call("GET", "/api/v1/timelines/public", { token })).status, 403)

    const steps = [
      [{ sign_up: "open" }, "open"],
      [{ members_only: true }, "open"],
      [{ members_only: false }, "open"],
      [{ members_only: true, sign_up: "open" }, "open"],
      [{ members_only: false, sign_up: "invitation" }, "invitation"],
      [{ members_only: true }, "invitation"]
    ] as const
    for (const [change, mode] of steps) assert.strictEqual(yield* modeAfter(change), mode, JSON.stringify(change))
  })))

it.live("so does the setup page", () =>
  withFront(Effect.fnUntraced(function*() {
    const { client, key, registrations } = yield* defaultFront
    yield* submit(client, key, { ...newAccount("olga"), sign_up: "open", readers: "members" })
    assert.deepInclude(yield* registrations, { enabled: true, approval_required: true })
  })))

it.live("links from before a removal do not admit that person to the group", () =>
  withFront(Effect.fnUntraced(function*(client) {
    const owner = yield* makeOwner(client, yield* SqlClient.SqlClient)
    const [ann, ben, cy] = yield* Effect.forEach(["ann", "ben", "cy"], client.signUp)
    const group = yield* Groups.make(client, owner, "class5b", { joining: "approval" })
    const choir = yield* Groups.make(client, owner, "choir")
    const { link } = yield* group.ok(owner, "POST", "/link")
    const both = (yield* owner.as("POST", "/api/x/invitations", { group_ids: [group.id, choir.id] })).body
    const join = (who, { code }) => client.call("POST", `/api/x/join/${code}`, who)
    const stateOf = (who, where = group) => Effect.map(where.ok(who, "GET"), ({ membership }) => membership.state)
    for (const one of [ann, ben, cy]) yield* join(one, link)
    yield* group.ok(owner, "DELETE", `/members/${ann.id}`)
    yield* group.ok(owner, "POST", "/bans", { account_id: ben.id })
    yield* group.ok(owner, "DELETE", `/bans/${ben.id}`)
    yield* group.ok(cy, "POST", "/leave")
    yield* group.ok(ann, "POST", "/join")

    const replies = yield* Effect.forEach([ann, ben, cy], (one) => join(one, link))
    assert.deepStrictEqual(replies.map(({ status }) => status), [403, 403, 200])
    assert.include(replies[0].body.error, "You were removed")
    assert.strictEqual((yield* join(ann, both)).status, 200)
    assert.deepStrictEqual([yield* stateOf(ann), yield* stateOf(ann, choir)], ["requested", "member"])

    yield* group.ok(owner, "POST", "/invitations", { account_id: ben.id })
    yield* join(ben, link)
    yield* group.ok(owner, "DELETE", "/link")
    yield* join(ann, (yield* group.ok(owner, "POST", "/link")).link)
    assert.deepStrictEqual([yield* stateOf(ann), yield* stateOf(ben)], ["member", "member"])
  })))

it.live("an account that only typed an address gets nothing, and its person gets a link that is exclusive", () =>
  withFront(Effect.fnUntraced(function*(client) {
    const owner = yield* makeOwner(client, yield* SqlClient.SqlClient)
    const group = yield* Groups.make(client, owner, "class5b")
    const apply = yield* makeApply(client)
    const eve = { token: (yield* apply("eve", { email: at("ada") })).body.access_token }
    const list = { people: [{ email: at("ada"), groups: "@class5b" }], invite_members: true }
    const [row] = (yield* owner.as("POST", personal, list)).body.people
    assert.deepInclude(row, { member: null, problem: null })
    assert.isEmpty(yield* group.ok(owner, "GET", "/invitations"))

    const code = row.invitation.url.split("/").at(-1)
    assert.strictEqual((yield* client.ok("GET", `/api/x/join/${code}/invitee`, eve)).invitee.account, "unknown")
    assert.strictEqual((yield* client.call("POST", `/api/x/join/${code}`, eve)).status, 403)
    const ada = { token: (yield* apply("ada", { email: at("birk"), invite_code: code })).body.access_token }
    yield* eventually(group.ok(ada, "GET"), ({ membership }) => membership.state === "member")
  })))

it.live("a mailed link proves an address, until the address changes without one", () =>
  Effect.scoped(Effect.flatMap(smtpSink, ({ mails, url }) =>
    withFront(
      Effect.fnUntraced(function*(client) {
        const owner = yield* makeOwner(client, yield* SqlClient.SqlClient)
        yield* Groups.make(client, owner, "class5b")
        const apply = yield* makeApply(client)
        const matches = (...names: Array<string>) =>
          Effect.map(
            owner.as("POST", `${personal}/preview`, {
              people: names.map((name) => ({ email: at(name), groups: "@class5b" })),
              invite_members: true
            }),
            ({ body }) => body.people.flatMap(({ member }) => member?.username ?? [])
          )
        const codeFor = Effect.fnUntraced(function*(name: string) {
          yield* owner.as("POST", personal, { people: [{ email: at(name), groups: "@class5b" }] })
          return pathIn(yield* mailTo(mails, at(name))).split("/").at(-1)
        })
        const [early] = yield* Effect.forEach(["early", "typed"], client.signUp)
        yield* client.ok("POST", `/api/x/join/${yield* codeFor("early")}`, { ...early, json: { confirmed: true } })
        yield* apply("invited", { invite_code: yield* codeFor("invited") })
        yield* owner.options({ confirm_emails: true })
        const token = (yield* apply("ann")).body.access_token
        const link = new URL(pathIn(yield* mailTo(mails, at("ann"))), client.base)
        yield* client.call("POST", link.pathname, { form: Object.fromEntries(link.searchParams) })
        assert.strictEqual((yield* verify(client, token)).status, 200)
        yield* (yield* SqlClient.SqlClient)`DELETE FROM personal_invitations`
        assert.deepStrictEqual(yield* matches("early", "typed", "invited", "ann"), ["early", "invited", "ann"])

        yield* owner.options({ confirm_emails: false })
        yield* client.ok("POST", "/api/x/account/email", { token, json: { email: at("ada"), password } })
        assert.isEmpty(yield* matches("ann", "ada"))
      }),
      { settings: { mail: { smtpUrl: url, from: "no@rookery.example" } } }
    ))))

const suspendedTeacher = Effect.fnUntraced(function*(client) {
  const [teacher, pupil, friend] = yield* Effect.forEach(["tess", "paul", "fred"], client.signUp)
  const staff = yield* Staff.member(client, yield* SqlClient.SqlClient, "stan", "owner")
  const group = yield* Groups.make(client, teacher, "class5b")
  yield* group.add(pupil, friend)
  const roles = Effect.forEach(
    [pupil, friend],
    (one) => Effect.map(group.ok(one, "GET"), ({ membership }) => membership.role)
  )
  yield* staff.act(teacher, "action", { type: "suspend" })
  return { teacher, pupil, friend, staff, group, roles }
})

it.live("a stand-in cannot delete the group or remove its owner, and the roles end with the sanction", () =>
  withFront(Effect.fnUntraced(function*(client) {
    const { friend, group, pupil, roles, staff, teacher } = yield* suspendedTeacher(client)
    yield* group.ok(pupil, "PUT", `/members/${pupil.id}`, { role: "owner" })
    yield* group.ok(pupil, "PUT", `/members/${friend.id}`, { role: "owner" })
    for (const one of [pupil, friend]) {
      const replies = [
        yield* group.call(one, "PUT", `/members/${teacher.id}`, { role: "member" }),
        yield* group.call(one, "DELETE", `/members/${teacher.id}`),
        yield* group.call(one, "POST", "/bans", { account_id: teacher.id }),
        yield* group.call(one, "DELETE")
      ]
      assert.deepStrictEqual(replies.map(({ status }) => status), [403, 403, 403, 403])
      assert.deepInclude((yield* group.ok(one, "GET")).membership, { role: "owner", stand_in: true })
    }
    yield* group.ok(pupil, "PUT", `/members/${pupil.id}`, { role: "moderator" })
    yield* staff.act(teacher, "unsuspend")
    assert.deepStrictEqual(yield* roles, ["member", "member"])

    yield* group.ok(teacher, "PUT", `/members/${friend.id}`, { role: "moderator" })
    yield* staff.act(teacher, "action", { type: "disable", duration: 3_600 })
    assert.deepStrictEqual(yield* roles, ["member", "owner"])
    yield* staff.act(teacher, "enable")
    assert.deepStrictEqual(yield* roles, ["member", "moderator"])
  })))

it.live.each(["deletes the owner", "appoints them"])(
  "a stand-in owns the group once the staff %s",
  (way) =>
    withFront(Effect.fnUntraced(function*(client) {
      const { group, pupil, staff, teacher } = yield* suspendedTeacher(client)
      assert.strictEqual((yield* group.call(pupil, "DELETE")).status, 403)
      yield* way === "appoints them"
        ? group.ok(staff, "PUT", `/members/${pupil.id}`, { role: "owner" })
        : client.ok("DELETE", `/api/v1/admin/accounts/${teacher.id}`, { token: staff.token })
      assert.strictEqual((yield* group.call(pupil, "DELETE")).status, 200)
    }))
)
