/** Groups as their members, their moderators and the staff use them. leaks.slow.test.ts is about outsiders. */
import { assert, it } from "@effect/vitest"
import { sweepGroups } from "@rookery/store/groups/GroupSweep"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { TestClock } from "effect/testing"
import { createRestAPIClient } from "masto"
import { drain } from "../../fixtures/Background.ts"
import { type Client, eventually, type Someone, withFront } from "../../fixtures/FrontFixture.ts"
import * as Groups from "../../fixtures/Groups.ts"
import * as Pictures from "../../fixtures/Pictures.ts"
import { makeApply } from "../../fixtures/SignUps.ts"
import * as Staff from "../../fixtures/Staff.ts"
import * as Streams from "../../fixtures/Streams.ts"

const { homeOf, idsOf } = Groups

const people = (client: Client, ...names: ReadonlyArray<string>) => Effect.forEach(names, client.signUp)

const statusOf = (reply: Effect.Effect<{ readonly status: number }>) => Effect.map(reply, ({ status }) => status)

const tryPost = (client: Client, { token }: Someone, status: string, more: object = {}) =>
  statusOf(client.call("POST", "/api/v1/statuses", { token, json: { status, ...more } }))

const notificationsOf = (client: Client, { token }: Someone) =>
  Effect.map(
    client.ok("GET", "/api/v1/notifications", { token }),
    (all) => all.flatMap((one) => one.status === null ? [] : `${one.type} ${one.status.id}`)
  )

it.live("a class talks through masto, and a removed pupil loses everything at once", () =>
  withFront(Effect.fnUntraced(function*(client) {
    const [teacher, ann, ben, outsider] = yield* people(client, "teacher", "ann", "ben", "outsider")
    const group = yield* Groups.make(client, teacher, "class", { joining: "invitation" })
    assert.deepInclude(group.account, { group: true, locked: true, visibility: "private", followers_count: 1 })
    const [asTeacher, asAnn, asBen] = [teacher, ann, ben].map(({ token }) =>
      createRestAPIClient({ url: client.base, accessToken: token })
    )
    assert.strictEqual(yield* statusOf(client.call("POST", `/api/v1/accounts/${group.id}/follow`, ann)), 403)
    const before = yield* client.post(teacher, "@class Welcome")
    for (const [pupil, masto] of [[ann, asAnn], [ben, asBen]]) {
      yield* group.ok(teacher, "POST", "/invitations", { account_id: pupil.id })
      assert.isTrue((yield* Effect.promise(() => masto.v1.accounts.$select(group.id).follow())).following)
    }
    const home = yield* Streams.socket(client.base, "/api/v1/streaming?stream=user", ben)
    const own = yield* Streams.socket(client.base, `/api/v1/streaming?stream=group&group=${group.id}`, ben)
    const teachers = yield* Streams.socket(client.base, `/api/v1/streaming?stream=group&group=${group.id}`, teacher)

    const question = yield* Effect.promise(() =>
      asAnn.v1.statuses.create({ status: "@class Who has @outsider's book?", visibility: "public" })
    )
    assert.deepStrictEqual(
      [question.visibility, question.group.acct, question.account.id],
      ["private", "class", ann.id]
    )
    yield* Effect.forEach([home, own], (reader) => Streams.events(reader, "update", 1))
    assert.deepStrictEqual(yield* homeOf(client, ben), [question.id, before.id])
    const reply = yield* Effect.promise(() =>
      asBen.v1.statuses.create({ status: "@ann I do", inReplyToId: question.id })
    )
    assert.deepStrictEqual([reply.group.id, idsOf(reply.mentions)], [group.id, [ann.id]])
    assert.deepStrictEqual(yield* notificationsOf(client, ann), [`mention ${reply.id}`])
    assert.deepStrictEqual(yield* notificationsOf(client, outsider), [])
    const profile = yield* Effect.promise(async () => await asTeacher.v1.accounts.$select(group.id).statuses.list())
    assert.deepStrictEqual(profile.map(({ id, repliesCount }) => [id, repliesCount]), [
      [reply.id, 0],
      [question.id, 1],
      [before.id, 0]
    ])
    assert.deepStrictEqual(yield* client.ok("GET", "/api/v1/conversations", ann), [])
    yield* Effect.promise(() => asAnn.v1.statuses.$select(question.id).update({ status: "@class Who has it, @ben?" }))
    yield* Effect.forEach([home, own], (reader) => Streams.events(reader, "status.update", 1))
    assert.deepStrictEqual(yield* notificationsOf(client, ben), [`mention ${question.id}`])
    const quote = yield* client.post(teacher, "Good question", { quoted_status_id: question.id })
    assert.deepStrictEqual([quote.group.id, quote.quote.state], [group.id, "accepted"])
    const message = yield* client.post(ann, "@ben @outsider psst", { in_reply_to_id: reply.id, visibility: "direct" })
    assert.deepStrictEqual([message.group, idsOf(message.mentions)], [undefined, [ben.id]])
    yield* Effect.forEach([home, own], (reader) => Streams.events(reader, "update", 3))

    yield* group.ok(teacher, "DELETE", `/members/${ben.id}`)
    assert.deepStrictEqual(yield* homeOf(client, ben), [])
    for (const { id } of [question, reply]) {
      assert.strictEqual(yield* statusOf(client.call("GET", `/api/v1/statuses/${id}`, ben)), 404)
    }
    assert.strictEqual(yield* tryPost(client, ben, "@class Let me in"), 403)
    assert.strictEqual(yield* statusOf(group.call(ben, "POST", "/join")), 403)
    const after = yield* client.post(ann, "Gone", { group_id: group.id })
    yield* Streams.events(teachers, "update", 4)
    const marker = yield* client.post(ben, "Alone")
    yield* Streams.events(home, "update", 4)
    assert.deepStrictEqual(Streams.updatesAfter(home, ""), [question.id, reply.id, quote.id, marker.id])
    assert.notInclude(Streams.updatesAfter(own, ""), after.id)
    yield* client.ok("DELETE", `/api/v1/statuses/${reply.id}`, ben)
    assert.strictEqual((yield* Streams.events(teachers, "delete", 1))[0].payload, reply.id)
  })))

