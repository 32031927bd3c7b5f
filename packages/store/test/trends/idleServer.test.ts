/** What search and trends do while nobody writes. */
import { assert, layer } from "@effect/vitest"
import * as Limits from "@rookery/domain/Limits"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { unindexedPosts } from "../../src/PendingWork.ts"
import { PostStore } from "../../src/posts/PostStore.ts"
import { skipWhileIdle } from "../../src/trends/IdleTrends.ts"
import { TrendStore } from "../../src/trends/TrendStore.ts"
import * as Database from "../Database.ts"
import { catchUp, postAt } from "../search/SearchFixture.ts"

const minute = 60_000
const rules = { halfLifeMillis: 360 * minute, accountsMin: 3, everyMillis: minute }

/** Returns the minutes in which trends were computed. In `takenMinute`, another runner was first. */
const computedMinutes = (writesAt, takenMinute = -1) => {
  let current = 0
  const refresh = skipWhileIdle(() => Effect.succeed(current !== takenMinute), Effect.sync(() => writesAt(current)))
  return Effect.filter(Array.from({ length: 25 }, (_, n) => n), (n) => refresh((current = n) * minute, rules))
}

layer(Database.layer, { excludeTestServices: true })("an idle server", (it) => {
  it.effect("has no work for search between indexing a post and passing it", () =>
    Effect.gen(function*() {
      const sql = yield* SqlClient.SqlClient
      const hasWork = Effect.map(sql.unsafe(`SELECT WHERE ${unindexedPosts.sql}`), (rows) => rows.length > 0)
      const [ann] = yield* Database.people(1)
      yield* postAt(ann, Date.now() - 2 * Limits.overlapMillis, "settled")
      // The second post commits late, with a lower id. Neither id settles during the test.
      for (const ahead of [10 * minute, 9 * minute]) {
        yield* postAt(ann, Date.now() + ahead, "recent")
        assert.isTrue(yield* hasWork)
        yield* catchUp
        assert.isFalse(yield* hasWork)
      }
      yield* sql`UPDATE search_progress SET posts_to = 0`
      assert.isTrue(yield* hasWork)
    }))

  it.effect("computes trends after a write, and otherwise in every tenth round", () =>
    Effect.gen(function*() {
      const oneWrite = (n) => n < 13 ? "1" : "2"
      assert.deepStrictEqual(yield* computedMinutes(oneWrite), [0, 10, 13, 23])
      assert.deepStrictEqual(yield* computedMinutes(oneWrite, 13), [0, 10, 14, 24])
      assert.lengthOf(yield* computedMinutes(() => null), 25)
      const refresh = skipWhileIdle(() => Effect.succeed(true), Effect.succeed("1"))
      const early = yield* Effect.forEach([0, 29_000, 30_000], (now) => refresh(now, rules))
      assert.deepStrictEqual(early, [true, true, false], "Postgres may report a write late")
    }))

  it.effect("notices a post, a like and an option, and skips nothing while a trend can fade", () =>
    Effect.gen(function*() {
      const sql = yield* SqlClient.SqlClient
      const { sourceWrites } = yield* TrendStore
      const noticed = Effect.fnUntraced(function*(write) {
        const before = yield* sourceWrites
        const result = yield* sql.withTransaction(Effect.tap(write, sql`SELECT pg_stat_force_next_flush()::text`))
        assert.isAbove(Number(yield* sourceWrites), Number(before))
        return result
      })
      const [ann, bob] = yield* Database.people(2)
      const { id } = yield* noticed(postAt(ann, Date.now(), "#news"))
      yield* noticed((yield* PostStore).setLikes([{ postId: id, account: bob.id, liked: true }]))
      yield* noticed(sql`INSERT INTO server_options VALUES ('spam_protection', 'true')`)
      yield* sql`INSERT INTO trending_tags (tag, score, accounts) VALUES ('news', 1, 3)`
      assert.isNull(yield* sourceWrites)
    }))
})
