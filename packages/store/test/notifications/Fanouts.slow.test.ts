import { assert, layer } from "@effect/vitest"
import { Array as Arrays, Effect } from "effect"
import { SqlClient } from "effect/sql"
import { int8s } from "../../src/db/Statement.ts"
import { sliceMax } from "../../src/notifications/Fanouts.ts"
import { OutboxStore } from "../../src/outbox/OutboxStore.ts"
import { PollStore } from "../../src/polls/PollStore.ts"
import { PostStore } from "../../src/posts/PostStore.ts"
import { crowd, layer as database, people, post, row, withBuffers } from "../Database.ts"

const withSql = (use) => Effect.flatMap(SqlClient.SqlClient, use)
const idsOf = (rows) => int8s(rows.map(({ id }) => id))

const subscribe = (fans, followee) =>
  withSql((sql) => sql`
    INSERT INTO follows (follower, followee, follower_no, followee_no, follower_shard, active, notify)
    SELECT id, ${followee.id}, no, ${followee.no}, shard, true, true FROM accounts WHERE id = ANY(${idsOf(fans)})`)

const block = (by, whom) =>
  withSql((sql) =>
    sql`INSERT INTO blocks (account, target, account_no, target_no) VALUES (${by.id}, ${whom.id}, ${by.no}, ${whom.no})`
  )

const publishEach = (authors, draft) =>
  PostStore.use((posts) =>
    Effect.forEach(
      Arrays.chunksOf(authors, 256),
      (part) => posts.publish(part.map((one) => row(one, undefined, draft)))
    )
  )

const edit = (id, version, mentions = []) =>
  PostStore.use((posts) =>
    posts.edit(id, version, { text: `edit ${version}`, spoiler: "", sensitive: false, language: null, mentions })
  )

const slice = OutboxStore.use((outbox) => outbox.notifyNextSlice)

/** Returns the number of live events. */
const finish = Effect.gen(function*() {
  let events = 0
  for (let next = yield* slice; next.hadWork; next = yield* slice) events += next.claimed?.notifications.length ?? 0
  return events
})

/** Counts the notifications from these senders by their kinds, and checks the size of their transactions. */
const sent = Effect.fnUntraced(function*(...senders) {
  const rows = yield* withSql((sql) => sql`
    SELECT array_to_string(kind || merged, '+') AS kinds, arrived::text FROM notifications
    WHERE from_account = ANY(${idsOf(senders)})`)
  for (const together of Map.groupBy(rows, (one) => one.arrived).values()) assert.isAtMost(together.length, 1_000)
  return Object.fromEntries(Array.from(Map.groupBy(rows, (one) => one.kinds), ([kinds, all]) => [kinds, all.length]))
})

