import { assert, layer } from "@effect/vitest"
import { eventually } from "@rookery/testkit/runner/Waiting"
import { Deferred, Effect, Fiber } from "effect"
import { SqlClient } from "effect/sql"
import * as CacheChanges from "../../src/cache/CacheChanges.ts"
import * as Database from "../Database.ts"

const setUp = Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  const makeReader = Effect.map(
    CacheChanges.since(sql, undefined),
    (last) => Effect.suspend(() => Effect.map(CacheChanges.since(sql, last.position), (next) => (last = next).keys))
  )
  const logMany = (count: number) =>
    sql`SELECT count(log_cache_change('post', (n % 2)::text)) FROM generate_series(1, ${count}::int) n`
  /** Logs a key in a transaction that stays open. Returns its commit. */
  const begin = Effect.fnUntraced(function*(id: bigint) {
    const [logged, mayEnd] = [Deferred.makeUnsafe(), Deferred.makeUnsafe()]
    const steps = [CacheChanges.log(sql, "post", [id]), Deferred.succeed(logged, 0), Deferred.await(mayEnd)]
    const fiber = yield* Effect.forkChild(sql.withTransaction(Effect.all(steps)))
    yield* Deferred.await(logged)
    return Effect.andThen(Deferred.succeed(mayEnd, 0), Fiber.join(fiber))
  })
  return { begin, logMany, makeReader, read: yield* makeReader, sql }
})

layer(Database.layer, { excludeTestServices: true })("the change log", (it) => {
  it.effect("returns each change once, also beside an open transaction that commits later", () =>
    Effect.gen(function*() {
      const { begin, read, sql } = yield* setUp
      const commit = yield* begin(1n)
      yield* CacheChanges.log(sql, "post", [2n])
      assert.deepStrictEqual([yield* read, yield* read], [{ post: ["2"] }, {}])
      yield* commit
      assert.deepStrictEqual([yield* read, yield* read], [{ post: ["1"] }, {}])
    }))

  it.effect("names a viewer when their mute ends", () =>
    Effect.gen(function*() {
      const [ann, bob] = yield* Database.people(2)
      const { read, sql } = yield* setUp
      // Without triggers, so that only the time can cause the change.
      yield* sql.withTransaction(Effect.andThen(
        sql`SET LOCAL session_replication_role = replica`,
        sql`INSERT INTO mutes (account, target, account_no, target_no, notifications, expires_at)
          VALUES (${ann.id}, ${bob.id}, ${ann.no}, ${bob.no}, true, now() + interval '100 ms')`
      ))
      const named = { viewer: [String(ann.id)], notifications: [String(ann.id)] }
      assert.deepStrictEqual(yield* eventually(read, (keys) => "viewer" in keys), named)
      assert.deepStrictEqual(yield* read, {})
    }))

  it.effect("tells every reader that it was emptied, as by a failover", () =>
    Effect.gen(function*() {
      const { makeReader, read, sql } = yield* setUp
      const other = yield* makeReader
      yield* sql`DELETE FROM cache_changes`
      assert.deepStrictEqual([yield* read, yield* other, yield* read], [{ all: [] }, { all: [] }, {}])
    }))

  it.effect("prunes itself, and tells only the readers that have missed a change (I12)", () =>
    Effect.gen(function*() {
      const { begin, logMany, makeReader, read, sql } = yield* setUp
      const behind = yield* makeReader
      const commit = yield* begin(1n)
      for (let round = 0; round < 2; round++) {
        const keys = yield* Effect.andThen(logMany(27_000), read)
        assert.deepStrictEqual({ ...keys, post: keys.post.toSorted() }, { post: ["0", "1"] })
      }
      assert.isBelow((yield* sql`SELECT count(*)::int FROM cache_changes`)[0].count, 51_000)
      assert.property(yield* behind, "all")
      assert.property(yield* Effect.all([commit, logMany(500)]).pipe(Effect.andThen(read)), "all")
    }))

  it.effect("has one change for a key that a transaction repeats, as when all of a person's tokens are revoked", () =>
    Effect.gen(function*() {
      const { read, sql } = yield* setUp
      for (let round = 0; round < 2; round++) {
        yield* sql`SELECT count(log_cache_change('account', '7')) FROM generate_series(1, 51000)`
        assert.deepStrictEqual(yield* read, { account: ["7"] })
      }
    }))

  it.effect("has one change for the rest of a huge transaction", () =>
    Effect.gen(function*() {
      const { logMany, read, sql } = yield* setUp
      yield* sql.withTransaction(Effect.andThen(sql`SET LOCAL rookery.cache_changes = 50000`, logMany(3)))
      assert.hasAllKeys(yield* read, ["all"])
    }))
})