it.live("a public group has choices, unread posts, pins, lists and a place in the directory", () =>
  withFront(Effect.fnUntraced(function*(client) {
    const [owner, ann, fan] = yield* people(client, "olga", "ann", "fan")
    const group = yield* Groups.make(client, owner, "chess", { visibility: "public", note: "Kings and rooks" })
    yield* Groups.make(client, owner, "secret")
    assert.strictEqual(
      yield* statusOf(client.call("POST", Groups.path, { ...ann, json: { username: "Chess", visibility: "public" } })),
      422
    )
    assert.deepStrictEqual(idsOf(yield* client.ok("GET", Groups.path)), [group.id])
    assert.deepStrictEqual(idsOf(yield* client.ok("GET", `${Groups.path}?q=ROOK`)), [group.id])
    assert.deepStrictEqual(idsOf((yield* client.ok("GET", "/api/v2/search?q=chess", ann)).accounts), [group.id])
    yield* client.ok("POST", `/api/v1/accounts/${owner.id}/follow`, { ...fan, json: { notify: true } })
    yield* group.ok(ann, "POST", "/join", { notify: true })

    const first = yield* client.post(owner, "@chess e4")
    yield* eventually(homeOf(client, ann), (ids) => ids.includes(first.id))
    assert.deepStrictEqual(idsOf((yield* group.call(undefined, "GET", "/timeline")).body), [first.id])
    assert.deepStrictEqual([yield* homeOf(client, fan), yield* notificationsOf(client, fan)], [[], []])
    assert.deepStrictEqual(yield* notificationsOf(client, ann), [`status ${first.id}`])
    assert.strictEqual(yield* tryPost(client, fan, "e5", { in_reply_to_id: first.id }), 403)
    assert.strictEqual(yield* tryPost(client, ann, "@chess hush", { visibility: "direct" }), 422)
    assert.strictEqual((yield* client.ok("POST", `/api/v1/statuses/${first.id}/reblog`, fan)).reblog.group.id, group.id)

    yield* group.ok(ann, "PATCH", "/membership", { home: false, notify: false })
    const second = yield* client.post(owner, "d4", { group_id: group.id })
    assert.deepStrictEqual([yield* homeOf(client, ann), (yield* notificationsOf(client, ann)).length], [[], 1])
    const [mine] = yield* client.ok("GET", `${Groups.path}/mine`, ann)
    assert.deepInclude(mine.membership, { home: false, unread_count: 2, last_status_id: second.id })
    assert.strictEqual((yield* group.ok(ann, "POST", "/read", { last_read_id: first.id })).membership.unread_count, 1)
    assert.strictEqual((yield* group.ok(ann, "POST", "/read")).membership.unread_count, 0)
    const list = yield* client.ok("POST", "/api/v1/lists", { ...ann, json: { title: "Games" } })
    yield* client.ok("POST", `/api/v1/lists/${list.id}/accounts`, { ...ann, json: { account_ids: [group.id] } })
    assert.deepStrictEqual(idsOf(yield* client.ok("GET", `/api/v1/timelines/list/${list.id}`, ann)), [
      second.id,
      first.id
    ])

    assert.strictEqual(yield* statusOf(group.call(ann, "PUT", `/pins/${first.id}`)), 403)
    yield* group.ok(owner, "PUT", `/pins/${first.id}`)
    assert.deepStrictEqual(idsOf(yield* client.ok("GET", `/api/v1/accounts/${group.id}/statuses?pinned=true`)), [
      first.id
    ])
    const bytes = yield* Pictures.bytesOf(Pictures.drawn(60, 60).png())
    const changed = yield* Pictures.send(client, "PATCH", `${Groups.path}/${group.id}`, owner.token, [{
      name: "avatar",
      bytes
    }], { rules: "Be kind" })
    assert.deepInclude(yield* group.ok(ann, "GET"), { avatar: changed.body.avatar, rules: "Be kind" })
    assert.strictEqual((yield* Pictures.fetched(client, changed.body.avatar)).status, 200)
    assert.strictEqual(yield* statusOf(group.call(owner, "PATCH", "", { visibility: "private" })), 422)

    assert.strictEqual(yield* statusOf(group.call(owner, "POST", "/leave")), 422)
    yield* group.ok(owner, "DELETE")
    assert.strictEqual(yield* statusOf(client.call("GET", `/api/v1/statuses/${first.id}`)), 404)
    const sql = yield* SqlClient.SqlClient
    // The sweep leaves a group alone in its first minute.
    yield* eventually(sql`SELECT 1 FROM accounts WHERE id = ${BigInt(group.id)}`, (rows) => rows.length === 0)
    assert.strictEqual(
      yield* Effect.andThen(TestClock.setTime(Date.now() + 120_000), sweepGroups(sql)).pipe(
        Effect.provide(TestClock.layer())
      ),
      2
    )
  })))

