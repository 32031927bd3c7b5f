/** Comments, "only me" and narrowed posts after a rollback, with the code of the previous release. */
import { assert, it } from "@effect/vitest"
import * as Repair from "@rookery/datacenters/postgres/Repair"
import { idMax } from "@rookery/domain/ids/Snowflake"
import * as PartsBlob from "@rookery/domain/posts/PartsBlob"
import { narrow } from "@rookery/store/posts/audience/Narrowing"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { account, datacenter, follow, post } from "../../packages/datacenters/test/postgres/GossipFixture.ts"
import { released } from "./MessageVersions.ts"
import { previous } from "./Releases.ts"

const old = released(previous.commit)

const setUp = Effect.gen(function*() {
  const cell = yield* datacenter(0)
  const sql = yield* cell.run(SqlClient.SqlClient)
  const [ann, bob] = yield* Effect.forEach(["ann", "bob", "stranger"], (name) => account(cell, name))
  yield* follow(cell, bob, ann)
  const [root, onlyMe] = [yield* post(cell, ann), yield* post(cell, ann)]
  yield* narrow(sql, ann.id, [root.id], "private", false)
  yield* narrow(sql, ann.id, [onlyMe.id], "only_me", false)
  const comment = yield* post(cell, ann, {
    visibility: "direct",
    replyTo: root.id,
    parts: PartsBlob.ofJson({ commentOn: String(root.id) }),
    poll: { options: ["yes", "no"], multiple: false, hideTotals: false, seconds: 3_600 }
  })
  return { comment, onlyMe, sql }
})

it.live(`an edit through the previous release delivers neither a comment nor "only me"`, () =>
  Effect.scoped(Effect.gen(function*() {
    const { comment, onlyMe, sql } = yield* setUp
    const change = {
      text: "@bob @stranger",
      mentions: ["bob", "stranger"],
      spoiler: "",
      sensitive: false,
      language: null
    }
    const delivered = sql`
      SELECT 'mention' FROM post_mentions UNION ALL SELECT 'request' FROM notification_requests
      UNION ALL SELECT 'notification' FROM notifications WHERE object <> 0
      UNION ALL SELECT 'message' FROM conversation_posts
      UNION ALL SELECT 'conversation' FROM conversations WHERE last_post IS NOT NULL OR unread`
    for (const [{ id }, version, part] of [[comment, 1, "commentOn"], [onlyMe, 2, "onlyMe"]]) {
      const { post } = yield* old("@rookery/store/posts/PostChanges").edit(sql, id, version, change)
      assert.deepInclude(post, { text: change.text, visibility: "direct", mentions: [] })
      assert.property((yield* sql`SELECT parts FROM posts WHERE id = ${id}`)[0].parts, part)
      assert.deepStrictEqual(yield* delivered, [])
    }
  })))

it.live("repair has the digests of the previous release while another cell runs it", () =>
  Effect.scoped(Effect.gen(function*() {
    const { sql } = yield* setUp
    const differing = Effect.filter(["posts", "direct", "polls"], (kind) => {
      const range = { kind, origin: 0, asker: 1, from: 1n, to: idMax, deletedAfter: 0 }
      const digests = [Repair, old("@rookery/datacenters/postgres/Repair")].map(({ digest }) => digest(sql, range, 100))
      return Effect.map(Effect.all(digests), ([ours, theirs]) => ours.hash !== theirs.hash)
    })
    assert.deepStrictEqual(yield* differing, ["posts", "direct", "polls"])
    yield* sql`INSERT INTO datacenter_levels VALUES (1, 7)`
    assert.deepStrictEqual(yield* differing, [])
  })))
