/** The reads of a thread do not grow with it, whatever the planner knows. */
import { assert, it } from "@effect/vitest"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { PostStore } from "../../src/posts/PostStore.ts"
import * as TopReplies from "../../src/replies/TopReplies.ts"
import * as Database from "../Database.ts"

const crowd = 10_000

const setUp = Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  const [star, fan, reader, friend] = yield* Database.people(4)
  yield* Database.follow(reader, friend)
  const root = { id: Snowflake.floorAt(Date.now()), author: star.id }
  let last = root.id - 1n
  /** Returns the last one. With `step`, each answers another post. */
  const write = Effect.fnUntraced(function*(by, to, count = 1, step = 0) {
    yield* sql`
      INSERT INTO posts (id, author, author_no, visibility, reply_to, reply_to_author, conversation)
      SELECT ${last}::bigint + n, ${by.id}, ${by.no}::int, 0, ${to?.id ?? null}::bigint - n * ${step}::int,
        ${to?.author ?? null}::bigint, ${to ? root.id : null}::bigint - n * ${step}::int
      FROM generate_series(1, ${count}::int) n`
    return { id: last += BigInt(count), author: by.id }
  })
  yield* write(star, undefined)
  return { sql, posts: yield* PostStore, star, fan, reader, friend, root, write }
})

it.live("a page's reads stay small with no, stale, skewed and even statistics", () =>
  Effect.gen(function*() {
    const { fan, friend, posts, reader, root, sql, star, write } = yield* setUp
    const totals = sql`
      SELECT sum(pg_stat_get_xact_blocks_fetched(oid))::int AS buffers, sum(pg_stat_get_xact_tuples_returned(oid))::int AS rows
      FROM pg_class WHERE relnamespace = 'public'::regnamespace`
    // Each member of a crowd pays for the last two.
    const reads = [
      ["branches", posts.branches(root.id, { author: star.id, from: 0n, size: 128 }), 1_200],
      ["for all", posts.topReplies(root.id, star.id), 700],
      ["for one", posts.topRepliesFor(root.id, star.id, reader.id), 100],
      ["latest", posts.latestRepliesBy(root, fan.id), 100]
    ] as const
    const check = (statistics) =>
      Effect.forEach(
        reads,
        Effect.fnUntraced(function*([name, read, buffersMax]) {
          const [, [before], found, [after]] = yield* Effect.all([read, totals, read, totals])
          assert.isBelow(after.buffers - before.buffers, buffersMax, `${name}, ${statistics}`)
          assert.isBelow(after.rows - before.rows, 500, `${name}, ${statistics}`)
          return found
        })
      )
    const analyze = sql`ANALYZE posts, post_counts, liked_replies`

    // One connection keeps its plans, and autovacuum sees none of the rows.
    yield* sql.withTransaction(Effect.gen(function*() {
      yield* sql`SET LOCAL transaction_timeout = 0`
      yield* check("empty")
      const liked = yield* write(fan, root, crowd)
      const [own, mine, followed] = yield* Effect.forEach([star, reader, friend], (by) => write(by, root))
      const [answer, continued] = [yield* write(star, mine), yield* write(star, own)]
      yield* sql`UPDATE posts SET deleted_at = now() WHERE id = ${own.id}`
      yield* sql`INSERT INTO post_counts (post_id, likes) SELECT id, id % 5 FROM posts`
      yield* sql`UPDATE post_counts SET likes = 300 WHERE post_id = ${liked.id}`
      const [{ replies }, forAll, forOne] = yield* check("planned when empty")
      assert.includeMembers(replies.map(({ id }) => id), [own.id, continued.id])
      assert.deepStrictEqual(
        [...forAll.slice(0, 2), ...forOne].map(({ id }) => id),
        [answer, liked, mine, followed].map(({ id }) => id)
      )
      yield* Effect.andThen(sql`DISCARD PLANS`, check("none"))
      yield* Effect.andThen(analyze, check("skewed"))
      for (const others of [10, 5_000]) {
        yield* Effect.all([
          write(friend, root, others, 1),
          write(star, undefined, others),
          analyze,
          check(`${others} other threads`)
        ])
      }
    }))
  }).pipe(Effect.provide(Database.makeLayer())), 120_000)

it.live("the likes of a reply are noted when they pass a power of two, and by the fill", () =>
  Effect.gen(function*() {
    const { fan, root, sql, write } = yield* setUp
    const reply = yield* write(fan, root)
    const noted = Effect.map(sql`SELECT likes FROM liked_replies`, (rows) => rows.map(({ likes }) => likes))
    yield* sql`INSERT INTO post_counts (post_id) SELECT id FROM posts`
    const history = yield* Effect.forEach(
      [3, 4, 7, 9, 15, 2, 5],
      (likes) => Effect.andThen(sql`UPDATE post_counts SET likes = ${likes}::int`, noted)
    )
    assert.deepStrictEqual(history, [[], [4], [4], [9], [9], [2], [5]])
    yield* sql`DELETE FROM liked_replies`
    yield* TopReplies.table.fill(sql, 0n, reply.id)
    assert.deepStrictEqual(yield* noted, [5])
  }).pipe(Effect.provide(Database.makeLayer())))