layer(database, { excludeTestServices: true })("large audiences", (it) => {
  it.effect("all subscribers are notified once, also after a lost transaction (I9)", () =>
    Effect.gen(function*() {
      const [star] = yield* people(1)
      yield* subscribe(yield* crowd(1), star)
      const fans = yield* crowd(10_100)
      yield* subscribe(fans, star)
      // The first post has the connection plan its statements.
      const mention = (by) => withBuffers(post(by, { mentions: [fans[0].username] }))
      const [, buffers] = yield* withSql((sql) => sql.withTransaction(Effect.andThen(mention(fans[1]), mention(star))))
      assert.isBelow(buffers, 250)
      assert.deepStrictEqual(yield* sent(star), { 4: 1 })
      yield* block(fans[1], star)
      yield* withSql((sql) => sql`UPDATE follows SET active = false WHERE follower = ${fans[2].id}`)
      yield* withSql((sql) => Effect.flip(sql.withTransaction(Effect.andThen(slice, Effect.fail("crash")))))
      assert.strictEqual(yield* finish, 10_098)
      assert.deepStrictEqual(yield* sent(star), { "4+6": 1, 6: 10_098 })
    }), 120_000)

  it.effect("a post without subscribers or mentions does not open the table of notifications", () =>
    Effect.gen(function*() {
      const [sql, [author]] = [yield* SqlClient.SqlClient, yield* people(1)]
      const locks = sql`SELECT FROM pg_locks WHERE pid = pg_backend_pid() AND relation = 'notifications'::regclass`
      assert.isEmpty(yield* sql.withTransaction(Effect.andThen(post(author), locks)))
    }))

  it.effect("the posts of a commit share its limit, and two workers share the rest", () =>
    Effect.gen(function*() {
      const [authors, fans] = [yield* crowd(30), yield* crowd(50)]
      for (const author of authors) yield* subscribe(fans, author)
      yield* publishEach(authors, {})
      assert.deepStrictEqual(yield* sent(...authors), { 6: 200 })
      const [one, other] = yield* Effect.all([finish, finish], { concurrency: 2 })
      assert.deepStrictEqual([one + other, yield* sent(...authors)], [1_300, { 6: 1_500 }])
    }))

  it.effect("a group's post gets its turn beside a star's, which ends with its deletion", () =>
    Effect.gen(function*() {
      const [[star, group, member], fans] = [yield* people(3), yield* crowd(1_200)]
      yield* subscribe(fans, star)
      yield* subscribe([member, ...fans], group)
      yield* block(fans[0], group)
      const { id } = yield* post(star)
      yield* post(member, { parts: JSON.stringify({ group: String(group.id) }) })
      yield* Effect.all([slice, slice])
      assert.deepStrictEqual([yield* sent(star), yield* sent(member)], [{ 6: sliceMax }, { 6: sliceMax }])
      yield* (yield* PostStore).remove(id)
      yield* finish
      assert.deepStrictEqual([yield* sent(star), yield* sent(member)], [{ 6: sliceMax }, { 6: 1_199 }])
    }))

  it.effect(
    "each edit gives one notification to somebody who reposted, quoted or is newly mentioned",
    () =>
      Effect.gen(function*() {
        const [[star, late], fans] = [yield* people(2), yield* crowd(1_200)]
        const { id } = yield* post(star)
        // Without any statistics, each repost reads all posts.
        yield* Effect.andThen(publishEach(fans, {}), withSql((sql) => sql`ANALYZE posts`))
        yield* publishEach(fans.slice(0, 1_100), { repostOf: id })
        yield* publishEach([...fans.slice(1, 21), ...fans.slice(1_100)], {
          parts: JSON.stringify({ quote: String(id) })
        })
        yield* edit(id, 1, [fans[0].username])
        assert.deepStrictEqual(yield* sent(star), { 4: 1 })
        yield* post(late, { repostOf: id })
        assert.strictEqual(yield* finish, 1_199)
        assert.deepStrictEqual(yield* sent(star), { "4+5": 1, 5: 1_079, "5+12": 20, 12: 100 })
        yield* Effect.all([edit(id, 2), slice, edit(id, 3)])
        assert.strictEqual(yield* finish, 1_201)
      }),
    120_000
  )

  it.effect("polls that end together share a transaction's limit", () =>
    Effect.gen(function*() {
      const [authors, fans, polls] = [yield* people(3), yield* crowd(400), yield* PollStore]
      for (const author of authors) {
        const poll = { options: ["a", "b"], seconds: 300, multiple: false, hideTotals: false }
        const { id } = yield* post(author, { poll })
        yield* withSql((sql) => sql`UPDATE polls SET expires_at = now() + interval '1 hour' WHERE post_id = ${id}`)
        yield* polls.vote(fans.map((fan) => ({ account: fan.id, postId: id, choices: 1 })))
      }
      yield* withSql((sql) => sql`UPDATE polls SET expires_at = now()`)
      yield* Effect.repeat(polls.notifyEnded, { while: (count) => count > 0 })
      assert.deepStrictEqual(yield* sent(...authors), { 7: 1_203 })
    }))
})
