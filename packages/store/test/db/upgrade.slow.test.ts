/** Upgrades of a database whose tables are too large to be locked for long, while it is in use. */
import { assert, it } from "@effect/vitest"
import * as FeatureLevels from "@rookery/domain/releases/FeatureLevels"
import * as TestDatabase from "@rookery/testkit/TestDatabase"
import { Context, Effect, Fiber, Layer, Logger, Redacted, Schedule } from "effect"
import { SqlClient } from "effect/sql"
import { inject } from "vitest"
import * as Archive from "../../src/archive/Archive.ts"
import * as Dump from "../../src/backup/Dump.ts"
import * as Load from "../../src/backup/Load.ts"
import * as Client from "../../src/db/Client.ts"
import { migrate, migrateTo } from "../../src/db/Migrate.ts"
import * as OnlineChanges from "../../src/db/online/OnlineChanges.ts"
import { ensurePartitions } from "../../src/db/Partitions.ts"
import * as ReplyBranches from "../../src/posts/ReplyBranches.ts"
import { makeOperatorLayer } from "../Database.ts"

const emptyDatabase = TestDatabase.make({
  serverUrl: inject("postgresUrl"),
  template: "empty",
  migrate: () => Effect.void
})

const connect = (url, applicationName) =>
  Effect.map(
    Layer.build(Client.operatorLayer({ url: Redacted.make(url), applicationName })),
    Context.get(SqlClient.SqlClient)
  )

const on = (sql) => Effect.provideService(SqlClient.SqlClient, sql)

const until = (ask, isThere) => Effect.repeat(ask, { until: isThere, schedule: Schedule.spaced(20) })

const parent = 1n << 52n

/** The last but one of its posts replies to the last, which is days newer. */
const released = Effect.fnUntraced(function*(schema, posts) {
  const url = yield* emptyDatabase
  const sql = yield* connect(url, "upgrade")
  yield* on(sql)(sql.withTransaction(Effect.all([
    migrateTo(schema),
    ensurePartitions,
    sql`SET LOCAL session_replication_role = replica`,
    sql`INSERT INTO accounts (id, shard, username, username_key) SELECT n, 1, 'p' || n, 'p' || n FROM generate_series(1, ${posts}::int / 3) n`,
    sql`INSERT INTO posts (id, author, author_no, visibility, reply_to)
      SELECT n, 1, 1, 0, CASE WHEN n = ${posts}::int THEN ${parent}::bigint END FROM generate_series(1, ${posts}::int) n
      UNION ALL SELECT ${parent}, 1, 1, 0, NULL`,
    sql`INSERT INTO likes (account, post_id) SELECT 1, id FROM posts`
  ])))
  return { sql, url }
})

const logTo = (lines) => Effect.provide(Logger.layer([Logger.make(({ message }) => lines.push(String(message)))]))

for (const schema of ["0030_ends", "0053_account_moves", "0068_for_you", "0097_webhooks", "0119_for_you_less_wal"]) {
  it.live(
    `from ${schema}, it ends without a deadlock beside writers that lock tables in any order`,
    () =>
      Effect.gen(function*() {
        const { sql, url } = yield* released(schema, 5_000)
        const orders = [
          "likes posts accounts",
          "accounts likes posts",
          "post_counts follows posts",
          "posts post_counts likes"
        ]
        const done = orders.map(() => 0)
        const writers = Effect.forEach(
          orders,
          Effect.fnUntraced(function*(order, i) {
            const own = yield* connect(url, "writer")
            const text = `DO $$ BEGIN ${
              order.split(" ").map((table) => `DELETE FROM ${table} WHERE false;`).join(" ")
            } END $$`
            yield* Effect.forever(Effect.delay(Effect.map(own.unsafe(text), () => done[i]++), 5))
          }),
          { concurrency: "unbounded" }
        )
        const allWrite = Effect.andThen(Effect.sync(() => done.fill(0)), until(Effect.void, () => !done.includes(0)))
        const lines = []
        yield* Effect.raceFirst(writers, Effect.all([allWrite, logTo(lines)(on(sql)(migrate)), allWrite]))
        assert.deepStrictEqual(lines.filter((line) => !line.includes("is used by")), [])
        yield* sql`SELECT FROM pg_stat_force_next_flush()`
        assert.deepStrictEqual(yield* sql`SELECT deadlocks FROM pg_stat_database WHERE datname = current_database()`, [{
          deadlocks: 0n
        }])
      }).pipe(Effect.scoped),
    120_000
  )
}

