/** Rows in the tables that only releases before 0.11 needed keep their meaning. */
import { assert, it } from "@effect/vitest"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { runAll } from "../../src/backup/Layout.ts"
import { migrate, migrateTo } from "../../src/db/Migrate.ts"
import { ForYouStore } from "../../src/forYou/ForYouStore.ts"
import * as Presence from "../../src/notifications/Presence.ts"
import { makeOperatorLayer } from "../Database.ts"

it.live("after the upgrade of 0.11, hidden people stay hidden, and seen posts stay seen", () =>
  Effect.gen(function*() {
    const sql = yield* SqlClient.SqlClient
    yield* runAll(["DROP SCHEMA public CASCADE", "CREATE SCHEMA public"])
    yield* sql.withTransaction(migrateTo("0175_outbox_statistics"))
    yield* runAll([
      "INSERT INTO accounts (id, shard, username, username_key) VALUES (7, 1, 'ann', 'ann'), (8, 1, 'bob', 'bob')",
      "INSERT INTO presence_shown VALUES (7), (8)",
      "INSERT INTO presence_hidden VALUES (8)",
      "INSERT INTO for_you_seen VALUES (7, '{2,1}'), (8, '{5}')",
      "INSERT INTO for_you_seen_parts (account, post_ids) VALUES (7, '{4,3}')"
    ])
    yield* migrate
    assert.deepStrictEqual(yield* Effect.forEach([7n, 8n], Presence.make(sql).presenceShown), [true, false])
    const { history } = yield* ForYouStore.make
    const seen = yield* Effect.forEach([7n, 8n], (reader) => Effect.map(history(reader), ({ seen }) => seen))
    assert.deepStrictEqual(seen, [[4n, 3n, 2n, 1n], [5n]])
  }).pipe(Effect.provide(makeOperatorLayer())), 120_000)
