/** Tests how conversations are arranged for reading, and in which direction texts run. */
import { assert, describe, it } from "@effect/vitest"
import type { Post } from "../src/api/Api.ts"
import { directionOf, directionOfField, directionOfHtml, withDirections } from "../src/posts/Direction.ts"
import { type Column, columnsOf } from "../src/posts/Thread.ts"
import { downTo, previewOf } from "../src/replies/Folding.ts"
import { missedDuringBreak } from "../src/timelines/Away.ts"
import { fold } from "../src/timelines/Folds.ts"
import { rowsOf } from "../src/timelines/Rows.ts"

/** `ada3>1` is Ada's post 3, which answers post 1. */
const post = (name: string, more: object = {}): Post => {
  const [, author, id, parent = null] = /^([a-z]+)(\d+)(?:>(\d+))?$/.exec(name)!
  return { id, account: { id: author }, inReplyToId: parent, repliesCount: 0, visibility: "public", ...more } as Post
}
const posts = (names: string) => names.split(" ").map((name) => post(name))

describe("the direction of a text", () => {
  it.each([
    ["@ada مرحبا", "rtl"],
    ["@ada @bob@example.org، שלום", "rtl"],
    ["#birds https://example.org/a 12 👍 مرحبا", "rtl"],
    ["@ada،مرحبا", "rtl"],
    ["#قهوة is coffee", "ltr"],
    ["@ada thanks عمر", "ltr"],
    ["@ada #قهوة", "rtl"],
    ["@ada", "ltr"],
    ["\u200fRookery خادم", "rtl"],
    ["١٢ birds", "ltr"],
    ["@ada 𞤀𞤣𞤤𞤢𞤥", "rtl"],
    ["多谢@bob", "ltr"],
    ["", "ltr"]
  ])("of %j is %s", (text, direction) => assert.strictEqual(directionOf(text), direction))

  it("is found for each paragraph with words", () => {
    const html = '<p><a href="/@ada">@<span>ada</span></a> &quot;مرحبا</p><p>Hello</p><p><a>#<span>birds</span></a></p>'
    assert.strictEqual(directionOfHtml(html), "rtl")
    assert.deepStrictEqual([...withDirections(html).match(/<p[^>]*>/g)!], ['<p dir="rtl">', '<p dir="ltr">', "<p>"])
  })

  it("is left to the browser in a field, unless a name would mislead it", () => {
    assert.deepStrictEqual(
      ["", "Hello\nمرحبا", "@ada مرحبا", "@ada\nمرحبا"].map(directionOfField),
      ["auto", "auto", "rtl", "rtl"]
    )
  })
})

describe("the replies to an opened post", () => {
  const outline = ({ branches, posts }: Column): string =>
    posts.map(({ id }) => id).join("-") + branches.map((branch) => ` (${outline(branch)})`).join("")

  it.each([
    ["keep the author's thread in one column", "bob2>1 ada3>1 bob4>3 ada5>3 ada6>5", "1-3-5-6 (2) (4)"],
    ["keep two people who take turns in one column", "bob2>1 ada3>2 bob4>3 ada5>4", "1 (2-3-4-5)"],
    ["keep another person's thread in one column", "bob2>1 ada3>2 bob4>2 bob5>4", "1 (2-4-5 (3))"],
    ["branch where several people answer", "bob2>1 cy3>2 di4>2", "1 (2 (3) (4))"],
    ["include those whose parent is gone", "bob3>2", "1 (3)"]
  ])("%s", (_, replies, expected) => assert.strictEqual(outline(columnsOf(post("ada1"), posts(replies))), expected))

  it("continue the author's thread behind a deleted post of the author, but not behind somebody else's", () => {
    const replies = [post("ada4>2", { inReplyToAccountId: "bob" }), post("ada5>3", { inReplyToAccountId: "ada" })]
    assert.strictEqual(outline(columnsOf(post("ada1"), [post("cy6>1"), ...replies])), "1-5 (6) (4)")
  })

  it("are folded in a branch that only seems small, since a page ends in it", () => {
    const loaded = [post("bob2>1", { repliesCount: 20 }), ...posts("cy3>2 di4>2")]
    assert.deepStrictEqual([...previewOf(loaded, "ada")], ["2"])
  })

  it.each([
    ["not at all in a small branch", "bob2>1 cy3>2 di4>3", "2 3 4"],
    ["down to the author's nearest answer", "bob2>1 cy3>2 ada4>3 ada5>2", "2 5"],
    ["without a gap above that answer", "bob2>1 cy3>2 di4>2 ada5>4", "2 4 5"],
    ["down to the first if that answer is deep", "bob2>1 cy3>2 di4>3 ada5>4", "2"]
  ])("are folded %s", (_, replies, expected) => {
    const preview = previewOf(posts(replies), post("ada1").account.id)
    assert.strictEqual(downTo(posts(replies), ({ id }) => preview.has(id)).map(({ id }) => id).join(" "), expected)
  })

  it("are nested only a few levels deep, however deep the thread branches", () => {
    const levels = Array.from({ length: 10_000 }, (_, i) => {
      const parent = i === 0 ? 1 : 2 * i
      return `${i % 2 === 0 ? "bob" : "cy"}${2 * i + 2}>${parent} di${2 * i + 3}>${parent}`
    })
    const depthOf = ({ branches }: Column): number => 1 + Math.max(0, ...branches.map(depthOf))
    const countOf = ({ branches, posts }: Column): number =>
      branches.reduce((sum, one) => sum + countOf(one), posts.length)
    const column = columnsOf(post("ada1"), posts(levels.join(" ")))
    assert.deepStrictEqual([depthOf(column), countOf(column)], [10, 20_001])
  })
})

