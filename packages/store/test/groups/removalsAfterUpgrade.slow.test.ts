/** Tests the upgrade of a database in which release 0.11 has moved people whom a group had removed. */
import { assert, it } from "@effect/vitest"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { runAll } from "../../src/backup/Layout.ts"
import { migrate, migrateTo } from "../../src/db/Migrate.ts"
import { makeOperatorLayer } from "../Database.ts"

it.live("a removal applies to each later account of the person, and reaches the other datacenters", () =>
  Effect.gen(function*() {
    const sql = yield* SqlClient.SqlClient
    yield* runAll(["DROP SCHEMA public CASCADE", "CREATE SCHEMA public"])
    yield* migrateTo("0175_outbox_statistics")
    yield* runAll([
      "INSERT INTO account_moves (former, successor, username) VALUES (1, 2, 'bob'), (2, 3, 'bob'), (4, 5, 'ann')",
      "INSERT INTO group_removals VALUES (9, 1, '2026-01-01'), (9, 2, '2026-02-01'), (8, 1, '2026-03-01')"
    ])
    yield* migrate
    assert.deepStrictEqual(
      yield* sql`SELECT group_id::int, account::int, to_char(removed_at, 'MM') FROM group_removals ORDER BY 1, 2`
        .values,
      [[8, 1, "03"], [8, 2, "03"], [8, 3, "03"], [9, 1, "01"], [9, 2, "02"], [9, 3, "02"]]
    )
    assert.lengthOf(yield* sql`SELECT FROM replicated_rows WHERE table_name = 'group_removals'`, 6)
  }).pipe(Effect.provide(makeOperatorLayer())))
