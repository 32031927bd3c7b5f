import { assert, describe, it } from "@effect/vitest"
import { MediaId, PostId } from "@rookery/domain/ids/Ids"
import * as Media from "@rookery/domain/media/Media"
import * as PartsBlob from "@rookery/domain/posts/PartsBlob"
import * as PostContentCodec from "../../src/messages/PostContentCodec.ts"
import * as PostHistoryCodec from "../../src/messages/PostHistoryCodec.ts"

const [stem, size] = [Media.stemOf(7n, "ab".repeat(16)), { width: 16, height: 9 }]
const picture: Media.Media = {
  id: MediaId.make(7n),
  stem,
  extension: "jpg",
  original: size,
  small: size,
  blurhash: "L",
  description: null,
  focus: null
}
const key = Media.keyOf(stem, "original", "mp4")
const clip: Media.Clip = { type: "gifv", key, seconds: 2.5, bitrate: 9, frames: { ...size, rate: 29.97 } }
const file: Media.File = { key: Media.keyOf(stem, "original", "bin"), name: "报告.pdf", format: "pdf", size: 0 }
const common = { text: "t", spoiler: "", parts: PartsBlob.parse('{"a":1}')! }
const answerOf = (...media: Array<Media.Media>) => ({
  contents: [{ ...common, id: PostId.make(5n), version: 1, language: null, mentions: [], media }],
  later: []
})

describe("clips and files between datacenters", () => {
  const answer = answerOf(picture, { ...picture, clip }, { ...picture, file })

  it("arrive in contents and histories, beside the parts", () => {
    assert.deepStrictEqual(PostContentCodec.decodeAnswer(PostContentCodec.encodeAnswer(answer)), answer)
    const versions = [{
      ...common,
      at: 1,
      sensitive: false,
      poll: null,
      media: [{ ...picture, file }, { ...picture, clip }]
    }]
    assert.deepStrictEqual(PostHistoryCodec.decodeAnswer(PostHistoryCodec.encodeAnswer(versions)), versions)
  })

  it("become their previews if they are invalid, or of a later kind", () => {
    for (const change of [{ key: "../x" }, { seconds: 1e300 }, { type: "hologram" as "gifv" }]) {
      const bytes = PostContentCodec.encodeAnswer(answerOf({ ...picture, clip: { ...clip, ...change } }))
      assert.deepStrictEqual(PostContentCodec.decodeAnswer(bytes), answerOf(picture))
    }
    const bytes = PostContentCodec.encodeAnswer(answerOf({ ...picture, file: { ...file, key: "../x" } }))
    assert.deepStrictEqual(PostContentCodec.decodeAnswer(bytes), answerOf(picture))
  })
})
