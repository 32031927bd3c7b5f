/** What happens to a database over the years: other programs' locks, a move, and rows that pile up. */
import { assert, layer } from "@effect/vitest"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import { soon } from "@rookery/testkit/runner/Waiting"
import { Effect, Fiber, Logger } from "effect"
import { SqlClient } from "effect/sql"
import * as Moved from "../../src/backup/Moved.ts"
import * as ClockWatch from "../../src/clock/ClockWatch.ts"
import * as Blockers from "../../src/db/Blockers.ts"
import { migrate } from "../../src/db/Migrate.ts"
import { schemaLock } from "../../src/db/Partitions.ts"
import { sweep } from "../../src/db/Sweep.ts"
import { PostStore } from "../../src/posts/PostStore.ts"
import { StreamEventStore } from "../../src/streaming/StreamEventStore.ts"
import * as Database from "../Database.ts"
import { eventuallyAnswers, findAll, postAt } from "../search/SearchFixture.ts"

const housekeeping = sweep({ deletedContentHours: 0, notificationDays: 90 })

/** Opens a transaction of another program. Returns its commit. */
const hold = Effect.fnUntraced(function*(statement) {
  const connection = yield* (yield* SqlClient.SqlClient).reserve
  const run = (text) => connection.executeRaw(text, [])
  const settings = ["application_name = pg_dump", "idle_in_transaction_session_timeout = 0", "transaction_timeout = 0"]
  yield* Effect.forEach([...settings.map((one) => `SET ${one}`), "BEGIN", statement], run)
  return run("COMMIT")
})

const loggingTo = (lines) =>
  Effect.provide(Logger.layer([Logger.make(({ message }) => void lines.push(String(message)))]))

