import { PgClient } from "@effect/sql-pg"
import { assert, describe, it } from "@effect/vitest"
import * as PostgresUrl from "@rookery/domain/servers/PostgresUrl"
import * as Metrics from "@rookery/observe/Metrics"
import { Cause, Effect, Exit, Fiber, Redacted, Result } from "effect"
import { SqlClient, SqlError } from "effect/sql"
import { TestClock } from "effect/testing"
import { once } from "node:events"
import { connect, createServer } from "node:net"
import { inject } from "vitest"
import * as Client from "../../src/db/Client.ts"
import * as Primary from "../../src/db/connections/Primary.ts"
import { operation } from "../../src/db/Statement.ts"
import { StoreError } from "../../src/StoreError.ts"
import { layer } from "../Database.ts"

/** Ends the connection, like a server that restarts in the middle of a transaction. */
const hangUp = (sql: SqlClient.SqlClient) => sql`SELECT pg_terminate_backend(pg_backend_pid())`

describe("a transaction with a lost connection", () => {
  it.live("fails with an error that callers can retry, instead of a defect from the rollback", () =>
    Effect.gen(function*() {
      const sql = yield* SqlClient.SqlClient
      const error = yield* Effect.flip(sql.withTransaction(hangUp(sql)))
      assert.isTrue(SqlError.isSqlError(error), String(error))
      assert.instanceOf(yield* Effect.flip(operation("test", sql.withTransaction(hangUp(sql)))), StoreError)
    }).pipe(Effect.provide(layer)))

  it.live("fails in the same way if it was rolling back for another reason", () =>
    Effect.gen(function*() {
      const sql = yield* SqlClient.SqlClient
      const error = yield* Effect.flip(
        sql.withTransaction(Effect.andThen(Effect.ignore(hangUp(sql)), Effect.fail("refused")))
      )
      assert.isTrue(SqlError.isSqlError(error), String(error))
    }).pipe(Effect.provide(layer)))

  it.live("leaves a pool that works for the next transaction", () =>
    Effect.gen(function*() {
      const sql = yield* SqlClient.SqlClient
      yield* Effect.flip(sql.withTransaction(hangUp(sql)))
      assert.deepStrictEqual(yield* sql.withTransaction(sql`SELECT 1 AS one`), [{ one: 1 }])
    }).pipe(Effect.provide(layer)))

  it.live("does not change other defects", () =>
    Effect.gen(function*() {
      const sql = yield* SqlClient.SqlClient
      const exit = yield* Effect.exit(sql.withTransaction(Effect.die("a mistake")))
      assert.isTrue(Exit.isFailure(exit) && Cause.hasDies(exit.cause))
    }).pipe(Effect.provide(layer)))
})

describe("the metrics of the pool", () => {
  it.live("count waits only while more operations run than it has connections, and forget interrupted ones", () =>
    Effect.gen(function*() {
      const { poolConnectionsMax, poolWaitSeconds, postgresActive } = Metrics
      const [active, waited] = [postgresActive.value, poolWaitSeconds.value]
      poolConnectionsMax.value = active + 1
      yield* Effect.addFinalizer(() => Effect.sync(() => void (poolConnectionsMax.value = 0)))
      yield* operation("test", Effect.sleep(2))
      assert.strictEqual(poolWaitSeconds.value, waited)
      const endless = yield* Effect.forkChild(operation("test", Effect.never), { startImmediately: true })
      yield* operation("test", Effect.sleep(2))
      assert.isAbove(poolWaitSeconds.value, waited)
      yield* Fiber.interrupt(endless)
      assert.strictEqual(postgresActive.value, active)
    }))
})

it.live("reads values as text on the connection of the caller's transaction", () =>
  Effect.gen(function*() {
    const sql = yield* PgClient.PgClient
    const read = sql.queryTextValues("SELECT current_setting('work_mem') = $1", ["77kB"])
    const inside = yield* sql.withTransaction(Effect.andThen(sql`SET LOCAL work_mem = 77`, read))
    assert.deepStrictEqual([inside.values, (yield* read).values], [[["t"]], [["f"]]])
  }).pipe(Effect.provide(layer)))

/** Passes the first `served` connections on to Postgres, and never answers the others. */
const busyServer = Effect.fnUntraced(function*(served) {
  const url = new URL(inject("postgresUrl"))
  const target = { host: url.hostname, port: Number(url.port) }
  const seen = { connections: 0 }
  const server = createServer((socket) => {
    socket.on("error", () => socket.destroy())
    if (++seen.connections > served) socket.resume()
    else socket.pipe(connect(target).on("error", () => socket.destroy())).pipe(socket)
  }).listen(0, "127.0.0.1")
  yield* Effect.addFinalizer(() => Effect.sync(() => server.close()))
  yield* Effect.promise(() => once(server, "listening"))
  url.host = `127.0.0.1:${server.address().port}`
  url.searchParams.set("connect_timeout", "2")
  return {
    seen,
    layer: Client.layer({ url: Redacted.make(url.href), maxConnections: 10, applicationName: "test" }),
    primary: Primary.make({
      url: Result.getOrThrow(PostgresUrl.parse(url.href)),
      applicationName: "test",
      settings: {}
    })
  }
})

describe.concurrent("when new connections time out", () => {
  it.live("statements wait for an open one", () =>
    Effect.gen(function*() {
      const { layer } = yield* busyServer(1)
      yield* Effect.provide(
        SqlClient.SqlClient.use((sql) =>
          Effect.andThen(sql`SELECT 1`, Effect.replicateEffect(sql`SELECT FROM pg_sleep(0.3)`, 10, { concurrency: 10 }))
        ),
        layer
      )
    }))

  it.effect("two attempts that hang delay the next two by half a second at most", () =>
    Effect.gen(function*() {
      const { primary } = yield* busyServer(0)
      const attempt = Effect.flip(primary.openInTurn)
      const attempts = yield* Effect.forkChild(Effect.replicateEffect(attempt, 4, { concurrency: 4 }))
      yield* Effect.replicateEffect(TestClock.adjust(500), 5)
      assert.lengthOf(yield* Fiber.join(attempts), 4)
    }))

  it.effect("answers on a session outside the pool cause no further attempt", () =>
    Effect.gen(function*() {
      const { primary } = yield* busyServer(1)
      const watching = yield* primary.open
      const attempt = yield* Effect.forkChild(Effect.flip(primary.openInTurn))
      yield* TestClock.adjust(1_000)
      yield* watching.driver.query("SELECT 1")
      yield* TestClock.adjust(1_000)
      assert.strictEqual((yield* Fiber.join(attempt)).reason.cause.message, "Connection timed out")
    }))

  it.live("a statement fails after one attempt if the server answers on no connection", () =>
    Effect.gen(function*() {
      const { layer, seen } = yield* busyServer(0)
      const error = yield* Effect.flip(Effect.provide(SqlClient.SqlClient.use((sql) => sql`SELECT 1`), layer))
      assert.deepStrictEqual([error.reason.cause.message, seen.connections], ["Connection timed out", 1])
    }))
})
