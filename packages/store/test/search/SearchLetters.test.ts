/**
 * Search and hashtags without accents: the database has the same rules as the code, and rows of earlier versions are
 * found.
 */
import { assert, layer } from "@effect/vitest"
import * as Letters from "@rookery/domain/text/Letters"
import letters from "@rookery/migrations/released/0042_letters"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import type { AccountRow } from "../../src/accounts/AccountStore.ts"
import { AccountStore } from "../../src/accounts/AccountStore.ts"
import { sweep } from "../../src/db/Sweep.ts"
import { PostStore } from "../../src/posts/PostStore.ts"
import { SearchStore } from "../../src/search/SearchStore.ts"
import { PublicTimelineStore } from "../../src/timelines/PublicTimelineStore.ts"
import * as Database from "../Database.ts"
import { catchUp, eventuallyAnswers, findAll, postAt } from "./SearchFixture.ts"

/** Takes the migration back, so that it can run again on rows of the earlier version. */
const undo = Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  yield* sql`DROP TABLE search_letters`
  for (
    const name of ["search_words", "tag_key", "search_form"]
  ) {
    yield* sql.unsafe(`DROP FUNCTION ${name} CASCADE`)
  }
})

const tagPage = (tag: string) =>
  Effect.flatMap(
    PublicTimelineStore,
    (timelines) => timelines.page(`#${tag}`, { maxId: undefined, sinceId: 0n, minId: 0n, limit: 20 })
  )

const countedWrong = Effect.flatMap(
  SqlClient.SqlClient,
  (sql) =>
    sql`SELECT t.tag, t.posts FROM tags t WHERE t.posts <> (SELECT count(*) FROM post_tags p WHERE p.tag = t.tag AND p.visibility = 0)`
)

const named = (word: string) => Effect.flatMap(SearchStore, (search) => search.accounts([word], 10))

const rename = (account: AccountRow, displayName: string) =>
  Effect.flatMap(AccountStore, (accounts) => accounts.update(account.id, { displayName }))

layer(Database.layer, { excludeTestServices: true })("letters with and without accents", (it) => {
  it.effect("have the same forms in the code and in the database, in every script", () =>
    Effect.gen(function*() {
      const sql = yield* SqlClient.SqlClient
      // Unicode added marks of the range 1ac0 to 1aff lately, and the two sides may have different versions of it.
      const texts = Array.from({ length: 0x3000 - 0xa0 }, (_, i) => String.fromCodePoint(0xa0 + i)).filter((one) =>
        /[\p{L}\p{M}]/u.test(one) && !/[\u1ac0-\u1aff]/.test(one)
      )
        .flatMap((one) => [one, `a${one}`, `${one}\u0301`, `е${one}x`])
      const rows = yield* sql<{ text: string; searched: string; tag: string }>`
        SELECT t.text, search_form(t.text) AS searched, tag_key(t.text) AS tag FROM jsonb_array_elements_text(${
          JSON.stringify(texts)
        }::jsonb) AS t (text)`
      assert.isAbove(rows.length, 20_000)
      const differing = rows.filter(({ searched, tag, text }) =>
        searched !== Letters.searchForm(text) || Letters.mergedTag(tag) !== Letters.tagKey(text)
      )
      assert.deepStrictEqual(differing.slice(0, 10), [])
    }))

  it.effect("are found after the upgrade in the rows that the earlier version wrote", () =>
    Effect.gen(function*() {
      const sql = yield* SqlClient.SqlClient
      const posts = yield* PostStore
      const search = yield* SearchStore
      const [ann, bob] = yield* Database.people(2)
      const cafe = yield* postAt(ann!, Date.now(), "#café #cafe in Łódź, أحمد")
      const may = yield* postAt(ann!, Date.now(), "#май don't")
      yield* catchUp
      yield* undo
      // Rows as the earlier version wrote them.
      yield* sql`DELETE FROM post_tags WHERE post_id = ${cafe.id}`
      yield* sql`INSERT INTO post_tags (post_id, tag, author, visibility) SELECT ${cafe.id}, t, ${
        ann!.id
      }, 0 FROM unnest('{café,cafe}'::text[]) t`
      yield* sql`DELETE FROM tags WHERE tag = 'cafe'`
      yield* sql`INSERT INTO tags (tag, posts) VALUES ('café', 1), ('cafe', 1)`
      const earlier = `'cafe':1,2 'in':3 'łodz':4 'أحمد':5 '#cafe' '#café'`.normalize("NFD").replace(
        "cafe\u0301",
        "café"
      )
      yield* sql`UPDATE post_search SET words = ${`${earlier} `}::text::tsvector || array_to_tsvector(array(SELECT lexeme FROM unnest(words) WHERE left(lexeme, 1) = ':')) WHERE post_id = ${cafe.id}`
      yield* rename(bob!, "Łukasz")

      yield* sql.withTransaction(letters)
      assert.deepStrictEqual(
        [yield* tagPage("cafe"), yield* tagPage("café"), yield* tagPage("май")],
        [[cafe.id], [], [may.id]]
      )
      assert.deepStrictEqual([yield* search.tags("caf", 10), yield* countedWrong], [["cafe"], []])
      assert.deepStrictEqual([yield* named("lukasz"), yield* named("łukasz")], [[bob!.id], [bob!.id]])
      const found = (text: string) => findAll(ann!.id, text)
      for (const text of ["Łódź", "#café", "أحمد"]) assert.deepStrictEqual(yield* found(text), [cafe.id], text)
      assert.deepStrictEqual(yield* found("lodz"), [], "this row is not converted yet")

      yield* sweep({ notificationDays: 90 })
      assert.deepStrictEqual(yield* sql`SELECT FROM search_letters`, [])
      for (const text of ["Łódź", "lodz", "LODZ", "#café", "#cafe", "احمد", '"cafe in lodz"']) {
        assert.deepStrictEqual(yield* found(text), [cafe.id], text)
      }
      assert.deepStrictEqual(
        [yield* found("don't"), yield* found("#май"), yield* found("#маи")],
        [[may.id], [may.id], []]
      )
      yield* posts.remove(cafe.id)
      yield* eventuallyAnswers(found("lodz"), [])
      assert.deepStrictEqual([yield* search.tags("caf", 10), yield* countedWrong], [[], []])
    }))
})
