import { assert, inject, it } from "@effect/vitest"
import * as Client from "@rookery/store/db/Client"
import { Effect, Redacted } from "effect"
import { SqlClient } from "effect/sql"
import * as CountCheck from "../../src/CountCheck.ts"
import * as HotData from "../../src/hot/HotData.ts"
import { usualSizes } from "../../src/hot/Names.ts"
import * as TestCluster from "../../src/TestCluster.ts"

it.live("the hot data set has the sizes asked for, and its counters are exact", () =>
  Effect.gen(function*() {
    const url = yield* TestCluster.database(inject("postgresUrl"))
    const { viral } = yield* HotData.load(url, usualSizes(500))
    yield* Effect.gen(function*() {
      const sql = yield* SqlClient.SqlClient
      assert.deepEqual(yield* CountCheck.differences, [])
      const counts = yield* sql`
        SELECT followers, likes, reposts, replies, quotes, voters
        FROM post_counts JOIN quote_counts USING (post_id) JOIN polls USING (post_id) JOIN authors ON account = author
        WHERE post_id = ${BigInt(viral)}`
      assert.deepEqual(counts, [{ followers: 500, likes: 250, reposts: 50, replies: 50, quotes: 10, voters: 125 }])
    }).pipe(Effect.provide(Client.operatorLayer({ url: Redacted.make(url), applicationName: "test" })))
  }), 60_000)
