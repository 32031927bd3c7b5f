/** Tests custom emoji in HTML, and the completion of shortcodes. */
import { assert, it } from "@effect/vitest"
import { shownMax, usedIn } from "@rookery/domain/community/CustomEmoji"
import { withEmoji } from "../src/community/EmojiHtml.ts"
import { nameOf } from "../src/posts/Addresses.ts"
import { complete, typedAt } from "../src/write/suggestions/Completion.ts"

it("replaces known shortcodes, but not in links", () => {
  const emojis = [{ shortcode: "rook", url: "/moving", staticUrl: '/still"' }]
  const link = '<a href="https://a.example/:rook:"><span>a.example/:rook:</span></a>'
  const picture = '<img class="custom-emoji" src="/still%22" alt=":rook:" loading="lazy">'
  assert.strictEqual(
    withEmoji(`<p>${link} :rook::rook: :crow:</p>`, emojis),
    `<p>${link} ${picture}${picture} :crow:</p>`
  )
})

it("finds a shortcode that shares a colon with something else", () => {
  const emojis = [{ shortcode: "rook", url: "/a", staticUrl: "/a", visibleInPicker: true }]
  const texts = {
    "10:30:rook:": "10:30*",
    ":crow:rook:crow:": ":crow*crow:",
    ":rook:rook:": "*rook:",
    "a::rook:": "a:*"
  }
  for (const [text, shown] of Object.entries(texts)) {
    assert.deepStrictEqual(usedIn([text], new Map([["rook", 1]])), [1], text)
    assert.strictEqual(withEmoji(text, emojis).replaceAll(/<[^<>]*>/g, "*"), shown)
  }
  const names = ["Ann :rook: B :crow:", ":rook:"].map((displayName) => nameOf({ acct: "ann", displayName, emojis }))
  assert.deepStrictEqual(names, ["Ann B :crow:", "ann"])
})

it("an entity lists a bounded number of emoji", () => {
  const names = Array.from({ length: 200 }, (_, n) => `e${n}`)
  assert.lengthOf(
    usedIn([names.map((name) => `:${name}:`).join("")], new Map(names.map((name) => [name, name]))),
    shownMax
  )
})

it("completes a shortcode, but no time and no address", () => {
  for (const text of ["12:30", "note:ro", ":rook:ro", "https://a.example/:ro", ":r"]) {
    assert.isUndefined(typedAt(text, text.length), text)
  }
  for (const text of ["好:ro", "好:ro:"]) {
    assert.deepStrictEqual(complete(text, typedAt(text, 4), "rook"), { text: "好:rook: ", cursor: 8 })
  }
})
