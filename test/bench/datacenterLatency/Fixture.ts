/** Two datacenters for this bench, with durable databases. Proxies with latency connect their NATS servers. */
import * as EmbeddedPostgres from "@rookery/cluster/servers/EmbeddedPostgres"
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import { Effect, Schedule } from "effect"
import { SqlClient } from "effect/sql"
import { join } from "node:path"
import * as Deployment from "../../datacenters/inProcess/Deployment.ts"
import * as Network from "../../datacenters/inProcess/Network.ts"
import { temporaryFolder } from "../../datacenters/inProcess/OverNats.ts"
import * as Scenario from "../../datacenters/inProcess/Scenario.ts"

export interface Fixture {
  readonly deployment: Deployment.Deployment
  readonly east: Deployment.Datacenter
  readonly west: Deployment.Datacenter
  /** The authors belong to the east, the reader to the west. */
  readonly authors: ReadonlyArray<Scenario.Person>
  readonly reader: Scenario.Person
}

const authorsMax = 8

export const make = (seed: number, copiesMax: number) =>
  Effect.gen(function*() {
    const folder = yield* temporaryFolder
    const postgres = yield* EmbeddedPostgres.start({ folder: join(folder, "postgres") })
    const deployment = yield* Deployment.make({
      postgresUrl: postgres.url,
      seed,
      datacenters: 2,
      copiesMax,
      gossip: { countsMillis: 1_000, repairMillis: 5_000, fullScanMillis: 5_000 },
      network: (names) => Network.overNats(names, join(folder, "nats"))
    })
    const { people } = yield* Scenario.make(deployment, 2 * authorsMax)
    const [east, west] = deployment.all as [Deployment.Datacenter, Deployment.Datacenter]
    const fixture: Fixture = {
      deployment,
      east,
      west,
      authors: people.filter(({ datacenter }) => datacenter === east),
      reader: people.find(({ datacenter }) => datacenter === west)!
    }
    yield* awaitSent(fixture)
    yield* awaitCount(west, 2 * authorsMax, (sql) => sql`SELECT count(*) AS n FROM accounts`)
    yield* Effect.forEach(fixture.authors, ({ id }) => west.running()!.client.setFollow(fixture.reader.id, id, true))
    return fixture
  })

const patience = "480 seconds"

type Count = (sql: SqlClient.SqlClient) => Effect.Effect<ReadonlyArray<{ readonly n: bigint }>, unknown>

/** Waits until a count reaches `least`. Each check costs as much as the query, so choose `everyMillis` for it. */
export const awaitCount = (at: Deployment.Datacenter, least: number, count: Count, everyMillis = 20) =>
  at.run(Effect.flatMap(SqlClient.SqlClient, (sql) =>
    count(sql).pipe(
      Effect.filterOrFail(([row]) => Number(row!.n) >= least, ([row]) => new Error(`${row!.n} of ${least}`)),
      Effect.retry(Schedule.upTo(Schedule.spaced(everyMillis), { duration: patience }))
    )))

/** Waits until the east has sent all its changes. */
export const awaitSent = ({ east }: Fixture) =>
  east.running()!.replication.gossip.backlog.pipe(
    Effect.filterOrFail(({ rows }) => rows === 0, () => new Error("not sent")),
    Effect.retry(Schedule.upTo(Schedule.spaced("20 millis"), { duration: patience }))
  )

export const postsHere = ({ from, mark, to }: Added): Count => (sql) =>
  sql<
    { n: bigint }
  >`SELECT count(*) AS n FROM posts WHERE id BETWEEN ${from} AND ${to} AND id & 4095 = ${mark}::int AND deleted_at IS NULL`

/** Counts the added posts whose fan-out has finished. */
export const fannedOut = ({ count, from, mark, to }: Added): Count => (sql) => sql<{ n: bigint }>`
    SELECT ${count}::int - count(*) AS n FROM outbox WHERE post_id BETWEEN ${from} AND ${to} AND post_id & 4095 = ${mark}::int`

let followersMade = 1_000_000

/** Adds followers in the west, directly in the database. Call it before the author's actor there starts. */
export const addFollowers = ({ west }: Fixture, author: AccountId, count: number) =>
  west.run(Effect.flatMap(SqlClient.SqlClient, (sql) =>
    sql.withTransaction(Effect.gen(function*() {
      yield* sql`SELECT set_config('rookery.quiet', 'on', true)`
      const machine = Snowflake.machineOf(author) + 100
      const made = followersMade
      followersMade += count
      yield* sql`
        WITH made AS (
          INSERT INTO accounts (id, shard, username, username_key)
          SELECT (i::bigint << 22) | (${machine}::bigint << 12), 1 + i % 127, 'f' || i, 'f' || i
          FROM generate_series(${made + 1}::int, ${made + count}::int) i RETURNING id, no, shard
        ), authors AS (INSERT INTO authors (account, no) SELECT id, no FROM made),
        readers AS (INSERT INTO readers (account) SELECT id FROM made)
        INSERT INTO follows (follower, followee, follower_no, followee_no, follower_shard, active)
        SELECT m.id, a.id, m.no, a.no, m.shard, true FROM made m, accounts a WHERE a.id = ${author}`
      yield* sql`UPDATE authors SET followers = followers + ${count}::int WHERE account = ${author}`
    }))))

/** Number of calls. It distinguishes their posts by the sequence part of the ids. */
let calls = 0

export interface Added {
  readonly from: PostId
  readonly to: PostId
  readonly mark: number
  readonly count: number
}

const insertedAtOnce = 10_000
/** Time between two posts, for 50 posts a second. */
const apartMillis = 20

/**
 * Inserts posts of all authors directly into the database, with times 20 ms apart. Each call uses an earlier period
 * than the last one. With `quietly` they are never sent to the west.
 */
export const addPosts = ({ authors, east }: Fixture, count: number, quietly: boolean) =>
  east.run(Effect.gen(function*() {
    const sql = yield* SqlClient.SqlClient
    const mark = ++calls
    const first = BigInt(Date.now() - mark * (120_000 + count * apartMillis) - Snowflake.epochMillis)
    const ids = authors.map(({ id }) => String(id))
    for (let from = 0; from < count; from += insertedAtOnce) {
      yield* sql.withTransaction(Effect.gen(function*() {
        if (quietly) yield* sql`SELECT set_config('rookery.quiet', 'on', true)`
        yield* sql`
          INSERT INTO posts (id, author, author_no, visibility, text)
          SELECT ((${first}::bigint + i * ${apartMillis}::int) << 22) | (a.id & 4190208) | ${mark}::int, a.id, a.no, 0, 'post ' || i
          FROM generate_series(${from + 1}::int, ${Math.min(count, from + insertedAtOnce)}::int) i
          JOIN unnest(${ids}::bigint[]) WITH ORDINALITY AS w (id, n) ON w.n = 1 + i % ${ids.length}::int JOIN accounts a ON a.id = w.id`
      }))
    }
    const added: Added = {
      from: (first << 22n) as PostId,
      to: ((first + BigInt((count + 1) * apartMillis)) << 22n) as PostId,
      mark,
      count
    }
    return added
  }))
