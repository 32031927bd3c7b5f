import { PgClient } from "@effect/sql-pg"
import { assert, describe, it } from "@effect/vitest"
import * as Metrics from "@rookery/observe/Metrics"
import { Cause, Effect, Exit, Fiber } from "effect"
import { SqlClient, SqlError } from "effect/sql"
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