it.live(
  "names who is in its way, and its online changes survive a crash, backups and the archive",
  () =>
    Effect.gen(function*() {
      const posts = 25_000
      const { sql, url } = yield* released("0119_for_you_less_wal", posts)
      const other = yield* (yield* connect(url, "monthly report")).reserve
      const inOther = (...texts) => Effect.forEach(texts, (text) => other.executeRaw(text, []))
      const lines = []
      // It stays in one transaction for a whole backup, which can outlast the server's limit.
      yield* inOther("SET idle_in_transaction_session_timeout = 0")
      yield* inOther("BEGIN", "SELECT FROM likes LIMIT 1")
      yield* Effect.all([
        logTo(lines)(on(sql)(migrate)),
        Effect.andThen(
          until(
            Effect.void,
            () => lines.some((line) => line.includes("table likes is used by monthly report (process "))
          ),
          inOther("COMMIT")
        )
      ], { concurrency: 2 })

      const pending = (at = sql) => Effect.map(OnlineChanges.pending(at), (all) => all.map(({ name }) => name))
      const step = Effect.flatMap(OnlineChanges.pending(sql), ([next]) => next.step(sql))
      const indexes = (at) => at`
      SELECT indrelid::regclass::text AS name, count(*) AS every, count(*) FILTER (WHERE indisvalid) AS valid FROM pg_index
      WHERE indrelid::regclass::text ~ '^(accounts|posts|posts_early|posts_tail)$' GROUP BY 1 ORDER BY 1`
      const findsEarlyReply = (at) =>
        Effect.map(
          ReplyBranches.read(at, parent, { author: 1n, from: 0n, size: 10 }),
          ({ replies }) => assert.deepStrictEqual(replies.map(({ id }) => id), [BigInt(posts)])
        )
      const restored = yield* connect(yield* emptyDatabase, "restore")
      const restore = Effect.gen(function*() {
        yield* on(sql)(
          Dump.read(({ layout, rows }) => on(restored)(restored.withTransaction(Load.load(layout, rows, () => {}))))
        )
        assert.deepStrictEqual(yield* pending(restored), [])
        yield* findsEarlyReply(restored)
        return yield* indexes(restored)
      })
      assert.includeMembers(yield* pending(), [
        "index posts_own_for_followers",
        "index accounts_not_discoverable",
        "table early_replies"
      ])

      // The build waits for this writer, and others go on writing.
      yield* inOther("BEGIN", "UPDATE posts SET text = 'one' WHERE id = 1")
      const building = yield* Effect.forkChild(Effect.flip(step))
      const builder =
        sql`SELECT pid FROM pg_stat_progress_create_index WHERE datname = current_database() AND current_locker_pid > 0`
      const [{ pid }] = yield* until(builder, (rows) => rows.length > 0)
      yield* sql`UPDATE posts SET text = 'two' WHERE id = 2`
      assert.isFalse(yield* step)
      assert.include((yield* OnlineChanges.report(sql))[0], "; waiting for monthly report (process ")
      const during = yield* restore
      yield* Effect.all([sql`SELECT pg_terminate_backend(${pid}::int)`, Fiber.join(building), inOther("COMMIT")])
      assert.isTrue((yield* indexes(sql)).some(({ every, valid }) => valid < every))

      // The partition is replaced when it has the index, and the table does not yet.
      yield* until(step, Boolean)
      yield* until(on(sql)(Archive.step(1n << 62n)), ({ did }) => did === "swapped")
      yield* until(Effect.all([findsEarlyReply(sql), step, pending()]), ([, , left]) => left.length === 0)
      yield* findsEarlyReply(sql)
      assert.deepStrictEqual([yield* indexes(sql), yield* restore], [during, during])
    }).pipe(Effect.scoped),
  180_000
)

it.live(
  "drops a replaced index only when the last process of the previous release has ended",
  () =>
    Effect.gen(function*() {
      const sql = yield* SqlClient.SqlClient
      yield* sql`CREATE INDEX posts_open_of_author ON posts (author)`
      yield* sql`INSERT INTO machine_leases (machine, holder, expires_at) VALUES (3, 'old', ${Date.now() + 3_600_000})`
      yield* sql`INSERT INTO lease_levels (machine, holder, level) VALUES (3, 'old', ${FeatureLevels.oldest})`
      yield* sql.withTransaction(OnlineChanges.finishWhileLocked(sql, "small tables"))
      const steps = Effect.flatMap(OnlineChanges.pending(sql), Effect.forEach(({ step }) => step(sql)))
      const hasOldIndex = Effect.map(
        sql`SELECT FROM pg_class WHERE relname = 'posts_open_of_author'`,
        (rows) => rows.length > 0
      )
      assert.deepStrictEqual([yield* steps, yield* hasOldIndex], [[false], true])
      yield* sql`UPDATE machine_leases SET expires_at = 0`
      assert.deepStrictEqual([yield* steps, yield* hasOldIndex, yield* steps], [[true], false, []])
    }).pipe(Effect.provide(makeOperatorLayer())),
  120_000
)
