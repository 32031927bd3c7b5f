/** Copies one database into another, as a backup and a restore do. */
import { assert, describe, it } from "@effect/vitest"
import * as PartsBlob from "@rookery/domain/posts/PartsBlob"
import { Effect, Layer, Stream } from "effect"
import { SqlClient } from "effect/sql"
import { step } from "../../src/archive/Archive.ts"
import * as Dump from "../../src/backup/Dump.ts"
import { runAll } from "../../src/backup/Layout.ts"
import { load } from "../../src/backup/Load.ts"
import { migrate, migrateTo } from "../../src/db/Migrate.ts"
import { ensurePartitions } from "../../src/db/Partitions.ts"
import { PostStore } from "../../src/posts/PostStore.ts"
import { StreamEventStore } from "../../src/streaming/StreamEventStore.ts"
import { archiveAll, archivedIds, before, readPosts } from "../archive/ArchiveFixture.ts"
import { account, follow, makeOperatorLayer, post } from "../Database.ts"
import { catchUp, eventuallyAnswers, findAll, postAt } from "../search/SearchFixture.ts"

const inNewDatabase = <A, E, R>(effect: Effect.Effect<A, E, R>) =>
  Effect.provide(effect, Layer.fresh(makeOperatorLayer()))

const values = (text: string) =>
  Effect.flatMap(SqlClient.SqlClient, (sql) => Effect.map(sql.unsafe(text).values, (rows) => rows.flat()))

/** `meanwhile` runs after the snapshot, before the first row is read. */
const save = <E, R>(meanwhile: Effect.Effect<unknown, E, R>) =>
  Effect.scoped(Effect.gen(function*() {
    const { layout, rows } = yield* Dump.open
    yield* meanwhile
    return { layout, rows: Stream.fromIterable(yield* Stream.runCollect(rows)) }
  }))

const restore = <E>(
  { layout, rows }: { layout: Dump.Dump["layout"]; rows: Stream.Stream<Stream.Success<Dump.Dump["rows"]>, E> }
) => Effect.flatMap(SqlClient.SqlClient, (sql) => sql.withTransaction(load(layout, rows, () => {})))

/** All rows of all tables and partitions, without what a restore changes on purpose. */
const contents = Effect.gen(function*() {
  const tables = yield* values(
    "SELECT tablename::text FROM pg_tables WHERE schemaname = 'public' AND tablename NOT IN ('cache_changes', 'cluster_settings') ORDER BY 1"
  )
  return yield* Effect.forEach(
    tables.map(String),
    (table) =>
      values(
        `SELECT '${table}' || (to_jsonb(t) - '{arrived,changes_from,follow_version}'::text[])::text FROM ONLY ${table} t ORDER BY 1`
      )
  )
})

const structure = values(`
  SELECT indrelid::regclass || regexp_replace(pg_get_indexdef(indexrelid), '^.* USING| WITH [(][^)]*[)]', '', 'g') FROM pg_index
    WHERE indisvalid AND indrelid::regclass::text !~ '^pg_'
  UNION ALL SELECT conrelid::regclass || pg_get_constraintdef(oid) FROM pg_constraint
  UNION ALL SELECT pg_get_triggerdef(oid) FROM pg_trigger WHERE NOT tgisinternal
  UNION ALL SELECT pg_get_functiondef(oid) FROM pg_proc WHERE pronamespace = 'public'::regnamespace ORDER BY 1`)

