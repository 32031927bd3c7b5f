/** Comments, "only me" and narrowed posts after a rollback, with the code of the previous release. */
import { assert, inject, it } from "@effect/vitest"
import * as Datacenters from "@rookery/datacenters/Datacenters"
import * as GossipStore from "@rookery/datacenters/gossip/GossipStore"
import * as Repair from "@rookery/datacenters/postgres/Repair"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as PartsBlob from "@rookery/domain/posts/PartsBlob"
import { AccountStore } from "@rookery/store/accounts/AccountStore"
import { narrow } from "@rookery/store/posts/audience/Narrowing"
import { PostStore } from "@rookery/store/posts/PostStore"
import { draft } from "@rookery/testkit/Drafts"
import * as TestCluster from "@rookery/testkit/TestCluster"
import { Effect, Layer } from "effect"
import { SqlClient } from "effect/sql"
import { released } from "./MessageVersions.ts"
import { previous } from "./Releases.ts"

const old = released(previous.commit)

const cells = ["east", "west"].map((name, i) => ({ name, machines: { first: 16 * i, last: 16 * i + 15 } }))

const write = Effect.gen(function*() {
  const [sql, accounts, posts] = yield* Effect.all([SqlClient.SqlClient, AccountStore, PostStore])
  yield* GossipStore.enable(Datacenters.make(cells, "east"))
  let sequence = 0
  const newId = () => Snowflake.make(Date.now(), 1, sequence++)
  const [ann, bob] = yield* Effect.forEach(
    ["ann", "bob", "stranger"],
    (username) => accounts.create({ id: newId(), shard: 1, username, email: null, passwordHash: null, admin: false })
  )
  yield* sql`
    INSERT INTO follows (follower, follower_no, follower_shard, followee, followee_no, active)
    VALUES (${bob.id}, ${bob.no}, 1, ${ann.id}, ${ann.no}, true)`
  const post = Effect.fnUntraced(function*(more = {}) {
    const id = newId()
    const row = { id, author: ann.id, requestKey: `${id}`, claimMillis: 0, draft: draft("Hi", more) }
    return (yield* posts.publish([row]))[0].post
  })
  const [root, onlyMe] = [yield* post(), yield* post()]
  yield* narrow(sql, ann.id, [root.id], "private", false)
  yield* narrow(sql, ann.id, [onlyMe.id], "only_me", false)
  const comment = yield* post({
    visibility: "direct",
    replyTo: root.id,
    parts: PartsBlob.ofJson({ commentOn: String(root.id) }),
    poll: { options: ["yes", "no"], multiple: false, hideTotals: false, seconds: 3_600 }
  })
  return { comment, onlyMe, sql }
})

const setUp = Effect.gen(function*() {
  const url = yield* TestCluster.database(inject("postgresUrl"))
  return yield* Effect.provideContext(write, yield* Layer.build(TestCluster.stores(url, "audiences")))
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
      const range = { kind, origin: 0, asker: 1, from: 1n, to: Snowflake.idMax, deletedAfter: 0 }
      const digests = [Repair, old("@rookery/datacenters/postgres/Repair")].map(({ digest }) => digest(sql, range, 100))
      return Effect.map(Effect.all(digests), ([ours, theirs]) => ours.hash !== theirs.hash)
    })
    assert.deepStrictEqual(yield* differing, ["posts", "direct", "polls"])
    yield* sql`INSERT INTO datacenter_levels VALUES (1, 7)`
    assert.deepStrictEqual(yield* differing, [])
  })))
