/** A heavy read sees every earlier commit and never fails, whatever state the replicas are in. */
import { assert, inject, layer } from "@effect/vitest"
import * as Metrics from "@rookery/observe/Metrics"
import * as Client from "@rookery/store/db/Client"
import * as GuardedConnection from "@rookery/store/replicas/GuardedConnection"
import * as LogPosition from "@rookery/store/replicas/LogPosition"
import * as Replica from "@rookery/store/replicas/Replica"
import * as Replicas from "@rookery/store/replicas/Replicas"
import { heavyRead, tryLongRead } from "@rookery/store/replicas/Routing"
import { Context, Effect, Layer, Option, Redacted, References } from "effect"
import { SqlClient } from "effect/sql"
import * as PostgresGroup from "../postgres/PostgresGroup.ts"
import { answeringPort, applicationName, conflict, onReplica, pools, sessionsOn, untilUsed } from "./ReplicaFixture.ts"

const { caughtUp, until, withDatabase } = PostgresGroup

type Name = "primary" | "first" | "second" | "third"
class Servers extends Context.Service<Servers, Record<Name, PostgresGroup.Server>>()("test/Servers") {}

const servers = Layer.effect(
  Servers,
  Effect.gen(function*() {
    const { primary, standbys: [first, second, third] } = yield* PostgresGroup.start({
      standbys: ["first", "second", "third"],
      // The log writer must not send asynchronous commits in time by chance.
      settings: { max_standby_streaming_delay: "0", wal_writer_delay: "10s" }
    })
    yield* primary.query("CREATE TABLE counter AS SELECT 0 AS n")
    return { primary, first: first!, second: second!, third: third! }
  })
).pipe(Layer.merge(Layer.succeed(References.MinimumLogLevel, "Error")))

const select = (sql: SqlClient.SqlClient) =>
  Effect.map(
    sql<{ n: number; port: number }>`SELECT n, current_setting('port')::int4 AS port FROM counter`,
    ([row]) => row!
  )

/** Commits a change and reads it at once. Returns the port of the server that answered. */
const writeAndRead = Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  const [written] = yield* sql<{ n: number }>`UPDATE counter SET n = n + 1 RETURNING n`
  const { n, port } = yield* heavyRead(sql, "test", select(sql))
  assert.isAtLeast(n, written!.n, "the read has missed a commit")
  return port
})

/** Runs a heavy read with a transaction, which `disturb` interrupts on the replica. Returns the answer. */
const disturbedRead = <R>(replica: PostgresGroup.Server, disturb: Effect.Effect<unknown, never, R>) =>
  Effect.gen(function*() {
    const sql = yield* SqlClient.SqlClient
    let isDisturbed = false
    const read = sql.withTransaction(Effect.gen(function*() {
      yield* sql`SET TRANSACTION ISOLATION LEVEL REPEATABLE READ`
      if ((yield* select(sql)).port === replica.port) {
        isDisturbed = true
        yield* disturb
      }
      return yield* select(sql)
    }))
    return yield* Effect.repeat(heavyRead(sql, "test", read), { until: () => isDisturbed })
  })

const check = (url: string) => Replicas.check(Redacted.make(url))

/** Returns why the server at `url` is not used, and the servers that answer reads while it is configured. */
const refusalOf = (primary: PostgresGroup.Server, url: string) =>
  Effect.gen(function*() {
    const long = yield* tryLongRead(yield* SqlClient.SqlClient, () => Effect.void)
    assert.isTrue(Option.isNone(long))
    assert.strictEqual(yield* writeAndRead, primary.port)
    const { kind, reason } = yield* check(url)
    return `${kind}: ${reason}`
  }).pipe(Effect.provide(pools(primary.url, [url])))

