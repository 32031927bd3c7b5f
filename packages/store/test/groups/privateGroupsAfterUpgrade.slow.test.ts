/** Tests the upgrade of a database of release 0.4 that has, and had, private groups. */
import { assert, it } from "@effect/vitest"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { AccountStore } from "../../src/accounts/AccountStore.ts"
import { runAll } from "../../src/backup/Layout.ts"
import { migrate, migrateTo } from "../../src/db/Migrate.ts"
import { byNames } from "../../src/groups/GroupNames.ts"
import { makeOperatorLayer } from "../Database.ts"

it.live("names of private groups that were deleted before are remembered, and memberships leave the counts", () =>
  Effect.gen(function*() {
    const sql = yield* SqlClient.SqlClient
    yield* runAll(["DROP SCHEMA public CASCADE", "CREATE SCHEMA public"])
    yield* migrateTo("0097_webhooks")
    yield* runAll([
      `INSERT INTO accounts (id, shard, username, username_key) SELECT id, 1, initcap(name), name
       FROM unnest('{mia,choir,class,chess,bob}'::text[]) WITH ORDINALITY AS n (name, id)`,
      "INSERT INTO groups VALUES (2, true, 'open'), (3, true, 'open'), (4, false, 'open')",
      "DELETE FROM accounts WHERE id > 2",
      "INSERT INTO authors (account, no) SELECT id, no FROM accounts",
      "INSERT INTO readers (account, following) VALUES (1, 1)",
      `INSERT INTO follows (follower, followee, follower_no, followee_no, follower_shard, active)
       VALUES (1, 2, 1, 2, 1, true)`
    ])
    yield* migrate
    assert.deepStrictEqual(yield* byNames(sql, ["class", "chess", "bob"]), [
      { id: 3n, username: "class", visibility: "private", isClosed: true }
    ])
    assert.lengthOf(yield* sql`SELECT FROM replicated_rows WHERE table_name = 'deleted_private_groups'`, 1)
    assert.deepInclude(yield* (yield* AccountStore).byUsername("mia"), { following: 0, privateGroups: 1 })
  }).pipe(Effect.provide(makeOperatorLayer())))
