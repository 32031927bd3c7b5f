/** An invisible character may separate two words, or stand inside one. */
import { assert, layer } from "@effect/vitest"
import migration from "@rookery/migrations/released/0148_search_separators"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { hasBacklog } from "../../src/search/SearchReindex.ts"
import * as Database from "../Database.ts"
import { catchUp, findAll, postAt } from "./SearchFixture.ts"

layer(Database.layer, { excludeTestServices: true })("invisible characters in search", (it) => {
  it.effect("posts and queries have both readings", () =>
    Effect.gen(function*() {
      const ann = yield* Database.account()
      const ids = []
      for (const sign of "\u200b\u200c\u200e\u200f\u061c\u202c\u2063\u2069\ufeff\u0085") {
        ids.unshift((yield* postAt(ann, Date.now(), `ripe plums${sign}pears today, мир${sign}труд`)).id)
      }
      const persian = []
      for (const sign of "\u200b\u200c\u200d\u200f\u061c\u2060\u2063\u00ad\u0640") {
        persian.unshift((yield* postAt(ann, Date.now(), `من می${sign}روم خانه`)).id)
      }
      const spaced = yield* postAt(ann, Date.now(), "red wine")
      yield* catchUp
      for (const query of ["plums", "pears", "труд", '"ripe plums pears today"', '"ripe plumspears today"']) {
        assert.deepStrictEqual(yield* findAll(ann.id, query), ids, query)
      }
      for (const query of ["ميروم", "می\u200cروم", '"من میروم خانه"']) {
        assert.deepStrictEqual(yield* findAll(ann.id, query), persian, query)
      }
      assert.isEmpty(yield* findAll(ann.id, '"миртруд ripe"'))
      assert.deepStrictEqual(yield* findAll(ann.id, "red\u200bwine"), [spaced.id])
      assert.deepStrictEqual(yield* findAll(ann.id, "wi\u200bne"), [spaced.id])
    }))

  it.effect("what 0.8 has indexed is indexed again", () =>
    Effect.gen(function*() {
      const [sql, ann] = [yield* SqlClient.SqlClient, yield* Database.account()]
      const indexJoined = Effect.gen(function*() {
        const { id } = yield* postAt(ann, Date.now(), "kiwimango")
        yield* catchUp
        yield* sql`UPDATE posts SET text = ${"kiwi\u200bmango"} WHERE id = ${id}`
        return id
      })
      const before = yield* indexJoined
      // More than one step takes.
      yield* sql`
        INSERT INTO post_search (post_id, author, visibility, version, words)
        SELECT ${before}::bigint + 5000 + n, ${ann.id}, 0, 1, '=2 ~en' FROM generate_series(1, 600) n`
      yield* Effect.andThen(sql`DROP TABLE search_unseparated`, migration)
      const state = Effect.all([findAll(ann.id, "mango"), sql`SELECT ${sql.literal(hasBacklog)} AS busy`])
      assert.deepStrictEqual(yield* state, [[], [{ busy: true }]])

      yield* catchUp
      assert.deepStrictEqual(yield* state, [[before], [{ busy: false }]])
    }))
})
