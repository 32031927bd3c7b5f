/** What pages of up to a few hundred sources cost, in rows and buffers. */
import { assert, layer } from "@effect/vitest"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { int8s } from "../../src/db/Statement.ts"
import { ListStore } from "../../src/lists/ListStore.ts"
import { TimelineStore } from "../../src/timelines/TimelineStore.ts"
import * as Database from "../Database.ts"

/** Returns the result of `effect`, and the entries that it read in the indexes of a table and of its partitions. */
const withRows = Effect.fnUntraced(function*(table: string, effect) {
  const sql = yield* SqlClient.SqlClient
  const rows = sql`
    SELECT sum(pg_stat_get_xact_tuples_returned(indexrelid))::int AS count FROM pg_index
    WHERE coalesce(pg_partition_root(indrelid), indrelid) = ${table}::text::regclass`
  const byIndexes = sql`SET LOCAL enable_seqscan = off`
  const [, [before], result, [after]] = yield* sql.withTransaction(Effect.all([byIndexes, rows, effect, rows]))
  return [result, after.count - before.count]
})

const ofAccounts = (sql, accounts) => sql`FROM accounts WHERE id = ANY(${int8s(accounts.map(({ id }) => id))})`

const followAll = (sql, reader, followees) => sql`
  INSERT INTO follows (follower, followee, follower_no, followee_no, follower_shard, active)
  SELECT ${reader.id}, id, ${reader.no}, no, 1, true ${ofAccounts(sql, followees)}`

/** The authors take turns, from `start` on. Returns the ids, newest first. */
const write = (sql, authors, each: number, start: number, replyTo: bigint | null = null) =>
  Effect.map(
    sql`WITH made AS (
      INSERT INTO posts (id, author, author_no, visibility, reply_to, reply_to_author)
      SELECT ${Snowflake.floorAt(start)}::bigint + row_number() OVER (ORDER BY n, a.id), a.id, a.no, 0,
        ${replyTo}::bigint, ${replyTo}::bigint
      FROM (SELECT id, no ${ofAccounts(sql, authors)}) a, generate_series(1, ${each}::int) n RETURNING id
    ) SELECT id FROM made ORDER BY id DESC`,
    (rows) => rows.map(({ id }) => id)
  )

const newest = { maxId: undefined, sinceId: 0n, minId: 0n }

layer(Database.layer, { excludeTestServices: true })("with up to a few hundred sources", (it) => {
  it.effect("a long page reads a few times its length, also if most followees are silent or dormant", () =>
    Effect.gen(function*() {
      const [sql, timelines] = [yield* SqlClient.SqlClient, yield* TimelineStore]
      const [reader, ...followees] = yield* Database.crowd(201)
      yield* followAll(sql, reader, followees)
      const now = Date.now()
      const dormant = yield* write(sql, followees.slice(40, 80), 5, now - 30_000)
      const active = yield* write(sql, followees.slice(0, 40), 200, now - 20_000)
      const ids = [...yield* write(sql, followees.slice(0, 1), 120, now - 10_000), ...active, ...dormant]
      for (const [minId, expected] of [[0n, ids.slice(0, 200)], [1n, ids.slice(-200)]]) {
        const [page, rows] = yield* withRows("posts", timelines.homePage(reader.id, { ...newest, minId, limit: 200 }))
        assert.deepStrictEqual(page.map(({ id }) => id), expected)
        assert.isBelow(rows, 2_000)
      }
      const [page, rows] = yield* withRows("posts", timelines.homePage(reader.id, { ...newest, limit: 800 }))
      assert.deepStrictEqual(page.map(({ id }) => id), ids.slice(0, 800))
      assert.isBelow(rows, 5_000)
    }))

  it.effect("a small list does not read all follows of its owner", () =>
    Effect.gen(function*() {
      const [sql, lists] = [yield* SqlClient.SqlClient, yield* ListStore]
      const [owner, member, ...others] = yield* Database.crowd(500)
      yield* followAll(sql, owner, [member, ...others])
      const [{ id }] = yield* sql`
        INSERT INTO lists (owner, title, replies, exclusive) VALUES (${owner.id}, 'One', 0, false) RETURNING id`
      yield* sql`
        INSERT INTO list_members (list, account, account_no, owner, exclusive)
        VALUES (${id}, ${member.id}, ${member.no}, ${owner.id}, false)`
      const replies = yield* write(sql, [member], 5, Date.now() - 60_000, others[0].id)
      const query = { ...newest, limit: 20, shownTo: { viewer: owner.id, context: "named" } }
      const list = { id, owner: owner.id, repliesPolicy: "followed" }
      const [page, rows] = yield* withRows("follows", lists.page(list, query))
      assert.deepStrictEqual(page, replies)
      assert.isBelow(rows, 50)
    }))

  it.effect("a scan of imported posts, which are not stored in the order of their ids, costs about what lookups do", () =>
    Effect.gen(function*() {
      const [sql, timelines] = [yield* SqlClient.SqlClient, yield* TimelineStore]
      const [reader, stranger, ...followees] = yield* Database.crowd(302)
      yield* followAll(sql, reader, followees)
      yield* sql`
        INSERT INTO posts (id, author, author_no, visibility)
        SELECT ${Snowflake.floorAt(Date.now())}::bigint + n, a.id, a.no, 0 FROM generate_series(1, 9000) n
        JOIN accounts a ON a.id = CASE WHEN n % 400 = 0 THEN ${followees[0].id}::bigint ELSE ${stranger.id}::bigint END
        ORDER BY n % 50, n`
      const [page, buffers] = yield* Database.withBuffers(timelines.homePage(reader.id, { ...newest, limit: 20 }))
      assert.lengthOf(page, 20)
      assert.isBelow(buffers, 20 * followees.length)
    }))
})
