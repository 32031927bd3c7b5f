/** Compares statuses whose slots are filled with plain objects, while every text imitates our own JSON. */
import { assert, inject, it } from "@effect/vitest"
import * as Parts from "@rookery/domain/posts/Parts"
import * as PartsBlob from "@rookery/domain/posts/PartsBlob"
import * as Seeded from "@rookery/testkit/Seeded"
import { Effect, Result } from "effect"
import { hasTypeIn } from "../../src/features/activities/Activities.ts"
import * as GroupMedia from "../../src/features/groups/GroupMedia.ts"
import * as StatusJson from "../../src/features/posts/StatusJson.ts"
import * as QuoteJson from "../../src/features/quotes/QuoteJson.ts"
import * as JsonBytes from "../../src/read/json/JsonBytes.ts"
import * as Presentation from "../../src/read/Presentation.ts"
import { extend } from "../../src/read/ViewerState.ts"
import { picture, plain } from "../fixtures/Posts.ts"

const publicUrl = "https://rookery.example"
const addresses = { publicUrl, mediaLinks: { tokenFor: () => "signed" } }
const quoted = StatusJson.render({ ...plain, id: 77n }, "bob", addresses)
const quotedUrl = `${publicUrl}/@bob/77`
const page = "https://news.example/today"
const group = { id: 5n, no: 5, username: "club" }
const emoji = ["👍", "🎉", "🐦"]

const lookalike = {
  sensitive: false,
  url: `${publicUrl}/media/a?ticket=`,
  preview_url: `${publicUrl}/media/b?ticket=`,
  remote_url: null,
  favourites_count: 7,
  reactions: emoji.map((name) => ({ me: false, name })),
  content: `<a href="${quotedUrl}">`,
  card: null,
  activity_type: "run",
  custom: { account: null },
  account: null
}
const pieces = [...JSON.stringify(lookalike).split(","), JSON.stringify(lookalike), ',"account":', "$&", "\\", "鳥"]

const textOf = (random) => Array.from({ length: random.int(4) }, () => random.pick(pieces)).join(",")
const nameOf = (random) => textOf(random).slice(0, 100)

const cardOf = (random) => ({
  url: page,
  link: page,
  title: nameOf(random),
  description: nameOf(random),
  siteName: nameOf(random),
  authorName: nameOf(random),
  creator: "carl",
  creatorId: 9n,
  language: "",
  publishedAt: ""
})

const postOf = (random) => {
  const link = random.pick(["", "", page, quotedUrl, `${publicUrl}/@carl`])
  const isInGroup = random.chance(0.4)
  const patch = Parts.patchOf({
    ...random.chance(0.7) && { custom: JSON.stringify({ ...lookalike, text: textOf(random) }) },
    ...random.chance(0.3) && { activityType: "ride" },
    ...random.chance(0.3) && { externalId: nameOf(random) },
    ...link === page && { card: cardOf(random) },
    ...isInGroup && { group: group.id }
  })
  const post = {
    ...plain,
    text: `${link} ${textOf(random).replaceAll("https://", "")}`,
    spoiler: textOf(random),
    sensitive: random.chance(0.3),
    visibility: isInGroup && random.chance(0.7) ? "direct" : "public",
    likes: random.pick([0, 9, 100]),
    media: Array.from({ length: random.int(3) }, () => ({ ...picture, description: textOf(random) })),
    ...random.chance(0.5) && { reactions: emoji.map((name) => [name, 1 + random.int(20)]) }
  }
  return { isInGroup, link, post: PartsBlob.attach(post, PartsBlob.ofJson(Result.getOrThrow(patch))) }
}

const author = (sensitized) => ({ json: '{"id":"7"}', row: { id: 7n, sensitized } })
const statusOf = (item, states) => JSON.parse(Presentation.one(item, states).toString())

const seed = inject("oracleSeed")

it.effect(`filled slots change their own values, and nothing else (seed ${seed})`, () =>
  Effect.gen(function*() {
    const random = Seeded.make(seed)
    const filled = new Set()
    for (let run = 0; run < 1_500; run++) {
      const { isInGroup, link, post } = postOf(random)
      let rendered = StatusJson.render(post, "ada", addresses, isInGroup ? group : undefined)
      const shared = { rendered, author: author(false), ...isInGroup && { group: { row: group } } }
      const expected = statusOf(shared, new Map())
      const states = new Map()
      const maybe = (name, isPossible, change) => {
        if (!isPossible || random.chance(0.3)) return
        filled.add(name)
        change()
      }
      const fill = (name, value) => extend(states, post.id, { fills: { [name]: () => JsonBytes.bytesOf(value) } })

      maybe("likes", true, () => {
        expected.favourites_count = random.pick([1, 10, 1_000])
        rendered = StatusJson.withLikes(rendered, expected.favourites_count)
      })
      maybe("reaction", true, () => {
        const own = random.pick(emoji)
        extend(states, post.id, { emoji: own })
        for (const reaction of expected.reactions ?? []) reaction.me = reaction.name === own
      })
      maybe("quote", true, () => {
        extend(states, post.id, { fills: QuoteJson.linkTo(quoted) })
        const paragraph = `<p class="quote-inline">RE: <a href="${quotedUrl}">${quotedUrl}</a></p>`
        if (link !== quotedUrl) expected.content = paragraph + expected.content
      })
      maybe("card", ["post", "profile"].includes(rendered.liveCard?.kind), () => {
        expected.card = { ...lookalike, title: textOf(random) }
        fill("card", JSON.stringify(expected.card))
      })
      maybe("creator", rendered.liveCard?.kind === "creator", () => {
        expected.card.authors[0].account = { ...lookalike, note: textOf(random) }
        fill("creator", JSON.stringify(expected.card.authors[0].account))
      })
      maybe("keys", true, () => {
        expected.thread_locked = true
        fill("keys", ',"thread_locked":true')
      })
      const item = { ...shared, rendered, author: author(random.chance(0.3)) }
      expected.sensitive ||= item.author.row.sensitized
      for (const media of post.visibility === "direct" ? expected.media_attachments : []) {
        filled.add("ticket")
        media.url += "3.signed"
        media.preview_url += "3.signed"
      }

      const all = yield* GroupMedia.addTo({ of: () => Effect.succeed(states) }, addresses).of({ id: 3n }, [item])
      assert.deepStrictEqual(statusOf(item, all), expected, `seed ${seed}, run ${run}`)
      assert.strictEqual(hasTypeIn(["run", "ride"], item), expected.activity_type === "ride")
    }
    assert.sameMembers([...filled], ["likes", "reaction", "quote", "card", "creator", "keys", "ticket"])
  }))

it("a page fills the slots of a post once", () => {
  let calls = 0
  const states = new Map([[plain.id, { fills: { likes: () => String(++calls) } }]])
  const item = { rendered: StatusJson.render(plain, "ada", addresses), author: author(false) }
  const [status] = JSON.parse(Presentation.list([item], states).toString())
  assert.deepStrictEqual([status.favourites_count, calls], [1, 1])
})

it("a poll does not count for the size at which a page ends", () => {
  const item = { rendered: StatusJson.render(plain, "ada", addresses), author: author(false) }
  const poll = { options: ["a", "b"], multiple: false, hideTotals: false, expiresAt: 0, votes: [0, 0], voters: 0 }
  const withPoll = { ...item, rendered: { ...item.rendered, poll } }
  const bytes = Presentation.one(item, new Map()).length
  assert.deepStrictEqual([bytes - 1, bytes].map((max) => Presentation.within([withPoll], max).length), [0, 1])
})
