import { assert, describe, it } from "@effect/vitest"
import { Effect, Stream } from "effect"
import { SqlClient } from "effect/sql"
import { checkCounters } from "../../src/db/CounterRepair.ts"
import { PostStore } from "../../src/posts/PostStore.ts"
import { SavedPostStore } from "../../src/posts/SavedPostStore.ts"
import { account, follow, makeOperatorLayer, post } from "../Database.ts"

const differences = (repair: boolean) =>
  Effect.map(
    Stream.runCollect(checkCounters({ repair })),
    (steps) => steps.flatMap(({ wrong }) => wrong.map((one) => one.differences))
  )

describe("the repair of counters", () => {
  it.live("agrees with ordinary writes, finds each wrong counter, and corrects it only if asked", () =>
    Effect.gen(function*() {
      const sql = yield* SqlClient.SqlClient
      const posts = yield* PostStore
      const [ada, bob, cy] = [yield* account(), yield* account(), yield* account()]
      yield* Effect.all([follow(bob, ada), follow(cy, ada), follow(cy, ada, false)])
      // The post under test is in the second batch.
      yield* sql`INSERT INTO posts (id, author, author_no, visibility) SELECT n, 1, 0, 0 FROM generate_series(1, 1000) n`
      const { id } = yield* post(ada)
      for (const draft of [{ replyTo: id }, { repostOf: id }]) {
        yield* Effect.all([post(bob, draft), post(cy, { ...draft, visibility: "private" })])
      }
      yield* posts.remove((yield* post(cy, { replyTo: id })).id)
      yield* posts.setLikes([{ postId: id, account: bob.id, liked: true }])
      for (const reader of [bob, cy]) yield* (yield* SavedPostStore.make).setBookmark(reader.id, id, true)
      assert.deepStrictEqual(yield* differences(false), [])

      yield* sql`UPDATE authors SET followers = 9, followers_elsewhere = 9, statuses = 9 WHERE account = ${ada.id}`
      yield* sql`UPDATE readers SET following = 9 WHERE account = ${bob.id}`
      yield* sql`DELETE FROM post_counts`
      yield* sql`INSERT INTO post_counts (post_id, bookmarks) VALUES (1, 3)`
      yield* sql`INSERT INTO post_counts_elsewhere (post_id, datacenter, version, likes, reposts, replies) VALUES (${id}, 1, 1, 10, 20, 30)`
      yield* sql`
        INSERT INTO polls (post_id, author, options, multiple, hide_totals, expires_at, ballot, votes)
        VALUES (${id}, ${ada.id}, '{a,b,c}', true, false, now(), 2, '{0,0,0}')`
      yield* sql`INSERT INTO poll_votes (post_id, account, ballot, choices) VALUES (${id}, ${bob.id}, 2, 3), (${id}, ${cy.id}, 1, 4)`
      const expected = [
        "followers is 9, should be 1",
        "followers_elsewhere is 9, should be 0; statuses is 9, should be 1",
        "following is 9, should be 1",
        "likes is 0, should be 11; replies is 0, should be 31; reposts is 0, should be 21; private_reposts is 0, should be 1",
        "bookmarks is 3, should be 0",
        "bookmarks is 0, should be 2",
        "voters is 0, should be 1; votes is {0,0,0}, should be {1,1,0}"
      ]
      assert.deepStrictEqual(yield* Effect.forEach([false, true, false], differences), [expected, expected, []])
    }).pipe(Effect.provide(makeOperatorLayer())))
})
