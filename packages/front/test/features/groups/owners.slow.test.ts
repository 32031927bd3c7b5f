/** A group is made whole or not at all, and keeps an owner who can act. */
import { assert, it } from "@effect/vitest"
import { sweepGroups } from "@rookery/store/groups/GroupSweep"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { eventually, type Someone, withFront } from "../../fixtures/FrontFixture.ts"
import * as Groups from "../../fixtures/Groups.ts"
import * as Staff from "../../fixtures/Staff.ts"

const ownersOf = (group: { readonly id: string }) =>
  SqlClient.SqlClient.use((sql) =>
    Effect.map(
      sql`SELECT account::text AS id FROM group_roles WHERE group_id = ${
        BigInt(group.id)
      } AND role = 'owner' ORDER BY account`,
      Groups.idsOf
    )
  )

it.live("a failure of any write leaves nothing of a new group, and its name free", () =>
  withFront(Effect.fnUntraced(function*(client) {
    const sql = yield* SqlClient.SqlClient
    const [owner, ann] = yield* Effect.forEach(["olga", "ann"], client.signUp)
    const tables = ["groups", "accounts", "authors", "readers", "notification_policies", "group_roles", "follows"]
    const state = sql.unsafe(
      `SELECT ${
        tables.map((table) => `(SELECT count(*) FROM ${table}) AS ${table}`).join()
      }, sum(following) FROM readers`
    )
    const before = yield* state
    const json = { username: "class", visibility: "private", display_name: "5b", note: "Ours", rules: "Be kind" }
    yield* sql`CREATE FUNCTION crash() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN RAISE 'crash'; END $$`
    const inserts = [...tables, "outbox"].map((table) => ["INSERT", table])
    for (const [write, table] of [...inserts, ["UPDATE", "accounts"], ["UPDATE", "readers"], ["UPDATE", "authors"]]) {
      yield* sql.unsafe(`CREATE TRIGGER crash AFTER ${write} ON ${table} FOR EACH ROW EXECUTE FUNCTION crash()`)
      const { status } = yield* client.call("POST", Groups.path, { ...owner, json })
      yield* sql.unsafe(`DROP TRIGGER crash ON ${table}`)
      assert.isAtLeast(status, 500, `${write} ${table}`)
      assert.deepStrictEqual(yield* state, before, `${write} ${table}`)
    }
    assert.strictEqual(
      (yield* client.call("POST", Groups.path, { ...owner, json: { ...json, username: "Ann" } })).status,
      422
    )
    assert.deepStrictEqual(yield* state, before)

    const group = yield* Groups.make(client, owner, "class", json)
    assert.deepInclude(group.account, {
      display_name: "5b",
      note_source: "Ours",
      rules: "Be kind",
      discoverable: false
    })
    assert.deepInclude(group.account, { hide_collections: true, locked: true, followers_count: 1 })
    assert.deepInclude(group.account.membership, { state: "member", role: "owner" })
    yield* group.add(ann)
    const post = yield* client.post(ann, "@class Hello")
    yield* eventually(Groups.homeOf(client, owner), (ids) => ids.includes(post.id))
  })))

it.live("the last owner who can act cannot go in any way, and nobody who cannot act gets a role", () =>
  withFront(Effect.fnUntraced(function*(client) {
    const [owner, ann, ben] = yield* Effect.forEach(["olga", "ann", "ben"], client.signUp)
    const staff = yield* Staff.member(client, yield* SqlClient.SqlClient, "stan", "owner")
    const group = yield* Groups.make(client, owner, "guild")
    const appoint = (whom: Someone, role: string) => group.call(staff, "PUT", `/members/${whom.id}`, { role })
    assert.include((yield* appoint(ann, "owner")).body.error, "Only members")
    yield* group.add(ann, ben)
    yield* appoint(ann, "owner")
    yield* staff.act(ann, "action", { type: "suspend" })
    yield* staff.act(ben, "action", { type: "disable" })
    assert.include((yield* appoint(ben, "owner")).body.error, "suspended or frozen")
    for (const attempt of [
      group.call(owner, "POST", "/leave"),
      client.call("POST", `/api/v1/accounts/${group.id}/unfollow`, owner),
      client.call("POST", `/api/v1/accounts/${group.id}/block`, owner),
      appoint(owner, "moderator"),
      group.call(staff, "DELETE", `/members/${owner.id}`),
      group.call(staff, "POST", "/bans", { account_id: owner.id })
    ]) {
      const { body, status } = yield* attempt
      assert.deepStrictEqual([status, body.error?.includes("needs an owner")], [422, true])
    }

    yield* staff.act(ann, "unsuspend")
    const replies = yield* Effect.forEach([owner, ann], (one) => group.call(one, "POST", "/leave"), { concurrency: 2 })
    assert.sameMembers(replies.map(({ status }) => status), [200, 422])
    assert.deepStrictEqual(yield* ownersOf(group), [replies[0].status === 200 ? ann.id : owner.id])
  })))

