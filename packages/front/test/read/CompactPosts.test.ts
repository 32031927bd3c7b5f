import { assert, describe, it } from "@effect/vitest"
import { AccountId, AppId, PostId } from "@rookery/domain/ids/Ids"
import * as PartsBlob from "@rookery/domain/posts/PartsBlob"
import { type Post, Post as PostSchema, visibilities } from "@rookery/domain/posts/Post"
import * as StatusJson from "../../src/features/posts/StatusJson.ts"
import * as CompactPosts from "../../src/read/CompactPosts.ts"
import * as PostBytes from "../../src/read/PostBytes.ts"
import { picture, plain, storable } from "../fixtures/Posts.ts"

const addresses = { publicUrl: "https://rookery.example" }
const render = (post: Post) => StatusJson.render(post, "ada", addresses)

/** Returns all fields of a rendered post that other code reads. */
const fieldsOf = (rendered: StatusJson.RenderedPost) => {
  const {
    app,
    authorNo,
    hasInteractions: isMarked,
    prefix,
    id,
    mentioned,
    pinned,
    post,
    quoteOf,
    quotePolicy,
    replyToAuthor,
    repostOf,
    slots,
    tags,
    tail,
    username,
    visibility
  } = rendered
  return {
    app,
    authorNo,
    prefix,
    id,
    isMarked,
    mentioned,
    pinned,
    post,
    quoteOf,
    quotePolicy,
    replyToAuthor,
    repostOf,
    slots,
    tags,
    tail,
    username,
    visibility
  }
}

describe("a compacted rendered post", () => {
  it.prop("has the same fields as before, whatever the post contains", [PostSchema], ([made]) => {
    const rendered = render(storable(made))
    assert.deepStrictEqual(fieldsOf(CompactPosts.compact(rendered)), fieldsOf(rendered))
  })

  it("keeps every flag, counter and reference", () => {
    for (const facts of [
      ...visibilities.map((visibility) => ({ visibility })),
      { pinned: true },
      { parts: PartsBlob.ofJson({ quotePolicy: "followers" })! },
      { parts: PartsBlob.ofJson({ quote: "9" })!, quotes: 3, mentions: [{ id: AccountId.make(6n), username: "bob" }] },
      { likes: 1 },
      { reposts: 256 },
      { bookmarks: 65_536 },
      { replies: 1 },
      { sensitive: true },
      { repostOf: PostId.make(7n) },
      { repostOf: PostId.make((1n << 62n) + 0xffff_ffffn), replyTo: PostId.make(5n) },
      { repostOf: PostId.make(1n << 32n), replyTo: PostId.make(5n), replyToAuthor: AccountId.make(6n) },
      { id: PostId.make(0xffff_ffffn) },
      { app: AppId.make(8n), editedAt: 1, mentions: [{ id: AccountId.make(6n), username: "bob" }] }
    ]) {
      const rendered = render({ ...plain, ...facts })
      assert.deepStrictEqual(fieldsOf(CompactPosts.compact(rendered)), fieldsOf(rendered))
    }
  })

  it("does not change when other posts are compacted", () => {
    const posts = Array.from({ length: 50 }, (_, n) => ({
      ...plain,
      id: PostId.make(BigInt(n + 1)),
      text: `${"é".repeat(n * 400)} #n${n}`
    }))
    const compacted = posts.map((post) => CompactPosts.compact(render(post)))
    compacted.forEach((one, n) => assert.deepStrictEqual(fieldsOf(one), fieldsOf(render(posts[n]!))))
  })

  it("keeps parts in its one string, and takes no byte for them if there are none", () => {
    const parts = PartsBlob.ofJson({ later: "鳥" })!
    const sizeOf = (post: Post) => PostBytes.pack(post, "ada")!.length
    assert.strictEqual(sizeOf(plain), 36 + Buffer.byteLength(`ada\0\0\0${plain.text}`))
    assert.strictEqual(sizeOf({ ...plain, parts }), sizeOf(plain) + 1 + Buffer.byteLength(parts))
    const rendered = render({ ...plain, parts, mentions: [{ id: AccountId.make(6n), username: "bob" }] })
    assert.notStrictEqual(CompactPosts.compact(rendered), rendered)
    assert.deepStrictEqual(fieldsOf(CompactPosts.compact(rendered)), fieldsOf(rendered))
  })

  it("knows its size, and is not compacted twice", () => {
    const rendered = render(plain)
    const compacted = CompactPosts.compact(rendered)
    assert.isAbove(CompactPosts.sizeOf(compacted), rendered.prefix.length + Buffer.byteLength(plain.text))
    assert.isBelow(CompactPosts.sizeOf(compacted), CompactPosts.sizeOf(rendered))
    assert.strictEqual(CompactPosts.compact(compacted), compacted)
  })

  it("stays the original object if the post has pictures", () => {
    const rendered = render({ ...plain, media: [picture] })
    assert.strictEqual(CompactPosts.compact(rendered), rendered)
  })
})
