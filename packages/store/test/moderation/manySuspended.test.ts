/** Reads do not grow with the number of suspended accounts. */
import { assert, layer } from "@effect/vitest"
import { Effect, Record } from "effect"
import { SqlClient } from "effect/sql"
import { GraphStore } from "../../src/graph/GraphStore.ts"
import { dailyUsages } from "../../src/hashtags/TagUsage.ts"
import * as TopReplies from "../../src/replies/TopReplies.ts"
import { TimelineStore } from "../../src/timelines/TimelineStore.ts"
import * as Database from "../Database.ts"
import { catchUp, findAll, postAt } from "../search/SearchFixture.ts"

/** More than a hash table holds with the smallest `work_mem`. */
const suspended = 3_000

/** Counts the index entries that a read takes from the tables of sanctions. */
const entriesReadBy = Effect.fnUntraced(function*(read) {
  const sql = yield* SqlClient.SqlClient
  const entries = sql`
    SELECT sum(pg_stat_get_xact_tuples_returned(indexrelid))::int AS count FROM pg_index
    WHERE indrelid::regclass::text IN ('authors', 'restrictions')`
  const shrink = sql`SELECT set_config('work_mem', '64kB', true), set_config('hash_mem_multiplier', '1', true)`
  const [, [before], , [after]] = yield* sql.withTransaction(Effect.all([shrink, entries, read, entries]))
  return after.count - before.count
})

layer(Database.layer, { excludeTestServices: true })("beside many suspended accounts", (it) => {
  it.effect("a read looks up only the authors that it meets", () =>
    Effect.gen(function*() {
      const [sql, graph, timelines] = [yield* SqlClient.SqlClient, yield* GraphStore, yield* TimelineStore]
      const [ann, bob] = yield* Database.people(2)
      yield* Database.follow(bob, ann)
      yield* Database.follow(ann, bob)
      const post = yield* postAt(ann, Date.now(), "plums #jam", { tags: ["jam"] })
      const reply = yield* postAt(bob, Date.now(), "yes", { replyTo: post.id })
      yield* postAt(ann, Date.now(), "thanks", { replyTo: reply.id })
      yield* catchUp
      yield* Database.crowd(suspended)
      yield* sql`UPDATE authors SET disabled = true WHERE account > ${bob.id}`
      yield* sql`INSERT INTO restrictions (account, limited) SELECT account, true FROM authors WHERE disabled`
      yield* sql`VACUUM ANALYZE authors, restrictions`

      const shownTo = { viewer: bob.id, context: "home" }
      const counts = yield* Effect.all(Record.map({
        search: findAll(bob.id, "plums"),
        topReplies: TopReplies.forAll(sql, post.id, ann.id),
        screenedReplies: TopReplies.screened(sql, post.id, ann.id, 10),
        followedReplies: TopReplies.forViewer(sql, post.id, ann.id, ann.id),
        authorsOfTag: graph.authorsOf(["jam"], 10),
        usage: dailyUsages(sql, ["jam"], Date.now(), "post_tags t WHERE t.tag = w.tag"),
        home: timelines.homePage(bob.id, { maxId: undefined, sinceId: 0n, minId: 0n, limit: 20, shownTo })
      }, (read) => entriesReadBy(read)))
      assert.deepStrictEqual(Record.filter(counts, (count) => count > 50), {})
      assert.isBelow(yield* entriesReadBy(graph.popular(10)), suspended + 50, "the ranking reads each author once")
    }), 60_000)
})
