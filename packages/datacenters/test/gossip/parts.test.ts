/** Tests that the parts of a post reach another datacenter, whatever their keys. */
import { assert, describe, it } from "@effect/vitest"
import type { PostId } from "@rookery/domain/ids/Ids"
import * as PartsBlob from "@rookery/domain/posts/PartsBlob"
import type { Post } from "@rookery/domain/posts/Post"
import type { PostEdit, PostStore } from "@rookery/store/posts/PostStore"
import { Effect } from "effect"
import { answerBytesMax } from "../../src/links/LinkBounds.ts"
import * as LinksMemory from "../../src/memory/LinksMemory.ts"
import * as PostContentCodec from "../../src/messages/PostContentCodec.ts"
import * as PostHistoryCodec from "../../src/messages/PostHistoryCodec.ts"
import * as ContentAnswers from "../../src/posts/ContentAnswers.ts"
import * as Histories from "../../src/posts/Histories.ts"
import { withContent } from "../../src/posts/PostContents.ts"
import * as RemoteContents from "../../src/posts/RemoteContents.ts"
import * as GossipFixture from "./GossipFixture.ts"

const parts = PartsBlob.ofJson({ later: "🐦" })!
const change = GossipFixture.post(0)
const { id } = change
const content = { id, version: change.version, text: "text", spoiler: "", language: null, mentions: [], media: [] }
const version: PostEdit = { text: "text", spoiler: "", sensitive: false, at: 1, media: [], poll: null }
const postOf = (fields: Partial<Post>) => ({ ...content, editedAt: 1, visibility: "public", ...fields }) as Post

const datacenters = Effect.gen(function*() {
  const links = LinksMemory.make(GossipFixture.names)
  const east = yield* GossipFixture.make(links, 0, { postsOf: () => Effect.succeed([change]) })
  return { east, west: yield* GossipFixture.make(links, 1, { apply: GossipFixture.applied().apply }) }
})

describe("parts of a remote post", () => {
  it.live("arrive with its content, its cached copy and its history", () =>
    Effect.scoped(Effect.gen(function*() {
      const { east, west } = yield* datacenters
      const versions = [{ ...version, parts }, version, { ...version, parts }]
      const posts = { byIds: () => Effect.succeed([postOf({ parts })]), history: () => Effect.succeed(versions) }
      yield* ContentAnswers.start(east, posts as unknown as PostStore["Service"])
      const fetcher = yield* RemoteContents.make(west, GossipFixture.noListener)
      assert.deepStrictEqual(yield* fetcher.fetch(0, [content]), [{ ...content, parts }])
      assert.deepStrictEqual((yield* west.copies.get([id])).get(id), { ...content, parts })
      assert.strictEqual(withContent(postOf({ absent: true }), { ...content, parts }).parts, parts)
      assert.deepStrictEqual(yield* Histories.of(west, postOf({}))!, versions)
      assert.strictEqual((yield* Histories.of(west, postOf({ editedAt: null, parts }))!)[0]!.parts, parts)
    })))

  it("never widen a post, whether the row or the text knows of a narrowing", () => {
    const mentions = [{ id: change.author, username: "bob" }]
    const onlyMe = postOf({ absent: true, visibility: "direct", parts: PartsBlob.ofJson({ onlyMe: true }) })
    assert.deepInclude(withContent(onlyMe, { ...content, mentions }), { visibility: "direct", mentions: [] })
    const narrowed = { ...content, mentions, parts: PartsBlob.ofJson({ narrowed: { to: "private" } }) }
    const wide = postOf({ absent: true })
    assert.deepInclude(withContent(wide, narrowed), { visibility: "private", mentions })
  })

  it("count towards the size of an answer, and stay with their items if some do not fit", () => {
    const large = Array.from({ length: 100 }, (_, n) => PartsBlob.ofJson({ n, later: "é".repeat(8_000) })!)
    const contents = large.map((one, n) => ({ ...content, id: BigInt(n + 1) as PostId, parts: one }))
    const versions = large.map((one) => ({ ...version, parts: one }))
    const [ofContents, ofVersions] = [
      PostContentCodec.encodeAnswer({ contents, later: [] }),
      PostHistoryCodec.encodeAnswer(versions)
    ]
    assert.isBelow(Math.max(ofContents.length, ofVersions.length), answerBytesMax)
    assert.deepStrictEqual(PostContentCodec.decodeAnswer(ofContents), {
      contents: contents.slice(0, 19),
      later: contents.slice(19).map((one) => one.id)
    })
    assert.deepStrictEqual(PostHistoryCodec.decodeAnswer(ofVersions), versions.slice(-19))
  })

  it("are left out if they are unreadable", () => {
    const bytes = PostContentCodec.encodeAnswer({ contents: [{ ...content, parts }], later: [] })
    bytes[bytes.length - 1] = 0xff
    assert.deepStrictEqual(PostContentCodec.decodeAnswer(bytes).contents, [content])
  })
})
