import { assert, layer } from "@effect/vitest"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import { Effect, Fiber, Latch, Schedule } from "effect"
import { SqlClient } from "effect/sql"
import { EngagementStore, engagementWords } from "../../src/forYou/EngagementStore.ts"
import { NotificationStore } from "../../src/notifications/NotificationStore.ts"
import { OutboxStore } from "../../src/outbox/OutboxStore.ts"
import { PostStore } from "../../src/posts/PostStore.ts"
import * as Database from "../Database.ts"

const { people, post } = Database
const likeOf = ({ id }, by, liked = true) => ({ postId: id, account: by.id, liked })

/** Commits `changes` while the transaction of `other` holds its locks. */
const commitBehind = Effect.fnUntraced(function*(other, changes) {
  const [posts, sql] = [yield* PostStore, yield* SqlClient.SqlClient]
  const [written, mayCommit] = [Latch.makeUnsafe(), Latch.makeUnsafe()]
  yield* Effect.forkChild(sql.withTransaction(Effect.all([other, written.open, mayCommit.await])))
  yield* written.await
  const actor = yield* Effect.forkChild(posts.commitLikes(changes))
  yield* Effect.repeat(
    sql`SELECT FROM pg_stat_activity WHERE datname = current_database() AND wait_event_type = 'Lock'`,
    { until: (rows) => rows.length > 0, schedule: Schedule.spaced(5) }
  )
  yield* mayCommit.open
  return yield* Fiber.join(actor)
})

layer(Database.layer, { excludeTestServices: true })("a batch of likes", (it) => {
  it.effect("returns counters and states, and has one claimed outbox row for all its notifications", () =>
    Effect.gen(function*() {
      const [posts, outbox] = [yield* PostStore, yield* OutboxStore]
      const [ann, bob, cid] = yield* people(3)
      const [hers, his, lost] = [yield* post(ann), yield* post(bob), yield* post(ann)]
      yield* post(cid, { repostOf: hers.id })
      yield* posts.remove(lost.id)
      const changes = [
        likeOf(his, ann),
        likeOf(hers, bob),
        likeOf(hers, cid),
        likeOf(lost, cid),
        likeOf(hers, bob, false)
      ]
      const { announced, posts: after, states } = yield* posts.commitLikes(changes)
      assert.sameMembers([...after.keys()], [hers.id, his.id])
      assert.include(after.get(hers.id), { version: 1, likes: 1, reposts: 1, replies: 0, quotes: 0 })
      assert.deepStrictEqual(states.map(({ liked }) => liked), [true, false, true, true, false])
      assert.deepStrictEqual(states.map(({ reposted }) => reposted), [false, false, true, false, false])
      const { notifications, outboxId } = announced!
      assert.deepStrictEqual(notifications.map(({ accountNo }) => accountNo), [ann.no, bob.no])
      assert.lengthOf(yield* (yield* NotificationStore).byIds(notifications), 2)
      assert.notInclude((yield* outbox.claim(1_000, 1_000)).map(({ id }) => id), outboxId)
      assert.deepStrictEqual((yield* outbox.claimByIds([outboxId], 1))[0]!.task, { _tag: "NotifyMany", notifications })
      assert.isUndefined((yield* posts.commitLikes(changes)).announced, "a repetition notifies nobody")
    }))

  it.effect("counts a like once that another writer commits meanwhile", () =>
    Effect.gen(function*() {
      const posts = yield* PostStore
      const [ann, bob, cid] = yield* people(3)
      const hers = yield* post(ann)
      const { announced, posts: after } = yield* commitBehind(posts.setLikes([likeOf(hers, bob)]), [
        likeOf(hers, bob),
        likeOf(hers, cid)
      ])
      assert.deepStrictEqual([after.get(hers.id)!.likes, announced!.notifications.length], [2, 1])
    }))

  it.effect.each([
    { change: { liked: false }, left: [] },
    { change: { emoji: "🎉" }, left: [{ emoji: "🎉" }] }
  ])(
    "applies $change to a like whose emoji another writer withholds meanwhile",
    ({ change, left }) =>
      Effect.gen(function*() {
        const [posts, sql] = [yield* PostStore, yield* SqlClient.SqlClient]
        const [ann, bob] = yield* people(2)
        const hers = yield* post(ann)
        yield* posts.commitLikes([{ ...likeOf(hers, bob), emoji: "👍" }])
        const { posts: after } = yield* commitBehind(sql`UPDATE likes SET emoji = NULL WHERE post_id = ${hers.id}`, [
          { ...likeOf(hers, bob), ...change }
        ])
        assert.deepStrictEqual(yield* sql`SELECT emoji FROM likes WHERE post_id = ${hers.id}`, left)
        assert.strictEqual(after.get(hers.id)!.likes, left.length)
      })
  )

  it.effect("shares rows of the log of engagements, whose readers get each like", () =>
    Effect.gen(function*() {
      const [log, sql] = [yield* EngagementStore, yield* SqlClient.SqlClient]
      const fans = yield* people(3)
      const first = Snowflake.floorAt(Date.now())
      const rows = Array.from({ length: 40 }, (_, i) => ({
        ...Database.row(fans[0], undefined),
        id: first + BigInt(i)
      }))
      const posts = yield* PostStore
      yield* posts.publish(rows)
      const from = yield* log.position
      yield* posts.commitLikes(rows.flatMap((row) => fans.map((fan) => likeOf(row, fan))))
      assert.lengthOf(yield* sql`SELECT FROM engagements`, 2)
      const { words } = yield* log.read({ shards: [1], from, to: yield* log.position, newAccountMillis: 0 })
      const pairs = Array.from({ length: words.length / engagementWords }, (_, i) => {
        const [no, high, low] = words.subarray(i * engagementWords)
        return `${no} ${Snowflake.fromWords(high, low >>> 0)}`
      })
      assert.sameMembers(pairs, rows.flatMap(({ id }) => fans.map(({ no }) => `${no} ${id}`)))
    }))

  it.effect("reads few rows with plans that were made while the tables were empty", () =>
    Effect.gen(function*() {
      const [posts, notifications, sql] = [yield* PostStore, yield* NotificationStore, yield* SqlClient.SqlClient]
      const [ann, bob] = yield* people(2)
      const hers = yield* post(ann)
      const round = Effect.all([
        posts.commitLikes([likeOf(hers, bob)]),
        posts.commitLikes([likeOf(hers, bob, false)]),
        posts.byIds([hers.id]),
        notifications.byIds([{ account: ann.id, id: 2n ** 40n }])
      ])
      const entriesRead = sql`
        SELECT sum(pg_stat_get_xact_tuples_returned(indexrelid))::int AS count FROM pg_index
        WHERE indrelid::regclass::text IN ('likes', 'notifications', 'post_counts')`
      // A transaction keeps to one connection, and so to its plans.
      yield* sql.withTransaction(Effect.gen(function*() {
        yield* sql`TRUNCATE likes, withheld_reactions, notifications, post_counts`
        yield* sql`ANALYZE likes, notifications, post_counts`
        yield* round
        const many = sql`FROM generate_series(1, 500) i`
        yield* sql`INSERT INTO likes (account, post_id) SELECT i, ${hers.id}::bigint ${many}`
        yield* sql`INSERT INTO notifications (account, kind, from_account) SELECT ${ann.id}::bigint, 0, i ${many}`
        yield* sql`INSERT INTO post_counts (post_id) SELECT i ${many}`
        const [before] = yield* entriesRead
        yield* round
        assert.isBelow((yield* entriesRead)[0].count - before.count, 50)
      }))
    }))
})
