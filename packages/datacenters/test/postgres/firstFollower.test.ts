import { assert, describe, it } from "@effect/vitest"
import { OutboxStore } from "@rookery/store/outbox/OutboxStore"
import { taskKinds } from "@rookery/store/outbox/OutboxTask"
import { Effect, Fiber, Latch, Schedule } from "effect"
import { SqlClient } from "effect/sql"
import {
  account,
  accountAt,
  apply,
  follow,
  makeDatacenters,
  post,
  replicateAll,
  takeOutgoing
} from "./GossipFixture.ts"

/** Makes writers of mentions wait until `release`. A post's mentions are written after the decision about its fan-out. */
const lockMentions = Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  const locked = yield* Latch.make()
  const holder = yield* sql`LOCK post_mentions IN SHARE MODE`.pipe(
    Effect.andThen(locked.open),
    Effect.andThen(Effect.never),
    sql.withTransaction,
    Effect.forkChild
  )
  yield* locked.await
  const waiting = sql`
    SELECT FROM pg_locks l JOIN pg_database d ON d.oid = l.database
    WHERE d.datname = current_database() AND l.relation = 'post_mentions'::regclass AND NOT l.granted`
  return {
    writerWaits: Effect.repeat(waiting, { until: (rows) => rows.length > 0, schedule: Schedule.spaced(10) }),
    release: Fiber.interrupt(holder)
  }
})

/** Applies three posts in the south, while the author of `racing` gets the first follower there. */
const race = Effect.fnUntraced(function*(north, south) {
  const ann = yield* account(north, "ann")
  const unfollowed = yield* account(north, "cat")
  const bob = yield* account(south, "bob")
  yield* replicateAll([north, south])
  const racing = yield* post(north, ann)
  yield* post(north, ann, { visibility: "direct" })
  yield* post(north, unfollowed, { text: "@bob", mentions: ["bob"] })
  const changes = (yield* takeOutgoing(north)).map(({ change }) => change).filter(({ _tag }) => _tag === "Post")

  const lock = yield* south.run(lockMentions)
  const applying = yield* Effect.forkChild(apply(south, north.number, changes))
  yield* lock.writerWaits
  yield* follow(south, bob, yield* accountAt(south, ann))
  yield* lock.release
  return { racing, applied: yield* Fiber.join(applying) }
})

const queuedPosts = Effect.map(
  OutboxStore.use((outbox) => outbox.claim(500, 60_000)),
  (rows) => rows.flatMap(({ task }) => task._tag === "Fanout" ? [task.postId] : [])
)

describe("a remote author's first follower in a datacenter", () => {
  it.live("gets a post that is being stored while the follow commits (I1)", () =>
    Effect.scoped(Effect.gen(function*() {
      const [north, south] = yield* makeDatacenters(2)
      const { racing } = yield* race(north, south)
      assert.deepStrictEqual(yield* south.run(queuedPosts), [racing.id])
    })))

  it.live("does not cost the batch its live events if the post cannot be queued", () =>
    Effect.scoped(Effect.gen(function*() {
      const [north, south] = yield* makeDatacenters(2)
      const sql = yield* south.run(SqlClient.SqlClient)
      yield* sql.unsafe(`ALTER TABLE outbox ADD CHECK (kind <> ${taskKinds.Fanout})`)
      const { applied, racing } = yield* race(north, south)
      assert.include(applied.liveEvents.map(({ id }) => id), racing.id)
      assert.isEmpty(yield* south.run(queuedPosts))
    })))
})
