/** A server gets today's defaults, whichever release it began with. */
import { assert, inject, it } from "@effect/vitest"
import { migrateTo } from "@rookery/store/db/Migrate"
import * as TestDatabase from "@rookery/testkit/TestDatabase"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { ask, makeToken, startOne } from "../cluster/One.ts"
import * as Program from "../cluster/Program.ts"
import { onDatabase } from "./OnDatabase.ts"

it.live("a server that is upgraded from 0.5 has a disk reserve", () =>
  Effect.gen(function*() {
    const empty = { serverUrl: inject("postgresUrl"), template: "empty", migrate: () => Effect.void }
    const env = { DATABASE_URL: yield* TestDatabase.make(empty), WEB_APP: "false" }
    const onOwn = onDatabase(env.DATABASE_URL)
    yield* onOwn(migrateTo("0119_for_you_less_wal"))
    yield* onOwn(
      SqlClient.SqlClient.use((sql) =>
        sql`INSERT INTO accounts (id, shard, username, username_key) VALUES (7, 1, 'bob', 'bob')`
      )
    )

    const { url } = yield* startOne(yield* Program.folder, env)
    yield* makeToken(env, "ada")
    yield* Program.run("rookery", ["accounts", "role", "ada", "owner"], env)
    const token = (yield* Program.run("rookery", ["accounts", "token", "ada"], env)).stdout.trim()
    const { body } = yield* ask(`${url}/api/x/admin/storage`, token)
    const [{ reserve_bytes, total_bytes }] = body.disks
    assert.strictEqual(reserve_bytes, Math.min(2 ** 30, Math.floor(total_bytes / 5)))
  }), 120_000)
