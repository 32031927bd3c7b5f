/** Tests the emoji picker's search and skin tones with the real data, and what it remembers. */
import { assert, it } from "@effect/vitest"
import { fileURLToPath } from "node:url"
import { inTone, makeSearch, withWordsOf } from "../src/emoji/Emoji.ts"
import { readEmoji } from "../src/emoji/EmojiPlugin.ts"
import { loadHabits, withUsed } from "../src/emoji/Habits.ts"

const read = (language: string) => readEmoji(fileURLToPath(import.meta.resolve(`emojibase-data/${language}/data.json`)))
const english = await read("en")

it.each([
  ["en", "thumbs up", "👍"],
  ["en", ":red_heart:", "❤️"],
  ["en", "Fire", "🔥"],
  ["en", "+1", "👍"],
  ["en", "germany", "🇩🇪"],
  ["de", "kase", "🧀"],
  ["de", "rocket", "🚀"],
  ["es", "cohete", "🚀"],
  ["ja", "ロケット", "🚀"],
  ["zh", "火箭", "🚀"]
])("in %s, %j finds %s first", async (language, typed, expected) => {
  const search = makeSearch(withWordsOf(await read(language), english))
  assert.strictEqual(search(typed)[0]?.text, expected)
  assert.isEmpty(search(`${typed} zzzzz`))
})

it("has each emoji once, with five skin tones or none", () => {
  const find = (text: string) => english.find((emoji) => emoji.text === text)!
  assert.strictEqual(new Set(english.map(({ text }) => text)).size, english.length)
  assert.isEmpty(english.filter(({ skins }) => skins !== undefined && skins.length !== 5))
  assert.deepStrictEqual(
    [inTone(find("🤝"), "dark"), inTone(find("👍"), "none"), inTone(find("🔥"), "dark")],
    ["🤝🏿", "👍", "🔥"]
  )
})

it("remembers a limited number of emoji, the newest first, and survives a damaged storage", () => {
  const start = loadHabits({ getItem: () => "{" })
  assert.deepStrictEqual(["a", "b", "a"].reduce(withUsed, start).recent, ["a", "b"])
  assert.lengthOf(english.map(({ text }) => text).reduce(withUsed, start).recent, 32)
})
