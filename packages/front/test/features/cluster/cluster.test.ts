/** Tests the routes of the page for the cluster with one process. test/cluster/clusterPage.release.test.ts has several. */
import { assert, it } from "@effect/vitest"
import { StaffStore } from "@rookery/store/moderation/sanctions/StaffStore"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { explainMode } from "../../../src/features/cluster/PostWay.ts"
import * as Processes from "../../../src/features/cluster/Processes.ts"
import { drain } from "../../fixtures/Background.ts"
import { eventually, withFront } from "../../fixtures/FrontFixture.ts"
import * as Moderators from "../../fixtures/Moderators.ts"

const path = "/api/x/admin/cluster"
const threshold = { promoteAt: 2, demoteShare: 0.5 }

it.live("a single process shows its actors, its pulled authors, and the way of public posts only", () =>
  withFront((client) =>
    Effect.gen(function*() {
      const [mona, ann, bob] = [
        yield* Moderators.make(client),
        yield* client.signUp("ann"),
        yield* client.signUp("bob")
      ]
      const call = ({ token }, method, at, json?) => client.ok(method, `/api/${at}`, { token, json })
      const read = client.ok("GET", path, mona)
      const wayOf = ({ id }) => client.call("GET", `${path}/posts/${id}`, mona)
      const deliveryOf = (post) => Effect.map(wayOf(post), ({ body }) => body.cells[0].delivery)

      yield* call(bob, "POST", `v1/accounts/${ann.id}/follow`)
      const post = yield* client.post(ann, "Hello")
      yield* call(bob, "GET", "v1/timelines/home")
      const { cell, cells, details } = yield* read
      assert.deepStrictEqual([cell, cells.length, cells[0].health], ["", 1, "healthy"])
      assert.deepStrictEqual(details.servers.map(({ health, name }) => [name, health]), [["Postgres", "healthy"]])
      const [process, ...others] = details.processes
      assert.deepStrictEqual([process.kind, process.shards.length, others], ["single", details.shard_count, []])
      assert.isAtLeast(process.figures.runner.actors.author, 1)
      assert.isAtLeast(process.figures.runner.actors.user_timeline, 1)
      assert.deepStrictEqual(details.pulled, { count: 0, largest: [] })
      assert.strictEqual((yield* client.call("GET", `${path}?cell=nowhere`, mona)).status, 404)

      const [{ shard }] = yield* (yield* SqlClient.SqlClient)`SELECT shard FROM accounts WHERE username = 'ann'`
      assert.deepStrictEqual(yield* deliveryOf(post), {
        has_post: true,
        author: { shard, runner: "" },
        sender: { shard, runner: "" },
        mode: "push",
        reason: "few_followers",
        threshold: 2,
        followers: 1,
        by_runner: [{ runner: "", followers: 1 }]
      })
      yield* call(mona, "POST", `v1/accounts/${ann.id}/follow`)
      const pulled = yield* eventually(deliveryOf(post), ({ mode }) => mode === "pull")
      assert.deepInclude(pulled, { reason: "many_followers", followers: 2 })
      assert.deepStrictEqual((yield* read).details.pulled.largest, [{ id: ann.id, username: "ann", followers: 2 }])

      const repost = yield* call(bob, "POST", `v1/statuses/${post.id}/reblog`)
      assert.deepInclude((yield* wayOf(repost)).body, { username: "bob", group: null })

      const inGroup = Effect.fnUntraced(function*(username, more) {
        const group = yield* call(ann, "POST", "x/groups", { username, ...more })
        return yield* client.post(ann, "In a group", { group_id: group.id })
      })
      const { body } = yield* wayOf(yield* inGroup("birds", { visibility: "public" }))
      assert.deepStrictEqual([body.username, body.group, body.cells[0].delivery.followers], ["ann", "birds", 1])

      // The admin may read some of them, and still learns nothing here.
      const closed = [yield* inGroup("secret", { visibility: "private" }), yield* client.post(ann, "Gone")]
      yield* call(ann, "DELETE", `v1/statuses/${closed[1].id}`)
      for (const visibility of ["unlisted", "private", "direct"]) {
        closed.push(yield* client.post(mona, "Mine", { visibility }))
      }
      const missing = yield* wayOf({ id: "7" })
      for (const one of closed) assert.deepInclude(yield* wayOf(one), { status: 404, text: missing.text })
    }), { entities: { threshold }, settings: { fanoutThreshold: threshold } }))

it.live("while Postgres hangs, only somebody whom it has last confirmed sees the page", () =>
  withFront((client) =>
    Effect.gen(function*() {
      const sql = yield* SqlClient.SqlClient
      const [mona, max] = [yield* Moderators.make(client), yield* Moderators.make(client, "max")]
      const statusOf = (person) => Effect.map(client.call("GET", path, person), ({ status }) => status)
      assert.deepStrictEqual([yield* statusOf(mona), yield* statusOf(max)], [200, 200])
      yield* (yield* StaffStore).setRole(BigInt(max.id), "moderator")
      assert.strictEqual(yield* statusOf(max), 403)
      // The outbox announces the new roles, which drops both tokens from the cache. They must be back before the lock.
      yield* drain(sql, "outbox")
      assert.deepStrictEqual([yield* statusOf(mona), yield* statusOf(max)], [200, 403])
      const both = Effect.all([statusOf(mona), statusOf(max)], { concurrency: 2 })
      assert.deepStrictEqual(yield* sql.withTransaction(Effect.andThen(sql`LOCK TABLE accounts`, both)), [200, 503])
    })
  ))

it.each([
  [{ mode: "pull", followers: 80 }, "had_many_followers", 70],
  [{ mode: "pull", followers: 60 }, "changing", 100],
  [{ mode: "both", followers: 100 }, "changing", 100],
  [{ mode: "pull", followers: 1, override: "pull" }, "set_by_operator", 100]
])("%j is explained as %s", (row, reason, limit) => {
  const explained = explainMode({ heading: "pull", override: "auto", ...row }, { promoteAt: 100, demoteShare: 0.7 })
  assert.deepStrictEqual(explained, { mode: row.mode, reason, threshold: limit })
})

it.each([
  [{}, ["not_reporting"]],
  [{ connectedSeconds: 3 }, ["starting"]],
  [{ connectedSeconds: 3, kind: "front" }, ["starting"]],
  [{ connectedSeconds: 40, heartbeatSeconds: 9, isOnStandby: true }, ["starting"]],
  [{ connectedSeconds: 90, heartbeatSeconds: 9, isOnStandby: true }, ["silent"]],
  [{ connectedSeconds: null, healthy: false, isOnStandby: true, session: null }, ["gone"]],
  [{ connectedSeconds: 3, shards: [1] }, ["not_reporting"]],
  [{ connectedSeconds: 6, heartbeatSeconds: 5, shards: [1] }, ["silent"]],
  [{ heartbeatSeconds: 5 }, ["silent"]],
  [{ heartbeatSeconds: 500 }, ["silent"]],
  [{ healthy: false, session: null }, ["gone"]],
  [{ heartbeatSeconds: 5, session: null }, ["gone"]],
  [{ heartbeatSeconds: 500, session: null }, []]
])("a member with %j and no report is %j", (row, expected) => {
  const member = { address: "a", kind: "runner", healthy: true, heartbeatSeconds: 1, session: "s", shards: [] }
  const found = Processes.of([{ ...member, connectedSeconds: 60, ...row }], new Map(), 4)
  assert.deepStrictEqual(found.map(({ health, phase }) => phase ?? health), expected)
})
