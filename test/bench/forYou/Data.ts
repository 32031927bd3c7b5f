/** Fills a database with accounts, posts and two days of likes. Only the readers follow anybody. */
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import { int8s } from "@rookery/store/db/Statement"
import type { FollowGraph } from "@rookery/testkit/GraphGenerator"
import * as Seeded from "@rookery/testkit/Seeded"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { say } from "../cluster/BenchCluster.ts"
import { loadGraph } from "../cluster/LoadGraph.ts"
import { tokenOf } from "../load/Tokens.ts"

export interface Size {
  readonly accounts: number
  readonly engagements: number
  readonly readers: number
}

export interface Person {
  readonly id: bigint
  readonly no: number
  readonly token: string
}

const postsPerAccount = 3
const followsMin = 100
const followsMax = 400

/** The likes end now, and none expires during the bench. */
const spanMillis = 47 * 3_600_000

/** Accounts and posts belong to this many topics. */
const topics = 50

/** Readers are spread evenly over all accounts, from the busiest to the quietest. */
const readerEvery = ({ accounts, readers }: Size): number => Math.max(1, Math.floor(accounts / readers))

/** Readers prefer the accounts that like most. */
const graphOf = (size: Size, seed: number): FollowGraph => {
  const { accounts } = size
  const random = Seeded.make(seed)
  const starts = new Uint32Array(accounts + 1)
  const followees: Array<number> = []
  for (let i = 0; i < accounts; i++) {
    const length = i % readerEvery(size) === 0 ? followsMin + random.int(followsMax - followsMin) : 0
    const drawn = new Set(Array.from({ length }, () => Math.floor(random.next() ** 2 * accounts)))
    drawn.delete(i)
    starts[i + 1] = followees.push(...drawn)
  }
  return { accounts, starts, followees: Uint32Array.from(followees) }
}

/**
 * A like goes to a post that is three hours old on average. Rounding the post's number to a random power of two makes
 * a few posts very popular. Seven of ten likes come from accounts of the post's topic, and low accounts like more.
 */
const addLikes = (sql: SqlClient.SqlClient, { accounts, engagements }: Size, seed: number) =>
  sql.withTransaction(Effect.gen(function*() {
    const from = Date.now() - spanMillis
    yield* sql`SET LOCAL work_mem = '512MB'`
    yield* sql`SELECT setseed(${1 / (1 + seed)}::float8)`
    const [{ before, posts } = { before: 0, posts: 0 }] = yield* sql<{ before: number; posts: number }>`
      SELECT count(*)::int AS posts, (count(*) FILTER (WHERE id < ${
        Snowflake.floorAt(from)
      }))::int AS before FROM posts`
    const lag = (posts - before) * 3 * 3_600_000 / spanMillis
    yield* sql.unsafe(`
      WITH drawn AS MATERIALIZED (
        SELECT i, greatest(0, ${before} + (i * ${
          (posts - before - 1) / engagements
        }::float8 + ln(1 - random()) * ${lag}::float8)::int) AS n,
          least(10, floor(-1.5 * ln(1 - random()) / ln(2::float8)))::int AS bits, (random() ^ 2 * ${
            accounts - topics
          })::int AS a,
          random() < 0.7 AS is_of_topic
        FROM generate_series(0, ${engagements - 1}) i
      ), chosen AS (SELECT i, a, is_of_topic, (n >> bits) << bits AS n FROM drawn)
      INSERT INTO engagements (at, account, post_id, kind)
      SELECT ${from * 1000} + i * ${Math.floor(spanMillis * 1000 / engagements)}::bigint, w.id, p.id, 1 FROM chosen c
      JOIN (SELECT id, (row_number() OVER (ORDER BY id))::int - 1 AS n FROM posts) p ON p.n = c.n
      JOIN (SELECT id, (row_number() OVER (ORDER BY id))::int - 1 AS a FROM accounts) w
        ON w.a = CASE WHEN is_of_topic THEN c.a - c.a % ${topics} + abs(hashint4(c.n) % ${topics}) ELSE c.a END
      ORDER BY i`)
  }))

/** Fronts read only the readers' own likes from that table. The log has them already, so its trigger must not run. */
const copyLikesOf = (sql: SqlClient.SqlClient, readers: ReadonlyArray<Person>) =>
  sql.withTransaction(Effect.andThen(
    sql`SET LOCAL session_replication_role = replica`,
    sql`
      INSERT INTO likes (account, post_id) SELECT account, post_id FROM engagements
      WHERE account = ANY(${int8s(readers.map(({ id }) => id))}) ORDER BY at ON CONFLICT DO NOTHING`
  ))

/** Returns the readers. */
export const load = Effect.fnUntraced(function*(postgresUrl: string, size: Size, seed: number) {
  const sql = yield* SqlClient.SqlClient
  const isReader = (index: number): boolean => index % readerEvery(size) === 0
  yield* say(`loading ${size.accounts} accounts with their posts`)
  const { ids, nos } = yield* loadGraph(postgresUrl, graphOf(size, seed), {
    postsPerAccount: () => postsPerAccount,
    token: (index) => isReader(index) ? tokenOf(index) : undefined,
    seed
  })
  const readers = Array.from(ids, (id, i): Person => ({ id, no: nos[i]!, token: tokenOf(i) })).filter((_, i) =>
    isReader(i)
  )
  yield* say(`loading ${size.engagements} likes`)
  yield* addLikes(sql, size, seed)
  yield* copyLikesOf(sql, readers)
  yield* sql`VACUUM (ANALYZE) engagements, likes`
  return readers
})
