/** Plans, converts and sweeps a single server with enough rows for several rounds. test/datacenters/splitData has stories. */
import { assert, inject, it } from "@effect/vitest"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import { allFollowers } from "@rookery/store/accounts/FollowerSql"
import * as Archive from "@rookery/store/archive/Archive"
import { decode } from "@rookery/store/archive/Chunk"
import * as MemberSecret from "@rookery/store/cluster/MemberSecret"
import { checkCounters } from "@rookery/store/db/CounterRepair"
import * as LeaseStore from "@rookery/store/ids/LeaseStore"
import { markActive } from "@rookery/store/insights/ActiveDays"
import * as InsightStore from "@rookery/store/insights/InsightStore"
import { releaseSharedPictures } from "@rookery/store/links/LinkStore"
import { PostStore } from "@rookery/store/posts/PostStore"
import * as TestCluster from "@rookery/testkit/TestCluster"
import * as TestDatabase from "@rookery/testkit/TestDatabase"
import { Effect, Redacted, Stream } from "effect"
import { SqlClient } from "effect/sql"
import * as Datacenters from "../../src/Datacenters.ts"
import { verdicts } from "../../src/messages/ReplicatedChange.ts"
import * as Apply from "../../src/postgres/Apply.ts"
import * as ChangeSet from "../../src/postgres/ChangeSet.ts"
import { adoptRecords } from "../../src/rejoin/AdoptRecords.ts"
import { convertHalf } from "../../src/split/data/Convert.ts"
import { obstacles, planHalves } from "../../src/split/data/Plan.ts"
import { sweepProgress } from "../../src/split/data/Progress.ts"
import * as Sweep from "../../src/split/data/Sweep.ts"

const people = 640

const run = (text) => SqlClient.SqlClient.use((sql) => sql.unsafe(text).values)
const valueOf = (text) => Effect.map(run(`SELECT (${text})::text`), ([[value]]) => value)
const on = (url) => Effect.provide(TestCluster.stores(url, "split test"), { local: true })

const archiveAll = (before) => Effect.repeat(Archive.step(before), { until: ({ did }) => did === "idle" })

/** The server's account machines are 16 to 79. Each gets ten people, who follow, post and like. */
const fill = Effect.gen(function*() {
  yield* (yield* LeaseStore.make).acquire({ first: 0, last: 1_023 }, "test", 10_000, 2_000)
  const lastYear = Date.now() - 400 * 86_400_000
  yield* Effect.forEach([
    `INSERT INTO accounts (id, shard, username, username_key, email, password_hash)
      SELECT id_at(${lastYear} + n, 16 + n % 64), 1, 'u' || n, 'u' || n, n || '@example.org', 'hash' FROM generate_series(1, ${people}) n`,
    "INSERT INTO authors (account, no) SELECT id, no FROM accounts",
    "INSERT INTO readers (account) SELECT id FROM accounts",
    `INSERT INTO follows (follower, followee, follower_no, followee_no, follower_shard, active)
      SELECT a.id, b.id, a.no, b.no, 1, true FROM accounts a, generate_series(1, 10) n, accounts b WHERE b.no = (a.no + 7 * n) % ${people} + 1`,
    `INSERT INTO posts (id, author, author_no, visibility, text)
      SELECT id + (n::bigint << 40), id, no, 0, 'words of ' || username FROM accounts, generate_series(1, 3) n`,
    "INSERT INTO likes (account, post_id) SELECT follower, followee + (1::bigint << 40) FROM follows WHERE follower_no % 2 = 0",
    "INSERT INTO post_counts (post_id, likes) SELECT post_id, count(*) FROM likes GROUP BY 1",
    "UPDATE authors SET followers = 10, statuses = 3",
    "UPDATE readers SET following = 10",
    "INSERT INTO mails (kind, login, language) SELECT 'password', CASE no % 2 WHEN 0 THEN username ELSE email END, 'en' FROM accounts"
  ], run)
})

const range = (first, last) => Array.from({ length: last + 1 - first }, (_, i) => first + i)

