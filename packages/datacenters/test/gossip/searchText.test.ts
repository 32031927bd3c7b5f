import { assert, describe, it } from "@effect/vitest"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import { Effect } from "effect"
import * as LinksMemory from "../../src/memory/LinksMemory.ts"
import * as PostContentCodec from "../../src/messages/PostContentCodec.ts"
import type { PostContent } from "../../src/posts/PostContent.ts"
import * as RemoteSearchText from "../../src/posts/RemoteSearchText.ts"
import * as GossipFixture from "./GossipFixture.ts"

describe("texts of remote posts", () => {
  it.live("are requested from the owner for search, together with tombstones, and never while the link is down", () =>
    Effect.scoped(Effect.gen(function*() {
      const links = LinksMemory.make(GossipFixture.names)
      const [live, deleted] = [GossipFixture.post(0), GossipFixture.post(0)]
      const content: PostContent = {
        id: live.id,
        version: 1,
        text: "rook",
        spoiler: "",
        language: null,
        mentions: [],
        media: []
      }
      const east = yield* GossipFixture.make(links, 0)
      let requests = 0
      yield* east.links.answer("content", () => Effect.sync(() => {
        requests++
        return PostContentCodec.encodeOwnerAnswer("east", [{
          _tag: "Tombstone",
          id: deleted.id,
          author: deleted.author,
          deletedAt: 1
        }], { contents: [content], later: [] })
      }))
      const { apply, calls } = GossipFixture.applied()
      const indexed: Array<unknown> = []
      let wanted = [live, deleted]
      const west = yield* GossipFixture.make(links, 1, {
        apply,
        postsWithoutText: (_: number, since: bigint) => Effect.succeed(wanted.filter(({ id }) => id >= since)),
        addTexts: (found: ReadonlyArray<PostContent>, unknown: ReadonlyArray<bigint>) => Effect.sync(() => {
          indexed.push([found, unknown])
          wanted = []
          return found.length
        })
      })
      const fetch = RemoteSearchText.fetch(west, GossipFixture.noListener, 0)
      links.cut("east", "west")
      assert.strictEqual(yield* fetch, 1_000)
      links.heal("east", "west")
      assert.strictEqual(yield* fetch, 1_000)
      assert.deepStrictEqual(indexed, [[[content], [deleted.id]]])
      assert.deepStrictEqual(calls.map((changes) => changes.map(({ _tag }) => _tag)), [["Tombstone"]])
      assert.strictEqual(yield* west.copies.size, 0)
      wanted = [GossipFixture.post(0, { id: Snowflake.make(Date.now() - 91 * 86_400_000, 0, 1) as typeof live.id })]
      yield* fetch
      assert.strictEqual(requests, 1)
    })))
})