describe("a restored database", () => {
  it.live("equals the original at the start of the backup, with its archive and its replication", () =>
    inNewDatabase(Effect.gen(function*() {
      yield* runAll([
        "SELECT gossip_enable('{north,south}', 0::smallint, (array_fill(0, '{512}') || array_fill(1, '{512}'))::smallint[], '[]')"
      ])
      const [ada, bob] = [yield* account(), yield* account()]
      // It adds triggers, and gets deliveries. The restore must queue no more of them.
      yield* runAll([`INSERT INTO webhooks (url, description, events, private, secrets)
        VALUES ('https://receiver.invalid', '', '{status.created,favourite.created,follow.created}', true, 'whsec_')`])
      yield* follow(bob, ada)
      const old = yield* post(ada, { parts: PartsBlob.ofJson({ later: '\\N "🐦"' })! })
      yield* post(bob, { parts: PartsBlob.ofJson({ quote: String(old.id) })! })
      yield* archiveAll
      for (const text of ['tab\t line\n \\N "quote" 🐦 \u2028', "", "NULL"]) {
        yield* postAt(ada, Date.now(), text, { visibility: "private" })
      }
      yield* catchUp
      yield* runAll(["INSERT INTO write_keys SELECT 1, 'key ' || n, n FROM generate_series(1, 4500) n"])
      const picture = "decode(repeat('00ff5c0a', 15000), 'hex')"
      yield* runAll([
        `INSERT INTO logo_files VALUES ('icon.png', 'key', ${picture})`,
        `INSERT INTO custom_emoji VALUES ('rook', 'key', NULL, true, ${picture}, ${picture})`
      ])
      const state = Effect.all([contents, structure, readPosts([old.id])])
      const original = yield* state
      assert.lengthOf(yield* values("SELECT id FROM webhook_deliveries"), 6)

      // A process that starts meanwhile runs `migrate`, and must not wait for the backup.
      const saved = yield* save(Effect.all([post(bob), follow(ada, bob), account(), migrate]))
      assert.deepStrictEqual(yield* inNewDatabase(Effect.andThen(restore(saved), state)), original)
    })))

  it.live("uses no id, follow version or stream position of the lost time again, and indexes changes of another server", () =>
    inNewDatabase(Effect.gen(function*() {
      const [ada, bob] = [yield* account(), yield* account()]
      const written = yield* postAt(ada, Date.now() - 3_600_000, "heron")
      yield* catchUp
      yield* runAll([
        "UPDATE search_progress SET changes_from = '9000000000'",
        "UPDATE posts SET text = 'egret', version = 2, arrived = '9000000001'",
        "INSERT INTO post_changes (post_id, author, kind, arrived) SELECT id, author, 1, arrived FROM posts"
      ])
      const saved = yield* save(Effect.void)
      const followAndRead = Effect.andThen(
        follow(bob, ada),
        values("SELECT id, follow_version FROM follows JOIN readers ON account = follower")
      )
      const lost = yield* followAndRead
      const events = yield* StreamEventStore
      const position = yield* events.currentPosition

      yield* restore(saved)
      for (const [i, number] of (yield* followAndRead).entries()) assert.isAbove(Number(number), Number(lost[i]))
      assert.isAbove((yield* account()).no, bob.no)
      assert.strictEqual(yield* events.after(bob.id, position, 10), "otherDatabase")
      assert.isObject(yield* events.after(bob.id, yield* events.currentPosition, 10))
      assert.deepStrictEqual(yield* values("SELECT arrived::text FROM posts"), ["0"])
      yield* eventuallyAnswers(findAll(ada.id, "egret"), [written.id])
    })))

  it.live("counts no process of the backed-up server as running, and keeps the high waters of their ids", () =>
    inNewDatabase(Effect.gen(function*() {
      const soon = Date.now() + 3_600_000
      yield* runAll([
        `INSERT INTO machine_leases (machine, holder, expires_at, high_water)
          VALUES (3, 'earlier/1', ${soon}, ${soon}), (4, 'shared', ${soon}, 1)`
      ])
      yield* restore(yield* save(Effect.void))
      assert.isEmpty(yield* values("SELECT holder FROM process_levels()"))
      assert.deepStrictEqual(yield* values("SELECT high_water::float8 FROM machine_leases WHERE machine = 3"), [soon])
      assert.deepStrictEqual(yield* values("SELECT expires_at::float8 FROM machine_leases WHERE machine = 4"), [soon])
    })))

  it.live("gets the current schema from an older one, starts a half-archived month again, and names foreign tables", () =>
    Effect.gen(function*() {
      const saved = yield* inNewDatabase(Effect.gen(function*() {
        yield* runAll(["DROP SCHEMA public CASCADE", "CREATE SCHEMA public"])
        yield* Effect.andThen(migrateTo("0044_web_app"), ensurePartitions)
        yield* runAll([
          "INSERT INTO posts (id, author, author_no, visibility, text) VALUES (5, 1, 1, 0, 'old')",
          "CREATE TABLE todo AS SELECT 1 AS n",
          "ALTER TABLE accounts ADD COLUMN shoe_size serial"
        ])
        // Today's archiving needs a column that this schema lacks.
        yield* runAll(["ALTER TABLE past_parts ADD COLUMN is_rewrite boolean"])
        assert.strictEqual((yield* Effect.andThen(step(before()), step(before()))).did, "copied")
        yield* runAll(["ALTER TABLE past_parts DROP COLUMN is_rewrite"])
        return yield* save(Effect.void)
      }))
      yield* inNewDatabase(Effect.gen(function*() {
        const current = yield* structure
        assert.deepStrictEqual(yield* restore(saved), ["accounts.shoe_size", "todo"])
        assert.deepStrictEqual(yield* structure, current)
        yield* archiveAll
        assert.deepStrictEqual((yield* (yield* PostStore).byIds(yield* archivedIds)).map(({ text }) => text), ["old"])
      }))
    }))
})
