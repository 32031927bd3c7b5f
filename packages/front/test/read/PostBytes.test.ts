import { assert, describe, it } from "@effect/vitest"
import { AccountId, AppId, PostId } from "@rookery/domain/ids/Ids"
import type { Post } from "@rookery/domain/posts/Post"
import { Post as PostSchema } from "@rookery/domain/posts/Post"
import * as PostBytes from "../../src/read/PostBytes.ts"
import { picture, plain, storable } from "../fixtures/Posts.ts"

const roundTrip = (post: Post) => PostBytes.unpack(post.id, Buffer.from(PostBytes.pack(post, "ada")!))

describe("packed posts", () => {
  it.prop("are the same after unpacking, whatever they contain", [PostSchema], ([made]) => {
    const whole = storable(made)
    assert.deepStrictEqual(roundTrip(whole), { post: whole, username: "ada" })
  })

  it("tell an empty language from none, and keep every flag", () => {
    for (const flags of [
      { language: "" },
      { language: "de" },
      { sensitive: true },
      { pinned: true },
      { hasReplies: true },
      { hasReplies: false, mentions: [{ id: AccountId.make(9n), username: "bob" }] },
      { visibility: "direct" as const },
      { replyTo: PostId.make(5n) },
      { replyToAuthor: AccountId.make(6n) },
      { repostOf: PostId.make(7n) },
      { editedAt: 1_764_000_000_123 },
      { app: AppId.make(8n) }
    ]) {
      const post = { ...plain, ...flags }
      assert.deepStrictEqual(roundTrip(post).post, post)
    }
  })

  it("do not exist for posts with pictures, without content, or above the maximum size", () => {
    assert.isUndefined(PostBytes.pack({ ...plain, media: [picture] }, "ada"))
    assert.isUndefined(PostBytes.pack({ ...plain, absent: true }, "ada"))
    assert.isUndefined(PostBytes.pack({ ...plain, text: "x".repeat(30_000) }, "ada"))
  })
})
