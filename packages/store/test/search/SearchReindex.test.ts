/** What an earlier version indexed is found during and after reindexing, and keeps its readers. */
import { assert, layer } from "@effect/vitest"
import type { Post } from "@rookery/domain/posts/Post"
import * as IndexTerms from "@rookery/domain/search/IndexTerms"
import * as OutdatedText from "@rookery/domain/search/OutdatedText"
import * as SearchText from "@rookery/domain/search/SearchText"
import scripts from "@rookery/migrations/released/0054_scripts"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { AccountStore } from "../../src/accounts/AccountStore.ts"
import { texts } from "../../src/db/Statement.ts"
import { FeaturedTagStore } from "../../src/hashtags/FeaturedTagStore.ts"
import { FollowedTagStore } from "../../src/hashtags/FollowedTagStore.ts"
import { reindexStep } from "../../src/search/SearchReindex.ts"
import { SearchStore } from "../../src/search/SearchStore.ts"
import { archiveAll, archivedIds } from "../archive/ArchiveFixture.ts"
import * as Database from "../Database.ts"
import { catchUp, findAll, postAt } from "./SearchFixture.ts"

/** Takes the migration back. Names get the words that it found. */
const undo = Effect.flatMap(SqlClient.SqlClient, (sql) =>
  Effect.forEach([
    "DROP TABLE search_reindex, split_tags",
    "ALTER TABLE followed_tags DROP COLUMN is_outdated",
    "ALTER TABLE tags DROP COLUMN spelling, DROP COLUMN spelled_in",
    `CREATE OR REPLACE FUNCTION name_words(username text, display_name text) RETURNS tsvector LANGUAGE sql IMMUTABLE AS $$
       SELECT array_to_tsvector(array_remove(ARRAY[username, normalize(display_name, NFKD)], '')) $$`
  ], (text) => sql.unsafe(text)))

/** Indexes a post as the earlier version did, which found these hashtags in it. */
const indexAsBefore = (post: Post, tags: ReadonlyArray<string> = []) =>
  Effect.gen(function*() {
    const sql = yield* SqlClient.SqlClient
    const visibility = post.visibility === "public" ? 0 : 3
    const terms = [...IndexTerms.timesOf(post.id), ...tags.map(IndexTerms.tag)].map((term) => `'${term}'`)
    const words = [...OutdatedText.wordsOf(post.text).map(({ place, word }) => `'${word}':${place}`), ...terms].join(
      " "
    )
    yield* sql`INSERT INTO post_search (post_id, author, visibility, version, words) VALUES (${post.id}, ${post.author}, ${visibility}, 1, ${words}::text::tsvector)`
    yield* sql`DELETE FROM post_tags WHERE post_id = ${post.id}`
    yield* sql`INSERT INTO post_tags SELECT ${post.id}, unnest(${texts(tags)}), ${post.author}, 0`
    yield* sql`INSERT INTO tags AS t (tag, posts) SELECT unnest(${
      texts(tags)
    }), 1 ON CONFLICT (tag) DO UPDATE SET posts = t.posts + 1`
    return post.id
  })