describe("a timeline", () => {
  const outline = (pages: ReadonlyArray<ReadonlyArray<Post>>, parents: ReadonlyArray<Post> = []) =>
    rowsOf(pages, parents).map(({ isAnswer, post }) => `${isAnswer ? "-" : " "}${post.id}`).join("").trim()

  it("has a conversation from top to bottom, at the place of its newest post", () => {
    const page = posts("di6 ada5>1 cy4>3 bob3>1 di2 ada1")
    assert.strictEqual(outline([page]), "6 1-5 3-4 2")
    assert.deepStrictEqual(rowsOf([page], []).map(({ place }) => place), ["6", "5", "5", "5", "5", "2"])
  })

  it("has a reply under the repost of the post that it answers", () => {
    assert.strictEqual(outline([[post("bob9>1"), post("cy8", { reblog: post("ada1") })]], posts("ada1")), "8-9")
  })

  it("shows older posts above their replies, and not again when their own page loads", () => {
    const [first, second, parents] = [posts("bob9>3 di8"), posts("di4 ada3>2 ada2 di1"), posts("ada3>2 ada2")]
    assert.strictEqual(outline([first], parents), "2-3-9 8")
    assert.strictEqual(outline([first, second], parents), "2-3-9 8 4 1")
  })

  it("does not change its rows when a later page has a post that they answer", () => {
    assert.strictEqual(outline([posts("bob9>3 di8"), posts("ada3")]), "9 8 3")
  })

  const folded = (pages: ReadonlyArray<string>, opened = "") =>
    fold(rowsOf(pages.map((page) => posts(page)), posts("ada1")), "me", new Set(opened.split(" ")))
      .map((row) => `${row.post.id}${row.folded ? `(${row.folded.length})` : ""}`).join(" ")

  it("folds all but the latest two of many replies, except the author's own thread and the reader's", () => {
    assert.strictEqual(folded(["bob5>1 cy4>1 di3>1"]), "1 3 4 5")
    const page = "bob9>4 cy8>1 di7>1 me6>1 bob4>1 ada3>2 ada2>1"
    assert.strictEqual(folded([page]), "1 2 3(2) 9 6 8")
    assert.strictEqual(folded([page], "4 7"), "1 2 3 4 9 6 7 8")
  })

  it("keeps a few replies to one post in one column, like many", () => {
    const loose = (page: string) =>
      fold(rowsOf([posts(page)], []), "me", new Set()).filter((row) => !row.isAnswer).map((row) => row.post.id)
    assert.deepStrictEqual(loose("cy4>1 bob3>1 di2 ada1"), ["1", "2"])
    assert.deepStrictEqual(loose("me5>1 me4>1 me3>1 me2>1 ada1"), ["1"])
    assert.deepStrictEqual(loose("di4>2 cy3>2 bob2>1 ada1"), ["1", "4"])
  })

  it("folds the replies of a later page into their conversation", () => {
    const pages = ["bob9>1 cy8>1 di7>1 bob6>1", "cy5>1 di4 di3>1"]
    assert.strictEqual(folded(pages), "1(4) 8 9 4")
    assert.strictEqual(folded(pages, "6 7"), "1(2) 6 7 8 9 4")
    assert.strictEqual(folded(["bob9>1 cy8>1", "cy5>1 di4 di3>1"]), "1(1) 8 9 5 4")
  })

  it("does not count messages among the posts of a break", () => {
    const missed = (visibility: string) => {
      const items = Array.from(
        { length: 12 },
        (_, i) => post(`bob${i}`, { visibility, createdAt: "2026-01-01T00:00:00Z" })
      )
      return missedDuringBreak({ items, hasGap: false }, "ada", 0, Date.parse("2026-01-02T00:00:00Z"))?.items.length
    }
    assert.deepStrictEqual([missed("private"), missed("direct")], [12, undefined])
  })
})
