import { assert, inject, layer } from "@effect/vitest"
import type { PostId } from "@rookery/domain/ids/Ids"
import * as CountCheck from "@rookery/testkit/CountCheck"
import * as Seeded from "@rookery/testkit/Seeded"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import type { AccountRow } from "../../src/accounts/AccountStore.ts"
import { recountPrivate } from "../../src/db/PrivateRecount.ts"
import { sweep } from "../../src/db/Sweep.ts"
import { PostStore } from "../../src/posts/PostStore.ts"
import * as Database from "../Database.ts"

const seed = inject("oracleSeed")

/** Publishes a random post, reply or repost of one of the people. */
const publish = (people: ReadonlyArray<AccountRow>, ids: Array<PostId>, random: Seeded.Seeded) =>
  Effect.gen(function*() {
    const about = ids.length === 0 ? null : random.pick(ids)
    const how = random.pick(["post", "reply", "repost"])
    const result = yield* Database.attempt(random.pick(people), {
      visibility: random.pick(["public", "private"]),
      replyTo: how === "reply" ? about : null,
      repostOf: how === "repost" ? about : null
    })
    if (result._tag === "Published") ids.push(result.post.id)
  })

const remove = (ids: Array<PostId>, random: Seeded.Seeded) =>
  Effect.flatMap(PostStore, (posts) => posts.remove(ids.splice(random.int(ids.length), 1)[0]!))

layer(Database.layer, { excludeTestServices: true })("old counters that include private posts", (it) => {
  it.effect(`are corrected while people write (seed ${seed})`, () =>
    Effect.gen(function*() {
      const sql = yield* SqlClient.SqlClient
      const random = Seeded.make(seed)
      const people = yield* Database.people(5)
      const ids: Array<PostId> = []
      // Count as the previous version did.
      yield* sql`ALTER TABLE posts DISABLE TRIGGER private_posted`
      for (let i = 0; i < 60; i++) yield* publish(people, ids, random)
      yield* sql`ALTER TABLE posts ENABLE TRIGGER private_posted`
      // The recount must also correct the counters of a post that is deleted after the migration.
      for (let i = 0; i < 10; i++) yield* remove(ids, random)
      assert.isNotEmpty(yield* CountCheck.differences)
      const steps = Array.from(
        { length: 10 },
        (_, i) =>
          Effect.andThen(
            sql`INSERT INTO private_recount (done_to, end_id) VALUES (0, ${(1n << 62n) + BigInt(i)})`,
            recountPrivate(sql)
          )
      )
      const writes = Array.from(
        { length: 80 },
        () => random.chance(0.3) ? Effect.suspend(() => remove(ids, random)) : publish(people, ids, random)
      )
      yield* Effect.all([Effect.all(steps), Effect.all(writes, { concurrency: 4 })], { concurrency: 2, discard: true })
      yield* sweep({ notificationDays: 90 })
      assert.deepStrictEqual(yield* CountCheck.differences, [])
      assert.deepStrictEqual(yield* sql`SELECT FROM private_recount`, [])
    }))
})
