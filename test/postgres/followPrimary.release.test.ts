/** Changes the server behind one address, under the pool and the lock of a server process. */
import { assert, it } from "@effect/vitest"
import * as DatabaseLock from "@rookery/cluster/dependencies/DatabaseLock"
import { reasonOf } from "@rookery/observe/ReasonOf"
import * as Client from "@rookery/store/db/Client"
import { checkShardCount, migrate } from "@rookery/store/db/Migrate"
import { Context, Deferred, Effect, Layer, Queue, Redacted } from "effect"
import { SqlClient } from "effect/sql"
import * as Address from "./Address.ts"
import * as Group from "./PostgresGroup.ts"

it.live("a process follows an address through silence, a failover and a read-only server", () =>
  Effect.gen(function*() {
    const { primary, standbys } = yield* Group.start({ standbys: ["s1"] })
    const standby = standbys[0]!
    yield* Effect.andThen(migrate, checkShardCount(127)).pipe(
      Effect.provide(Client.operatorLayer({ url: Redacted.make(primary.url), applicationName: "test" }))
    )
    const address = yield* Address.make(primary)
    const url = Redacted.make(primary.url.replace(`:${primary.port}/`, `:${address.port}/`))
    const { probe, sql } = yield* Client.makeWatched({ url, maxConnections: 4, applicationName: "follower" })
    const lost = yield* Deferred.make<DatabaseLock.DatabaseInUse>()
    yield* Layer.build(DatabaseLock.layer("alone", (error) => Effect.asVoid(Deferred.succeed(lost, error)))).pipe(
      Effect.provideService(SqlClient.SqlClient, sql)
    )
    const lock = "FROM pg_locks WHERE locktype = 'advisory' AND granted"
    const port = Effect.map(sql<{ port: number }>`SELECT inet_server_port() AS port`, ([row]) => row!.port)
    const repeated = <A, E>(effect: Effect.Effect<A, E>) => Effect.eventually(Effect.delay(effect, 20))

    // Only the network forgets the connections. The server still has the old session with the lock.
    const [holder] = yield* primary.query<{ pid: number }>(`SELECT pid ${lock}`)
    const listening = yield* sql.listen("changes")
    yield* address.fallSilent
    yield* address.moveTo(primary)
    assert.include(reasonOf(yield* Effect.flip(Queue.take(listening))), "fell silent")
    yield* Group.until(primary.holds(`EXISTS (SELECT ${lock} AND pid <> ${holder!.pid})`))

    // The old primary comes back as a standby before the address moves.
    yield* primary.stop
    yield* standby.promote
    yield* primary.demote(standby)
    yield* primary.start
    yield* Group.until(
      Effect.map(Effect.flip(probe), (error) => reasonOf(error).includes("read-only standby")).pipe(Effect.orDie)
    )
    yield* address.moveTo(standby)
    assert.strictEqual(yield* repeated(port), standby.port)
    yield* Group.until(standby.holds(`EXISTS (SELECT ${lock})`))
    yield* Group.until(primary.holds("NOT EXISTS (SELECT FROM pg_stat_activity WHERE application_name = 'follower')"))

    // The server stops taking writes, and closes no connection.
    yield* standby.set({ default_transaction_read_only: "on" })
    yield* Group.until(
      Effect.match(probe, { onSuccess: () => false, onFailure: (error) => reasonOf(error).includes("read-only") })
    )
    assert.isFalse(yield* Deferred.isDone(lost))

    // A command uses the time without a lock. The session of the lock may notice later than the pool.
    yield* Group.until(standby.holds(`NOT EXISTS (SELECT ${lock})`))
    yield* Group.queryAt(
      `${standby.url}?options=-c%20default_transaction_read_only%3Doff`,
      "UPDATE cluster_settings SET value = '131' WHERE name = 'shardsPerGroup'"
    )
    yield* standby.set({ default_transaction_read_only: "off" })
    assert.include((yield* Deferred.await(lost)).message, "got other shards")
  }))

const poolAt = (url: string) =>
  Effect.map(
    Layer.build(Client.layer({ url: Redacted.make(url), maxConnections: 4, applicationName: "follower" })),
    Context.get(SqlClient.SqlClient)
  )

it.live("a pool leaves a server that has become read-only, also if only a new connection can notice it", () =>
  Effect.gen(function*() {
    const { primary } = yield* Group.start()
    const sql = yield* poolAt(primary.url)
    const older = yield* sql.reserve
    yield* primary.set({ default_transaction_read_only: "on" })
    assert.include(reasonOf(yield* Effect.flip(sql`SELECT 1`)), "read-only")
    assert.isTrue(yield* Effect.isFailure(older.executeValues("SELECT 1", [])))
  }))

it.live("a pool stays on the primary when a new connection reaches a standby", () =>
  Effect.gen(function*() {
    const { primary, standbys } = yield* Group.start({ standbys: ["s1"] })
    const address = yield* Address.make(primary)
    const sql = yield* poolAt(primary.url.replace(`:${primary.port}/`, `:${address.port}/`))
    const older = yield* sql.reserve
    yield* address.moveTo(standbys[0]!)
    assert.include(reasonOf(yield* Effect.flip(sql`SELECT 1`)), "read-only standby")
    assert.deepStrictEqual(yield* older.executeValues("SELECT 1", []), [[1]])
  }))