layer(Database.layer, { excludeTestServices: true })("reindexing", (it) => {
  it.effect("converts posts, names and hashtags in steps, and gives no post a new reader", () =>
    Effect.gen(function*() {
      const sql = yield* SqlClient.SqlClient
      const [search, followed, featured] = [yield* SearchStore, yield* FollowedTagStore, yield* FeaturedTagStore]
      const [ann, bob] = [yield* Database.account("ann"), yield* Database.account("bob")]
      yield* undo
      const old = (text: string, tags: ReadonlyArray<string> = [], draft = {}, millis = Date.now() - 60_000) =>
        Effect.flatMap(postAt(ann, millis, text, draft), (post) => indexAsBefore(post, tags))
      const archived = yield* Effect.flatMap(
        Database.post(ann, { text: "부산에서 🍜 #Año" }),
        (post) => indexAsBefore(post, ["ano"])
      )
      yield* archiveAll
      assert.deepStrictEqual(yield* archivedIds, [archived])
      const moon = yield* old("今晚#中秋#赏月 мой ガス #AÑO", ["ano"])
      const secret = yield* old("别告诉@bob kiwi", [], { visibility: "direct" })
      const remote = yield* old("서울에서")
      yield* sql`UPDATE posts SET content = 1, text = '' WHERE id = ${remote}`
      // More than one step takes.
      yield* sql`
        WITH made AS (INSERT INTO posts (id, author, author_no, visibility, text)
          SELECT ${remote}::bigint + 5000 + n, ${ann.id}, ${ann.no}, 0, 'filler' FROM generate_series(1, 600) n RETURNING id, author)
        INSERT INTO post_search (post_id, author, visibility, version, words) SELECT id, author, 0, 1, 'filler' FROM made`
      yield* (yield* AccountStore).update(bob.id, { displayName: "김민수" })
      yield* followed.set(bob.id, "ano", true)
      yield* featured.feature(ann.id, "ano")

      yield* sql.withTransaction(scripts)
      const found = (...queries: ReadonlyArray<string>) => Effect.forEach(queries, (query) => findAll(ann.id, query))
      const named = (...queries: ReadonlyArray<string>) =>
        Effect.forEach(queries, (query) => search.accounts(SearchText.namesOf(query), 5))
      const foundBefore = found("부산에서", "мой", "ガス", "#año", "año", "서울에서")
      const always = [[archived], [moon], [moon], [moon, archived], [moon, archived], [remote]]
      assert.deepStrictEqual(
        [yield* foundBefore, yield* found("부산", "🍜"), yield* named("김민", "민수")],
        [always, [[], []], [[bob.id], []]]
      )

      const left = sql`SELECT * FROM search_reindex ORDER BY subject`
      let steps = 0
      for (let more = true; more; steps++) {
        const before = yield* left
        yield* Effect.flip(sql.withTransaction(Effect.andThen(reindexStep(sql), Effect.fail("crash"))))
        assert.deepStrictEqual([yield* left, yield* foundBefore], [before, always])
        more = yield* reindexStep(sql)
      }
      assert.strictEqual(steps, 5, "names, two parts of the posts, followers, and nothing")
      assert.deepStrictEqual(yield* found("부산", "🍜", "#中秋", "мои", "#ano"), [
        [archived],
        [archived],
        [moon],
        [],
        []
      ])
      assert.deepStrictEqual(yield* named("김민", "민수"), [[bob.id], [bob.id]])
      assert.deepStrictEqual(
        [yield* found("kiwi"), yield* findAll(bob.id, "kiwi"), yield* sql`SELECT FROM post_mentions`],
        [[[secret]], [], []]
      )

      const counts = [{ tag: "año", posts: 2n }, { tag: "中秋", posts: 1n }]
      assert.deepStrictEqual(yield* sql`SELECT tag, posts FROM tags WHERE posts <> 0 ORDER BY tag`, counts)
      assert.deepStrictEqual(
        yield* sql`SELECT tag, count(*) AS posts FROM post_tags GROUP BY tag ORDER BY 2 DESC`,
        counts
      )
      assert.deepStrictEqual(yield* search.spellings(["año"]), [{ tag: "año", spelling: "Año" }])
      assert.deepStrictEqual((yield* featured.list(ann.id)).map(({ posts, tag }) => [tag, posts]), [["año", 2]])
      const follows = Effect.map(
        sql<{ tag: string }>`SELECT tag FROM followed_tags ORDER BY id`,
        (rows) => rows.map(({ tag }) => tag)
      )
      assert.deepStrictEqual(yield* follows, ["ano", "año"])

      // A process of the earlier version still runs. It brings back no follow that a person ended.
      yield* followed.set(bob.id, "año", false)
      const late = yield* old("대구에서 #año", ["ano"])
      yield* catchUp
      assert.deepStrictEqual([yield* found("대구", "#ano"), yield* follows, yield* left], [[[late], []], ["ano"], []])

      // Spellings that appear later are added too, up to a limit. A follow that began after the upgrade means one
      // spelling.
      yield* followed.set(ann.id, "ano", true)
      yield* postAt(ann, Date.now(), "#åno #äno #anö #anø #åñö")
      yield* Effect.andThen(catchUp, catchUp)
      const counted = yield* sql`SELECT account, count(*) FROM followed_tags GROUP BY 1 ORDER BY 1`
      assert.deepStrictEqual(counted, [{ account: ann.id, count: 1n }, { account: bob.id, count: 4n }])
    }))
})
