/** Tests the groups that an app owns. test/apps/groups.release.test.ts has them in several cells, and in imports. */
import { assert, it } from "@effect/vitest"
import { groupRef } from "@rookery/client/Main"
import { createAppClient } from "@rookery/client/Server"
import { sweepGroups } from "@rookery/store/groups/GroupSweep"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import * as Apps from "../../fixtures/Apps.ts"
import { type Client, eventually, withFront } from "../../fixtures/FrontFixture.ts"
import * as Groups from "../../fixtures/Groups.ts"
import * as Receivers from "../../fixtures/Receivers.ts"
import * as Staff from "../../fixtures/Staff.ts"

const path = "/api/x/app/groups/club"
const club = "/api/x/groups/ext:club"

/** From `{ ann: "owner" }`. */
const list = (roles: object) => Object.entries(roles).map(([external_id, role]) => ({ external_id, role }))

const setUp = Effect.fnUntraced(function*(client: Client) {
  const sql = yield* SqlClient.SqlClient
  const owner = yield* Staff.member(client, sql, "olga", "owner")
  const app = yield* Apps.add(client, owner, "Runs")
  const [ann, bob, cat] = yield* Effect.forEach(["ann", "bob", "cat"], (id) => app.person(id, { username: id }))
  const server = { token: app.server.secret }
  const put = (json: object) => client.ok("PUT", path, { ...server, json })
  const patch = (roles: object) => client.ok("PATCH", `${path}/members`, { ...server, json: { members: list(roles) } })
  const roles = Effect.gen(function*() {
    const { group } = yield* client.ok("GET", path, server)
    const members = yield* client.ok("GET", `${Groups.path}/${group.id}/members`, owner)
    return Object.fromEntries(members.map(({ group_role, username }) => [username, group_role]))
  })
  return { sql, owner, app, ann: ann!, bob: bob!, cat: cat!, server, put, patch, roles }
})

it.live("one request makes a private group with its members, and a repeat changes nothing", () =>
  withFront(Effect.fnUntraced(function*(client) {
    const { ann, app, bob, cat, owner, put, roles, server, sql } = yield* setUp(client)
    const wanted = { display_name: "Runners", custom: { city: "Oslo" }, members: list({ ann: "moderator", bob: null }) }
    const first = yield* Effect.forEach([1, 2, 3], () => put({ ...wanted, members: undefined }), { concurrency: 3 })
    assert.lengthOf([...new Set(first.map(({ group }) => group.id))], 1)
    const { group, skipped } = yield* put(wanted)
    assert.deepInclude(group, {
      visibility: "private",
      joining: "invitation",
      followers_count: 2,
      custom: wanted.custom
    })
    assert.deepStrictEqual([skipped, yield* roles], [[], { ann: "moderator", bob: "member" }])
    assert.isEmpty(yield* sql`SELECT FROM group_invitations UNION ALL SELECT FROM group_events`)
    assert.deepStrictEqual(yield* client.ok("GET", "/api/v1/notifications", bob), [])

    const versions = sql`
      SELECT xmin::text FROM follows UNION ALL SELECT xmin::text FROM group_roles UNION ALL SELECT xmin::text FROM groups
      UNION ALL SELECT xmin::text FROM accounts WHERE id = ${group.id}`
    const before = yield* versions
    yield* put({ ...wanted, joining: "invitation", posting: "members", discoverable: false, note: "", rules: "" })
    assert.deepStrictEqual(yield* versions, before)

    const post = yield* client.post(bob, "Track at six", { group_id: "ext:club" })
    yield* eventually(Groups.homeOf(client, ann), (ids) => ids.includes(post.id))
    const read = (who) => Effect.map(client.call("GET", `/api/v1/statuses/${post.id}`, who), ({ status }) => status)
    assert.deepStrictEqual([yield* read(ann), yield* read(cat)], [200, 404])
    const headers = { "x-rookery-external-ids": "true" }
    assert.strictEqual((yield* client.ok("GET", `${club}/timeline`, { ...ann, headers }))[0].group.external_id, "club")

    const changed = yield* put({ members: list({ bob: "owner", cat: "member" }), custom: { n: 1 }, rules: "Be kind" })
    assert.deepInclude(changed.group, { display_name: "Runners", rules: "Be kind", custom: { n: 1 } })
    assert.deepStrictEqual([yield* read(ann), yield* read(cat)], [404, 200])
    assert.deepStrictEqual(yield* roles, { bob: "owner", cat: "member" })
    assert.deepStrictEqual((yield* client.ok("GET", `/api/v1/accounts/${group.id}`, cat)).custom, { n: 1 })
    assert.notProperty((yield* put({ custom: null })).group, "custom")

    const other = { token: (yield* Apps.add(client, owner, "Other")).server.secret }
    const narrow = { token: (yield* app.key("server", { scopes: "write:accounts" })).secret }
    const signed = { token: yield* Apps.sign(app.signing, "bob") }
    for (
      const [method, route, who, json, status] of [
        ["GET", path, other, undefined, 404],
        ["DELETE", path, other, undefined, 404],
        ["PUT", path, signed, {}, 403],
        ["PUT", path, bob, {}, 403],
        ["PUT", path, narrow, { members: [] }, 403],
        ["GET", club, signed, undefined, 403],
        ["PUT", path, server, { visibility: "public", members: [] }, 422],
        ["PUT", path, server, { members: [{ external_id: 1 }, { external_id: "1" }] }, 422],
        ["PUT", path, server, { members: [{ external_id: "a b" }] }, 422],
        ["PUT", path, server, { members: list({ bob: "none" }) }, 422],
        ["PUT", path, server, { members: Array.from({ length: 1_001 }, (_, external_id) => ({ external_id })) }, 422],
        ["PUT", `${path}2`, server, { username: "ann" }, 422],
        ["PUT", `${path}%20a`, server, {}, 422],
        ["PATCH", `${path}2/members`, server, { members: [] }, 404]
      ] as const
    ) assert.strictEqual((yield* client.call(method, route, { ...who, json })).status, status, JSON.stringify(json))
    assert.deepStrictEqual(yield* roles, { bob: "owner", cat: "member" })

    yield* client.ok("DELETE", path, server)
    assert.deepStrictEqual([(yield* client.call("GET", path, server)).status, yield* read(cat)], [404, 404])
    assert.notStrictEqual((yield* put({ members: list({ cat: "member" }) })).group.id, group.id)
    assert.strictEqual(yield* read(cat), 404)
  })))

