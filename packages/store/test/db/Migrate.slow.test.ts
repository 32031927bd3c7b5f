import { assert, describe, it, layer } from "@effect/vitest"
import type { PostId } from "@rookery/domain/ids/Ids"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import ends from "@rookery/migrations/released/0030_ends"
import postApps from "@rookery/migrations/released/0045_post_apps"
import { lockWriters } from "@rookery/migrations/released/lockWriters"
import * as TestDatabase from "@rookery/testkit/TestDatabase"
import { Effect, Redacted } from "effect"
import { SqlClient } from "effect/sql"
import { inject } from "vitest"
import type { AccountRow } from "../../src/accounts/AccountStore.ts"
import * as Client from "../../src/db/Client.ts"
import { checkShardCount, checkSharedSettings, migrate, replaceSharedSettings } from "../../src/db/Migrate.ts"
import { ensurePartitions } from "../../src/db/Partitions.ts"
import { sweep } from "../../src/db/Sweep.ts"
import { notificationKind } from "../../src/notifications/NotificationWrites.ts"
import { PostStore } from "../../src/posts/PostStore.ts"
import * as Database from "../Database.ts"

const empty = { serverUrl: inject("postgresUrl"), template: "empty", migrate: () => Effect.void }

const partitions = Effect.flatMap(SqlClient.SqlClient, (sql) => sql<{ name: string }>`
  SELECT relname::text AS name FROM pg_inherits JOIN pg_class c ON c.oid = inhrelid
  WHERE inhparent = 'posts'::regclass ORDER BY 1`)

describe("migrate", () => {
  it.live("runs once if several processes start together, and does nothing when repeated", () =>
    Effect.scoped(Effect.gen(function*() {
      const url = Redacted.make(yield* TestDatabase.make(empty))
      const client = () => Client.operatorLayer({ url, applicationName: "migrate test" })
      const runs = Array.from({ length: 4 }, () => Effect.provide(migrate, client()))
      const completed = yield* Effect.all(runs, { concurrency: "unbounded" })
      assert.strictEqual(completed.filter((migrations) => migrations.length > 0).length, 1)
      assert.deepStrictEqual(yield* Effect.provide(migrate, client()), [])
    })))
})

