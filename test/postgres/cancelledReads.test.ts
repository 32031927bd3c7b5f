/** Interrupted statements, directly and behind PgBouncer. */
import { assert, inject, it } from "@effect/vitest"
import * as Client from "@rookery/store/db/Client"
import { eventually } from "@rookery/testkit/runner/Waiting"
import * as TestCluster from "@rookery/testkit/TestCluster"
import { Effect, Fiber, Redacted } from "effect"
import { SqlClient } from "effect/sql"
import * as PgBouncer from "./PgBouncer.ts"

const withPool = (route, maxConnections, use) =>
  Effect.gen(function*() {
    const direct = yield* TestCluster.database(inject("postgresUrl"))
    const url = Redacted.make(route === "PgBouncer" ? yield* PgBouncer.start(direct) : direct)
    const pool = Client.layer({ url, maxConnections, applicationName: "test" })
    yield* Effect.provide(Effect.flatMap(SqlClient.SqlClient, Effect.fnUntraced(use)), pool)
  })

it.live.each(["Postgres", "PgBouncer"])(
  "a cancelled statement keeps its connection to %s",
  (route) =>
    withPool(route, 2, function*(sql) {
      const sleepers =
        sql`SELECT pid FROM pg_stat_activity WHERE datname = current_database() AND wait_event = 'PgSleep'`
      // PgBouncer reuses its backends, but resets their settings for each new connection.
      const markSession = sql`
      SELECT set_config('test.id', coalesce(nullif(current_setting('test.id', true), ''), random()::text), false) AS id`
      const sessions = new Set()
      for (let round = 0; round < 10; round++) {
        const sleep = sql`SELECT pg_sleep(60)`
        const read = yield* Effect.forkChild(round % 2 === 0 ? sleep : sql.withTransaction(sleep))
        yield* eventually(sleepers, (rows) => rows.length === 1)
        yield* Fiber.interrupt(read)
        assert.isEmpty(yield* sleepers)
        for (const [{ id }] of yield* Effect.all([markSession, markSession], { concurrency: 2 })) sessions.add(id)
      }
      assert.isAtMost(sessions.size, 2)
    }),
  60_000
)

it.live(
  "statements that end during their cancellation harm neither PgBouncer nor the next statement",
  () =>
    withPool("PgBouncer", 4, function*(sql) {
      // The driver sends its cancel request 10 ms after the interruption.
      const race = Effect.fnUntraced(function*(round) {
        yield* Effect.timeoutOption(sql`SELECT pg_sleep(${(13 + round % 10) / 1_000}::float8)::text`, 5)
        assert.lengthOf(yield* sql`SELECT pg_sleep(0.01)::text`, 1)
      })
      yield* Effect.forEach(Array(160).keys(), race, { concurrency: 4 })
    }),
  120_000
)
