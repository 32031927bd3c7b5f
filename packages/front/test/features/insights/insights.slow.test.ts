/** Tests the figures for the staff's charts, and the review of trends, through the calls of masto. */
import { assert, it } from "@effect/vitest"
import * as PastIds from "@rookery/domain/ids/PastIds"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { createRestAPIClient } from "masto"
import * as Apps from "../../fixtures/Apps.ts"
import { cutOff, withDatacenters } from "../../fixtures/DatacentersFixture.ts"
import { withFront } from "../../fixtures/FrontFixture.ts"
import * as Moderators from "../../fixtures/Moderators.ts"
import * as SearchAndTrends from "../../fixtures/SearchAndTrends.ts"
import * as Staff from "../../fixtures/Staff.ts"

const dayMillis = 86_400_000
const dayAt = (days: number) => new Date(Date.now() + days * dayMillis).toISOString()
/** Reaches into tomorrow, in case the test runs at midnight. */
const now = () => ({ startAt: dayAt(-1), endAt: dayAt(1) })

it.live("measures, dimensions and retention count what happened, and trends follow their review", () =>
  withFront((client) =>
    Effect.gen(function*() {
      const sql = yield* SqlClient.SqlClient
      const mona = yield* Moderators.make(client)
      const [ann, bob] = [yield* client.signUp("ann"), yield* client.signUp("bob")]
      const post = yield* client.post(ann, "#birds", { language: "de" })
      yield* client.post(ann, "#birds again", { language: "de" })
      yield* client.post(bob, "#birds", { language: "en" })
      for (const { token } of [bob, mona]) yield* client.ok("POST", `/api/v1/statuses/${post.id}/favourite`, { token })
      yield* client.ok("POST", "/api/v1/reports", { token: bob.token, json: { account_id: ann.id } })
      // Two people joined on 30 January 2025. One came back on 31 January, and on 2 and 3 March.
      const old = [1, 2].map((n) => Snowflake.make(Date.UTC(2025, 0, 30, 12), 0, n))
      for (const id of old) {
        yield* sql`INSERT INTO accounts (id, shard, username, username_key) VALUES (${id}, 1, ${`a${id}`}, ${`a${id}`})`
      }
      yield* sql`INSERT INTO active_days VALUES (${old[0]}, '2025-01-01', 3 << 29), (${old[1]}, '2025-01-01', 1 << 29),
        (${old[0]}, '2025-03-01', 6)`

      const { admin } = createRestAPIClient({ url: client.base, accessToken: mona.token }).v1
      const measures = (params) => Effect.promise(() => admin.measures.create(params))
      const totals = {
        members: "5",
        new_users: "3",
        active_users: "3",
        statuses: "3",
        interactions: "2",
        opened_reports: "1",
        resolved_reports: "0",
        tag_uses: "3",
        tag_accounts: "2",
        instance_accounts: "0"
      }
      const tags = { tagUses: { id: "birds" }, tagAccounts: { id: "Birds" }, tagLanguages: { id: "birds" } }
      const found = yield* measures({ keys: [...Object.keys(totals), "unknown"], ...now(), ...tags })
      assert.deepStrictEqual(Object.fromEntries(found.map(({ key, total }) => [key, total])), totals)
      assert.deepStrictEqual([found[0].previousTotal, found[0].data.at(-1).value], ["2", "5"])
      const [active] = yield* measures({ keys: ["active_users"], startAt: "2025-01-31", endAt: "2025-02-01" })
      assert.deepStrictEqual(
        [active.previousTotal, active.total, active.data.map(({ value }) => value)],
        ["2", "1", ["1", "0"]]
      )
      assert.lengthOf(yield* measures({ keys: ["new_users"], startAt: "2019-01-01", endAt: "2019-01-02" }), 1)

      const keys = ["languages", "tag_languages", "sources", "servers", "space_usage", "software_versions"] as const
      const dimensions = yield* Effect.promise(() => admin.dimensions.create({ keys, ...now(), ...tags }))
      assert.deepStrictEqual(
        dimensions.slice(0, 4).map(({ data }) => data.map(({ key, value }) => `${key} ${value}`)),
        [["de 2", "en 1"], ["de 2", "en 1"], ["test 3"], []]
      )
      assert.isAbove(Number(dimensions[4].data[0].value), 1e6)
      assert.match(dimensions[5].data.at(-1).value, /^\d+\.\d+$/)
      const cohorts = yield* Effect.promise(() =>
        admin.retention.create({ startAt: "2025-01-31", endAt: "2025-03-31", frequency: "month" })
      )
      assert.deepStrictEqual(cohorts.map(({ data }) => data.map(({ rate }) => rate)), [[1, 0, 0.5], [0, 0], [0]])

      for (const wrong of [{ start_at: "yesterday" }, { start_at: "2020-01-01" }, { keys: ["tag_uses"] }]) {
        const json = { keys: ["members"], ...wrong }
        assert.strictEqual(
          (yield* client.call("POST", "/api/v1/admin/measures", { token: mona.token, json })).status,
          422
        )
      }

      yield* SearchAndTrends.computeTrends
      const trending = Effect.map(
        Effect.all([client.ok("GET", "/api/v1/trends/tags"), client.ok("GET", "/api/v1/trends/statuses")]),
        (lists) => lists.flat().map(({ id }) => id)
      )
      assert.deepStrictEqual(yield* trending, ["birds", post.id])
      yield* Effect.promise(() => admin.trends.tags.$select("birds").reject())
      assert.deepStrictEqual(yield* trending, [post.id])
      yield* sql`UPDATE accounts SET role = 'owner' WHERE admin`
      yield* client.ok("PATCH", "/api/x/admin/settings", { token: mona.token, json: { trends_need_review: true } })
      assert.deepStrictEqual(yield* trending, [])
      const [waiting] = yield* Effect.promise(async () => await admin.trends.statuses.list())
      assert.include(waiting, { id: post.id, requiresReview: true, trendable: false })
      yield* Effect.promise(() => admin.trends.statuses.$select(post.id).approve())
      assert.deepStrictEqual(yield* trending, [post.id])
      const [rejected] = yield* Effect.promise(async () => await admin.trends.tags.list())
      assert.include(rejected, { name: "birds", requiresReview: false, trendable: false })
      const log = yield* client.ok("GET", "/api/x/admin/log", { token: mona.token })
      assert.deepStrictEqual(log.map(({ action }) => action), ["approve_trend", "change_settings", "reject_trend"])
    }), { limits: SearchAndTrends.limits }))