it.live(
  "a plan halves the accounts, and leaves those whose posts or uploads have another number",
  () =>
    Effect.gen(function*() {
      const url = yield* TestCluster.database(inject("postgresUrl"))
      yield* on(url)(Effect.gen(function*() {
        assert.deepStrictEqual((yield* planHalves).machines, [])
        yield* fill
        const half = { accounts: people / 2, posts: 3 * people / 2 }
        assert.deepStrictEqual(yield* planHalves, {
          machines: range(48, 79),
          stays: half,
          leaves: half,
          inseparable: 0
        })
        assert.deepStrictEqual(yield* obstacles, [])

        // As 0.11 writes them.
        const [id, of] = [
          `id_at(${Date.now()}, 0)`,
          (machine) => `FROM accounts WHERE (id >> 12) & 1023 = ${machine} LIMIT 1`
        ]
        yield* run(`INSERT INTO posts (id, author, author_no, visibility) SELECT ${id}, id, no, 0 ${of(70)}`)
        yield* run(`INSERT INTO media (id, account, purpose, objects) SELECT ${id}, id, 0, '{}' ${of(60)}`)
        yield* run(`INSERT INTO accounts (id, shard, username, username_key) VALUES (${id}, 1, 'old', 'old')`)
        const { inseparable, machines } = yield* planHalves
        assert.deepStrictEqual([machines, inseparable], [range(46, 79).filter((one) => one !== 60 && one !== 70), 21])

        yield* run("INSERT INTO imports (file_hash, next_line) VALUES ('x', 1)")
        assert.match((yield* obstacles).join(), /^an import has run/)
      }))
    }).pipe(Effect.scoped),
  120_000
)

const topology = [
  { name: "a", machines: { first: 0, last: 79 } },
  { name: "b", machines: { first: 80, last: 95 }, splitFrom: Datacenters.splitFrom("a", range(48, 79)) }
]

const halfOf = (own) => ({
  datacenters: Datacenters.make(topology, topology[own].name),
  other: 1 - own,
  isNew: own === 1
})

it.live("the members of a half have another secret than those from before the split", () =>
  Effect.flatMap(TestCluster.database(inject("postgresUrl")), (url) =>
    on(url)(Effect.gen(function*() {
      const before = yield* MemberSecret.obtain
      yield* convertHalf(halfOf(0))
      assert.notStrictEqual(Redacted.value(yield* MemberSecret.obtain), Redacted.value(before))
    }))))

/** Runs a test on the old half, right after the cut. */
const afterCut = (test) => () =>
  Effect.flatMap(TestCluster.database(inject("postgresUrl")), (url) =>
    on(url)(Effect.gen(function*() {
      yield* fill
      yield* convertHalf(halfOf(0))
      yield* Effect.fnUntraced(test)(yield* SqlClient.SqlClient)
    }))).pipe(Effect.scoped)

it.live(
  "a rejoin from a backup of an unfinished sweep keeps the follows between the halves",
  afterCut(function*(sql) {
    const crossing =
      yield* sql`SELECT follower, followee FROM follows WHERE is_remote(follower) AND NOT is_remote(followee) LIMIT 5`
    const copies = ChangeSet.make(
      crossing.map((pair) => ({ _tag: "Answer", ...pair, version: 1, verdict: verdicts.accepted }))
    )
    yield* sql.withTransaction(Effect.andThen(Apply.begin(sql, 1), adoptRecords(sql, 0, copies)))
    assert.strictEqual(yield* valueOf("SELECT count(*) FROM remote_follows WHERE active"), "5")
    assert.strictEqual(yield* valueOf("SELECT count(*) FROM follows WHERE NOT active"), "0")
  }),
  120_000
)

it.live(
  "before the sweep, a half counts only its own active people, and ranks all accounts by all their followers",
  afterCut(function*() {
    const insights = yield* InsightStore.make
    const days = { from: Date.now() - 86_400_000, to: Date.now() + 86_400_000, tag: "" }
    for (const [name, table] of [["active_users", "active_days"], ["active_app_users", "app_active_days"]] as const) {
      yield* run(markActive("SELECT id FROM accounts", table))
      assert.strictEqual((yield* insights.count({ ...days, name })).get("total"), people / 2)
    }
    const ranks = `SELECT DISTINCT ${allFollowers("a")} FROM accounts a JOIN authors w ON w.account = a.id`
    assert.deepStrictEqual(yield* run(ranks), [[10]])
  }),
  120_000
)

it.live(
  "a crowd ends a round of the sweep, and a counter that has drifted is booked as nobody's report",
  afterCut(function*(sql) {
    const newest = "(SELECT max(post_id) FROM post_counts WHERE NOT is_remote(post_id))"
    yield* run(`UPDATE post_counts SET replies = 500000 WHERE post_id = ${newest}`)
    yield* Sweep.round(sql)
    assert.strictEqual(yield* valueOf("SELECT position FROM split_sweep"), yield* valueOf(newest))
    assert.strictEqual(yield* valueOf("SELECT count(*) FROM post_counts_elsewhere"), "0")
  }),
  120_000
)

