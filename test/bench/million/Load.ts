/**
 * Fills an empty database in minutes: without triggers and WAL, and with indexes and counters made afterwards. The
 * person with index `i` has the local number `i + 1`.
 */
import { engagementMillis, engagementsKept, postAgeMillisMax } from "@rookery/domain/forYou/Score"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as FanoutMode from "@rookery/domain/timelines/FanoutMode"
import { float8s, int2s, int4s, int8s, texts } from "@rookery/store/db/Statement"
import { countActivity } from "@rookery/store/instance/Activity"
import * as SearchRows from "@rookery/store/search/SearchRows"
import { shardOf } from "@rookery/testkit/databases/AccountShard"
import * as Autovacuum from "@rookery/testkit/databases/Autovacuum"
import type { FollowGraph } from "@rookery/testkit/GraphGenerator"
import * as Seeded from "@rookery/testkit/Seeded"
import { Array as Arrays, Effect } from "effect"
import { SqlClient } from "effect/sql"
import { say } from "../cluster/BenchCluster.ts"
import { insertTokens, usernameOf } from "../cluster/LoadGraph.ts"
import { reversed } from "../feed/RealisticPosts.ts"
import { tokenOf } from "../load/Tokens.ts"
import type { DataSet } from "./DataSets.ts"
import * as History from "./History.ts"
import * as OldServer from "./OldServer.ts"
import * as People from "./People.ts"

/** Settings of Postgres while it loads. */
export const postgresSettings = {
  session_replication_role: "replica",
  wal_level: "minimal",
  max_wal_senders: "0",
  max_wal_size: "4GB",
  fsync: "off",
  full_page_writes: "off",
  autovacuum: "off",
  work_mem: "256MB",
  maintenance_work_mem: "1GB",
  max_parallel_maintenance_workers: "0",
  max_parallel_workers_per_gather: "0",
  idle_in_transaction_session_timeout: "0"
}

/** Only the newest posts are in the search index. All of them would take longer than the rest of the load. */
export const indexedShare = 0.03

const dayMillis = 86_400_000
const peopleTogether = 10_000

/** Rows of a table that the transaction has truncated need no WAL. */
const truncated = ["follows", "posts", "likes", "reposts", "notifications", "post_counts", "post_tags", "post_mentions"]

type Sql = SqlClient.SqlClient

const inBatches = <E>(count: number, insert: (indexes: Array<number>) => Effect.Effect<unknown, E>) =>
  Effect.forEach(
    Arrays.range(0, Math.ceil(count / peopleTogether) - 1),
    (batch) => insert(Arrays.range(batch * peopleTogether, Math.min(count, (batch + 1) * peopleTogether) - 1)),
    { discard: true }
  )

/** Drops the indexes that no foreign key needs. Returns the statements that make them again. */
const dropIndexes = Effect.fnUntraced(function*(sql: Sql, tables: ReadonlyArray<string>) {
  const indexes = yield* sql<{ drop: string; make: string }>`
    SELECT CASE WHEN c.oid IS NULL THEN format('DROP INDEX %s', i.indexrelid::regclass)
        ELSE format('ALTER TABLE %s DROP CONSTRAINT %I', i.indrelid::regclass, c.conname) END AS drop,
      CASE WHEN c.oid IS NULL THEN replace(pg_get_indexdef(i.indexrelid), ' ON ONLY ', ' ON ')
        ELSE format('ALTER TABLE %s ADD CONSTRAINT %I %s', i.indrelid::regclass, c.conname, pg_get_constraintdef(c.oid))
        END AS make
    FROM pg_index i LEFT JOIN pg_constraint c ON c.conindid = i.indexrelid
    WHERE i.indrelid::regclass::text = ANY(${texts(tables)})
      AND NOT EXISTS (SELECT FROM pg_constraint f WHERE f.conindid = i.indexrelid AND f.contype = 'f')
    ORDER BY i.indexrelid`
  for (const { drop } of indexes) yield* sql.unsafe(drop)
  return indexes.map(({ make }) => make)
})

