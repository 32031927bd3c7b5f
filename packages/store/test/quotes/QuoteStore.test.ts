import { assert, layer } from "@effect/vitest"
import * as PartsBlob from "@rookery/domain/posts/PartsBlob"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { PostStore } from "../../src/posts/PostStore.ts"
import { QuoteStore } from "../../src/quotes/QuoteStore.ts"
import { archiveAll, archivedIds } from "../archive/ArchiveFixture.ts"
import * as Database from "../Database.ts"

layer(Database.layer, { excludeTestServices: true, timeout: "60 seconds" })("QuoteStore", (it) => {
  it.effect("counts, revokes and removes quotes in the archive, where the policy changes too", () =>
    Effect.gen(function*() {
      const [posts, quotes, sql] = [yield* PostStore, yield* QuoteStore, yield* SqlClient.SqlClient]
      const [ann, bob] = yield* Database.people(2)
      const { id } = yield* Database.post(ann!)
      const quote = Database.post(bob!, { parts: PartsBlob.ofJson({ quote: String(id) })! })
      const [kept, revoked, deleted] = [yield* quote, yield* quote, yield* quote]
      yield* archiveAll

      const parts = PartsBlob.ofJson({ quotePolicy: "nobody" })!
      assert.deepInclude((yield* posts.setParts(id, 1, parts))!.post, { parts, quotes: 3, version: 2, editedAt: null })
      assert.isUndefined(yield* posts.setParts(id, 1, undefined))
      assert.include(yield* archivedIds, id)
      assert.isTrue(yield* quotes.revoke(id, revoked.id))
      yield* posts.remove(deleted.id)
      assert.isUndefined(yield* posts.setParts(deleted.id, 1, parts))

      const edited = yield* posts.edit(id, 2, { text: "new", spoiler: "", sensitive: false, language: null })
      assert.strictEqual(edited!.post.quotes, 1)
      assert.deepStrictEqual(yield* quotes.page(id, { maxId: undefined, sinceId: 0n, minId: 0n, limit: 9 }), [kept.id])
      assert.deepStrictEqual(
        [...yield* sql`SELECT object FROM notifications WHERE account = ${bob!.id}`],
        [{ object: kept.id }]
      )
    }))

  it.effect("filters the notification of a quote by a limited account", () =>
    Effect.gen(function*() {
      const sql = yield* SqlClient.SqlClient
      const [ann, bob, eve] = yield* Database.people(3)
      yield* sql`INSERT INTO restrictions (account, limited) VALUES (${eve!.id}, true)`
      const parts = PartsBlob.ofJson({ quote: String((yield* Database.post(ann!)).id) })!
      for (const who of [bob!, eve!]) yield* Database.post(who, { parts })
      const rows = yield* sql`SELECT filtered FROM notifications WHERE account = ${ann!.id} ORDER BY id`
      assert.deepStrictEqual([...rows], [{ filtered: false }, { filtered: true }])
    }))
})