it.live(
  "the picture of a link preview expires once the other half has deleted its last post (I22)",
  afterCut(function*(sql) {
    const [one, two] = (yield* run("SELECT id FROM posts WHERE is_remote(id) LIMIT 2")).flat().map(String)
    yield* run("INSERT INTO media (id, account, purpose, state, objects) VALUES (1, 0, 3, 1, '{}')")
    yield* run(`INSERT INTO card_pictures VALUES (1, ${one}), (1, ${two})`)
    for (const [id, expires] of [[one, "false"], [two, "true"]]) {
      yield* run(`UPDATE posts SET deleted_at = now() WHERE id = ${id}`)
      assert.strictEqual(yield* releaseSharedPictures(sql), 1)
      assert.strictEqual(yield* valueOf("SELECT expires_at IS NOT NULL FROM media"), expires)
    }
  }),
  120_000
)

it.live(
  "each half of a single server ends with its own people's data, right counters and smaller months",
  () =>
    Effect.gen(function*() {
      const first = yield* TestCluster.database(inject("postgresUrl"))
      yield* on(first)(Effect.andThen(fill, archiveAll(Snowflake.floorAt(Date.now()))))
      const urls = [first, yield* TestDatabase.copy(inject("postgresUrl"), first)]
      const records = yield* Effect.forEach(urls, (url, own) =>
        on(url)(Effect.gen(function*() {
          yield* Effect.replicateEffect(convertHalf(halfOf(own)), 2)
          const ofOwnPeople = [
            "readers",
            "mails",
            "accounts WHERE num_nonnulls(email, password_hash) > 0",
            "accounts WHERE NOT remote"
          ]
          for (const rows of ofOwnPeople) {
            assert.strictEqual(yield* valueOf(`SELECT count(*) FROM ${rows}`), `${people / 2}`, rows)
          }
          assert.strictEqual(yield* valueOf("SELECT min(m) FROM account_machines() m"), ["16", "48"][own])
          assert.match((yield* obstacles).join(), /^the sweep after the last split/)

          yield* run(
            `UPDATE gossip_datacenters SET rows_from = ${
              Snowflake.floorAt(Date.now())
            }, raised_at = '2000-01-01' WHERE own`
          )
          const size = Effect.map(
            valueOf("SELECT sum(pg_relation_size(relid)) FROM pg_partition_tree('posts')"),
            Number
          )
          const [sql, bytesBefore, shares] = [yield* SqlClient.SqlClient, yield* size, []]
          while (yield* Sweep.round(sql)) shares.push((yield* sweepProgress).shareOfAll)
          assert.deepStrictEqual([shares, yield* sweepProgress], [shares.toSorted((a, b) => a - b), undefined])
          const steps = yield* Stream.runCollect(checkCounters({ repair: false }))
          assert.deepStrictEqual(steps.flatMap(({ wrong }) => wrong), [])
          assert.strictEqual(
            yield* valueOf("SELECT count(*) FROM follows WHERE is_remote(follower) AND is_remote(followee)"),
            "0"
          )
          assert.strictEqual(
            yield* valueOf("SELECT count(*) FROM remote_follows"),
            yield* valueOf("SELECT count(*) FROM follows WHERE is_remote(follower) <> is_remote(followee)")
          )
          assert.strictEqual(yield* valueOf("SELECT count(*) FROM gossip_outbox"), "0")

          yield* archiveAll(-1n)
          assert.isBelow(yield* size, 0.75 * bytesBefore)
          const chunks = yield* Effect.forEach(
            yield* run("SELECT codec, data FROM past_chunks"),
            (row) => Effect.promise(() => decode(...row))
          )
          const ownPosts = (yield* run("SELECT id FROM posts WHERE NOT is_remote(id)")).flat()
          assert.sameMembers(chunks.flatMap((chunk) => [...chunk.keys()]), ownPosts)
          const read = yield* (yield* PostStore).byIds(ownPosts)
          assert.lengthOf(read.filter(({ text }) => text.startsWith("words of")), 3 * people / 2)
          return yield* run(`
          SELECT gossip_follow(r)::text || gossip_answer(r) FROM remote_follows r
          UNION ALL SELECT gossip_like(r)::text FROM remote_likes r ORDER BY 1`)
        })))
      assert.isAbove(records[0].length, 3_000)
      assert.deepStrictEqual(records[0], records[1])
    }).pipe(Effect.scoped),
  240_000
)