it.live("the sweep of a deleted group deletes the reposts of its posts, so that they no longer count", () =>
  withFront(Effect.fnUntraced(function*(client) {
    const sql = yield* SqlClient.SqlClient
    const [owner, ann] = yield* people(client, "olga", "ann")
    const group = yield* Groups.make(client, owner, "chess", { visibility: "public" })
    const { id } = yield* client.post(owner, "e4", { group_id: group.id })
    yield* client.ok("POST", `/api/v1/statuses/${id}/reblog`, ann)
    const count = Effect.map(client.ok("GET", `/api/v1/accounts/${ann.id}`), (account) => account.statuses_count)
    assert.strictEqual(yield* count, 1)
    yield* group.ok(owner, "DELETE")
    yield* drain(sql, "account_removals")
    // The sweep leaves a group alone in its first minute.
    yield* Effect.provide(Effect.andThen(TestClock.setTime(Date.now() + 120_000), sweepGroups(sql)), TestClock.layer())
    assert.strictEqual(yield* count, 0)
  })))

it.live("moderators have rights in their group only, and the log shows what the staff reads", () =>
  withFront(Effect.fnUntraced(function*(client) {
    const [owner, mod, ann, ben] = yield* people(client, "olga", "max", "ann", "ben")
    const staff = yield* Staff.member(client, yield* SqlClient.SqlClient, "stan", "owner")
    const group = yield* Groups.make(client, owner, "guild", { joining: "approval" })
    yield* group.add(mod)
    yield* group.ok(owner, "PUT", `/members/${mod.id}`, { role: "moderator" })
    for (const one of [ann, ben]) {
      assert.strictEqual((yield* group.ok(one, "POST", "/join")).membership.state, "requested")
    }
    assert.strictEqual(yield* statusOf(group.call(ann, "POST", `/requests/${ann.id}/admit`)), 403)
    assert.deepStrictEqual(idsOf(yield* group.ok(mod, "GET", "/requests")), [ben.id, ann.id])
    for (const { id } of [ann, ben]) yield* group.ok(mod, "POST", `/requests/${id}/admit`)
    assert.deepStrictEqual((yield* group.ok(ann, "GET", "/members")).map((one) => one.group_role), [
      "member",
      "member",
      "moderator",
      "owner"
    ])

    const [rude, elsewhere] = [yield* client.post(ben, "@guild Fools"), yield* client.post(ben, "Hello")]
    const report = yield* client.ok("POST", "/api/v1/reports", {
      ...ann,
      json: { account_id: ben.id, status_ids: [rude.id] }
    })
    yield* client.ok("POST", "/api/v1/reports", { ...ann, json: { account_id: ben.id, status_ids: [elsewhere.id] } })
    const reports = yield* group.ok(mod, "GET", "/reports")
    assert.deepStrictEqual(reports.map(({ id, statuses }) => [id, idsOf(statuses)]), [[report.id, [rude.id]]])

    const logged = Effect.map(
      staff.get("/api/x/admin/log"),
      (log) => log.map(({ action }) => action).filter((one) => one.endsWith("_group"))
    )
    assert.strictEqual(yield* statusOf(client.call("GET", `/api/v1/statuses/${rude.id}`, staff)), 404)
    assert.deepStrictEqual(yield* logged, [])
    assert.include(JSON.stringify(yield* staff.get("/api/v1/admin/reports")), "Fools")
    assert.deepStrictEqual(yield* logged, ["read_group"])
    assert.deepStrictEqual(idsOf(yield* staff.get(`/api/x/admin/groups/${group.id}/timeline`)), [rude.id])
    yield* group.ok(staff, "PATCH", "", { rules: "No insults" })
    assert.deepStrictEqual(yield* logged, ["change_group", "read_group", "read_group"])

    assert.strictEqual(yield* statusOf(group.call(mod, "DELETE", `/statuses/${elsewhere.id}`)), 404)
    assert.strictEqual(yield* statusOf(group.call(mod, "DELETE", `/members/${owner.id}`)), 403)
    for (const [who, error] of [[mod, "@olga is an owner of this group"], [owner, "You cannot ban yourself"]]) {
      const { body, status } = yield* group.call(who, "POST", "/bans", { account_id: owner.id })
      assert.deepStrictEqual([status, body.error], [403, error])
    }
    yield* group.ok(mod, "DELETE", `/statuses/${rude.id}`)
    yield* group.ok(mod, "POST", `/reports/${report.id}/resolve`)
    assert.deepStrictEqual(
      [yield* group.ok(mod, "GET", "/reports"), yield* group.ok(mod, "GET", "/timeline")],
      [[], []]
    )
    yield* group.ok(mod, "POST", "/bans", { account_id: ben.id })
    assert.strictEqual(yield* statusOf(group.call(ben, "POST", "/join")), 403)
    assert.deepStrictEqual(idsOf(yield* group.ok(mod, "GET", "/bans")), [ben.id])
    yield* group.ok(mod, "DELETE", `/bans/${ben.id}`)
    assert.strictEqual((yield* group.ok(ben, "POST", "/join")).membership.state, "requested")

    yield* client.ok("PATCH", "/api/x/admin/settings", {
      ...staff,
      json: { groups_by: "moderator", invitations_by: "member" }
    })
    assert.strictEqual(
      yield* statusOf(client.call("POST", Groups.path, { ...ann, json: { username: "mine", visibility: "public" } })),
      403
    )
    const invite = (by: Someone) =>
      client.call("POST", "/api/x/invitations", { token: by.token, json: { group_ids: [group.id] } })
    assert.strictEqual(yield* statusOf(invite(ann)), 403)
    const { body } = yield* (yield* makeApply(client))("newcomer", { invite_code: (yield* invite(mod)).body.code })
    yield* eventually(
      client.ok("GET", `${Groups.path}/mine`, { token: body.access_token }),
      ([one]) => one?.membership.state === "member"
    )

    // The group outlives its last owner, and the staff appoints the next.
    const [parting, staying] = [yield* client.post(owner, "@guild Farewell"), yield* client.post(ann, "@guild Bye")]
    const timeline = Effect.map(group.ok(mod, "GET", "/timeline"), idsOf)
    yield* eventually(timeline, (ids) => ids.includes(parting.id) && ids.includes(staying.id))
    yield* client.ok("POST", "/api/x/account/delete", { token: owner.token, json: { password: "correct horse" } })
    yield* eventually(timeline, (ids) => ids.join() === staying.id)
    yield* group.ok(staff, "PUT", `/members/${mod.id}`, { role: "owner" })
    assert.strictEqual((yield* group.ok(mod, "GET")).membership.role, "owner")
  })))

it.live("home leaves out a group's post that names a muted person, also if the group is private", () =>
  withFront(Effect.fnUntraced(function*(client) {
    const [owner, ann, ben] = yield* people(client, "olga", "ann", "ben")
    yield* client.ok("POST", `/api/v1/accounts/${ben.id}/mute`, ann)
    for (const visibility of ["public", "private"]) {
      const group = yield* Groups.make(client, owner, `${visibility}_club`, { visibility })
      yield* group.add(ann)
      const naming = yield* client.post(owner, "Ask @ben", { group_id: group.id })
      const plain = yield* client.post(owner, "Hello", { group_id: group.id })
      assert.notInclude(yield* eventually(homeOf(client, ann), (ids) => ids.includes(plain.id)), naming.id, visibility)
      assert.deepStrictEqual(idsOf(yield* group.ok(ann, "GET", "/timeline")), [plain.id, naming.id])
    }
  })))
