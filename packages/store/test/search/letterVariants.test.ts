/** Converts the hashtags, words and names that 0.10 has stored with variants of letters. */
import { assert, layer } from "@effect/vitest"
import migration from "@rookery/migrations/released/0170_letter_variants"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { hasBacklog } from "../../src/search/SearchReindex.ts"
import { SearchStore } from "../../src/search/SearchStore.ts"
import * as Database from "../Database.ts"
import { catchUp, findAll, postAt } from "./SearchFixture.ts"

const [arabic, persian, mixed] = ["\u0643تاب\u064a", "\u06a9تاب\u06cc", "\u06a9ت\u0640اب\u200c\u064a"]

layer(Database.layer, { excludeTestServices: true })("variants of letters", (it) => {
  it.effect("are merged in what 0.10 has stored", () =>
    Effect.gen(function*() {
      const [sql, search] = [yield* SqlClient.SqlClient, yield* SearchStore]
      const [ann, bob] = yield* Database.people(2)
      const asIn010 = Effect.fnUntraced(function*(...tags: ReadonlyArray<string>) {
        const { id } = yield* postAt(ann, Date.now(), "old")
        yield* catchUp
        for (const tag of tags) {
          yield* sql`INSERT INTO post_tags VALUES (${id}, ${tag}, ${ann.id}, 0)`
          yield* sql`UPDATE post_search SET words = words || ${`${
            tag === mixed ? "" : `${tag}:1`
          } #${tag}`}::text::tsvector WHERE post_id = ${id}`
          yield* sql`INSERT INTO tags AS t VALUES (${tag}, 1, ${tag}, ${id}) ON CONFLICT (tag) DO UPDATE SET posts = t.posts + 1`
        }
        return id
      })
      const ids = [yield* asIn010(persian), yield* asIn010(persian, arabic, mixed), yield* asIn010(arabic)].toReversed()
      const parted = yield* postAt(ann, Date.now(), "مي روم")
      yield* catchUp
      yield* sql`UPDATE posts SET text = ${"می\u200cروم"} WHERE id = ${parted.id}`
      // More than one step takes.
      yield* sql`
        INSERT INTO post_search (post_id, author, visibility, version, words)
        SELECT ${ids[0]}::bigint + 5000 + n, ${ann.id}, 0, 1, '=2 ~en' FROM generate_series(1, 600) n`
      for (const table of [sql("followed_tags"), sql("featured_tags")]) {
        for (const [{ id }, tag] of [[ann, persian], [ann, mixed], [bob, persian], [bob, arabic]] as const) {
          yield* sql`INSERT INTO ${table} (account, tag) VALUES (${id}, ${tag})`
        }
      }
      yield* sql`INSERT INTO for_you_less (account, post_id, author, tags) VALUES (${bob.id}, ${
        ids[0]
      }, ${ann.id}, ARRAY[${persian}::text])`
      yield* sql`INSERT INTO trend_reviews VALUES ('tag', ${mixed}, false), ('tag', ${arabic}, true)`
      yield* sql`CREATE OR REPLACE FUNCTION name_words(username text, display_name text) RETURNS tsvector
        LANGUAGE sql IMMUTABLE AS $$ SELECT array_to_tsvector(ARRAY['=', '=' || display_name]) $$`
      yield* sql`UPDATE accounts SET display_name = ${persian} WHERE id = ${bob.id}`

      yield* Effect.andThen(sql`DROP TABLE search_variants`, sql.withTransaction(migration))
      assert.deepStrictEqual(yield* sql`SELECT approved FROM trend_reviews WHERE key = ${arabic}`, [{
        approved: false
      }])
      assert.deepStrictEqual(yield* findAll(ann.id, arabic), ids.slice(0, 2), "the oldest post is not converted yet")
      for (const query of [persian, `#${persian}`]) assert.deepStrictEqual(yield* findAll(ann.id, query), ids)

      yield* catchUp
      assert.deepStrictEqual(yield* search.accounts([arabic], 10), [bob.id])
      for (const query of [arabic, persian, `#${arabic}`, `#${mixed}`, `"old ${arabic}"`]) {
        assert.deepStrictEqual(yield* findAll(ann.id, query), ids, query)
      }
      for (const query of ["ميروم", "می\u200cروم", "روم"]) {
        assert.deepStrictEqual(yield* findAll(ann.id, query), [parted.id], query)
      }
      for (const [table, count] of [["post_tags", 3], ["followed_tags", 2], ["featured_tags", 2]] as const) {
        assert.deepStrictEqual(yield* sql`SELECT tag, count(*)::int FROM ${sql(table)} GROUP BY 1`, [{
          tag: arabic,
          count
        }])
      }
      assert.deepStrictEqual(yield* sql`SELECT tags FROM for_you_less`, [{ tags: [arabic] }])
      assert.deepStrictEqual(
        yield* sql`SELECT tag, posts, spelling FROM tags WHERE posts <> 0`,
        [{ tag: arabic, posts: 3n, spelling: persian }]
      )
      const stemmed = yield* sql`SELECT FROM post_search WHERE words @@ '~ar'::tsquery AND post_id <> ${parted.id}`
      assert.lengthOf(stemmed, 2, "converted rows get stems")
      assert.deepStrictEqual(yield* sql`SELECT ${sql.literal(hasBacklog)} AS busy`, [{ busy: false }])
    }))
})
