import { assert, describe, inject, it } from "@effect/vitest"
import { awkwardText } from "@rookery/testkit/AwkwardText"
import * as Seeded from "@rookery/testkit/Seeded"
import type { Api, Post } from "@rookery/web/api/Api"
import { feedOf } from "@rookery/web/server/Feed"
import { rssOf } from "@rookery/web/server/Rss"
import { MastoHttpError } from "masto"
import { findAll, readHtml, readXml, textOf } from "./Parsers.ts"

const origin = "https://rookery.example"

const asHtml = (text: string) =>
  `<p>${text.replaceAll("&", "&amp;").replaceAll("<", "&lt;").replaceAll(">", "&gt;")}</p>`

/** Everything that the post hides has the word "secret". */
const postOf = (random: Seeded.Seeded): Post => {
  const text = (isHidden = false) => awkwardText(random, random.chance(0.1) ? 120 : 8) + (isHidden ? "secret" : "")
  const [isWarned, sensitive] = [random.chance(0.3), random.chance(0.3)]
  const picture = () => ({
    url: `${origin}/${isWarned || sensitive ? "secret" : "shown"}.jpg`,
    description: text(isWarned || sensitive)
  })
  return {
    url: `${origin}/@ann/1`,
    createdAt: "2026-01-01T00:00:00.000Z",
    account: { id: "1", acct: "ann", displayName: text() },
    content: asHtml(text(isWarned)),
    spoilerText: isWarned ? `${text()} ` : "",
    sensitive,
    mediaAttachments: Array.from({ length: random.int(3) }, picture),
    poll: random.chance(0.3) ? { options: [{ title: text(isWarned) }, { title: text(isWarned) }] } : null,
    inReplyToId: random.chance(0.3) ? "2" : null,
    mentions: [],
    tags: [{ name: isWarned ? "secret" : "birds" }]
  } as unknown as Post
}

/** What a reader can see of a text. */
const visible = (text: string) => text.replaceAll(/[\s\p{Cc}\uFFFE\uFFFF]/gu, "")

describe("the RSS writer", () => {
  it("writes any posts as well-formed XML, with their texts as text and without what they hide", () => {
    const seed = inject("oracleSeed")
    const again = `ROOKERY_SEED=${seed}`
    const random = Seeded.make(seed)
    for (let run = 0; run < 300; run++) {
      const posts = [postOf(random), postOf(random)]
      const title = awkwardText(random)
      const source = rssOf({ title, description: awkwardText(random), link: origin, posts }, origin, "/tags/birds.rss")
      assert.notInclude(source, "secret", again)
      assert.doesNotThrow(() => readXml(source), again)
      const feed = readXml(source)
      assert.strictEqual(visible(textOf(feed, "title")!), visible(title), again)
      assert.lengthOf(findAll(feed, "item"), 2, again)
      for (const [i, item] of findAll(feed, "item").entries()) {
        const { mediaAttachments, poll, sensitive, spoilerText } = posts[i]!
        assert.notStrictEqual(textOf(item, "title")!.trim(), "", again)
        const body = readHtml(textOf(item, "description")!)
        assert.includeMembers(["p", "a", "strong", "img", "ul", "li"], findAll(body).map(({ name }) => name), again)
        if (spoilerText !== "") continue
        const descriptions = sensitive ? [] : mediaAttachments.map(({ description }) => visible(description!))
        assert.deepStrictEqual(
          findAll(body, "img").map(({ attributes }) => visible(attributes["alt"]!)),
          descriptions,
          again
        )
        assert.deepStrictEqual(
          findAll(body, "li").map(({ text }) => visible(text)),
          (poll?.options ?? []).map((one) => visible(one.title)),
          again
        )
      }
    }
  })

  it("gets fewer posts if a page of them is too large for the renderer", async () => {
    const list = ({ limit }: { limit?: number }) =>
      limit === undefined
        ? Promise.reject(new MastoHttpError({ statusCode: 503, message: "This is too large for a page" }))
        : Promise.resolve([postOf(Seeded.make(1))])
    const api = { v1: { timelines: { tag: { $select: () => ({ list }) } } } } as unknown as Api
    const feed = await feedOf("/tags/birds.rss", { title: "Test", description: "", publicUrl: origin }, api)
    assert.lengthOf(findAll(readXml(feed!.body), "item"), 1)
  })
})
