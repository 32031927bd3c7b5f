import { assert, layer } from "@effect/vitest"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { checkShardCount } from "../../src/db/Migrate.ts"
import { changeShardCount } from "../../src/db/ShardCount.ts"
import { OutboxStore } from "../../src/outbox/OutboxStore.ts"
import { FollowStore } from "../../src/relations/FollowStore.ts"
import { RelationStore } from "../../src/relations/RelationStore.ts"
import * as Database from "../Database.ts"

const lock = 4_712n
const shardOf = (id: bigint): number => 1 + Number(id % 131n)

layer(Database.layer, { excludeTestServices: true })("a change of the number of shards", (it) => {
  it.effect("moves accounts, follows and waiting work, and is refused while a server runs", () =>
    Effect.gen(function*() {
      const sql = yield* SqlClient.SqlClient
      yield* checkShardCount(127)
      const [ann, bob] = yield* Database.people(2)
      yield* Database.follow(ann!, bob!)
      const { followVersion } = (yield* (yield* FollowStore).reader(ann!.id))!
      const mute = { _tag: "Mute", notifications: true, millis: null } as const
      yield* (yield* RelationStore).change({
        account: ann!.id,
        other: bob!.id,
        change: mute,
        followVersion,
        claimMillis: 1_000
      })
      const steps: Array<number> = []
      const change = changeShardCount({ count: 131, shardOf, lock, onProgress: (done, all) => steps.push(done / all) })

      const refused = yield* Effect.scoped(Effect.gen(function*() {
        const server = yield* sql.reserve
        yield* server.executeRaw(`SELECT pg_advisory_lock_shared(${lock})`, [])
        const isDone = yield* change
        yield* server.executeRaw(`SELECT pg_advisory_unlock_shared(${lock})`, [])
        return isDone
      }))
      assert.isFalse(refused)
      yield* checkShardCount(127)

      assert.isTrue(yield* change)
      yield* checkShardCount(131)
      assert.strictEqual(steps.at(-1), 1)
      const rows = yield* sql<{ id: bigint; shard: number }>`SELECT id, shard FROM accounts`
      for (const { id, shard } of rows) assert.strictEqual(shard, shardOf(id))
      const followers = yield* sql<
        { follower: bigint; shard: number }
      >`SELECT follower, follower_shard AS shard FROM follows`
      assert.deepStrictEqual(followers, [{ follower: ann!.id, shard: shardOf(ann!.id) }])
      const ids = (yield* sql<{ id: bigint }>`SELECT id FROM outbox`).map(({ id }) => id)
      const tasks = (yield* (yield* OutboxStore).claimByIds(ids, 1_000)).map((row) => row!.task)
      const edge = tasks.find((task) => task._tag === "Edge")
      assert.strictEqual(edge?.edge.followerShard, shardOf(ann!.id))
      for (const task of tasks) {
        if (task._tag === "Notify") assert.strictEqual(task.shard, shardOf(bob!.id))
        if (task._tag === "Relation") {
          for (const window of task.windows) assert.strictEqual(window.readerShard, shardOf(window.reader))
        }
      }
    }))
})
