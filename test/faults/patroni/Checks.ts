/** What must be true after a failover, once the clients have finished. */
import * as Client from "@rookery/store/db/Client"
import { checkCounters } from "@rookery/store/db/CounterRepair"
import { Effect, Redacted, Stream } from "effect"
import { SqlClient } from "effect/sql"
import assert from "node:assert/strict"
import * as Program from "../../cluster/Program.ts"
import * as Visitors from "../Visitors.ts"
import { eventually } from "./Await.ts"
import { type Rookery, runners } from "./Rookery.ts"

const shards = 127

const ownLocks = `pg_locks WHERE locktype = 'advisory' AND granted
  AND database = (SELECT oid FROM pg_database WHERE datname = current_database())`

const checkWith = Effect.fnUntraced(function*(rookery: Rookery) {
  const { acknowledged, name } = rookery
  const sql = yield* SqlClient.SqlClient
  const values = (query: string) =>
    Effect.map(sql.unsafe(query).values, (rows) => rows.map((row) => row.map(String).join(" ")).sort())
  const becomes = (what: string, condition: string) =>
    eventually(`${name}: ${what}`, Effect.map(values(`SELECT ${condition}`), ([holds]) => holds === "true"))
  const equals = (what: string, query: string, expected: Iterable<string>) =>
    Effect.map(values(query), (rows) => {
      const wanted = [...expected].sort()
      const lost = wanted.filter((row) => !rows.includes(row))
      const extra = rows.filter((row, i) => !wanted.includes(row) || row === rows[i - 1])
      assert.ok(lost.length + extra.length === 0, `${name}: ${what}: ${JSON.stringify({ lost, extra })}`)
    })

  const posts = [...acknowledged.posts].map(([text, id]) => `${id} ${text}`)
  yield* equals("posts", "SELECT id, text FROM posts WHERE text NOT LIKE 'scheduled%'", posts)
  yield* equals("likes", "SELECT account, post_id FROM likes", acknowledged.likes)
  yield* equals("follows", "SELECT follower, followee FROM follows WHERE active", acknowledged.follows)

  yield* becomes("the scheduled post is published", "NOT EXISTS (SELECT FROM scheduled_posts)")
  yield* equals("scheduled posts", "SELECT text FROM posts WHERE text LIKE 'scheduled%'", acknowledged.scheduled)
  yield* becomes("the outbox is empty", "NOT EXISTS (SELECT FROM outbox)")
  yield* becomes("search has all posts", "NOT EXISTS (SELECT id FROM posts EXCEPT SELECT post_id FROM post_search)")
  const counters = yield* Stream.runCollect(checkCounters({ repair: false }))
  assert.deepEqual(counters.flatMap(({ wrong }) => wrong), [], `${name}: counters differ from rows`)

  const delivered = yield* values(`SELECT id FROM posts WHERE id <> ${rookery.lonersPost}`)
  const home = yield* Visitors.home(rookery.follower, rookery.url, 40)
  assert.deepEqual(home.toSorted(), delivered, `${name}: the follower's home timeline differs from the posts`)

  assert.equal(rookery.members().length, runners + 1, `${name}: a process has ended`)
  yield* becomes(
    "every shard has an owner, and every runner has shards",
    `(SELECT count(*) = ${shards} AND count(DISTINCT pid) = ${runners} FROM ${ownLocks} AND objsubid = 2)`
  )
  yield* becomes(
    "every process has its lock",
    `(SELECT count(*) = ${runners + 1} FROM ${ownLocks} AND mode = 'ShareLock')`
  )
  const { code, output } = yield* Program.run("rookery", ["shards", "131"], { DATABASE_URL: rookery.postgresUrl })
  assert.ok(code !== 0 && output.includes("a server uses this database"), `${name}: "rookery shards" said: ${output}`)
})

export const check = (rookery: Rookery): Effect.Effect<void, unknown> =>
  Effect.provide(
    checkWith(rookery),
    Client.operatorLayer({ url: Redacted.make(rookery.postgresUrl), applicationName: "test" }),
    { local: true }
  )
