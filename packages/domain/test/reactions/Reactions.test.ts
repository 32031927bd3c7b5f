import { assert, it } from "@effect/vitest"
import * as Reactions from "../../src/reactions/Reactions.ts"

it.each(["❤️", "👍", "☝🏽", "1️⃣", "🇯🇵", "🏳️‍🌈", "🏳️‍⚧️", "❤️‍🔥", "⛹🏽‍♀️", "👁️‍🗨️", "👩🏽‍❤️‍💋‍👨🏿"])("%s has one name", (emoji) => {
  for (const sent of [emoji.replaceAll("\ufe0f", ""), `${emoji}\ufe0f`, ...Reactions.spellingsOf(emoji)]) {
    assert.strictEqual(Reactions.nameOf(sent, () => false), emoji)
  }
  assert.include(Reactions.spellingsOf(emoji), emoji)
})