layer(Database.layer, { excludeTestServices: true })("an old database", (it) => {
  for (const lock of ["LOCK posts IN ACCESS SHARE MODE", `SELECT FROM pg_advisory_xact_lock_shared(${schemaLock})`]) {
    it.effect(`starts and sweeps while a partition is due, beside ${lock}`, () =>
      Effect.gen(function*() {
        const sql = yield* SqlClient.SqlClient
        const newest = sql`SELECT max(relname::text) AS name FROM pg_class WHERE relname ~ '^posts_[0-9]{6}$'`
        const [[{ name }], lines] = [yield* newest, []]
        yield* sql`DROP TABLE ${sql(name)}`
        const commit = yield* hold(lock)
        yield* Effect.andThen(migrate, housekeeping).pipe(loggingTo(lines))
        assert.lengthOf(lines.filter((line) => line.includes("is used by pg_dump (process")), 2)
        yield* Effect.andThen(commit, housekeeping)
        assert.deepStrictEqual(yield* newest, [{ name }])
      }))
  }

  it.effect("says for whom a start waits", () =>
    Effect.gen(function*() {
      const [commit, lines] = [yield* hold("LOCK rookery_migrations"), []]
      const start = yield* Blockers.logDuring(migrate).pipe(loggingTo(lines), Effect.forkChild)
      yield* Effect.promise(() =>
        soon(async () => assert.include(lines.join(), "the start waits for pg_dump (process"), 20_000)
      )
      yield* Effect.andThen(commit, Fiber.join(start))
    }))

  it.effect("sweeps useless tokens although an earlier step fails, but not after a jump of the clock", () =>
    Effect.gen(function*() {
      const [sql, [ann, bob]] = [yield* SqlClient.SqlClient, yield* Database.people(2)]
      yield* sql`
        WITH app AS (
          INSERT INTO oauth_apps (client_id, secret_hash, name, redirect_uris, scopes) VALUES ('a', '', '', '{}', '') RETURNING id)
        INSERT INTO oauth_tokens (token_hash, app_id, account, scopes, created_at, revoked_at)
        SELECT name, id, account, '', now() - made * interval '1 day', now() - revoked * interval '1 day' FROM app, (VALUES
          ('valid', ${ann.id}, 900, NULL), ('old', ${ann.id}, 300, 200), ('counted', ${ann.id}, 80, 79),
          ('new', ${ann.id}, 1, NULL), ('last use', ${bob.id}, 300, 200), ('of an app', NULL, 300, 200)
        ) t (name, account, made, revoked)`
      const tokens = Effect.map(sql`SELECT token_hash FROM oauth_tokens`.values, (rows) => rows.flat())
      yield* ClockWatch.observe(sql)
      yield* Effect.andThen(sql`UPDATE clock_state SET jumped_to = millis_of(now())`, housekeeping)
      assert.lengthOf(yield* tokens, 6)
      yield* sql`UPDATE clock_state SET jumped_to = NULL`
      yield* sql`ALTER TABLE write_keys RENAME TO lost`
      const error = yield* Effect.flip(housekeeping)
      yield* sql`ALTER TABLE lost RENAME TO write_keys`
      assert.strictEqual(error.operation, "sweep.keys")
      assert.sameMembers(yield* tokens, ["valid", "counted", "new", "last use"])
    }))

  it.effect("streams the posts that a long transaction has held back", () =>
    Effect.gen(function*() {
      const [events, ann] = [yield* StreamEventStore, yield* Database.account()]
      const from = { ...yield* events.currentPosition, millis: Date.now() - 3_600_000 }
      const commit = yield* hold("SELECT pg_current_xact_id()::text")
      const post = yield* postAt(ann, from.millis + 1_000, "quince")
      const held = yield* events.after(ann.id, from, 10)
      assert.isEmpty(held.events)
      yield* commit
      const ids = Effect.map(events.after(ann.id, held.position, 10), (page) => page.events.map(({ id }) => id))
      yield* eventuallyAnswers(ids, [post.id])
    }))

  it.effect("reads no events while stalled, and loses none behind two overlapping transactions", () =>
    Effect.gen(function*() {
      const [sql, events, ann] = [yield* SqlClient.SqlClient, yield* StreamEventStore, yield* Database.account()]
      const from = { ...yield* events.currentPosition, millis: Date.now() - 3_600_000 }
      const commitFirst = yield* hold("SELECT pg_current_xact_id()::text")
      const commitSecond = yield* hold("SELECT pg_current_xact_id()::text")
      const post = yield* postAt(ann, from.millis + 1_000, "rowan")
      const scans = sql`
        SELECT sum(seq_scan + idx_scan)::int FROM pg_stat_xact_user_tables WHERE relname ~ '^(post|notifications)'`
      const stalled = { ...yield* events.currentPosition, millis: from.millis }
      const read = events.after(ann.id, stalled, 10)
      // The first read includes the planner's probes of indexes.
      const [, before, held, after] = yield* sql.withTransaction(Effect.all([read, scans, read, scans]))
      yield* commitFirst
      const { position } = yield* events.after(ann.id, held.position, 10)
      yield* commitSecond
      assert.deepStrictEqual(after, before)
      const ids = Effect.map(events.after(ann.id, position, 10), (page) => page.events.map(({ id }) => id))
      yield* eventuallyAnswers(ids, [post.id])
    }))

  it.effect("resets the transaction ids of another server, and still indexes the edit that waited", () =>
    Effect.gen(function*() {
      const [sql, events, [ann, bob]] = [yield* SqlClient.SqlClient, yield* StreamEventStore, yield* Database.people(2)]
      const from = yield* events.currentPosition
      const post = yield* postAt(ann, Date.now(), "medlar")
      yield* eventuallyAnswers(findAll(ann.id, "medlar"), [post.id])
      yield* Database.follow(bob, ann)
      yield* (yield* PostStore).edit(post.id, 1, { text: "sloe", spoiler: "", sensitive: false, language: null })
      yield* Moved.repair
      assert.isObject(yield* events.after(ann.id, from, 10))

      const tables = ["posts", "post_changes", "notifications"]
      for (const table of tables) yield* sql`UPDATE ${sql(table)} SET arrived = '900000001'`
      yield* sql`UPDATE cache_changes SET xid = '900000001'`
      yield* sql`UPDATE search_progress SET changes_from = '900000000'`
      yield* Effect.all([Moved.repair, Moved.repair], { concurrency: 2 })
      assert.isEmpty(
        yield* sql`
        SELECT FROM (
          SELECT arrived FROM posts WHERE id = ${post.id}
          UNION ALL SELECT arrived FROM post_changes UNION ALL SELECT arrived FROM notifications
          UNION ALL SELECT xid FROM cache_changes
        ) t WHERE arrived > '10'`
      )
      assert.strictEqual(yield* events.after(ann.id, from, 10), "otherDatabase")
      yield* eventuallyAnswers(findAll(ann.id, "sloe"), [post.id])
      assert.isEmpty(yield* sql`SELECT FROM post_changes, search_progress WHERE arrived >= changes_from`)
    }))

  it.effect("repairs a move that only old notifications show, and says for whom it waits", () =>
    Effect.gen(function*() {
      const [sql, [ann, bob], lines] = [yield* SqlClient.SqlClient, yield* Database.people(2), []]
      yield* Database.follow(ann, bob)
      yield* sql`
        INSERT INTO notifications (account, kind, from_account, created_at, arrived)
        VALUES (${ann.id}, 1, ${bob.id}, now() - interval '20 days', '900000001')`
      const commit = yield* hold("SELECT FROM notifications FOR UPDATE")
      const start = yield* Moved.repair.pipe(loggingTo(lines), Effect.forkChild)
      yield* Effect.promise(() =>
        soon(async () => assert.include(lines.join(), "the start waits for pg_dump (process"), 20_000)
      )
      yield* Effect.andThen(commit, Fiber.join(start))
      assert.isEmpty(yield* sql`SELECT FROM notifications WHERE arrived = '900000001'`)
    }))

  it.effect("analyzes the parent of the partitions once they have grown, or its statistics may be old", () =>
    Effect.gen(function*() {
      const [sql, ann] = [yield* SqlClient.SqlClient, yield* Database.account()]
      yield* sql`
        INSERT INTO posts (id, author, author_no, visibility)
        SELECT ${
          Snowflake.floorAt(Snowflake.epochMillis + 1)
        } + n, ${ann.id}, ${ann.no}, 0 FROM generate_series(1, 600) n`
      yield* Effect.all([sql`ANALYZE posts_early`, housekeeping, housekeeping])
      const analyses = sql`SELECT pg_stat_get_analyze_count('posts'::regclass)::int AS n`
      assert.deepStrictEqual(yield* analyses, [{ n: 1 }])
      yield* sql`SELECT FROM pg_stat_reset_single_table_counters('posts'::regclass)`
      yield* Effect.all([housekeeping, housekeeping])
      assert.deepStrictEqual(yield* analyses, [{ n: 1 }])
    }))
})
