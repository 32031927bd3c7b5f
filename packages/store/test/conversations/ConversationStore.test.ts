import { assert, layer } from "@effect/vitest"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import * as ConversationStore from "../../src/conversations/ConversationStore.ts"
import * as Database from "../Database.ts"

layer(Database.layer, { excludeTestServices: true })("the list of conversations", (it) => {
  it.effect("finds the unread ones without reading the others", () =>
    Effect.gen(function*() {
      const [sql, store] = [yield* SqlClient.SqlClient, yield* ConversationStore.make]
      const [ann, bob] = yield* Database.people(2)
      yield* sql`
        INSERT INTO conversations (account, thread, people, last_post, unread)
        SELECT ${ann.id}, n, ARRAY[${bob.id}::bigint], n, n IN (7, 1500) FROM generate_series(1, 2000) n`
      yield* sql`ANALYZE conversations`
      const rows = sql`
        SELECT (seq_tup_read + idx_tup_fetch)::int AS count FROM pg_stat_xact_user_tables WHERE relname = 'conversations'`
      const list = store.list(ann.id, { before: undefined, after: undefined, limit: 100, onlyUnread: true })
      const [[before], found, [after]] = yield* sql.withTransaction(Effect.all([rows, list, rows]))
      assert.deepStrictEqual(found.map(({ lastPost }) => lastPost), [1_500n, 7n])
      assert.isBelow(after.count - before.count, 10)
    }))

  it.effect("reads a page of messages without the older conversations, also if the newest are hidden", () =>
    Effect.gen(function*() {
      const [sql, store] = [yield* SqlClient.SqlClient, yield* ConversationStore.make]
      const [ann, bob] = yield* Database.people(2)
      // Conversation n has the messages n and 1000 + n. Those from 1,991 on are deleted, and 1,990 is in two conversations.
      yield* sql`
        WITH made AS (
          INSERT INTO conversations (account, thread, people, last_post, unread)
          SELECT ${ann.id}, n, ARRAY[${bob.id}::bigint], 1000 + n, false FROM generate_series(1, 1000) n
          UNION ALL SELECT ${ann.id}, 990, '{}', 1990, false RETURNING *
        ), posted AS (
          INSERT INTO posts (id, author, author_no, visibility, deleted_at)
          SELECT n, ${ann.id}, ${ann.no}, 3, CASE WHEN n > 1990 THEN now() END FROM generate_series(1, 2000) n
        )
        INSERT INTO conversation_posts SELECT id, unnest(ARRAY[thread, last_post]) FROM made`
      const page = (more: object) =>
        store.posts(ann.id, { maxId: undefined, sinceId: 0n, minId: 0n, limit: 3, ...more })
      const [first, buffers] = yield* Database.withBuffers(page({}))
      assert.deepStrictEqual(first, [2_000n, 1_999n, 1_998n])
      assert.isBelow(buffers, 200)
      assert.deepStrictEqual(yield* page({ shownTo: { viewer: ann.id, context: "named" } }), [1_990n, 1_989n, 1_988n])
      assert.deepStrictEqual(yield* page({ maxId: 1_991n }), [1_990n, 1_989n, 1_988n])
      assert.deepStrictEqual(yield* page({ maxId: 1_002n }), [1_001n, 1_000n, 999n])
      assert.deepStrictEqual(yield* page({ sinceId: 1_998n }), [2_000n, 1_999n])
    }))
})
