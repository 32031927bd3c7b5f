/** Tests what makes an app's data dependable: its switches, and the shown time of a post. */
import { assert, it } from "@effect/vitest"
import * as LeaseStore from "@rookery/store/ids/LeaseStore"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import * as Apps from "../../fixtures/Apps.ts"
import * as ForYou from "../../fixtures/ForYou.ts"
import { type Client, eventually, withFront } from "../../fixtures/FrontFixture.ts"
import * as Groups from "../../fixtures/Groups.ts"
import * as Staff from "../../fixtures/Staff.ts"

const statuses = "/api/v1/statuses"
const run = { custom: { km: 5 }, activity_type: "run", external_id: "run1" }
const tomorrow = () => new Date(Date.now() + 86_400_000).toISOString()

const setUp = Effect.fnUntraced(function*(client: Client) {
  const sql = yield* SqlClient.SqlClient
  const owner = yield* Staff.member(client, sql, "olga", "owner")
  const app = yield* Apps.add(client, owner, "Runs")
  const [ann, bob] = [yield* app.person("1"), yield* app.person("2")]
  return {
    sql,
    owner,
    app,
    ann,
    bob,
    signed: { token: yield* Apps.sign(app.signing, "1") },
    turn: (json: object) => client.ok("PATCH", app.path, { ...owner, json }),
    statusOf: ({ token }, method: string, path: string, json?: object) =>
      Effect.map(client.call(method, path, { token, json }), ({ status }) => status)
  }
})

it.live("with protect_fields, no token of a user writes custom fields, activity types or ids", () =>
  withFront(Effect.fnUntraced(function*(client) {
    const { ann, app, owner, signed, sql, statusOf, turn } = yield* setUp(client)
    const post = yield* client.post(ann, "Ran", run)
    const later = yield* client.post(ann, "Will run", { ...run, external_id: "run2", scheduled_at: tomorrow() })
    const [path, merge] = [`${statuses}/${post.id}`, `/api/x/statuses/${post.id}/custom`]
    const scheduled = `/api/v1/scheduled_statuses/${later.id}`
    assert.strictEqual(yield* statusOf(signed, "PATCH", merge, { custom: { km: 5 } }), 200)
    // The staff can give an app's account a login.
    const loggedIn = yield* client.signUp("lea")
    yield* sql`INSERT INTO app_accounts SELECT id, external_id_hash('3'), '3', ${loggedIn.id} FROM apps`
    assert.deepInclude(yield* turn({ protect_fields: true }), { protect_fields: true, public_ids: false })

    const changes = [
      { custom: { km: 500 } },
      { custom: null },
      { custom: "" },
      { activity_type: "ride" },
      { activity_type: null }
    ]
    for (const route of [path, scheduled]) {
      for (const json of changes) assert.strictEqual(yield* statusOf(signed, "PUT", route, json), 403, route)
      assert.strictEqual(yield* statusOf(signed, "PUT", route, { status: "Kept" }), 200)
      assert.strictEqual(yield* statusOf(signed, "PUT", route, { ...run, external_id: null, status: "Same" }), 200)
    }
    assert.strictEqual(yield* statusOf(signed, "PATCH", merge, { custom: { km: 500 } }), 403)
    for (const who of [signed, loggedIn]) {
      for (const field of [{ custom: { km: 500 } }, { activity_type: "run" }, { external_id: "run3" }]) {
        for (const scheduled_at of [null, tomorrow()]) {
          assert.strictEqual(yield* statusOf(who, "POST", statuses, { status: "A", scheduled_at, ...field }), 403)
        }
      }
      const blank = { status: "Plain", custom: {}, activity_type: "", external_id: "" }
      assert.strictEqual(yield* statusOf(who, "POST", statuses, blank), 200)
    }
    const profile = { ...signed, json: { display_name: "Ann", custom: { pro: true } } }
    assert.notProperty(yield* client.ok("PATCH", "/api/v1/accounts/update_credentials", profile), "custom")
    assert.deepInclude(yield* client.ok("GET", path, signed), run)
    assert.deepInclude((yield* client.ok("GET", scheduled, signed)).params, { ...run, external_id: "run2" })

    assert.strictEqual(yield* statusOf(ann, "PATCH", merge, { custom: { km: 6 } }), 200)
    const batch = { statuses: [{ author: "1", external_id: "run1", custom: { km: 7 } }] }
    for (const [method, route] of [["PUT", ""], ["PATCH", "/custom"]] as const) {
      const [{ code }] = yield* client.ok(method, `/api/x/app/statuses${route}`, {
        token: app.server.secret,
        json: batch
      })
      assert.strictEqual(code, 200)
    }
    assert.deepInclude(yield* client.post(owner, "Not the app's", run), run)

    yield* client.ok("DELETE", path, signed)
    assert.strictEqual(yield* statusOf(signed, "POST", statuses, { status: "Redraft", custom: run.custom }), 403)
    yield* turn({ protect_fields: false })
    assert.strictEqual(yield* statusOf(signed, "POST", statuses, { status: "Redraft", custom: run.custom }), 200)
  })))

it.live("only protect_fields waits for the end of an upgrade", () =>
  withFront(Effect.fnUntraced(function*(client) {
    const { app, owner, sql, statusOf, turn } = yield* setUp(client)
    yield* (yield* LeaseStore.make).acquire({ first: 7, last: 7 }, "old runner/1", 60_000, 0)
    yield* sql`UPDATE lease_levels SET level = 7`
    yield* eventually(statusOf(owner, "PATCH", app.path, { protect_fields: true }), (status) => status === 503)
    const others = { protect_fields: false, public_ids: true, user_groups: true }
    assert.deepInclude(yield* turn(others), others)
  })))

