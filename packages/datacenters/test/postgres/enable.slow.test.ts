import { assert, it } from "@effect/vitest"
import { soon } from "@rookery/testkit/runner/Waiting"
import { Effect, Fiber, Logger } from "effect"
import { SqlClient } from "effect/sql"
import * as GossipStore from "../../src/gossip/GossipStore.ts"
import * as Database from "./Database.ts"
import { topology } from "./GossipFixture.ts"

/** Opens a transaction of another program. Returns its commit. */
const hold = Effect.fnUntraced(function*(name, lock) {
  const connection = yield* (yield* SqlClient.SqlClient).reserve
  const run = (text) => connection.executeRaw(text, [])
  const settings = [`application_name = ${name}`, "idle_in_transaction_session_timeout = 0", "transaction_timeout = 0"]
  yield* Effect.forEach([...settings.map((one) => `SET ${one}`), "BEGIN", lock], run)
  return run("COMMIT")
})

it.live(
  "replication begins beside a long reader, and waits for a long writer without stopping others",
  () =>
    Effect.gen(function*() {
      const [sql, lines] = [yield* SqlClient.SqlClient, []]
      yield* hold("pg_dump", "LOCK posts, likes IN ACCESS SHARE MODE")
      const commit = yield* hold("psql", "LOCK likes IN ROW EXCLUSIVE MODE")
      const enabling = yield* GossipStore.enable(topology(0)).pipe(
        Effect.provide(Logger.layer([Logger.make(({ message }) => void lines.push(String(message)))])),
        Effect.forkChild
      )
      yield* Effect.promise(() =>
        soon(async () => assert.include(lines.join(), "likes is used by psql (process"), 15_000)
      )
      assert.notInclude(lines.join(), "pg_dump")
      yield* sql.withTransaction(
        Effect.all([sql`SET LOCAL lock_timeout = '3s'`, sql`LOCK posts, likes IN ROW EXCLUSIVE MODE`])
      )
      yield* Effect.andThen(commit, Fiber.join(enabling))
      assert.lengthOf(yield* sql`SELECT FROM pg_trigger WHERE tgname = 'gossip_liked'`, 1)
    }).pipe(Effect.scoped, Effect.provide(Database.makeLayer())),
  60_000
)
