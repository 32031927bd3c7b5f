import { assert, it } from "@effect/vitest"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { TimelineStore } from "../../src/timelines/TimelineStore.ts"
import * as Database from "../Database.ts"

it.live("a window has no messages of the other half before the sweep has reached them", () =>
  Effect.gen(function*() {
    const [sql, timelines] = [yield* SqlClient.SqlClient, yield* TimelineStore]
    const [ann, bob] = yield* Database.people(2)
    yield* Database.follow(ann, bob)
    yield* Database.post(bob)
    yield* Database.post(bob, { visibility: "direct", mentions: [ann.username] })
    const load = Effect.map(
      timelines.loadWindows([{ reader: ann.id, since: 0n }], 800, 800),
      ([window]) => window.entries
    )
    const before = yield* load
    yield* sql.unsafe(
      `CREATE OR REPLACE FUNCTION is_remote(id bigint) RETURNS boolean LANGUAGE sql IMMUTABLE AS 'SELECT id = ${bob.id}'`
    )
    yield* sql`INSERT INTO split_sweep (other, last_version, step) VALUES (home_of(${bob.id}), 0, '')`
    assert.isNotEmpty(before)
    assert.deepStrictEqual(yield* load, before)
  }).pipe(Effect.provide(Database.makeLayer())))
