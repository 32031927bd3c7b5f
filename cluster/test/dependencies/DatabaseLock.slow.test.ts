import { assert, it } from "@effect/vitest"
import * as Seal from "@rookery/store/cluster/SplitSeal"
import * as Client from "@rookery/store/db/Client"
import * as TestCluster from "@rookery/testkit/TestCluster"
import { Deferred, Effect, Fiber, Layer, Redacted, Schedule } from "effect"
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

it.live.each(["final", "open"])(
  "a member that has lost its session learns of a split that is %s",
  (step) =>
    Effect.gen(function*() {
      const url = Redacted.make(yield* TestCluster.database(inject("postgresUrl")))
      yield* Effect.gen(function*() {
        const [sql, lost] = [yield* SqlClient.SqlClient, yield* Deferred.make()]
        yield* Layer.build(DatabaseLock.layer("member", (error) => Deferred.succeed(lost, error)))
        const seal = { attempt: "1", from: "a", to: "b", step: "sealed", plan: null } as const
        yield* Effect.andThen(Seal.write(seal), Seal.advance(seal, step))
        yield* sql`SELECT pg_terminate_backend(pid) FROM pg_locks
        WHERE locktype = 'advisory' AND database = (SELECT oid FROM pg_database WHERE datname = current_database())`
        assert.isTrue((yield* Deferred.await(lost)).isSplit)
      }).pipe(Effect.scoped, Effect.provide(Client.layer({ url, maxConnections: 2, applicationName: "member" })))
    }),
  60_000
)
