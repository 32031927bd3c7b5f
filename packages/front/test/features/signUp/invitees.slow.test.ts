/** Tests that a personal invitation belongs to its person, and the groups of a whole list. */
import { assert, it } from "@effect/vitest"
import { removeAccount } from "@rookery/store/accounts/AccountRemoval"
import * as Remains from "@rookery/store/erasure/Remains"
import { sweepLeftovers } from "@rookery/store/moderation/Leftovers"
import { sweepSignUps } from "@rookery/store/signUp/SignUpStore"
import { makeBrowser } from "@rookery/testkit/Browser"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { noPages, withFront } from "../../fixtures/FrontFixture.ts"
import * as Groups from "../../fixtures/Groups.ts"
import { makeApply, makeOwner, password, proveAddresses, verify } from "../../fixtures/SignUps.ts"

const path = "/api/x/admin/personal_invitations"
const at = (name: string) => `${name}@rookery.example`

const school = Effect.fnUntraced(function*(client) {
  const sql = yield* SqlClient.SqlClient
  const owner = yield* makeOwner(client, sql)
  const group = yield* Groups.make(client, owner, "class5b")
  const invite = (name: string, groups = "@class5b", terms: object = {}) =>
    Effect.map(owner.as("POST", path, { people: [{ email: at(name), name, groups }], ...terms }), ({ body }) => {
      const [{ invitation, problem }] = body.people
      return { problem, id: invitation?.id, code: invitation?.url.split("/").at(-1) }
    })
  const listed = Effect.map(
    owner.as("GET", path),
    ({ body }) => body.map(({ accepted_by: by, name, state }) => [name, state, by?.username, by?.other_address].join())
  )
  const join = (who, { code }, json = {}) =>
    Effect.map(client.call("POST", `/api/x/join/${code}`, { token: who.token, json }), ({ status }) => status)
  const invitee = (who, { code }) =>
    Effect.map(client.ok("GET", `/api/x/join/${code}/invitee`, who), (it) => it.invitee)
  return { sql, owner, group, invite, listed, join, invitee, apply: yield* makeApply(client) }
})

const confirmed = { confirmed: true }

it.live("a sister uses Tom's link only on purpose, is named, and he can be invited again", () =>
  withFront(Effect.fnUntraced(function*(client) {
    const { invite, invitee, join, listed } = yield* school(client)
    const lea = yield* client.signUp("lea")
    const toms = yield* invite("tom")
    assert.deepStrictEqual(yield* invitee(lea, toms), { name: "tom", account: "unknown" })
    assert.deepStrictEqual([yield* join(lea, toms), yield* join(lea, toms, confirmed)], [403, 200])
    assert.isNull(yield* invitee(lea, toms))
    assert.isNull((yield* invite("tom")).problem)
    assert.deepStrictEqual(yield* listed, ["tom,valid,,", "tom,used_up,lea,true"])
  })))

it.live("once an account has proven its address it is theirs alone, and closes when they are in its groups", () =>
  withFront(Effect.fnUntraced(function*(client) {
    const { apply, group, invite, invitee, join, listed, sql } = yield* school(client)
    const [toms, adas, bobs] = [yield* invite("tom"), yield* invite("ada"), yield* invite("bob", "")]
    const [tom, ada, bob] = yield* Effect.forEach(["tom", "ada", "bob"], (name) => client.signUp(name))
    assert.deepStrictEqual(yield* listed, ["bob,valid,,", "ada,valid,,", "tom,valid,,"])
    yield* proveAddresses(sql, "tom", "ada", "bob")
    assert.deepStrictEqual(yield* listed, ["bob,used_up,bob,false", "ada,valid,,", "tom,valid,,"])
    assert.deepStrictEqual([(yield* invitee(tom, toms)).account, (yield* invitee(bob, toms)).account], ["me", "other"])
    for (const { code } of [toms, bobs]) assert.strictEqual((yield* apply("eve", { invite_code: code })).status, 403)
    assert.deepStrictEqual([yield* join(bob, toms, confirmed), yield* join(tom, toms)], [403, 200])

    yield* group.add(ada)
    assert.deepStrictEqual(yield* listed, ["bob,used_up,bob,false", "ada,used_up,ada,false", "tom,used_up,tom,false"])
    assert.deepStrictEqual([yield* sweepSignUps(sql, 10), yield* sweepSignUps(sql, 10)], [2, 0])
    yield* group.ok(ada, "POST", "/leave")
    assert.strictEqual(yield* join(ada, adas), 403)
  })))

it.live("with `exclusive=false` it admits whoever has it", () =>
  withFront(Effect.fnUntraced(function*(client) {
    const { apply, invite, join, listed, sql } = yield* school(client)
    const [toms, adas, bobs] = [
      yield* invite("tom", "@class5b", { exclusive: false }),
      yield* invite("ada", "@class5b", { exclusive: false }),
      yield* invite("bob", "", { exclusive: false })
    ]
    const [tom, bob] = [yield* client.signUp("tom"), yield* client.signUp("bob")]
    yield* proveAddresses(sql, "tom", "bob")
    yield* sweepSignUps(sql, 10)
    assert.deepStrictEqual(yield* listed, ["bob,valid,,", "ada,valid,,", "tom,valid,,"])
    assert.deepStrictEqual([yield* join(bob, toms), yield* join(tom, adas)], [200, 200])
    assert.strictEqual((yield* apply("eve", { invite_code: bobs.code })).status, 200)
  })))