it.live("the key sets only the app's accounts, and respects bans, blocks and sanctions", () =>
  withFront(Effect.fnUntraced(function*(client) {
    const { ann, app, bob, cat, owner, patch, put, roles, server, sql } = yield* setUp(client)
    const [dan, eve, fay] = yield* Effect.forEach(["dan", "eve", "fay"], (id) => app.person(id, { username: id }))
    const stranger = yield* (yield* Apps.add(client, owner, "Other")).person("gus", { username: "gus" })
    const { group } = yield* put({ joining: "approval", members: list({ ann: "moderator", bob: null, dan: null }) })
    const route = `${Groups.path}/${group.id}`
    for (const one of [stranger, fay!]) yield* client.ok("POST", `${route}/join`, one)
    yield* client.ok("POST", `${route}/requests/${stranger.id}/admit`, ann)
    yield* client.ok("POST", `${route}/bans`, { ...ann, json: { account_id: bob.id } })
    yield* client.ok("POST", `/api/v1/accounts/${group.id}/block`, cat)
    const suspend = ({ id }) =>
      client.ok("POST", `/api/v1/admin/accounts/${id}/action`, { ...owner, json: { type: "suspend" } })
    yield* suspend(dan)
    yield* sql`INSERT INTO account_roles (account, role) VALUES (${eve!.id}, 'moderator')`

    const members = list({ ann: "moderator", bob: null, cat: null, dan: "owner", eve: null, fay: null, gus: "owner" })
    assert.deepStrictEqual((yield* put({ members })).skipped.map(Object.values), [
      ["bob", "banned"],
      ["cat", "blocked"],
      ["dan", "suspended"],
      ["eve", "staff"],
      ["gus", "unknown"]
    ])
    assert.deepStrictEqual(yield* roles, { ann: "moderator", fay: "member", gus: "member" })
    assert.deepStrictEqual((yield* patch({ fay: "none", gus: "none", bob: "none" })).skipped, [])
    assert.deepStrictEqual(yield* roles, { ann: "moderator", gus: "member" })
    assert.lengthOf(yield* client.ok("GET", `${route}/bans`, ann), 1)

    yield* sql`UPDATE readers SET following = 7500 WHERE account = ${fay!.id}`
    assert.deepStrictEqual((yield* patch({ fay: null })).skipped, [{ external_id: "fay", reason: "too_many_follows" }])
    assert.isEmpty(yield* sql`SELECT FROM group_invitations`)

    // An interrupted request leaves such a row. The suspended member goes too.
    yield* sql`INSERT INTO group_invitations (group_id, account) VALUES (${group.id}, ${fay!.id})`
    assert.strictEqual((yield* put({ members: [] })).group.followers_count, 1)
    assert.isEmpty(yield* sql`SELECT FROM group_invitations UNION ALL SELECT FROM group_roles`)

    yield* suspend(group)
    for (const method of ["PUT", "DELETE"]) assert.strictEqual((yield* client.call(method, path, server)).status, 403)
  })))

it.live("an app's group needs no owner, and promotes nobody", () =>
  withFront(
    Effect.fnUntraced(function*(client) {
      const { ann, app, owner, roles, server, sql } = yield* setUp(client)
      const library = createAppClient({ url: client.base, serverKey: app.server.secret })
      const members = list({ ann: "owner", bob: "moderator", cat: "member" })
      const { group } = yield* Effect.promise(() => library.setGroup("club", { joining: "open", members }))
      yield* client.ok("POST", `/api/x/groups/${groupRef("club")}/leave`, ann)
      yield* Effect.promise(() => library.changeMembers("club", [{ external_id: "ann", role: "owner" }]))
      assert.strictEqual((yield* roles).ann, "owner")
      yield* client.ok("DELETE", `${Apps.accountsPath}/ann`, server)
      yield* eventually(sql`SELECT FROM accounts WHERE id = ${ann.id}`, ({ length }) => length === 0)
      yield* sweepGroups(sql)
      assert.deepStrictEqual(yield* roles, { bob: "moderator", cat: "member" })
      yield* client.ok("PATCH", "/api/x/admin/settings", { ...owner, json: { spam_protection: true } })
      assert.deepStrictEqual(Groups.idsOf(yield* client.ok("GET", Groups.path)), [group.id])

      const hook = yield* Receivers.hook(client, owner, ["group.deleted"], { private: true })
      yield* Effect.promise(() => library.deleteGroup("club"))
      const [{ data }] = yield* eventually(Effect.sync(hook.events), ({ length }) => length > 0)
      assert.deepInclude(data, { id: group.id, external_id: "club" })
      yield* eventually(sql`SELECT FROM app_groups WHERE external_id IS NOT NULL`, ({ length }) => length === 0)
    }, Effect.scoped),
    { settings: Receivers.settings }
  ))
