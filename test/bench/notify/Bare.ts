/**
 * The same likes without Rookery. One transaction on the same Postgres writes like, counter and notification. Then
 * PUBLISH sends the notification through Redis to a plain `ws` server. This favours the baseline: the transaction is a
 * single statement, and no HTTP request comes before it.
 */
import { PgClient } from "@effect/sql-pg"
import { Effect, Redacted } from "effect"
import { Reactivity } from "effect/reactivity"
import * as BareServer from "../baselines/BareServer.ts"
import * as OwnRedis from "../baselines/OwnRedis.ts"
import * as RespClient from "../baselines/RespClient.ts"
import * as Sockets from "../live/Sockets.ts"
import * as Probing from "../memory/Probing.ts"
import { makeLedger, type Pair, pairs } from "./Likes.ts"
import type { Setup } from "./Notify.ts"
import type { FrameCollector, Side } from "./Steps.ts"

/** A runner has the same number of connections. */
const connectionsMax = 10

const schema = [
  "CREATE TABLE bare_posts (id bigint PRIMARY KEY, author bigint NOT NULL, likes integer NOT NULL DEFAULT 0) WITH (fillfactor = 70)",
  "CREATE TABLE bare_likes (post bigint, account bigint, PRIMARY KEY (post, account))",
  `CREATE TABLE bare_notifications (id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY, account bigint NOT NULL,
    from_account bigint NOT NULL, post bigint NOT NULL, created_at timestamptz NOT NULL DEFAULT now())`,
  "CREATE INDEX ON bare_notifications (account, id DESC)",
  "INSERT INTO bare_posts (id, author) SELECT id, author FROM posts"
]

const likeSql = `WITH liked AS (INSERT INTO bare_likes (post, account) VALUES ($1, $2)),
    counted AS (UPDATE bare_posts SET likes = likes + 1 WHERE id = $1 RETURNING author)
  INSERT INTO bare_notifications (account, from_account, post) SELECT author, $2, $1 FROM counted
  RETURNING id::text, created_at`

interface Made {
  readonly id: string
  readonly created_at: Date
}

/** Turns a frame that Rookery sent into a Redis message about another like. */
const template = (sample: string) => {
  const { payload } = JSON.parse(sample) as { readonly payload: string }
  const notification = JSON.parse(payload) as { readonly account: object; readonly status: object }
  return ({ liker, post }: Pair, made: Made): string =>
    JSON.stringify({
      stream: "user:notification",
      event: "notification",
      payload: {
        ...notification,
        id: made.id,
        created_at: made.created_at.toISOString(),
        account: { ...notification.account, id: liker },
        status: { ...notification.status, id: post }
      }
    })
}

const connectPostgres = Effect.fnUntraced(function*(url: string) {
  const sql = yield* PgClient.make({
    url: Redacted.make(url),
    maxConnections: connectionsMax,
    startupParameters: { jit: "off" }
  })
  for (const statement of schema) yield* sql.unsafe(statement)
  yield* sql.unsafe("VACUUM ANALYZE bare_posts")
  return sql
})

export const bareSide = Effect.fnUntraced(function*(setup: Setup, sample: string, collector: FrameCollector) {
  const { cluster } = setup
  const sql = yield* connectPostgres(cluster.postgresUrl).pipe(Effect.provide(Reactivity.layer))
  const { pid: redisPid, port: redisPort } = yield* OwnRedis.start()
  const redis = yield* Effect.acquireRelease(
    Effect.promise(() => RespClient.open(redisPort)),
    (client) => Effect.sync(client.close)
  )
  const server = yield* BareServer.start(redisPort, Probing.environment(cluster.probeFolder))
  const ledger = makeLedger()
  const onText = (frame: Buffer) => ledger.take(frame, collector.seen, collector.from, collector.to)
  const path = (i: number) => `/timeline:${setup.recipients[i]!}:notifications`
  yield* Sockets.open({ port: server.port, path, tokens: setup.recipients, onText })
  const authors = new Map(setup.posts.map((post) => [post.id, post.author]))
  const messageOf = template(sample)
  const run = Effect.runCallbackWith(yield* Effect.context<never>())
  const publish = (pair: Pair, made: Made) =>
    redis.send(
      RespClient.command("PUBLISH", `timeline:${authors.get(pair.post)!}:notifications`, messageOf(pair, made)),
      1
    )
  const side: Side = {
    watched: [
      { name: "ws", pid: server.pid },
      { name: "postgres", pid: cluster.servers!.postgres.pid },
      { name: "redis", pid: redisPid }
    ],
    ledger,
    slots: 256,
    next: pairs(setup.likers, setup.posts.map((post) => post.id)),
    like: (_, pair, onEnd) => {
      const write = sql.unsafe<Made>(likeSql, [BigInt(pair.post), BigInt(pair.liker)])
      run(Effect.flatMap(write, ([made]) => Effect.promise(() => publish(pair, made!))), {
        onExit: (exit) => onEnd(exit._tag === "Success")
      })
    }
  }
  return side
})
