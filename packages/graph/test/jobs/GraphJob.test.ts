/** Tests runs of the whole-graph job against a real database. */
import { assert, describe, it, layer } from "@effect/vitest"
import * as AllStores from "@rookery/store/db/AllStores"
import * as Client from "@rookery/store/db/Client"
import { GraphRunStore } from "@rookery/store/graph/GraphRunStore"
import * as TestCluster from "@rookery/testkit/TestCluster"
import { Effect, Layer, Redacted } from "effect"
import { SqlClient } from "effect/sql"
import { inject } from "vitest"
import * as GraphJob from "../../src/jobs/GraphJob.ts"
import { latestStart, minuteOf } from "../../src/jobs/Schedule.ts"

const stores = Layer.unwrap(
  Effect.map(
    TestCluster.database(inject("postgresUrl")),
    (url) =>
      Layer.provideMerge(
        AllStores.layer,
        Client.layer({ url: Redacted.make(url), maxConnections: 4, applicationName: "graph tests" })
      )
  )
)

const settings: GraphJob.Settings = { runAt: "off", followsMax: 1_000 }

/** Three circles of ten accounts. Account 31 follows all, but is suspended. Account 32 has unfollowed everybody. */
const fill = Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  yield* sql`INSERT INTO accounts (id, shard, username, username_key) SELECT n, 1, 'u' || n, 'u' || n FROM generate_series(1, 32) n`
  yield* sql`INSERT INTO authors (account, no, disabled) SELECT id, no, id = 31 FROM accounts`
  yield* sql`
    INSERT INTO follows (follower, followee, follower_no, followee_no, follower_shard, active)
    SELECT a.id, b.id, a.no, b.no, 1, a.id < 32 FROM accounts a JOIN accounts b ON a.id <> b.id
    WHERE b.id <= 30 AND (a.id > 30 OR (a.id - 1) / 10 = (b.id - 1) / 10)`
})

const scores = Effect.flatMap(
  SqlClient.SqlClient,
  (sql) => sql<{ run: bigint; community: number; accounts: number; influence: number }>`
    SELECT run, community, count(*)::int4 AS accounts, sum(influence)::float8 AS influence FROM graph_scores GROUP BY run, community ORDER BY community`
)

layer(stores, { excludeTestServices: true })("the whole-graph job", (it) => {
  it.effect("does nothing until somebody asks, then publishes one whole result and removes the one before", () =>
    Effect.gen(function*() {
      const store = yield* GraphRunStore
      yield* fill
      assert.isFalse(yield* GraphJob.work(settings))
      for (let round = 0; round < 2; round++) {
        yield* store.request
        yield* store.request
        assert.isTrue(yield* GraphJob.work(settings))
        assert.isFalse(yield* GraphJob.work(settings))
        const { open, published } = yield* store.status
        assert.isUndefined(open)
        assert.include(published!.result, { accounts: 30, edges: 270, communities: 3 })
        const rows = yield* scores
        assert.deepStrictEqual(
          rows.map(({ accounts, run }) => ({ accounts, run })),
          Array.from({ length: 3 }, () => ({ accounts: 10, run: published!.id }))
        )
        for (const { influence } of rows) assert.closeTo(influence, 10, 0.001)
      }
    }))

  it.effect("is started again by another process, and the first one can then neither report, save nor publish", () =>
    Effect.gen(function*() {
      const store = yield* GraphRunStore
      const before = (yield* store.status).published!
      yield* store.request
      const first = (yield* store.claim)!
      const part = { accounts: Int32Array.of(1), influence: Float32Array.of(1), community: Int32Array.of(0) }
      assert.isTrue(yield* store.save(first, part))
      assert.isTrue(yield* GraphJob.work(settings))
      const { open, published } = yield* store.status
      assert.isUndefined(open)
      assert.isTrue(published!.id > first && first > before.id)
      assert.isFalse(yield* store.report(first, "saving", 0.5))
      assert.isFalse(yield* store.save(first, part))
      assert.isFalse(yield* store.publish(first, published!.result))
      // A late report of the finished run changes nothing either.
      assert.isFalse(yield* store.report(published!.id, "saving", 0.5))
      assert.deepStrictEqual(yield* store.status, { open, published })
      assert.deepStrictEqual([...new Set((yield* scores).map(({ run }) => run))], [published!.id])
    }))

  it.effect("says why it failed, pauses between attempts, gives up, and starts again on request", () =>
    Effect.gen(function*() {
      const store = yield* GraphRunStore
      const sql = yield* SqlClient.SqlClient
      const tooSmall = { ...settings, followsMax: 100 }
      yield* store.request
      assert.isTrue(yield* GraphJob.work(tooSmall))
      const { open } = yield* store.status
      assert.match(open!.problem!, /more than 100 follows \(GRAPH_FOLLOWS_MAX\)/)
      assert.isTrue(yield* GraphJob.work(tooSmall))
      assert.isFalse(yield* GraphJob.work(tooSmall), "the third attempt waits")
      for (let attempt = 3; attempt <= 5; attempt++) {
        yield* sql`UPDATE graph_runs SET retry_at = now() WHERE published_at IS NULL`
        assert.isTrue(yield* GraphJob.work(tooSmall))
      }
      yield* sql`UPDATE graph_runs SET retry_at = now() WHERE published_at IS NULL`
      assert.isFalse(yield* GraphJob.work(tooSmall))
      assert.isTrue((yield* store.status).open!.givenUp)
      yield* store.request
      assert.isTrue(yield* GraphJob.work(settings))
      assert.isUndefined((yield* store.status).open)
    }))

  it.effect("runs once a day, but not on the first day of a server", () =>
    Effect.gen(function*() {
      const store = yield* GraphRunStore
      const isAsked = Effect.map(store.status, ({ open }) => open !== undefined)
      yield* store.requestUnlessSince(Date.now() - 3_600_000)
      assert.isFalse(yield* isAsked)
      yield* store.requestUnlessSince(Date.now() + 3_600_000)
      assert.isTrue(yield* isAsked)
      const sql = yield* SqlClient.SqlClient
      yield* sql`DELETE FROM graph_runs`
      yield* store.requestUnlessSince(Date.UTC(2025, 0, 1))
      assert.isFalse(yield* isAsked)
    }))
})

describe("the schedule", () => {
  it("finds the latest start, today or yesterday", () => {
    assert.strictEqual(minuteOf("03:30"), 210)
    assert.isUndefined(minuteOf("off"))
    assert.strictEqual(latestStart(Date.UTC(2026, 4, 7, 3, 30), 210), Date.UTC(2026, 4, 7, 3, 30))
    assert.strictEqual(latestStart(Date.UTC(2026, 4, 7, 3, 29), 210), Date.UTC(2026, 4, 6, 3, 30))
  })
})
