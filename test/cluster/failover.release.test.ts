/** Measures how soon users of a lost runner are served again, in a real cluster of separate processes. */
import { PgClient } from "@effect/sql-pg"
import { assert, describe, it } from "@effect/vitest"
import { findFreePort } from "@rookery/cluster/local/FreePort"
import * as LocalCluster from "@rookery/cluster/local/LocalCluster"
import * as ClusterSockets from "@rookery/cluster/sharding/ClusterSockets"
import { defaultKnobs } from "@rookery/cluster/sharding/ShardingSettings"
import { AccountId } from "@rookery/domain/ids/Ids"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as PageBatch from "@rookery/protocol/PageBatch"
import * as ShardDirectory from "@rookery/protocol/ShardDirectory"
import { TimelineShard } from "@rookery/protocol/TimelineShard"
import { AccountStore } from "@rookery/store/accounts/AccountStore"
import { ScheduledPostStore } from "@rookery/store/posts/ScheduledPostStore"
import { draft } from "@rookery/testkit/Drafts"
import * as TestCluster from "@rookery/testkit/TestCluster"
import * as TestDatabase from "@rookery/testkit/TestDatabase"
import { Context, Effect, Latch, Layer, Redacted, Schedule } from "effect"
import { SqlClient } from "effect/sql"
import { inject } from "vitest"
import * as Program from "./Program.ts"

const startCluster = Effect.gen(function*() {
  const postgresUrl = yield* TestDatabase.make({
    serverUrl: inject("postgresUrl"),
    template: "empty",
    migrate: () => Effect.void
  })
  return yield* LocalCluster.make({
    folder: yield* Program.folder,
    servers: { postgresUrl, redisUrl: inject("redisUrl"), natsUrl: inject("natsUrl") }
  })
})

/** Scheduled posts: number of authors, posts of each author, and milliseconds between two posts. */
const [people, postsEach, dueEveryMillis] = [6, 20, 50]

/** Joins the cluster as a front does, and sends an empty request to every shard. Fails unless all answer. */
const askEveryShard = Effect.fnUntraced(function*(postgresUrl: string) {
  const port = yield* findFreePort
  const registered = Latch.makeUnsafe()
  const context = yield* Layer.build(
    ClusterSockets.layer(defaultKnobs, { host: "127.0.0.1", port, holdsShards: false }, registered).pipe(
      Layer.provide(PgClient.layer({ url: Redacted.make(postgresUrl), maxConnections: 3 }))
    )
  )
  yield* registered.await
  const directory = yield* Effect.provideContext(ShardDirectory.make, context)
  const client = yield* Effect.provideContext(TimelineShard.client, context)
  const requests = PageBatch.encodeRequests([])
  const shards = Array.from({ length: directory.shardCount }, (_, i) => directory.timelineShardId(i + 1))
  return Effect.forEach(shards, (id) => Effect.timeout(client(id).Read({ requests }), 300), {
    concurrency: "unbounded",
    discard: true
  })
})

/** Schedules posts at regular intervals. The text of each post is its due time. Returns how late each was published. */
const schedulePosts = Effect.fnUntraced(function*(postgresUrl: string) {
  const context = yield* Layer.build(TestCluster.stores(postgresUrl, "scheduled posts"))
  const store = Context.get(context, ScheduledPostStore)
  const authors = Array.from({ length: people }, (_, n) => AccountId.make(BigInt(n + 1)))
  yield* Effect.forEach(
    authors,
    (id) =>
      Context.get(context, AccountStore).create({
        id,
        shard: 1,
        username: `writer${id}`,
        email: null,
        passwordHash: null,
        admin: false
      }),
    { discard: true }
  )
  const from = Date.now() + 1_000
  yield* Effect.forEach(Array.from({ length: people * postsEach }), (_, n) => {
    const scheduledAt = from + n * dueEveryMillis
    const post = {
      account: authors[n % people]!,
      draft: draft(String(scheduledAt)),
      // On a busy machine, the first posts are due before they are stored.
      time: { scheduledAt, leadMillis: -60_000 },
      requestKey: String(n)
    }
    return Effect.map(store.create(post), (made) => assert.isObject(made))
  }, { concurrency: people, discard: true })
  return Effect.gen(function*() {
    yield* Effect.repeat(store.untilNext, { until: (next) => next === undefined, schedule: Schedule.spaced(100) })
    const posts = yield* Context.get(context, SqlClient.SqlClient)<
      { id: bigint; text: string }
    >`SELECT id, text FROM posts`
    assert.strictEqual(posts.length, people * postsEach)
    assert.strictEqual(new Set(posts.map(({ text }) => text)).size, posts.length, "each is published once")
    return posts.map(({ id, text }) => Snowflake.millisOf(id) - Number(text)).toSorted((a, b) => a - b)
  })
})

