/** Tests that programs refuse a database with the wrong schema or server version. */
import { assert, describe, it } from "@effect/vitest"
import * as TestDatabase from "@rookery/testkit/TestDatabase"
import { Effect, Latch, Layer, Logger, Redacted, References } from "effect"
import { SqlClient } from "effect/sql"
import { inject } from "vitest"
import * as Client from "../../src/db/Client.ts"
import { migrate, refuseNewerSchema, requireSchema } from "../../src/db/Migrate.ts"
import { requireVersion } from "../../src/db/ServerVersion.ts"

const empty = { serverUrl: inject("postgresUrl"), template: "empty", migrate: () => Effect.void }

const withDatabase = <A, E>(use: (sql: SqlClient.SqlClient) => Effect.Effect<A, E, SqlClient.SqlClient>) =>
  Effect.flatMap(TestDatabase.make(empty), (url) =>
    Effect.flatMap(SqlClient.SqlClient, use).pipe(
      Effect.provide(Client.operatorLayer({ url: Redacted.make(url), applicationName: "schema test" })),
      Effect.provideService(References.MinimumLogLevel, "None")
    )).pipe(Effect.scoped)

const messageOf = <A, E extends Error, R>(effect: Effect.Effect<A, E, R>) =>
  Effect.map(Effect.flip(effect), ({ message }) => message)

describe("the schema of a database", () => {
  it.live("must exist and not be older; only the one-process program refuses a newer one, and migrations leave it unchanged", () =>
    withDatabase((sql) =>
      Effect.gen(function*() {
        assert.match(yield* messageOf(requireSchema), /is empty: run "npm run rookery -- migrate" first/)
        yield* migrate
        yield* requireSchema
        yield* refuseNewerSchema
        yield* sql`INSERT INTO rookery_migrations (migration_id, name) VALUES (9999, 'later')`
        yield* requireSchema
        assert.match(
          yield* messageOf(refuseNewerSchema),
          /the database has the schema 9999_later of a newer Rookery, and this one knows only \d{4}_\w+: start the newer version/
        )
        assert.deepStrictEqual(yield* migrate, [])
        yield* sql`DELETE FROM rookery_migrations WHERE migration_id > 9`
        assert.match(
          yield* messageOf(requireSchema),
          /has the schema 0009_media of an older Rookery, and this one needs \d{4}_\w+: run "npm run rookery -- migrate" first/
        )
      })
    ))

  it.live("is migrated after a long transaction, and does not wait in the way of other queries", () =>
    withDatabase((sql) =>
      Effect.gen(function*() {
        const gaveWay = yield* Latch.make()
        const logger = Logger.make(({ message }) =>
          String(message).includes("waits for a long transaction") && gaveWay.openUnsafe()
        )
        const other = yield* sql.reserve
        // A migration creates a table of this name, and so waits for this transaction.
        for (const text of ["BEGIN", "CREATE TABLE accounts ()"]) yield* other.executeRaw(text, [])
        const [done] = yield* Effect.all([
          Effect.provide(migrate, [Logger.layer([logger]), Layer.succeed(References.MinimumLogLevel, "Warn")]),
          gaveWay.whenOpen(other.executeRaw("ROLLBACK", []))
        ], { concurrency: 2 })
        assert.isNotEmpty(done)
        yield* requireSchema
      }).pipe(Effect.scoped)
    ))

  it.live("is not created on a server that is too old", () =>
    withDatabase((sql) =>
      Effect.gen(function*() {
        yield* requireVersion
        yield* sql`CREATE SCHEMA old`
        yield* sql.unsafe(
          "CREATE FUNCTION old.current_setting(name text) RETURNS text LANGUAGE sql AS $$ SELECT CASE name WHEN 'server_version' THEN '16.14' ELSE '160014' END $$"
        )
        // This schema comes first in `search_path`, so its function replaces the server's own.
        const claimed = sql.withTransaction(
          Effect.andThen(sql`SET LOCAL search_path = old, pg_catalog`, requireVersion)
        )
        assert.match(yield* messageOf(claimed), /is version 16\.14, and Rookery needs 17 or newer/)
      })
    ))
})