layer(Database.layer, { excludeTestServices: true })("a migrated database", (it) => {
  it.effect("notes no changes for other datacenters until it knows one", () =>
    Effect.gen(function*() {
      const sql = yield* SqlClient.SqlClient
      const [ann, bob] = yield* Database.people(2)
      yield* Database.follow(ann!, bob!)
      yield* Database.post(bob!)
      // Polls get versions from the beginning, so that a second datacenter can tell which state is newer.
      const triggers = yield* sql`SELECT 1 FROM pg_trigger WHERE tgname LIKE 'gossip%' AND tgrelid <> 'polls'::regclass`
      const sent = yield* sql`SELECT 1 FROM gossip_outbox UNION ALL SELECT 1 FROM gossip_marks`
      assert.deepStrictEqual([triggers.length, sent.length], [0, 0])
    }))

  it.effect("has short conditions in the triggers on new posts, since every statement parses them again", () =>
    Effect.gen(function*() {
      const long = yield* (yield* SqlClient.SqlClient)`
        SELECT tgname::text, length(tgqual::text) FROM pg_trigger
        WHERE tgrelid = 'posts'::regclass AND tgtype & 4 <> 0 AND length(tgqual::text) > 900`
      assert.deepStrictEqual(long, [])
    }))

  it.effect("adds new columns of posts also to the copy of a partition that is being archived", () =>
    Effect.gen(function*() {
      const sql = yield* SqlClient.SqlClient
      const columns = yield* Effect.flip(sql.withTransaction(Effect.gen(function*() {
        yield* sql`ALTER TABLE posts DROP COLUMN app`
        yield* sql`CREATE TABLE posts_old_packed (LIKE posts)`
        yield* sql`INSERT INTO past_parts (name, from_id, to_id, copied_to, tidied_to, posts_total) VALUES ('posts_old', 0, 1, 0, 0, 0)`
        yield* postApps
        // The failure rolls everything back.
        return yield* Effect.fail(
          yield* sql`
          SELECT attrelid::regclass::text AS name FROM pg_attribute
          WHERE attname = 'app' AND NOT attisdropped AND attrelid IN ('posts'::regclass, 'posts_old_packed'::regclass) ORDER BY 1`
        )
      })))
      assert.deepStrictEqual(columns, [{ name: "posts" }, { name: "posts_old_packed" }])
    }))

  it.effect("keeps the shard count that it was created with", () =>
    Effect.gen(function*() {
      yield* checkShardCount(127)
      yield* checkShardCount(127)
      const error = yield* Effect.flip(checkShardCount(131))
      assert.include(error.message, "127 shards")
    }))

  it.effect("keeps the shared settings of the first member until no member is running", () =>
    Effect.gen(function*() {
      const sql = yield* SqlClient.SqlClient
      const lock = 4_711n
      yield* checkSharedSettings({ REFRESH: 2_000, EXPIRATION: 6_000 })
      yield* checkSharedSettings({ REFRESH: 2_000, EXPIRATION: 6_000 })
      const error = yield* Effect.flip(checkSharedSettings({ REFRESH: 2_000, EXPIRATION: 3_000 }))
      assert.include(
        error.message,
        "run with EXPIRATION 6000, this one was given 3000: give it the same, or change it for all"
      )
      yield* Effect.scoped(Effect.gen(function*() {
        const member = yield* sql.reserve
        yield* member.executeRaw(`SELECT pg_advisory_lock_shared(${lock})`, [])
        assert.include(
          (yield* Effect.flip(replaceSharedSettings({ EXPIRATION: 3_000 }, lock))).message,
          "stop every member"
        )
        yield* replaceSharedSettings({ EXPIRATION: 6_000 }, lock)
        yield* member.executeRaw(`SELECT pg_advisory_unlock_shared(${lock})`, [])
      }))
      yield* replaceSharedSettings({ EXPIRATION: 3_000 }, lock)
      yield* checkSharedSettings({ REFRESH: 2_000, EXPIRATION: 3_000 })
    }))

  it.effect("accepts posts of any time, and moves those in the tail into new months", () =>
    Effect.gen(function*() {
      const sql = yield* SqlClient.SqlClient
      const posts = yield* PostStore
      const [ann] = yield* Database.people(1)
      const ids = [0, 1, 24, 120].map((months) => {
        const now = new Date()
        const at = Date.UTC(now.getUTCFullYear(), now.getUTCMonth() + months, 15)
        return Snowflake.make(at, 1, 1) as PostId
      })
      const rows = ids.map((id) => ({ ...Database.row(ann!, 1), id }))
      assert.isTrue((yield* posts.publish(rows)).every((result) => result._tag === "Published"))
      const months = (yield* partitions).map((row) => row.name).filter((name) => /[0-9]{6}$/.test(name))
      assert.strictEqual(months.length, 2)
      // Simulates a month without a partition: its posts are in the tail.
      yield* sql.withTransaction(Effect.gen(function*() {
        yield* sql`CREATE TEMP TABLE kept ON COMMIT DROP AS SELECT * FROM posts`
        for (const name of [...months.slice(1), "posts_tail"]) yield* sql.unsafe(`DROP TABLE ${name}`)
        const above = Snowflake.floorAt(Date.UTC(Number(months[1]!.slice(6, 10)), Number(months[1]!.slice(10)) - 1, 1))
        yield* sql.unsafe(`CREATE TABLE posts_tail PARTITION OF posts FOR VALUES FROM (${above}) TO (MAXVALUE)`)
        yield* sql`INSERT INTO posts SELECT * FROM kept ON CONFLICT DO NOTHING`
      }))
      const before = (yield* partitions).map((row) => row.name)
      assert.notInclude(before, months[1])
      yield* Effect.all([ensurePartitions, ensurePartitions], { concurrency: 2 })
      assert.includeMembers((yield* partitions).map((row) => row.name), months)
      assert.sameMembers((yield* posts.byIds(ids)).map((post) => post.id), ids)
      const tail = yield* sql<{ id: bigint }>`SELECT id FROM posts_tail ORDER BY id`
      assert.deepStrictEqual(tail.map((row) => row.id), ids.slice(2))
    }))

  it.effect("deletes follow requests that exist beside a follow, with their notifications, and no others", () =>
    Effect.gen(function*() {
      const sql = yield* SqlClient.SqlClient
      const [ann, bob, eve] = yield* Database.people(3)
      yield* Database.follow(bob!, ann!)
      for (const one of [bob!, eve!]) {
        yield* sql`
          INSERT INTO follow_requests (account, target, account_no, target_no, reblogs, notify)
          VALUES (${one.id}, ${ann!.id}, ${one.no}, ${ann!.no}, true, false)`
        yield* sql`INSERT INTO notifications (account, kind, from_account) VALUES (${
          ann!.id
        }, ${notificationKind.follow_request}, ${one.id})`
      }
      yield* ends
      const requests = yield* sql`SELECT account FROM follow_requests WHERE target = ${ann!.id}`
      const notifications = yield* sql`SELECT from_account AS account FROM notifications WHERE account = ${
        ann!.id
      } AND kind = ${notificationKind.follow_request}`
      assert.deepStrictEqual([requests, notifications], [[{ account: eve!.id }], [{ account: eve!.id }]])
    }))

  it.effect("can be migrated while people write, without failures on either side", () =>
    Effect.gen(function*() {
      const sql = yield* SqlClient.SqlClient
      const people = yield* Database.people(6)
      const first = yield* Database.post(people[0]!)
      const write = (author: AccountRow, i: number) =>
        Database.attempt(author, i % 2 === 0 ? { replyTo: first.id } : {})
      const writes = people.map((author) =>
        Effect.forEach(Array.from({ length: 15 }, (_, i) => i), (i) => write(author, i))
      )
      const migrations = Effect.forEach(Array.from({ length: 15 }), () => sql.withTransaction(lockWriters(sql)))
      const [results] = yield* Effect.all([Effect.all(writes, { concurrency: "unbounded" }), migrations], {
        concurrency: 2
      })
      assert.isTrue(results.flat().every((result) => result._tag === "Published"))
    }))

  it.effect("deletes request keys after a day, and finishes interrupted deletions", () =>
    Effect.gen(function*() {
      const sql = yield* SqlClient.SqlClient
      const posts = yield* PostStore
      const [ann, bob] = yield* Database.people(2)
      const fresh = { ...Database.row(ann!, 1), id: Snowflake.make(Date.now(), 1, 2) as PostId }
      yield* posts.publish([fresh])
      const repost = yield* Database.post(bob!, { repostOf: fresh.id })
      yield* sql`UPDATE posts SET deleted_at = now() WHERE id = ${fresh.id}`
      const swept = yield* sweep({ notificationDays: 90 })
      assert.isAtLeast(swept.keys, 1)
      assert.strictEqual(swept.reposts, 1)
      assert.deepStrictEqual(yield* posts.byIds([repost.id]), [])
      const keys = yield* sql<{ postId: bigint }>`SELECT post_id AS "postId" FROM write_keys WHERE account = ${ann!.id}`
      assert.deepStrictEqual(keys, [{ postId: fresh.id }])
    }))
})
