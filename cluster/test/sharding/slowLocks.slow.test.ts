/**
 * A runner with Effect's real sharding and the default lock times, whose Postgres responds slowly. That is how a runner
 * sees a machine that lacks CPU: each round trip waits for the scheduler.
 */
import { assert, inject, it } from "@effect/vitest"
import { findFreePort } from "@rookery/cluster/local/FreePort"
import * as LinkFlow from "@rookery/cluster/servers/LinkFlow"
import * as LinkProxy from "@rookery/cluster/servers/LinkProxy"
import { state } from "@rookery/observe/ClusterHealth"
import * as Client from "@rookery/store/db/Client"
import * as TestCluster from "@rookery/testkit/TestCluster"
import { Context, Effect, Latch, Layer, Redacted, Schedule } from "effect"
import { ShardId, Sharding } from "effect/cluster"
import { SqlClient } from "effect/sql"
import * as ClusterSockets from "../../src/sharding/ClusterSockets.ts"
import { defaultKnobs } from "../../src/sharding/ShardingSettings.ts"

const LIMIT_MS = 180_000
/** A refresh takes two round trips, so alone it fits into its 1.9 s more than three times. */
const ROUND_TRIP_MS = 250
const shards = Array.from({ length: defaultKnobs.shardsPerGroup }, (_, n) => ShardId.make("default", n + 1))

const until = (condition) => Effect.repeat(condition, { until: Boolean, schedule: Schedule.spaced(50) })
const connect = (url, applicationName) => Client.layer({ url: Redacted.make(url), maxConnections: 4, applicationName })

const setUp = Effect.gen(function*() {
  const direct = yield* TestCluster.database(inject("postgresUrl"))
  const sql = Context.get(yield* Layer.build(connect(direct, "test")), SqlClient.SqlClient)
  const url = new URL(direct)
  const target = { host: url.hostname, port: Number(url.port) }
  const conditions = { forth: LinkFlow.makeDirection(0, 0), back: LinkFlow.makeDirection(0, 0) }
  url.port = String((yield* LinkProxy.start({ target: () => target, conditions })).port)
  yield* Effect.addFinalizer(() => Effect.sync(() => void (state.locksLostAt = undefined)))
  const member = { host: "127.0.0.1", port: yield* findFreePort, holdsShards: true }
  const context = yield* Layer.build(
    Layer.provide(ClusterSockets.layer(defaultKnobs, member, Latch.makeUnsafe()), connect(url.href, "runner"))
  )
  const setLatency = (latencyMillis) => LinkFlow.change(conditions.back, { latencyMillis })
  yield* Effect.addFinalizer(() => Effect.sync(() => setLatency(0)))
  const holders = sql`
    SELECT pid, count(*)::int AS locks FROM pg_locks JOIN pg_database ON oid = database
    WHERE locktype = 'advisory' AND objsubid = 2 AND datname = current_database() GROUP BY pid`
  const owned = () => shards.filter(Context.get(context, Sharding.Sharding).hasShardId).length
  const hasAll = Effect.map(
    holders,
    ([holder]) => holder?.locks === shards.length && owned() === shards.length && state.locksLostAt === undefined
  )
  yield* until(hasAll)
  return { hasAll, holders, setLatency, sql }
})

it.live("a runner that has lost its locks takes them again soon, and keeps them", () =>
  Effect.gen(function*() {
    const { hasAll, holders, setLatency, sql } = yield* setUp
    const [{ pid }] = yield* holders
    setLatency(ROUND_TRIP_MS)
    yield* sql`SELECT pg_terminate_backend(${pid}::int, 10000)`
    // One round trip for each shard would take longer.
    yield* Effect.timeout(until(hasAll), shards.length * ROUND_TRIP_MS)
    const regained = yield* holders
    yield* Effect.sleep(defaultKnobs.lockExpirationMillis)
    assert.deepStrictEqual(yield* holders, regained)
    assert.isTrue(yield* hasAll)
  }), LIMIT_MS)
