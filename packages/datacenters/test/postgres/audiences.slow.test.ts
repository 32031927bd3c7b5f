import { assert, it } from "@effect/vitest"
import { OutboxStore } from "@rookery/store/outbox/OutboxStore"
import { PostStore } from "@rookery/store/posts/PostStore"
import { Array as Arrays, Effect } from "effect"
import { SqlClient } from "effect/sql"
import { account, follow, makeDatacenters, post, replicateAll } from "./GossipFixture.ts"

it.live(
  "a large audience of a remote post or edit is notified after the transaction that applies it",
  () =>
    Effect.scoped(Effect.gen(function*() {
      const all = yield* makeDatacenters(2)
      const [north, south] = all
      const star = yield* account(north, "star")
      const fans = yield* Effect.forEach(Arrays.range(1, 201), (n) => account(south, `fan${n}`))
      yield* replicateAll(all)
      const [sql, outbox] = yield* south.run(Effect.all([SqlClient.SqlClient, OutboxStore]))
      const notifiesAll = Effect.gen(function*() {
        yield* replicateAll(all)
        assert.isEmpty(yield* sql`SELECT FROM notifications`)
        yield* outbox.notifyNextSlice
        assert.lengthOf(yield* sql`DELETE FROM notifications RETURNING 1`, fans.length)
      })

      for (const fan of fans) yield* follow(south, fan, star)
      yield* sql`UPDATE follows SET notify = true`
      const { id } = yield* post(north, star)
      yield* notifiesAll

      for (const fan of fans) yield* post(south, fan, { repostOf: id })
      yield* (yield* north.run(PostStore)).edit(id, 1, {
        text: "edited",
        spoiler: "",
        sensitive: false,
        language: null
      })
      yield* notifiesAll
    })),
  120_000
)
