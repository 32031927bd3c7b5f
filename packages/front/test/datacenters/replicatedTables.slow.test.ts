/** Tests replicated tables with three datacenters, and the owner's options on top of them. */
import { assert, it } from "@effect/vitest"
import * as Keyring from "@rookery/store/secrets/Keyring"
import * as Rotation from "@rookery/store/secrets/Rotation"
import * as Secrets from "@rookery/store/secrets/Secrets"
import { Effect, Redacted } from "effect"
import { SqlClient } from "effect/sql"
import { cutOff, type Datacenter, heal, withDatacenters } from "../fixtures/DatacentersFixture.ts"
import { eventually } from "../fixtures/FrontFixture.ts"

const notesIn = ({ sql }: Datacenter) =>
  Effect.map(
    sql<{ text: string }>`SELECT id || ' ' || left(text, 20) || ' ' || data::text AS text FROM notes ORDER BY id`,
    (rows) => rows.map(({ text }) => text)
  )

const agreeOn = (all: ReadonlyArray<Datacenter>, wanted: ReadonlyArray<string>) =>
  Effect.forEach(all, (one) => eventually(notesIn(one), (notes) => notes.join() === wanted.join()))

it.live("all datacenters agree on the rows and the options, also after a partition", () =>
  withDatacenters((fixture) =>
    Effect.gen(function*() {
      const { all } = fixture
      const [east, west, south] = all as [Datacenter, Datacenter, Datacenter]
      for (const { sql } of all) {
        yield* sql`CREATE TABLE notes (id bigint PRIMARY KEY, text text NOT NULL, data bytea NOT NULL DEFAULT '\\x00')`
      }
      // Rows from before the table was replicated, with an id above 2^53, and a column of a later version.
      yield* east.sql`ALTER TABLE notes ADD COLUMN later integer`
      yield* east
        .sql`INSERT INTO notes VALUES (1, 'one', '\\xff', 7), (2, 'two', '', 7), (9007199254740993, 'big', '', 7)`
      for (const { sql } of all) yield* sql`SELECT 1 FROM replicate_table('notes')`
      const big = "9007199254740993 big \\x"
      yield* agreeOn(all, ["1 one \\xff", "2 two \\x", big])

      cutOff(fixture, 0)
      yield* east.sql`UPDATE notes SET text = 'earlier' WHERE id IN (1, 2)`
      yield* west.sql`UPDATE notes SET text = 'later' WHERE id = 1`
      yield* south.sql`DELETE FROM notes WHERE id = 2`
      // More than one page, by rows and by bytes.
      yield* east.sql`INSERT INTO notes (id, text) SELECT n, repeat('"', CASE WHEN n < 15 THEN 120000 ELSE 20 END)
                      FROM generate_series(10, 259) n`
      const many = Array.from({ length: 250 }, (_, n) => `${n + 10} ${'"'.repeat(20)} \\x00`)
      const owner = yield* west.client.signUpWith("ann", "read write admin:write")
      yield* west.sql`UPDATE accounts SET admin = true, role = 'owner'`
      const save = (json: object) => west.client.call("PATCH", "/api/x/admin/settings", { token: owner.token, json })
      assert.strictEqual((yield* save({ members_only: "perhaps" })).status, 422)
      assert.isTrue((yield* save({ members_only: "True" })).body.members_only)
      yield* heal(fixture, 0)

      yield* agreeOn(all, ["1 later \\xff", ...many, big])
      assert.deepStrictEqual(yield* east.sql`SELECT later FROM notes WHERE id = 1`, [{ later: 7 }])
      const logged = yield* eventually(east.sql`SELECT action, subject FROM moderation_log`, (rows) => rows.length > 0)
      assert.deepStrictEqual(logged, [{
        action: "change_settings",
        subject: `sign_up = "approval", members_only = true`
      }])

      const refused = yield* Effect.flip(east.sql`INSERT INTO notes (id, text) VALUES (3, repeat('a', 250000))`)
      assert.include(String(refused.reason.cause), "too large to replicate")
    })
  ))

it.live("each datacenter stores secrets with its own key or none, and gets them back after losing its key", () =>
  withDatacenters(({ all }) =>
    Effect.gen(function*() {
      const [east, west] = all as [Datacenter, Datacenter]
      const keyrings = [Keyring.make(Redacted.make("east")), Keyring.make(Redacted.make("west")), Keyring.none]
      const ids = keyrings.map(({ current }) => current?.id)
      for (const [index, { sql }] of all.entries()) {
        Secrets.attach(sql, keyrings[index]!)
        yield* Rotation.activate(sql, ids[index] ?? "")
      }
      const { invitation } = Secrets.columns
      const code = yield* Secrets.seal(east.sql, invitation, "hush")
      yield* east.sql`INSERT INTO invitations (id, code, account) VALUES (9007199254740993, ${code}, 1)`
      const storedIn = ({ sql }: Datacenter) =>
        Effect.map(
          sql<{ code: string }>`SELECT code FROM invitations WHERE id = 9007199254740993`,
          ([row]) => row?.code
        )
      for (const [index, one] of all.entries()) {
        const stored = (yield* eventually(storedIn(one), (found) => found !== undefined))!
        assert.strictEqual(Keyring.idIn(stored), ids[index])
        assert.strictEqual(yield* Secrets.open(one.sql, invitation, stored), "hush")
      }

      Secrets.attach(west.sql, Keyring.none)
      yield* west.sql.withTransaction(Effect.provideService(Rotation.forget(ids[1]!), SqlClient.SqlClient, west.sql))
      yield* eventually(storedIn(west), (found) => found === "hush")
      assert.strictEqual(yield* storedIn(east), code)
    })
  ))