it.live("a group whose last owner cannot act passes to its oldest moderator, or else member", () =>
  withFront(Effect.fnUntraced(function*(client) {
    const sql = yield* SqlClient.SqlClient
    const [owner, ann, ben, mod, cy, di] = yield* Effect.forEach(
      ["olga", "ann", "ben", "max", "cy", "di"],
      client.signUp
    )
    const staff = yield* Staff.member(client, sql, "stan", "owner")
    const group = yield* Groups.make(client, owner, "guild", { joining: "open" })
    yield* group.add(ann, ben, mod, cy)
    yield* group.ok(owner, "PUT", `/members/${mod.id}`, { role: "moderator" })
    const removeAccount = ({ token }: Someone) =>
      client.ok("POST", "/api/x/account/delete", { token, json: { password: "correct horse" } })

    yield* staff.act(owner, "action", { type: "suspend" })
    assert.deepStrictEqual(yield* ownersOf(group), [owner.id, mod.id])
    // No plain member gets the power to delete a group whose owner will be back.
    // As when the suspension arrives from another datacenter before its sanction.
    for (const at of [new Date(), null]) {
      yield* sql`UPDATE accounts SET disabled_at = ${at} WHERE id = ${BigInt(mod.id)}`
    }
    assert.strictEqual(yield* staff.act(mod, "action", { type: "disable", duration: 3_600 }), 200)
    assert.deepStrictEqual(yield* ownersOf(group), [owner.id, mod.id])
    yield* staff.act(mod, "enable")
    yield* staff.act(ann, "action", { type: "disable" })
    yield* removeAccount(mod)
    assert.strictEqual((yield* group.ok(ben, "GET")).membership.role, "owner")

    // As when their datacenter has not heard of the role yet.
    yield* sql`UPDATE follows SET active = false WHERE follower = ${BigInt(ben.id)}`
    assert.strictEqual((yield* group.ok(cy, "GET")).membership.role, "owner")
    assert.notInclude(yield* ownersOf(group), ben.id)

    yield* removeAccount(cy)
    assert.strictEqual((yield* group.ok(di, "POST", "/join")).membership.role, "member")
    yield* sweepGroups(sql)
    assert.strictEqual((yield* group.ok(di, "GET")).membership.role, "owner")
  })))

it.live("only a member gets a role, even that of a plain member", () =>
  withFront(Effect.fnUntraced(function*(client) {
    const [owner, ann] = yield* Effect.forEach(["olga", "ann"], client.signUp)
    const group = yield* Groups.make(client, owner, "guild", { joining: "approval" })
    const appoint = (role: string) => group.call(owner, "PUT", `/members/${ann.id}`, { role })
    assert.strictEqual((yield* group.call(owner, "POST", `/requests/${ann.id}/admit`)).status, 404)
    for (const step of [Effect.void, group.ok(ann, "POST", "/join")]) {
      yield* step
      for (const role of ["member", "moderator", "owner"]) {
        const { body, status } = yield* appoint(role)
        assert.deepStrictEqual([status, body.error?.includes("Only members")], [422, true], role)
      }
    }
    yield* group.ok(owner, "POST", `/requests/${ann.id}/admit`)
    assert.strictEqual((yield* appoint("member")).status, 200)
  })))