it.live("with public_ids, a signed token opens by the app's ids what its user may see", () =>
  withFront(Effect.fnUntraced(function*(client) {
    const { app, bob, owner, signed, statusOf, turn } = yield* setUp(client)
    yield* client.post(bob, "Ran", run)
    yield* client.post(bob, "Secret", { external_id: "run2", visibility: "private" })
    yield* client.ok("PUT", "/api/x/app/groups/club", { token: app.server.secret, json: {} })
    const other = yield* Apps.add(client, owner, "Other")
    const paths = ["v1/statuses/ext:2:run1", "v1/accounts/ext:2", "x/groups/ext:club", "v1/statuses/ext:2:run2"]
    const opens = (who) => Effect.forEach(paths, (path) => statusOf(who, "GET", `/api/${path}`))
    assert.deepStrictEqual(yield* opens(signed), [403, 403, 403, 403])
    yield* turn({ public_ids: true })
    assert.deepStrictEqual(yield* opens(signed), [200, 200, 200, 404])
    assert.deepStrictEqual(yield* opens({ token: yield* Apps.sign(other.signing, "1") }), [403, 403, 403, 403])
    assert.deepStrictEqual(yield* opens(owner), [403, 403, 403, 403])
    const headers = { "x-rookery-external-ids": "true" }
    assert.strictEqual((yield* client.call("GET", Apps.mePath, { ...signed, headers })).status, 403)
    assert.strictEqual(yield* statusOf(owner, "PATCH", app.path, { public_id: false }), 422)
  })))

it.live("a server key sets the time that is shown, and the post is new in all else", () =>
  withFront(Effect.fnUntraced(function*(client) {
    const { ann, app, bob, signed, statusOf } = yield* setUp(client)
    const shown_at = "2020-05-04T07:30:00.000Z"
    yield* client.ok("POST", `/api/v1/accounts/${ann.id}/follow`, { ...bob, json: { notify: true } })
    const first = yield* client.post(ann, "Now")
    const poll = { options: ["a", "b"], expires_in: 600 }
    const late = yield* client.post(ann, "Synced late", { shown_at, poll, external_id: "late" })
    assert.deepStrictEqual([late.created_at, late.poll.expired, first.published_at], [shown_at, false, undefined])
    assert.isAtLeast(Date.parse(late.published_at), Date.parse(first.created_at))
    assert.deepStrictEqual(yield* eventually(Groups.homeOf(client, bob), (ids) => ids.length === 2), [
      late.id,
      first.id
    ])
    const notified = yield* eventually(client.ok("GET", "/api/v1/notifications", bob), (all) => all.length === 2)
    assert.strictEqual(notified[0].status.created_at, shown_at)
    const repost = yield* client.ok("POST", `${statuses}/${late.id}/reblog`, bob)
    assert.deepStrictEqual([repost.created_at >= late.published_at, repost.reblog.created_at], [true, shown_at])

    const path = `${statuses}/${late.id}`
    const scheduled = yield* client.post(ann, "Later", { scheduled_at: tomorrow() })
    for (
      const [who, method, route, json, status] of [
        [signed, "POST", statuses, { shown_at }, 403],
        [signed, "PUT", path, { shown_at: null }, 403],
        [signed, "PUT", path, { shown_at: "2021-01-01T00:00:00Z" }, 403],
        [signed, "POST", statuses, { shown_at: "" }, 200],
        [ann, "POST", statuses, { shown_at: tomorrow() }, 422],
        [ann, "POST", statuses, { shown_at: "1970-01-01T00:00:00Z" }, 422],
        [ann, "POST", statuses, { shown_at: "yesterday" }, 422],
        [ann, "POST", statuses, { shown_at, scheduled_at: tomorrow() }, 422],
        [ann, "PUT", `/api/v1/scheduled_statuses/${scheduled.id}`, { shown_at }, 422]
      ] as const
    ) assert.strictEqual(yield* statusOf(who, method, route, { status: "A", ...json }), status, JSON.stringify(json))
    assert.strictEqual((yield* client.ok("PUT", path, { ...signed, json: { status: "Edited" } })).created_at, shown_at)
    const json = { statuses: [{ author: "1", external_id: "late", shown_at: null }] }
    const [{ status }] = yield* client.ok("PUT", "/api/x/app/statuses", { token: app.server.secret, json })
    assert.deepStrictEqual([status.created_at, status.published_at], [late.published_at, undefined])
  })))

it.live('"For you" has only the wanted activity types, on every page', () =>
  withFront(
    Effect.fnUntraced(function*(client) {
      const { ada, me } = yield* ForYou.people(30, "me", "ada")
      yield* ForYou.callsOf(client).relate(me, "follow", ada)
      const types = ["run", "ride", "swim", undefined, "run", "swim", "ride:e", "run", undefined]
      const posts = yield* Effect.forEach(types, (activity_type) => client.post(ada, "Done", { activity_type }))
      yield* eventually(Groups.homeOf(client, me), (ids) => ids.length === posts.length)
      const found: Array<string> = []
      for (let next = `${ForYou.path}?limit=1&activity_type[]=run&activity_type[]=ride:e`; next;) {
        const { body, headers } = yield* client.call("GET", next, me)
        found.push(...body.map(({ activity_type }) => activity_type))
        next = /<https?:\/\/[^/]+(.+)>/.exec(headers.get("link") ?? "")?.[1] ?? ""
      }
      assert.deepStrictEqual(found.toSorted(), ["ride:e", "run", "run", "run"])
      // The posts that the filter left out do not count as seen.
      assert.lengthOf(yield* client.ok("GET", ForYou.path, me), posts.length - found.length)
    }),
    ForYou.options
  ))
