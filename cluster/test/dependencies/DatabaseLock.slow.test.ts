import { assert, it } from "@effect/vitest"
import * as Client from "@rookery/store/db/Client"
import * as TestCluster from "@rookery/testkit/TestCluster"
import { Effect, Fiber, Layer, Redacted, Schedule } from "effect"
import { SqlClient } from "effect/sql"
import { inject } from "vitest"
import { whileStopped } from "../../src/backup/Restore.ts"
import * as DatabaseLock from "../../src/dependencies/DatabaseLock.ts"

it.live("a command is refused although a running member has not yet taken its lock again", () =>
  Effect.gen(function*() {
    const url = Redacted.make(yield* TestCluster.database(inject("postgresUrl")))
    const command = Effect.provide(
      whileStopped(Effect.succeed("ran")),
      Client.operatorLayer({ url, applicationName: "command" })
    )
    assert.strictEqual(yield* command, "ran")
    yield* Effect.gen(function*() {
      const sql = yield* SqlClient.SqlClient
      yield* sql`INSERT INTO machine_leases (machine, holder) VALUES (1, 'rookery runner/1')`
      const running = yield* Effect.forkChild(Effect.catch(command, ({ message }) => Effect.succeed(message)))
      yield* Effect.repeat(
        sql`SELECT FROM pg_stat_activity WHERE datname = current_database() AND application_name = 'command' AND query LIKE '%pg_locks%'`,
        { until: (rows) => rows.length > 0 || running.pollUnsafe() !== undefined, schedule: Schedule.spaced(10) }
      )
      yield* Layer.build(DatabaseLock.layer("member", () => Effect.void))
      assert.include(yield* Fiber.join(running), "Rookery runs on this database")
    }).pipe(Effect.scoped, Effect.provide(Client.layer({ url, maxConnections: 2, applicationName: "member" })))
  }))
