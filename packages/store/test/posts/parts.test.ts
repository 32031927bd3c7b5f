/** Tests that the store keeps parts whose keys it does not know, and erases them with the texts. */
import { assert, layer } from "@effect/vitest"
import type { PostId } from "@rookery/domain/ids/Ids"
import * as PartsBlob from "@rookery/domain/posts/PartsBlob"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { AccountStore } from "../../src/accounts/AccountStore.ts"
import { readerOf } from "../../src/archive/Reader.ts"
import { PostStore } from "../../src/posts/PostStore.ts"
import { archiveAll, archivedIds } from "../archive/ArchiveFixture.ts"
import * as Database from "../Database.ts"

const { account, post } = Database
const text = (value: string) => ({ text: value, spoiler: "", sensitive: false, language: null })
const first = PartsBlob.ofJson({ later: { text: 'a\0 \ud800 🐦 "\\u0000"', numbers: [1e21, 0.1], none: null }, z: 1 })!
const second = PartsBlob.ofJson({ later: "second" })!

const historyOf = (id: PostId) =>
  Effect.map(PostStore.use((posts) => posts.history(id)), (versions) => versions.map(({ parts }) => parts))

const read = (id: PostId) => Effect.map(PostStore.use((posts) => posts.byIds([id])), ([found]) => found!)

const storedOf = (id: PostId) =>
  Effect.flatMap(SqlClient.SqlClient, (sql) => sql`
    SELECT parts FROM posts WHERE id = ${id} AND parts IS NOT NULL
    UNION ALL SELECT parts FROM post_edits WHERE post_id = ${id} AND parts IS NOT NULL`)

layer(Database.layer, { excludeTestServices: true, timeout: "60 seconds" })("parts of posts", (it) => {
  it.effect("are published with a post, but not with a repost", () =>
    Effect.gen(function*() {
      const ann = yield* account()
      const made = yield* post(ann, { parts: first })
      assert.deepStrictEqual([made.parts, yield* read(made.id)], [first, made])
      for (const plain of [yield* post(ann), yield* post(ann, { repostOf: made.id, parts: first })]) {
        assert.notProperty(plain, "parts")
        assert.notProperty(yield* read(plain.id), "parts")
      }
    }))

  it.effect("are ignored if the column holds something else", () =>
    Effect.gen(function*() {
      const sql = yield* SqlClient.SqlClient
      const made = yield* post(yield* account())
      for (const value of ["null", "[1]", '"text"', "{}"]) {
        yield* sql`UPDATE posts SET parts = ${value}::text::jsonb WHERE id = ${made.id}`
        assert.deepStrictEqual([yield* read(made.id), yield* historyOf(made.id)], [made, [undefined]])
      }
    }))

  it.effect("are erased with an account, also by a process that knows only the texts", () =>
    Effect.gen(function*() {
      const [sql, posts] = [yield* SqlClient.SqlClient, yield* PostStore]
      const [ann, bob] = [yield* account(), yield* account()]
      const [ofAnn, ofBob] = [yield* post(ann, { parts: first }), yield* post(bob, { parts: first })]
      yield* posts.edit(ofAnn.id, 1, text("edited"))
      assert.lengthOf(yield* storedOf(ofAnn.id), 2)
      yield* (yield* AccountStore).remove(ann.id)
      assert.strictEqual((yield* posts.remove(ofBob.id))?.post.parts, first)
      yield* sql`UPDATE posts SET text = '', spoiler = '', media = NULL WHERE id = ${ofBob.id}`
      assert.deepStrictEqual([yield* storedOf(ofAnn.id), yield* storedOf(ofBob.id)], [[], []])
    }))

  it.effect("stay with each version through edits and the archive, which drops those of deleted posts", () =>
    Effect.gen(function*() {
      const [sql, posts, ann] = [yield* SqlClient.SqlClient, yield* PostStore, yield* account()]
      const [{ id }, deleted] = [yield* post(ann, { parts: first }), yield* post(ann, { parts: first })]
      yield* posts.remove(deleted.id)
      yield* posts.edit(id, 1, text("kept"))
      yield* posts.edit(id, 2, { ...text("removed"), parts: null })
      yield* posts.edit(id, 3, { ...text("replaced"), parts: second })
      const versions = [first, first, undefined, second]
      assert.deepStrictEqual(yield* historyOf(id), versions)

      yield* archiveAll
      readerOf(sql).clear()
      assert.include(yield* archivedIds, id)
      assert.deepStrictEqual([(yield* read(id)).parts, yield* historyOf(id)], [second, versions])
      assert.deepStrictEqual([(yield* storedOf(id)).length, yield* storedOf(deleted.id)], [1, []])

      assert.strictEqual((yield* posts.edit(id, 4, text("edited in the archive")))?.post.parts, second)
      yield* archiveAll
      assert.deepStrictEqual(yield* historyOf(id), [...versions, second])
      assert.lengthOf(yield* storedOf(id), 4)
    }))
})
