import { assert, inject, it } from "@effect/vitest"
import * as Disk from "@rookery/observe/Disk"
import { runAll } from "@rookery/store/backup/Layout"
import * as Client from "@rookery/store/db/Client"
import { migrate, migrateTo } from "@rookery/store/db/Migrate"
import * as TestCluster from "@rookery/testkit/TestCluster"
import { Effect, Layer, Redacted } from "effect"
import { SqlClient } from "effect/sql"
import * as DefaultReserve from "../../src/health/DefaultReserve.ts"

const database = Layer.unwrap(Effect.map(
  TestCluster.database(inject("postgresUrl")),
  (url) => Client.operatorLayer({ url: Redacted.make(url), applicationName: "test" })
))

it.live("a server that had accounts before the reserve existed has none for uploads, unless it is set", () =>
  Effect.gen(function*() {
    const sql = yield* SqlClient.SqlClient
    yield* Effect.addFinalizer(() => Effect.sync(() => Disk.setHasDefaultReserve(true)))
    const hasReserve = (settings) => Effect.map(Disk.spaceOf(".", settings), ({ reserveBytes }) => reserveBytes > 0)
    const reserves = Effect.andThen(
      DefaultReserve.load,
      Effect.forEach([{}, { isAlwaysReserved: true }, { diskReserveMegabytes: 5 }], hasReserve)
    )
    assert.deepStrictEqual(yield* reserves, [true, true, true])
    yield* runAll(["DROP SCHEMA public CASCADE", "CREATE SCHEMA public"])
    yield* migrateTo("0119_for_you_less_wal")
    yield* sql`INSERT INTO accounts (id, shard, username, username_key) VALUES (7, 1, 'bob', 'bob')`
    yield* migrate
    assert.deepStrictEqual(yield* reserves, [false, true, true])
  }).pipe(Effect.provide(database)))