it.live("a link that is opened again on another device offers to log in", () =>
  withFront(
    Effect.fnUntraced(function*(client) {
      const { apply, invite } = yield* school(client)
      const { code } = yield* invite("tom")
      yield* apply("tom", { invite_code: code })
      const { status, text } = yield* makeBrowser(client.base).visit(`/sign-up?invite_code=${code}`)
      assert.strictEqual(status, 403)
      assert.match(text, /Already have an account\? <a href="\/log-in">/)
    }),
    { web: noPages }
  ))

it.live("an account is erased with its invitations, and with nobody else's open one (I22)", () =>
  withFront(Effect.fnUntraced(function*(client) {
    const { apply, invite, join, listed, owner, sql } = yield* school(client)
    yield* owner.as("POST", `/api/x/admin/invitations/${(yield* invite("bob")).id}/revoke`)
    const { body } = yield* apply("robert", { invite_code: (yield* invite("bob")).code })
    const robert = (yield* verify(client, body.access_token)).body
    for (const name of ["lea", "eve", "max"]) yield* invite(name)
    const [lea, impostor] = [yield* client.signUp("lea"), yield* client.signUp("eve")]
    yield* sql`UPDATE sign_ups SET confirmed = false WHERE username = 'eve'`
    const { token } = yield* client.signUp("max")
    yield* client.ok("POST", "/api/x/account/email", { token, json: { email: at("moritz"), password } })
    yield* join(lea, yield* invite("tom"), confirmed)
    yield* invite("tom")
    for (const { id } of [robert, lea, impostor]) yield* removeAccount(sql, BigInt(id))
    const stored = Effect.map(sql`SELECT name FROM personal_invitations ORDER BY 1`.values, (rows) => rows.flat())
    assert.deepStrictEqual([yield* stored, yield* listed], [["eve", "tom"], ["tom,valid,,", "eve,valid,,"]])

    // As release 0.6 has left it.
    yield* sql`INSERT INTO invitation_uses SELECT invitation, 7 FROM personal_invitations WHERE name = 'eve'`
    const left = Effect.map(Remains.of(7n, { objects: undefined }), ({ found }) => found.map(({ place }) => place))
    assert.deepStrictEqual(yield* left, ["Postgres, personal_invitations"])
    yield* sweepLeftovers(sql, 10)
    assert.deepStrictEqual([yield* stored, yield* left, yield* sql`TABLE invitation_uses`], [["tom"], [], []])
  })))

it.live("a list has groups for everybody, and members are invited to those that they lack", () =>
  withFront(Effect.fnUntraced(function*(client) {
    const { apply, group, invite, owner, sql } = yield* school(client)
    yield* Groups.make(client, owner, "choir")
    const [ann, ben, cat, dan] = yield* Effect.forEach(["ann", "ben", "cat", "dan"], (name) => client.signUp(name))
    yield* proveAddresses(sql, "ann", "ben", "cat", "dan")
    yield* group.add(ben)
    yield* group.ok(owner, "POST", "/bans", { account_id: cat.id })
    yield* client.ok("POST", `/api/v1/accounts/${owner.id}/block`, dan)
    yield* apply("robert", { invite_code: (yield* invite("bob", "")).code })
    const people = ["new", "ann", "ben", "cat", "dan", "bob"].map((name) => ({ email: at(name), groups: "choir" }))
    const send = (to: string, more = {}) =>
      Effect.map(
        owner.as("POST", to, { people, group_ids: [group.id], ...more }),
        ({ body }) =>
          body.people.map(({ groups, member, problem }) =>
            [member?.username ?? problem, ...groups.map(({ username }) => username), member?.refused && "refused"]
              .filter(Boolean).join(" ")
          )
      )
    const invited = Effect.map(group.ok(owner, "GET", "/invitations"), (all) => all.map(({ username }) => username))
    const all = { invite_members: true }
    const expected = ["ann class5b choir", "ben choir", "cat choir refused", "dan refused", "robert class5b choir"]

    assert.deepStrictEqual(yield* send(`${path}/preview`, all), ["class5b choir", ...expected])
    assert.deepStrictEqual(yield* send(path), ["class5b choir", ...Array(5).fill("member")])
    assert.isEmpty(yield* invited)
    assert.deepStrictEqual(yield* send(path, all), ["invited", ...expected])
    assert.sameMembers(yield* invited, ["ann", "robert"])
    assert.deepStrictEqual(yield* send(path, all), ["invited", "ann", "ben", "cat refused", "dan refused", "robert"])
    assert.strictEqual((yield* group.ok(ann, "POST", "/join")).membership.state, "member")
    assert.strictEqual((yield* owner.as("POST", path, { people, group_ids: [ann.id] })).status, 404)
  })))
