import { assert, layer } from "@effect/vitest"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { int8s } from "../../src/db/Statement.ts"
import * as RecentInteractions from "../../src/posts/RecentInteractions.ts"
import * as ReactionReviews from "../../src/reactions/ReactionReviews.ts"
import { crowd, layer as database, people, post, suspend, withBuffers } from "../Database.ts"

/** Without the triggers that count. */
const like = (sql, { id }, fans, emoji) =>
  sql.withTransaction(Effect.andThen(
    sql`SET LOCAL session_replication_role = replica`,
    sql`INSERT INTO likes (account, post_id, emoji) SELECT unnest(${
      int8s(fans.map((fan) => fan.id))
    }), ${id}, ${emoji}::text`
  ))

layer(database, { excludeTestServices: true })("plans that were made before the first reaction", (it) => {
  it.effect("do not read those of a viral post to find one person's", () =>
    Effect.gen(function*() {
      const [sql, [star, early, late], fans] = [yield* SqlClient.SqlClient, yield* people(3), yield* crowd(6_000)]
      const [ordinary, viral] = [yield* post(star), yield* post(star)]
      yield* like(sql, ordinary, fans.slice(0, 500), null)
      yield* sql`VACUUM (ANALYZE) likes`
      const buffersOf = (effect) => Effect.map(withBuffers(effect), ([, buffers]) => buffers)
      const costs = (person) =>
        Effect.all({
          home: buffersOf(RecentInteractions.read(sql, [person.id], 200)),
          suspension: buffersOf(suspend(person)),
          review: Effect.andThen(
            sql`INSERT INTO reaction_reviews (account) VALUES (${person.id})`,
            buffersOf(ReactionReviews.step(sql))
          )
        })
      // The transaction stays on the connection that has the plans, and the crowd comes on another.
      const run = Effect.runPromiseWith(yield* Effect.context())
      const crowdComes = Effect.promise(() => run(like(sql, viral, fans, "🎉")))
      const [before, , after] = yield* sql.withTransaction(Effect.all([costs(early), crowdComes, costs(late)]))
      assert.deepStrictEqual(Object.keys(before).filter((name) => after[name] > before[name] + 20), [])
    }))
})