const degreeOf = ({ starts }: FollowGraph, person: number): number => starts[person + 1]! - starts[person]!

const insertAccounts = (sql: Sql, ids: BigInt64Array) =>
  inBatches(ids.length, (people) => sql`
    INSERT INTO accounts (id, shard, username, username_key)
    SELECT id, shard, name, name FROM unnest(${int8s(people.map((i) => ids[i]!))},
      ${int2s(people.map((i) => shardOf(ids[i]!)))}, ${texts(people.map(usernameOf))}) AS a (id, shard, name)`)

const insertFollows = (sql: Sql, { follows: { followees, starts }, ids }: History.Community, at: Date) =>
  inBatches(ids.length, (people) => {
    const first = starts[people[0]!]!
    const followed = Array.from(followees.subarray(first, starts[people.at(-1)! + 1]))
    return sql`
      INSERT INTO follows (follower, followee, follower_no, followee_no, follower_shard, active, id, created_at)
      SELECT p.id, (${int8s(followed.map((i) => ids[i]!))})[edge], p.no, (${int4s(followed)})[edge] + 1, p.shard, true,
        ${first}::int + edge, ${at}::timestamptz
      FROM (
        SELECT id, no, shard, generate_series(low, high) AS edge FROM unnest(${int8s(people.map((i) => ids[i]!))},
          ${int4s(people.map((i) => i + 1))}, ${int2s(people.map((i) => shardOf(ids[i]!)))},
          ${int4s(people.map((i) => starts[i]! - first + 1))}, ${int4s(people.map((i) => starts[i + 1]! - first))})
          AS a (id, no, shard, low, high)
      ) p`
  })

const insertActors = (
  sql: Sql,
  { followers, follows, ids }: History.Community,
  { lastAt, statuses }: Effect.Success<ReturnType<typeof History.insert>>
) =>
  inBatches(ids.length, (people) => sql`
    WITH input AS MATERIALIZED (
      SELECT *, followers >= ${FanoutMode.defaultThreshold.promoteAt}::int AS is_pulled
      FROM unnest(${int8s(people.map((i) => ids[i]!))}, ${int4s(people.map((i) => i + 1))},
        ${int4s(people.map((i) => degreeOf(followers, i)))}, ${int4s(people.map((i) => degreeOf(follows, i)))},
        ${int4s(people.map((i) => statuses[i]!))}, ${float8s(people.map((i) => lastAt[i]!))})
        AS a (id, no, followers, following, statuses, last_at)
    ), reading AS (
      INSERT INTO readers (account, follow_version, following) SELECT id, 1 + following, following FROM input
    )
    INSERT INTO authors (account, no, version, mode, heading, edge_sequence, followers, statuses, last_status_at)
    SELECT id, no, 1 + statuses, is_pulled::int * ${FanoutMode.modes.indexOf("pull")}::int, is_pulled::int, followers,
      followers, statuses, to_timestamp(nullif(last_at, 0) / 1000) FROM input`)

const millisOf = (id: string): string => `((${id} >> 22) + ${Snowflake.epochMillis})`

/** What triggers and requests would have recorded, and housekeeping would have left. */
const insertLogs = Effect.fnUntraced(function*(sql: Sql, now: number) {
  const floor = Snowflake.floorAt(now - postAgeMillisMax)
  yield* sql.unsafe(`
    INSERT INTO engagements (at, account, post_id, kind)
    SELECT at * 1000, account, post_id, kind FROM (
      SELECT *, row_number() OVER (ORDER BY at DESC) AS place FROM (
        SELECT ${millisOf("post_id")} AS at, account, post_id, 1 AS kind FROM likes WHERE post_id >= ${floor}
        UNION ALL
        SELECT ${millisOf("id")}, author, coalesce(repost_of, reply_to), CASE WHEN repost_of IS NULL THEN 3 ELSE 2 END
        FROM posts WHERE coalesce(repost_of, reply_to) >= ${floor}
      ) recent
    ) numbered WHERE at > ${now - engagementMillis} OR place <= ${engagementsKept} ORDER BY at`)
  yield* sql.unsafe(`
    INSERT INTO active_days (account, month, days)
    SELECT author, date_trunc('month', day)::date, bit_or(1 << (date_part('day', day)::int - 1))
    FROM (SELECT author, date '1970-01-01' + (${millisOf("id")} / ${dayMillis})::int AS day FROM posts) p
    GROUP BY 1, 2 ORDER BY 1, 2`)
})