layer(servers, { excludeTestServices: true })("heavy reads", (it) => {
  it.effect.each(["on", "off"])(
    "see every earlier commit with synchronous_commit = %s",
    (synchronous_commit) =>
      Effect.gen(function*() {
        const { first, primary, second } = yield* Servers
        yield* primary.set({ synchronous_commit })
        yield* Effect.addFinalizer(() => Effect.orDie(primary.set({ synchronous_commit: "on" })))
        const ports: Array<number> = []
        const countOf = ({ port }: PostgresGroup.Server) => ports.filter((one) => one === port).length
        const work = Effect.repeat(Effect.map(writeAndRead, (port) => ports.push(port)), {
          until: () => countOf(first) >= 50 && countOf(second) >= 50
        })
        yield* Effect.all([work, work, work], { concurrency: 3 }).pipe(
          Effect.provide(pools(primary.url, [first.url, second.url]))
        )
        assert.isAtLeast(countOf(second), 50)
      })
  )

  it.effect("stay on the primary inside a transaction", () =>
    Effect.flatMap(Servers, ({ first, primary }) =>
      Effect.gen(function*() {
        yield* untilUsed(first)
        assert.strictEqual(yield* (yield* SqlClient.SqlClient).withTransaction(writeAndRead), primary.port)
      }).pipe(Effect.provide(pools(primary.url, [first.url])))))

  it.effect("avoid a paused replica, show its lag, and return to it", () =>
    Effect.flatMap(Servers, ({ first, primary }) =>
      Effect.gen(function*() {
        yield* untilUsed(first)
        yield* first.pauseReplay
        assert.strictEqual(yield* writeAndRead, primary.port)
        const [up, bytes, seconds] = [Metrics.replicaUp, Metrics.replicaLagBytes, Metrics.replicaLagSeconds]
          .map((family) => family.at("1"))
        yield* until(Effect.sync(() => up!.value === 0 && bytes!.value > 0 && seconds!.value > 0))
        assert.strictEqual(yield* writeAndRead, primary.port)
        yield* first.resumeReplay
        assert.strictEqual(yield* onReplica(writeAndRead), first.port)
        yield* until(Effect.sync(() => up!.value === 1 && bytes!.value === 0 && seconds!.value === 0))
      }).pipe(Effect.provide(pools(primary.url, [first.url])))))

  it.effect("run again on the primary after a conflict with recovery", () =>
    Effect.flatMap(Servers, ({ first, primary }) =>
      Effect.gen(function*() {
        assert.strictEqual((yield* disturbedRead(first, conflict(primary, first, "counter"))).port, primary.port)
        assert.strictEqual(yield* onReplica(writeAndRead), first.port)
      }).pipe(Effect.provide(pools(primary.url, [first.url])))))

  it.effect("leave a replica that hangs, and return to it", () =>
    Effect.flatMap(Servers, ({ first, primary }) =>
      Effect.gen(function*() {
        let frozen: ReadonlyArray<number> = []
        const signal = (name: string) => Effect.sync(() => frozen.forEach((pid) => process.kill(pid, name)))
        const freeze = Effect.gen(function*() {
          const [row] = yield* first.query<{ text: string }>("SELECT pg_read_file('postmaster.pid') AS text")
          frozen = [Number.parseInt(row!.text), ...yield* sessionsOn(first)]
          yield* signal("SIGSTOP")
        }).pipe(Effect.orDie)
        yield* Effect.gen(function*() {
          assert.strictEqual((yield* disturbedRead(first, freeze)).port, primary.port)
          for (let i = 0; i < 5; i++) assert.strictEqual(yield* writeAndRead, primary.port)
        }).pipe(Effect.ensuring(signal("SIGCONT")))
        for (let i = 0; i < 10; i++) assert.strictEqual(yield* onReplica(writeAndRead), first.port)
      }).pipe(Effect.provide(pools(primary.url, [first.url], 2)))))

  it.effect("leave no transaction open on a connection that they gave up", () =>
    Effect.gen(function*() {
      const url = Redacted.make((yield* Servers).first.url)
      const pool = yield* Client.makeStandby({ url, maxConnections: 1, applicationName })
      // The answer arrives just as the user gives up. Nothing is cancelled then, so the session stays in the pool.
      const giveUp = () => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 300) === "timed-out"
      const read = Effect.scoped(Effect.gen(function*() {
        let isInTransaction = false
        const connection = yield* GuardedConnection.reserve(pool.reserve, () => isInTransaction && giveUp())
        yield* connection.execute("BEGIN ISOLATION LEVEL REPEATABLE READ", [], undefined)
        isInTransaction = true
        yield* connection.execute("SELECT FROM pg_sleep(0.1)", [], undefined)
      }))
      assert.include((yield* Effect.flip(Effect.forever(read))).message, "no answer")
      const rows = yield* pool`SELECT current_setting('transaction_isolation') AS isolation`
      assert.deepStrictEqual(rows, [{ isolation: "read committed" }])
    }))

  it.effect("go to the primary while all connections of the replica are in use", () =>
    Effect.flatMap(Servers, ({ first, primary }) =>
      Effect.gen(function*() {
        const busy = Metrics.heavyReads.at("primary", "busy")
        const before = busy.value
        const sql = yield* SqlClient.SqlClient
        const whileHeld = Effect.repeat(answeringPort, { until: () => busy.value > before })
        const port = yield* Effect.repeat(tryLongRead(sql, () => whileHeld), { until: Option.isSome })
        assert.deepStrictEqual(port, Option.some(primary.port))
      }).pipe(Effect.provide(pools(primary.url, [first.url], 2)))))

  it.effect("outlive a replica that dies, and use it again when it is back", () =>
    Effect.flatMap(Servers, ({ first, primary }) =>
      Effect.gen(function*() {
        assert.strictEqual((yield* disturbedRead(first, first.kill)).port, primary.port)
        assert.match(yield* refusalOf(primary, first.url), /^unreachable: .*ECONNREFUSED/)
        yield* first.start
        assert.strictEqual(yield* onReplica(writeAndRead), first.port)
      }).pipe(Effect.provide(pools(primary.url, [first.url])))))

  it.effect("never use another cluster, database or schema, and say what is wrong", () =>
    Effect.gen(function*() {
      const { first, primary } = yield* Servers
      const url = Object.assign(new URL(first.url), { username: "reader", password: "secret" }).href
      const change = (text: string) => Effect.andThen(primary.query(text), caughtUp(first, primary))
      assert.match(yield* refusalOf(primary, inject("postgresUrl")), /^refused: .*another Postgres cluster/)
      assert.match(yield* refusalOf(primary, withDatabase(first.url, "template1")), /^refused: .*"template1"/)
      assert.match(yield* refusalOf(primary, primary.url), /^refused: it is a primary/)
      yield* change("CREATE ROLE reader LOGIN PASSWORD 'secret'")
      assert.match(yield* refusalOf(primary, url), /^refused: .*GRANT pg_read_all_stats/)
      yield* change("GRANT pg_read_all_stats TO reader")
      assert.strictEqual((yield* Effect.provide(check(url), pools(primary.url, []))).kind, "ready")
      yield* change("CREATE SCHEMA AUTHORIZATION reader")
      assert.match(yield* refusalOf(primary, url), /^refused: .*search_path/)
    }))

  it.effect("refuse a standby that is ahead of the primary", () =>
    Effect.gen(function*() {
      const { first, primary } = yield* Servers
      const old = yield* Effect.provide(Effect.flatMap(SqlClient.SqlClient, LogPosition.read), pools(primary.url, []))
      yield* primary.query("UPDATE counter SET n = n + 1")
      yield* caughtUp(first, primary)
      const pool = yield* Client.makeStandby({ url: Redacted.make(first.url), maxConnections: 1, applicationName })
      const { reason } = yield* Replica.examine(pool, Effect.succeed(old), 0)
      assert.match(reason, /ahead of the primary/)
    }))

  // This test is the last, since it changes the roles of the servers.
  it.effect("after a failover, use only standbys of the new primary", () =>
    Effect.gen(function*() {
      const { first, primary, second, third } = yield* Servers
      yield* third.stop
      yield* caughtUp(first, primary)
      yield* Effect.gen(function*() {
        yield* untilUsed(first)
        yield* first.promote
        // Its log is now longer than that of the old primary, and has other data.
        yield* first.query("CREATE TABLE filler AS SELECT generate_series(1, 10000)")
        assert.strictEqual(yield* writeAndRead, primary.port)
      }).pipe(Effect.provide(pools(primary.url, [first.url])))

      yield* primary.query("CREATE TABLE filler AS SELECT generate_series(1, 50000)")
      yield* caughtUp(second, primary)
      assert.match(yield* refusalOf(first, second.url), /^refused: it follows timeline 1, but .* timeline 2/)
      yield* third.demote(first)
      yield* third.start
      const port = yield* Effect.provide(onReplica(writeAndRead), pools(first.url, [second.url, third.url]))
      assert.strictEqual(port, third.port)
    }))
})