/** Returns the milliseconds until `ask` succeeds. */
const millisUntil = <E, R>(ask: Effect.Effect<void, E, R>) =>
  Effect.gen(function*() {
    const from = performance.now()
    yield* Effect.retry(ask, Schedule.spaced(20)).pipe(Effect.timeout("25 seconds"))
    return performance.now() - from
  })

/**
 * Limit in milliseconds, with a reserve for a busy machine. The test and `npm run soak` print the measured time. With
 * the default settings of `effect/cluster`, the shards of a killed runner answer after 29 s.
 */
const killedMillisMax = 15_000

describe("a cluster of two runners", () => {
  it.live(
    "serves every shard again soon after kill -9, and after runners start and stop",
    () =>
      Effect.scoped(Effect.gen(function*() {
        const cluster = yield* startCluster
        const [first] = yield* Effect.all([cluster.startRunner(), cluster.startRunner()], { concurrency: 2 })
        const ask = yield* askEveryShard(cluster.postgresUrl)
        yield* millisUntil(ask)
        const delays = yield* schedulePosts(cluster.postgresUrl)

        yield* first.kill("SIGKILL")
        yield* first.exited
        const killed = yield* millisUntil(ask)
        console.log(`kill -9: every shard answered after ${Math.round(killed)} ms`)
        assert.isBelow(killed, killedMillisMax)

        const third = yield* cluster.startRunner()
        yield* millisUntil(ask)
        const stopping = yield* Effect.forkChild(third.stop)
        const drained = yield* millisUntil(
          Effect.andThen(ask, Effect.suspend(() => third.isRunning() ? Effect.fail("still here") : Effect.void))
        )
        console.log(`drained in ${Math.round(drained)} ms`)
        void stopping
        assert.strictEqual(cluster.members().length, 1)

        const late = yield* delays
        console.log(`scheduled posts were late by ${late[Math.floor(late.length / 2)]} ms, at most ${late.at(-1)} ms`)
        assert.isBelow(late.at(-1)!, killedMillisMax)
      })),
    60_000
  )

  it.live(
    "moves the shards of a paused runner, and readmits the runner when it continues",
    () =>
      Effect.scoped(Effect.gen(function*() {
        const cluster = yield* startCluster
        const [first] = yield* Effect.all([cluster.startRunner(), cluster.startRunner()], { concurrency: 2 })
        const ask = yield* askEveryShard(cluster.postgresUrl)
        yield* millisUntil(ask)

        yield* first.kill("SIGSTOP")
        const moved = yield* millisUntil(ask)
        console.log(`SIGSTOP: every shard answered after ${Math.round(moved)} ms`)
        assert.isBelow(moved, defaultKnobs.lockExpirationMillis + killedMillisMax)

        yield* first.kill("SIGCONT")
        const ready = Effect.promise(() => fetch(`${first.url}/ready`).then(({ status }) => status))
        yield* Effect.retry(Effect.flatMap(ready, (status) => status === 200 ? Effect.void : Effect.fail(status)), {
          schedule: Schedule.spaced(100),
          times: 300
        })
        yield* millisUntil(ask)

        // Its peers left connections half closed. It must release its shards without waiting for them.
        yield* first.stop
        assert.strictEqual(yield* first.exited, "exit code 0")
        yield* millisUntil(ask)
      })),
    60_000
  )
})
