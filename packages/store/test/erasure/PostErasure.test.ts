import { assert, it } from "@effect/vitest"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import * as PostErasure from "../../src/erasure/PostErasure.ts"
import { PostStore } from "../../src/posts/PostStore.ts"
import { archiveAll, chunkTexts, readPosts } from "../archive/ArchiveFixture.ts"
import * as Database from "../Database.ts"

it.live("a deleted post leaves the archive when its time is over, and keeps only what threads need (I22)", () =>
  Effect.gen(function*() {
    const [sql, posts, ann] = [yield* SqlClient.SqlClient, yield* PostStore, yield* Database.account("ann")]
    const [gone, kept] = [yield* Database.post(ann, { text: "first" }), yield* Database.post(ann, { text: "kept" })]
    yield* posts.edit(gone.id, gone.version, { text: "second", spoiler: "", sensitive: false, language: null })
    yield* archiveAll
    yield* posts.remove(gone.id)
    yield* sql`UPDATE posts SET parts = '{"group": "1", "hiddenReplies": ["2"], "later": "x"}' WHERE id = ${gone.id}`
    const before = yield* readPosts([kept.id])
    assert.strictEqual(yield* PostErasure.step(sql, {}), 0)
    yield* sql`UPDATE post_erasures SET deleted_at = now() - interval '23 hours'`
    assert.strictEqual(yield* PostErasure.step(sql, { deletedContentHours: 48 }), 0)
    assert.sameMembers(yield* chunkTexts, ["first", "second", "kept"])

    assert.deepStrictEqual([yield* PostErasure.step(sql, {}), yield* PostErasure.step(sql, {})], [1, 0])
    yield* PostErasure.erase(sql, [kept.id])
    yield* archiveAll
    assert.deepStrictEqual([yield* chunkTexts, yield* readPosts([kept.id])], [["kept"], before])
    assert.deepInclude(yield* posts.deleted(gone.id), { text: "", parts: '{"group":"1","hiddenReplies":["2"]}' })
  }).pipe(Effect.provide(Database.makeLayer())))
