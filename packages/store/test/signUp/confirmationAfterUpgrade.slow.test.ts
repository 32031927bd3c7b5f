/** Tests the options that keep the behaviour of a release, such as no files and open sign-up. */
import { assert, it } from "@effect/vitest"
import { Effect, Stream } from "effect"
import { SqlClient } from "effect/sql"
import * as Dump from "../../src/backup/Dump.ts"
import { runAll } from "../../src/backup/Layout.ts"
import { load } from "../../src/backup/Load.ts"
import { migrate, migrateTo } from "../../src/db/Migrate.ts"
import { makeOperatorLayer } from "../Database.ts"

const empty = runAll(["DROP SCHEMA public CASCADE", "CREATE SCHEMA public"])

/** The version 0 loses against every choice of an owner, in any datacenter. */
const off = (name: string) => ({ name, value: "false", version: 0n })
const confirming = { name: "confirm_emails", value: "true", version: 1n }
const noFiles = { name: "file_kinds", value: "[]", version: 0n }
const tied = { name: "related_posts_tied", value: "true", version: 0n }

const options = Effect.flatMap(SqlClient.SqlClient, (sql) => sql`
  SELECT name, value::text, changed_at AS version
  FROM server_options LEFT JOIN replicated_rows ON table_name = 'server_options' AND key->>'name' = name
  ORDER BY name COLLATE "C"`)

it.live.each(
  [
    [["0053_account_moves"], [confirming, noFiles, off("formatting"), tied]],
    [["0068_for_you"], [noFiles, off("for_you_learning"), off("formatting"), tied]],
    [["0068_for_you", "0097_webhooks"], [noFiles, off("for_you_learning"), off("formatting")]]
  ] as const
)(
  "a database and a backup of %s keep their behaviour",
  ([schemas, expected]) =>
    Effect.gen(function*() {
      const sql = yield* SqlClient.SqlClient
      yield* empty
      for (const schema of schemas) yield* sql.withTransaction(migrateTo(schema))
      const { layout, rows } = yield* Dump.read(({ layout, rows }) =>
        Effect.map(Stream.runCollect(rows), (rows) => ({ layout, rows }))
      )
      yield* migrate
      assert.deepStrictEqual(yield* options, expected)
      yield* sql.withTransaction(load(layout, Stream.fromIterable(rows), () => {}))
      assert.deepStrictEqual(yield* options, expected)
    }).pipe(Effect.provide(makeOperatorLayer())),
  120_000
)

it.live("a new database has the default", () =>
  Effect.gen(function*() {
    assert.isEmpty(yield* options)
  }).pipe(Effect.provide(makeOperatorLayer())))

const account = (role: string) => `INSERT INTO accounts (id, shard, username, username_key, password_hash, admin, role)
   VALUES (id_at(millis_of(now()), 0), 0, 'ann', 'ann', 'hash', ${role} IS NOT NULL, ${role})`
const signUp =
  "INSERT INTO sign_ups (account, approved, confirmed, username) SELECT id, true, true, 'ann' FROM accounts"
const started = { name: "sign_up_started", value: "true" }

it.live.each(
  [
    ["an account from a command", [account("NULL::text")], []],
    ["a sign-up", [account("NULL::text"), signUp], [started]],
    ["an owner", [account("'owner'")], [started]],
    [
      "an owner, and the option from a datacenter that was upgraded earlier",
      [account("'owner'"), "INSERT INTO server_options VALUES ('sign_up_started', 'true')"],
      [started]
    ],
    [
      "an account from before sign-ups were recorded",
      [
        account("NULL::text"),
        "UPDATE rookery_migrations SET created_at = now() + interval '1 hour' WHERE migration_id = 59"
      ],
      [started]
    ],
    [
      "confirmation turned off by its owner",
      ["INSERT INTO server_options VALUES ('confirm_emails', 'false')"],
      [{ name: "confirm_emails", value: "false" }]
    ]
  ] as const
)("sign-up after the upgrade of 0.10 with %s", ([, statements, expected]) =>
  Effect.gen(function*() {
    const sql = yield* SqlClient.SqlClient
    yield* empty
    yield* sql.withTransaction(migrateTo("0154_options_copied"))
    yield* runAll(statements)
    yield* migrate
    assert.deepStrictEqual((yield* options).map(({ name, value }) => ({ name, value })), expected)
  }).pipe(Effect.provide(makeOperatorLayer())), 120_000)
