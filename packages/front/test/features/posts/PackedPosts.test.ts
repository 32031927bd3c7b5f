import { assert, describe, it } from "@effect/vitest"
import { AccountId, LocalNo } from "@rookery/domain/ids/Ids"
import * as PartsBlob from "@rookery/domain/posts/PartsBlob"
import { Post } from "@rookery/domain/posts/Post"
import * as PackedValues from "../../../src/cache/PackedValues.ts"
import * as PackedPosts from "../../../src/features/posts/PackedPosts.ts"
import * as StatusJson from "../../../src/features/posts/StatusJson.ts"
import { picture, plain, storable } from "../../fixtures/Posts.ts"

const addresses = { publicUrl: "https://rookery.example" }
const posts = PackedValues.make(PackedPosts.packing(addresses), 10_000_000)

const roundTrip = (rendered) => posts.set(rendered.id, rendered, 1) ? posts.get(rendered.id, 0).value : undefined

describe("a packed post", () => {
  it.prop("is rendered as before, whatever it contains", [Post], ([made]) => {
    const rendered = StatusJson.render(storable(made), "ada", addresses)
    const { prefix, slots, tail } = roundTrip(rendered) ?? rendered
    assert.deepStrictEqual([prefix, slots, tail], [rendered.prefix, rendered.slots, rendered.tail])
  })

  it("keeps pictures, polls, reactions, its group and its reposters", () => {
    const group = { id: AccountId.make(77n), no: LocalNo.make(5), username: "chess" }
    for (const facts of [
      {},
      { media: [picture, { ...picture, description: "ein Bild", focus: { x: 0.25, y: -1 } }] },
      { poll: { options: ["a", "b"], votes: [1, 0], voters: 1, multiple: false, expiresAt: 1_800_000_000_000 } },
      { likes: 2, reactions: [["__proto__", 1], ["🐦", 1]] },
      { isQuoteRevoked: true, parts: PartsBlob.ofJson({ quote: "9" }) }
    ]) {
      const rendered = StatusJson.render({ ...plain, ...facts }, "ada", addresses)
      const reposted = { ...rendered, reposters: BigInt64Array.of(3n, 1n << 62n) }
      for (const one of [rendered, reposted]) assert.deepStrictEqual(roundTrip(one), one)
    }
    const inGroup = StatusJson.render({ ...plain, parts: PartsBlob.ofJson({ group: "77" }) }, "ada", addresses, group)
    assert.include(inGroup.prefix, '"group":{"id":"77","username":"chess"')
    assert.deepStrictEqual(roundTrip(inGroup), inGroup)
  })

  it("never loses a byte order mark", () => {
    const text = `\ufeff${"é".repeat(100)}`
    assert.isUndefined(roundTrip(StatusJson.render({ ...plain, text }, "ada", addresses)))
  })

  it("takes under 300 bytes with 140 characters, its index included", () => {
    const packing = PackedValues.make(PackedPosts.packing(addresses), 4_000_000)
    for (let id = 1n; id <= 20_000n; id++) {
      packing.set(id, StatusJson.render({ ...plain, id, text: "x".repeat(140) }, "ada", addresses), 1)
    }
    assert.isAbove(packing.size(), 4_000_000 / 300)
  })
})
