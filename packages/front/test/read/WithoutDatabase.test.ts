import { assert, describe, it } from "@effect/vitest"
import * as Outages from "@rookery/observe/Outages"
import { Effect, Fiber, Latch } from "effect"
import { SqlClient } from "effect/sql"
import * as LoadingCache from "../../src/cache/LoadingCache.ts"
import { eventually, withFront } from "../fixtures/FrontFixture.ts"
import { outageOf } from "../fixtures/Outage.ts"

describe("while Postgres is unavailable", () => {
  it.live("a cache uses expired entries, but not invalidated ones, and none without the bus", () =>
    Effect.gen(function*() {
      let loads = 0
      const load = () => Effect.sync(() => new Map([["key", ++loads]]))
      const cache = yield* LoadingCache.make({
        bytesMax: 1_000,
        sizeOf: () => 1,
        millis: 1,
        missingMillis: () => 0,
        batchMax: 1,
        loadsMax: 1,
        load
      })
      const readLater = Effect.delay(cache.all(["key"]), 5)
      yield* readLater
      yield* outageOf("Postgres")
      assert.deepStrictEqual(yield* readLater, [1])
      cache.invalidate("key")
      assert.deepStrictEqual(yield* readLater, [2])
      yield* outageOf("NATS")
      assert.deepStrictEqual(yield* readLater, [3])
    }))

  it.live.each(["hangs", "breaks"])(
    "a read whose query %s before the outage is known is answered from memory",
    (how) =>
      withFront((client) =>
        Effect.gen(function*() {
          const sql = yield* SqlClient.SqlClient
          const { token } = yield* client.signUp("ann")
          const { id } = yield* client.ok("POST", "/api/v1/statuses", { token, json: { status: "hello" } })
          yield* client.ok("POST", `/api/v1/statuses/${id}/favourite`, { token })
          const home = client.call("GET", "/api/v1/timelines/home", { token })
          yield* eventually(home, ({ body }) => body[0]?.favourited === true)

          const locked = yield* Latch.make()
          const lock = Effect.all([sql`LOCK TABLE likes`, locked.open, Effect.never])
          yield* Effect.forkScoped(sql.withTransaction(lock))
          yield* locked.await
          const read = yield* Effect.forkChild(home)
          const waiting = sql`FROM pg_stat_activity WHERE datname = current_database() AND wait_event = 'relation'`
          yield* eventually(sql`SELECT pid ${waiting}`, (rows) => rows.length > 0)
          if (how === "breaks") {
            const state = Outages.stateOf("Postgres")
            const before = { ...state }
            yield* Effect.addFinalizer(() => Effect.sync(() => Object.assign(state, before)))
            Object.assign(state, { isWatched: true, checkRequested: true })
            yield* sql`SELECT pg_terminate_backend(pid, 30000) ${waiting}`
          }
          yield* outageOf("Postgres")

          const { body, headers, status } = yield* Fiber.join(read)
          assert.deepStrictEqual([status, headers.get("x-rookery-degraded")], [200, "database"])
          assert.strictEqual(body[0].id, id)
        }).pipe(Effect.scoped)
      )
  )
})
