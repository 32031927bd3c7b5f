/** A datacenter has lost its database, and starts on an empty one before the restore. */
import { assert, describe, it } from "@effect/vitest"
import type { PostId } from "@rookery/domain/ids/Ids"
import { Effect } from "effect"
import { GossipStore } from "../../src/gossip/GossipStore.ts"
import * as GossipFixture from "./GossipFixture.ts"

describe("a datacenter with a new database", () => {
  it.live("does not tell others that its earlier posts are deleted", () =>
    Effect.gen(function*() {
      const north = yield* GossipFixture.datacenter(0)
      const answerFor = (id: bigint) =>
        north.run(Effect.flatMap(GossipStore, (gossip) => gossip.postsOf([id as PostId], 1)))
      const earlier = GossipFixture.idOf(0, Date.now() - 60_000)
      assert.isEmpty(yield* answerFor(earlier))
      yield* GossipFixture.account(north, "first")
      assert.isEmpty(yield* answerFor(earlier))
      assert.deepInclude((yield* answerFor(GossipFixture.idOf(0)))[0], { _tag: "Tombstone" })
    }))
})
