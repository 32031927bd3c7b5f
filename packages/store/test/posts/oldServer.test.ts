/** Reads of recent posts leave old partitions alone, and still find what is old. */
import { assert, layer } from "@effect/vitest"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as Notification from "@rookery/domain/notifications/Notification"
import * as EntryBytes from "@rookery/domain/timelines/EntryBytes"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { NotificationStore } from "../../src/notifications/NotificationStore.ts"
import { PostStore } from "../../src/posts/PostStore.ts"
import { TimelineStore } from "../../src/timelines/TimelineStore.ts"
import { TrendStore } from "../../src/trends/TrendStore.ts"
import * as Database from "../Database.ts"
import { postAt } from "../search/SearchFixture.ts"

const daysAgo = (days) => Date.now() - days * 86_400_000
const everyKind = { kinds: Notification.kinds, includeFiltered: false }
const idsOf = (posts) => posts.map(({ id }) => id)

layer(Database.layer, { excludeTestServices: true })("an old server", (it) => {
  it.effect("opens no index of an old partition for a visit", () =>
    Effect.gen(function*() {
      const [sql, posts] = [yield* SqlClient.SqlClient, yield* PostStore]
      const [ann, bob] = yield* Database.people(2)
      yield* Database.follow(bob, ann)
      const first = yield* postAt(ann, Date.now(), "first")
      const reply = yield* postAt(bob, Date.now(), "reply", { replyTo: first.id })
      const visit = {
        window: (yield* TimelineStore).loadWindows([{ reader: bob.id, since: 0n }], 1, 10),
        page: posts.byIds([first.id, reply.id], "page"),
        states: posts.viewerStates([{ viewer: bob.id, postId: first.id }]),
        like: posts.commitLikes([{ account: bob.id, postId: first.id, liked: true }]),
        notifications: (yield* NotificationStore).groups(ann.id, everyKind, { limit: 20 }, Notification.groupable),
        replies: posts.branches(first.id, { author: ann.id, from: 0n, size: 10 }),
        ancestors: posts.ancestors(reply.id, 10)
      }
      const rolledBack = (effect) => sql.withTransaction(Effect.flip(Effect.orDie(effect))).pipe(Effect.flip)
      const opened =
        sql`SELECT FROM pg_locks JOIN pg_index ON indexrelid = relation WHERE pid = pg_backend_pid() AND indrelid = 'posts_early'::regclass`
      const [{ bounds }] =
        yield* sql`SELECT pg_get_expr(relpartbound, oid) AS bounds FROM pg_class WHERE relname = 'posts_early'`
      const attach = (range) =>
        Effect.andThen(
          sql`ALTER TABLE posts DETACH PARTITION posts_early`,
          sql.unsafe(`ALTER TABLE posts ATTACH PARTITION posts_early ${range}`)
        )
      yield* Effect.acquireRelease(
        attach(`FOR VALUES FROM (MINVALUE) TO (${Snowflake.floorAt(daysAgo(100))})`),
        () => Effect.orDie(attach(bounds))
      )
      for (const [name, read] of Object.entries(visit)) {
        // Planning opens all indexes, and a rollback releases them.
        const run = rolledBack(Effect.andThen(read, opened))
        assert.lengthOf(yield* sql.withTransaction(Effect.andThen(run, run)), 0, name)
      }
    }).pipe(Effect.scoped))

  it.effect("fills a window from any time, and notifies of old posts", () =>
    Effect.gen(function*() {
      const [ann, bob] = yield* Database.people(2)
      yield* Database.follow(bob, ann)
      const ids = idsOf(yield* Effect.forEach([-90, 1, 2, 60, 600, 650], (days) => postAt(ann, daysAgo(days), "post")))
      for (const size of [2, 3, 4, 5, 7]) {
        const [{ entries, floor }] = yield* (yield* TimelineStore).loadWindows(
          [{ reader: bob.id, since: 0n }],
          size,
          10
        )
        const found = Array.from({ length: EntryBytes.countOf(entries) }, (_, i) => EntryBytes.idAt(entries, i))
        assert.deepStrictEqual([found, floor], [ids.slice(0, size), ids[size - 1] ?? 0n])
      }
      yield* (yield* PostStore).setLikes(ids.map((postId) => ({ account: bob.id, postId, liked: true })))
      const likes = yield* (yield* NotificationStore).page(
        ann.id,
        { ...everyKind, kinds: ["favourite"] },
        { limit: 20 }
      )
      assert.sameMembers(likes.map(({ object }) => object), ids)
    }))

  it.effect("finds replies that are older than their parent, at any depth", () =>
    Effect.gen(function*() {
      const posts = yield* PostStore
      const [ann] = yield* Database.people(1)
      const thread = []
      for (const days of [10, 5, 300, 200]) {
        thread.push((yield* postAt(ann, daysAgo(days), "post", { replyTo: thread.at(-1) ?? null })).id)
      }
      assert.deepStrictEqual(
        idsOf((yield* posts.branches(thread[0], { author: ann.id, from: 0n, size: 10 })).replies),
        thread.slice(1)
      )
      assert.deepStrictEqual(yield* posts.ancestors(thread[3], 10), thread.slice(0, 3))
    }))

  it.effect("computes trends without a lookup for each post, hashtag and like", () =>
    Effect.gen(function*() {
      const [sql, trends] = [yield* SqlClient.SqlClient, yield* TrendStore]
      const [ann, ...fans] = yield* Database.people(4)
      yield* sql`
        WITH made AS (
          INSERT INTO posts (id, author, author_no, visibility, sensitive)
          SELECT ${
            Snowflake.floorAt(daysAgo(0.1))
          }::bigint + (n::bigint << 22), ${ann.id}, ${ann.no}::int, 0, n > 700 FROM generate_series(1, 1000) n RETURNING id, author
        ), tagged AS (INSERT INTO post_tags SELECT id, 'elm', author, 0 FROM made),
        liked AS (INSERT INTO likes SELECT a.id, made.id FROM made, accounts a WHERE a.id IN ${sql.in(idsOf(fans))})
        INSERT INTO post_counts (post_id, likes) SELECT id, 3 FROM made`
      const rules = { halfLifeMillis: 21_600_000, accountsMin: 3, everyMillis: 0 }
      const refresh = trends.refresh(Date.now(), rules)
      const [, lookups] = yield* Database.withLookups(["accounts", "authors"], refresh)
      assert.lengthOf(yield* trends.posts, 2)
      assert.isBelow(lookups, 500)
      // The sensitive ones rank first, and take no place.
      assert.isAtLeast((yield* trends.candidates(Date.now(), rules)).posts.length, 200)
    }))
})
