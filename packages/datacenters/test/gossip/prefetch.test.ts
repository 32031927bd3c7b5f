import { assert, describe, it } from "@effect/vitest"
import type { PostId } from "@rookery/domain/ids/Ids"
import { eventually } from "@rookery/testkit/runner/Waiting"
import { Effect } from "effect"
import { TestClock } from "effect/testing"
import * as LinksMemory from "../../src/memory/LinksMemory.ts"
import * as ContentPrefetch from "../../src/posts/ContentPrefetch.ts"
import * as GossipFixture from "./GossipFixture.ts"

const copyOf = (id: PostId) => ({
  id,
  version: 1,
  text: "a text",
  spoiler: "",
  language: null,
  mentions: [],
  media: []
})

describe("changes of remote posts", () => {
  it.live("prefetch the contents of authors with many local readers, and drop outdated copies", () =>
    Effect.scoped(Effect.gen(function*() {
      const context = yield* GossipFixture.make(LinksMemory.make(GossipFixture.names), 1)
      const [read, unread] = [GossipFixture.post(0), GossipFixture.post(0)]
      const deleted = GossipFixture.idOf(0) as PostId
      const sources = new Map([[read.author, { followers: 100 }], [unread.author, { followers: 99 }]])
      const fetched: Array<string> = []
      const fetch: ContentPrefetch.Fetch = (owner, wants) =>
        Effect.sync(() => void fetched.push(...wants.map(({ id, version }) => `${owner} ${id} ${version}`)))
      const posted = yield* ContentPrefetch.make(context, fetch)
      yield* context.copies.put([copyOf(deleted)])
      yield* context.copies.putMissing([unread.id])
      yield* posted([unread, read, { _tag: "Tombstone", id: deleted, author: read.author, deletedAt: 1 }], sources)
      assert.strictEqual((yield* context.copies.get([deleted, unread.id])).size, 0)
      yield* eventually(Effect.sync(() => fetched.length), (n) => n > 0)
      assert.deepStrictEqual(fetched, [`0 ${read.id} 1`])
    })))

  it.live("keep the copy of a post that is announced again, unless it was edited or deleted", () =>
    Effect.scoped(Effect.gen(function*() {
      const context = yield* GossipFixture.make(LinksMemory.make(GossipFixture.names), 1)
      const posted = yield* ContentPrefetch.make(context, () => Effect.void)
      const [same, edited, deleted] = [GossipFixture.post(0), GossipFixture.post(0), GossipFixture.post(0)]
      const ids = [same.id, edited.id, deleted.id]
      yield* context.copies.put(ids.map(copyOf))
      const tombstone = { _tag: "Tombstone", id: deleted.id, author: deleted.author, deletedAt: 1 } as const
      yield* posted([same, { ...edited, version: 2 }, edited, tombstone, deleted], new Map())
      assert.deepStrictEqual([...(yield* context.copies.get(ids)).keys()], [same.id])
    })))

  it.effect("are prefetched even after a fetch that never ends", () =>
    Effect.scoped(Effect.gen(function*() {
      const context = yield* GossipFixture.make(LinksMemory.make(GossipFixture.names), 1)
      const requested: Array<bigint> = []
      const fetch: ContentPrefetch.Fetch = (_, wants) =>
        Effect.suspend(() => requested.push(...wants.map(({ id }) => id)) === 1 ? Effect.never : Effect.void)
      const posted = yield* ContentPrefetch.make(context, fetch)
      const [stuck, next] = [GossipFixture.post(0), GossipFixture.post(0)]
      for (const post of [stuck, next]) yield* posted([post], new Map([[post.author, { followers: 1_000 }]]))
      yield* TestClock.adjust("9 seconds")
      assert.deepStrictEqual(requested, [stuck.id])
      yield* TestClock.adjust("2 seconds")
      assert.deepStrictEqual(requested, [stuck.id, next.id])
    })))
})
