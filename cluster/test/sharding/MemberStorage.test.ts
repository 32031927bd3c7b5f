/** Tests the release of many shard locks at once, over a slow connection to Postgres. */
import { assert, describe, inject, it } from "@effect/vitest"
import * as LinkFlow from "@rookery/cluster/servers/LinkFlow"
import * as LinkProxy from "@rookery/cluster/servers/LinkProxy"
import { clusterConfig, defaultKnobs } from "@rookery/cluster/sharding/ShardingSettings"
import * as Client from "@rookery/store/db/Client"
import * as TestDatabase from "@rookery/testkit/TestDatabase"
import { Effect, Fiber, Latch, Layer, Redacted } from "effect"
import { RunnerAddress, RunnerStorage, ShardId, ShardingConfig } from "effect/cluster"
import { SqlClient } from "effect/sql"
import * as MemberStorage from "../../src/sharding/MemberStorage.ts"

const member = { host: "127.0.0.1", port: 1, holdsShards: true }
const address = RunnerAddress.make(member.host, member.port)
const shards = Array.from({ length: defaultKnobs.shardsPerGroup }, (_, n) => ShardId.make("default", n + 1))

/** Takes all locks. Then every answer takes 10 ms, so that all releases together take longer than one may. */
const setUp = Effect.gen(function*() {
  const serverUrl = inject("postgresUrl")
  const url = new URL(yield* TestDatabase.make({ serverUrl, template: "empty", migrate: () => Effect.void }))
  const target = { host: url.hostname, port: Number(url.port) }
  const conditions = { forth: LinkFlow.makeDirection(0, 0), back: LinkFlow.makeDirection(0, 0) }
  url.port = String((yield* LinkProxy.start({ target: () => target, conditions })).port)
  const context = yield* Layer.build(
    MemberStorage.layer(Latch.makeUnsafe()).pipe(
      Layer.provideMerge(Client.layer({ url: Redacted.make(url.href), maxConnections: 3, applicationName: "locks" })),
      Layer.provide(ShardingConfig.layer(clusterConfig(defaultKnobs, member)))
    )
  )
  const [storage, sql] = yield* Effect.provideContext(
    Effect.all([RunnerStorage.RunnerStorage, SqlClient.SqlClient]),
    context
  )
  const locks = sql`
    SELECT 1 FROM pg_locks JOIN pg_database ON oid = database
    WHERE locktype = 'advisory' AND datname = current_database()`
  assert.lengthOf(yield* storage.acquire(address, shards), shards.length)
  LinkFlow.change(conditions.back, { latencyMillis: 10 })
  const release = (some) => Effect.forEach(some, (one) => storage.release(address, one), { concurrency: "unbounded" })
  return { locks, release, storage }
})

describe("a runner that gives up many shards at once", () => {
  it.live("keeps the others", () =>
    Effect.scoped(Effect.gen(function*() {
      const { locks, release } = yield* setUp
      yield* release(shards.slice(1))
      assert.lengthOf(yield* locks, 1)
    })))

  it.live("loses no lock that it has taken again to a release that still waited", () =>
    Effect.scoped(Effect.gen(function*() {
      const { locks, release, storage } = yield* setUp
      const releasing = yield* Effect.forkChild(release(shards), { startImmediately: true })
      yield* storage.releaseAll(address)
      assert.lengthOf(yield* storage.acquire(address, shards.slice(-1)), 1)
      yield* Fiber.join(releasing)
      assert.lengthOf(yield* locks, 1)
    })))

  it.live("refreshes its locks after one release at most", () =>
    Effect.scoped(Effect.gen(function*() {
      const { release, storage } = yield* setUp
      yield* Effect.forkChild(release(shards), { startImmediately: true })
      assert.isAtLeast((yield* storage.refresh(address, shards)).length, shards.length - 1)
    })))

  it.live("releases a lock that it has lost and taken again", () =>
    Effect.scoped(Effect.gen(function*() {
      const { locks, release, storage } = yield* setUp
      const some = shards.slice(0, 2)
      yield* storage.releaseAll(address)
      assert.isEmpty(yield* storage.refresh(address, some))
      yield* storage.acquire(address, some)
      yield* release(some.slice(1))
      assert.lengthOf(yield* locks, 1)
    })))
})
