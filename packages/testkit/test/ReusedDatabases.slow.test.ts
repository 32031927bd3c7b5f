import { assert, describe, inject, it } from "@effect/vitest"
import * as Client from "@rookery/store/db/Client"
import { Effect, Redacted } from "effect"
import { SqlClient } from "effect/sql"
import * as ReusedDatabases from "../src/databases/ReusedDatabases.ts"
import * as TestDatabase from "../src/TestDatabase.ts"

const run = (text: string) => Effect.flatMap(SqlClient.SqlClient, (sql) => sql.unsafe(text))

const migrate = (url: string) =>
  Effect.forEach([
    "CREATE TABLE birds (id integer GENERATED ALWAYS AS IDENTITY PRIMARY KEY, name text NOT NULL)",
    "CREATE TABLE nests (id integer GENERATED ALWAYS AS IDENTITY, bird integer REFERENCES birds)",
    "INSERT INTO birds (name) VALUES ('the rook''s \"mate\"')"
  ], run).pipe(Effect.provide(Client.operatorLayer({ url: Redacted.make(url), applicationName: "migration" })))

/** Returns a function that runs statements as one test would, and returns the database and their rows. */
const makeTests = () => {
  const borrow = ReusedDatabases.make(
    TestDatabase.make({ serverUrl: inject("postgresUrl"), template: "birds", migrate }),
    { maxConnections: 1, applicationName: "birds" }
  )
  return (...texts: ReadonlyArray<string>) =>
    Effect.scoped(Effect.gen(function*() {
      const { databaseUrl, pool } = yield* borrow
      return { databaseUrl, rows: yield* Effect.provide(Effect.forEach(texts, run), pool) }
    }))
}

describe("a reused database", () => {
  it.live("has its first rows and sequences again, and keeps its connection", () =>
    Effect.gen(function*() {
      const test = makeTests()
      const statements = [
        "SELECT pg_backend_pid()",
        "SELECT * FROM birds",
        "SELECT * FROM nests",
        "UPDATE birds SET name = 'crow'",
        "INSERT INTO birds (name) VALUES ('jay') RETURNING id",
        "INSERT INTO nests (bird) VALUES (2) RETURNING id"
      ]
      const first = yield* test(...statements)
      assert.notStrictEqual((yield* test()).databaseUrl, first.databaseUrl)
      assert.deepStrictEqual(yield* test(...statements), first)
    }))

  it.live.each([
    "ALTER TABLE birds RENAME name TO title",
    "ALTER TABLE birds ADD CHECK (false) NOT VALID",
    "ANALYZE birds",
    "VACUUM nests",
    "INSERT INTO nests (bird) SELECT 1 FROM generate_series(1, 20000)",
    "BEGIN",
    "SELECT 1 / 0"
  ])("is not lent again after %s", (statement) =>
    Effect.gen(function*() {
      const test = makeTests()
      const { databaseUrl } = yield* test()
      yield* test()
      assert.strictEqual((yield* Effect.exit(test(statement)))._tag, statement.includes("/") ? "Failure" : "Success")
      for (let turn = 0; turn < 2; turn++) assert.notStrictEqual((yield* test()).databaseUrl, databaseUrl)
    }))
})
