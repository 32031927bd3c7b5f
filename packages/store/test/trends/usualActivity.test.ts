/** Trends compare a hashtag with its past days, which they read again in each round. */
import { assert, layer } from "@effect/vitest"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { TrendStore } from "../../src/trends/TrendStore.ts"
import * as Database from "../Database.ts"

const rules = { halfLifeMillis: 3_600_000, accountsMin: 3, everyMillis: 0 }

layer(Database.layer, { excludeTestServices: true })("the usual activity of a hashtag", (it) => {
  it.effect("leaves out suspended authors, without a lookup for each use", () =>
    Effect.gen(function*() {
      const [sql, trends] = [yield* SqlClient.SqlClient, yield* TrendStore]
      const now = Date.now()
      const [recent, earlier] = [yield* Database.crowd(5), yield* Database.crowd(1_000)]
      const use = (people, age) => sql`
        INSERT INTO post_tags SELECT ${Snowflake.floorAt(now - age)}::bigint + no, 'elm', account, 0 FROM authors
        WHERE account >= ${people[0].id} AND account <= ${people.at(-1).id}`
      yield* Effect.all([use(recent, 1_000), use(earlier, 2 * 86_400_000), sql`ANALYZE post_tags, authors`])
      const refresh = Database.withLookups(["authors"], Effect.andThen(trends.refresh(now, rules), trends.tags))

      const [usual, lookups] = yield* refresh
      assert.isEmpty(usual)
      assert.isBelow(lookups, 100)
      yield* sql`UPDATE authors SET disabled = true WHERE account >= ${earlier[0].id}`
      const [unusual] = yield* refresh
      assert.deepStrictEqual(unusual.map(({ tag }) => tag), ["elm"])
    }))
})