/** Does the work of the background jobs that follow the posts. */
const catchUp = Effect.fnUntraced(function*(sql: Sql, posts: number) {
  const newest = yield* sql<{ id: bigint }>`SELECT id FROM posts ORDER BY id DESC LIMIT ${
    Math.ceil(posts * indexedShare)
  }`
  for (const ids of Arrays.chunksOf(newest.map(({ id }) => id).toReversed(), 2_000)) {
    yield* SearchRows.replace(sql, yield* SearchRows.rowsOf(sql, ids))
  }
  yield* sql`UPDATE search_progress SET posts_to = ${newest[0]!.id}`
  // Today's statement calls a function that the schema of an earlier release lacks.
  const lacksLead = (yield* sql`SELECT WHERE to_regproc('id_lead') IS NULL`).length > 0
  if (lacksLead) yield* sql`CREATE FUNCTION id_lead(bigint) RETURNS bigint RETURN 0`
  yield* Effect.repeat(countActivity(sql), { until: (read) => read === 0 })
  if (lacksLead) yield* sql`DROP FUNCTION id_lead`
  yield* sql`SELECT 1 FROM keyword_restart()`
})

export const load = Effect.fnUntraced(function*(people: People.People, set: DataSet, seed: number) {
  const { machines = [History.machine], postsPerPerson, signUpDays } = set
  const sql = yield* SqlClient.SqlClient
  const [now, random] = [Date.now(), Seeded.make(seed + 1)]
  const step = Math.floor((signUpDays.from - signUpDays.to) * dayMillis / people.count)
  const ids = BigInt64Array.from(
    { length: people.count },
    (_, i) => Snowflake.make(now - signUpDays.from * dayMillis + i * step, machines[i % machines.length]!, 0)
  )
  const follows = People.graphOf(people, random)
  const community = { people, ids, follows, followers: reversed(follows) }

  if (set.isOld) yield* OldServer.beforeRows(sql, now)
  const indexes = yield* dropIndexes(sql, [...truncated, "accounts", "oauth_tokens", "engagements"])
  yield* sql.withTransaction(Effect.gen(function*() {
    // The tables that refer to these differ between releases, and all are still empty.
    yield* sql.unsafe(`TRUNCATE ${truncated.join(", ")} CASCADE`)
    yield* say(`loading ${people.count} people`)
    yield* insertAccounts(sql, ids)
    yield* insertTokens(sql, ids, tokenOf)
    yield* say(`loading ${follows.followees.length} follows`)
    yield* insertFollows(sql, community, new Date(now - signUpDays.to * dayMillis))
    yield* sql`SELECT setval(pg_get_serial_sequence('follows', 'id'), ${follows.followees.length}::int)`
    yield* say(`loading ${people.count * postsPerPerson} posts`)
    yield* insertActors(sql, community, yield* History.insert(sql, community, set, now, random))
    yield* insertLogs(sql, now)
  }))
  if (set.isOld) yield* OldServer.beforeVacuum(sql, now)
  // Before the indexes, so that it need not read them.
  yield* say("vacuuming")
  yield* sql.unsafe("VACUUM (FREEZE)")
  if (set.isOld) yield* OldServer.afterVacuum(sql, now)
  yield* say(`making ${indexes.length} indexes`)
  yield* Effect.forEach(indexes, (index) => sql.unsafe(index), { concurrency: 3, discard: true })
  yield* Autovacuum.withHousekeeping(sql, "ANALYZE")
  yield* say("indexing the newest posts for search")
  yield* catchUp(sql, people.count * postsPerPerson)
  yield* sql.unsafe("VACUUM (ANALYZE) post_search, tags")
})