it.live("figures add up the datacenters, and name one that is unavailable", () =>
  withDatacenters((fixture) =>
    Effect.gen(function*() {
      const [east, west] = fixture.all
      const { token } = yield* east.client.signUpWith("mona", "read write admin:read")
      yield* east.sql`UPDATE accounts SET admin = true`
      yield* east.addRemoteAccount(yield* west.client.signUp("ann"), "ann")
      const json = { keys: ["members", "active_users"], end_at: dayAt(1) }
      const ask = east.client.call("POST", "/api/v1/admin/measures", { token, json })
      assert.deepStrictEqual((yield* ask).body.map(({ total }) => total), ["2", "2"])
      yield* west.sql`UPDATE sign_ups SET approved = false WHERE username = 'ann'`
      const later = { token, json: { keys: ["active_users"], end_at: dayAt(2) } }
      const [active] = yield* east.client.ok("POST", "/api/v1/admin/measures", later)
      assert.strictEqual(active.total, "1", "an applicant is not active")
      cutOff(fixture, 1)
      assert.include((yield* ask).body.error, "The datacenter west")
    })
  ))

it.live("an app's active people have a measure of their own, and imported ones count on their original day", () =>
  withFront((client) =>
    Effect.gen(function*() {
      const sql = yield* SqlClient.SqlClient
      const owner = yield* Staff.member(client, sql, "olga", "owner")
      const app = yield* Apps.add(client, owner, "Recipes")
      const [first] = [yield* app.person("1"), yield* app.person("idle")]
      for (const token of [first.token, yield* Apps.sign(app.signing, "1"), yield* Apps.sign(app.signing, "2")]) {
        yield* client.ok("GET", Apps.mePath, { token })
      }
      const measures = (json: object) => client.ok("POST", "/api/v1/admin/measures", { token: owner.token, json })
      const active = yield* measures({ keys: ["active_users", "active_app_users"], end_at: dayAt(1) })
      assert.deepStrictEqual(active.map(({ total }) => total), ["1", "2"])

      const id = PastIds.make(0, 0)(Date.UTC(2021, 5, 2))
      yield* sql`INSERT INTO accounts (id, shard, username, username_key) VALUES (${id}, 1, 'old', 'old')`
      const [joined] = yield* measures({ keys: ["new_users"], start_at: "2021-06-01", end_at: "2021-06-03" })
      assert.deepStrictEqual(joined.data.map(({ value }) => value), ["0", "1", "0"])
    })
  ))
