/** A server is killed twice while it limits 100,000 past posts. */
import { assert, inject, it } from "@effect/vitest"
import { checkCounters } from "@rookery/store/db/CounterRepair"
import * as PastLimitStore from "@rookery/store/posts/audience/PastLimitStore"
import * as GraphGenerator from "@rookery/testkit/GraphGenerator"
import * as TestCluster from "@rookery/testkit/TestCluster"
import { Effect, Layer, Stream } from "effect"
import { SqlClient } from "effect/sql"
import { loadGraph } from "../bench/cluster/LoadGraph.ts"
import { tokenOf } from "../bench/load/Tokens.ts"
import { ask, startOne } from "../cluster/One.ts"
import * as Program from "../cluster/Program.ts"
import { until } from "../datacenters/People.ts"

const posts = 100_000

const story = Effect.fnUntraced(function*(databaseUrl: string) {
  const [sql, store, dataDir] = [yield* SqlClient.SqlClient, yield* PastLimitStore.make, yield* Program.folder]
  const start = startOne(dataDir, { DATABASE_URL: databaseUrl })
  const past = (url: string, form?) =>
    Effect.map(ask(`${url}/api/x/audience/past`, tokenOf(0), form), ({ body }) => body)

  for (const [round, changedMin] of [300, 800].entries()) {
    const { one, url } = yield* start
    if (round === 0) yield* past(url, { visibility: "private" })
    yield* until(`${changedMin} posts are limited`, past(url), ({ changed }) => changed >= changedMin)
    // The lock makes the crash fall into the transaction of a step.
    yield* sql.withTransaction(Effect.gen(function*() {
      yield* sql`LOCK post_changes IN SHARE MODE`
      const waiting = sql`SELECT FROM pg_locks WHERE relation = 'post_changes'::regclass AND NOT granted`
      yield* until("a step has begun", waiting, ({ length }) => length > 0)
      one.kill("SIGKILL")
      yield* one.ended
    }))
  }

  // The server's pauses would make the rest take nine minutes.
  yield* Effect.repeat(store.step(100), { while: (changed) => changed !== undefined })
  const { url } = yield* start
  assert.deepStrictEqual(yield* past(url), { state: "done", visibility: "private", changed: posts, total: posts })
  assert.deepStrictEqual(yield* sql`SELECT visibility, version, count(*)::int FROM posts GROUP BY 1, 2`, [
    { visibility: 2, version: 2, count: posts }
  ])
  const counted = yield* Stream.runCollect(checkCounters({ repair: false }))
  assert.isEmpty(counted.flatMap(({ wrong }) => wrong))
})

it.live(
  "limiting 100,000 past posts survives crashes, and changes each post once",
  () =>
    Effect.scoped(Effect.gen(function*() {
      const url = yield* TestCluster.database(inject("postgresUrl"))
      const graph = GraphGenerator.socialGraph({ accounts: 20, followsMin: 1, followsMax: 5, seed: 1 })
      yield* loadGraph(url, graph, { postsPerAccount: (i) => i === 0 ? posts : 0, token: tokenOf, seed: 1 })
      yield* Effect.provideContext(story(url), yield* Layer.build(TestCluster.stores(url, "past limit")))
    })),
  900_000
)
