import { expect, test } from "vitest"
import { formatted } from "../src/community/admin/Formatting.ts"
import { shortcodeOf } from "../src/community/admin/Shortcodes.ts"

test.each([
  ["Party Parrot.GIF", "party_parrot"],
  ["Grüße (1).final.png", "grusse_1_final"],
  ["Cafe\u0301.png", "cafe"],
  ["rook.png", "rook_3"],
  ["鳥.png", "emoji"],
  ["x", "emoji_x"],
  [`${"a".repeat(200)}.png`, "a".repeat(59)]
])("the emoji in %s is named %s", (file, shortcode) => {
  expect(shortcodeOf(file, new Set(["rook", "rook_2"]))).toBe(shortcode)
})

test.each([
  ["bold", "a <word >b", "a **word**| b"],
  ["italic", "a <>", "a *|*"],
  ["link", "<here>", "[here](https://|)"],
  ["list", "a\nb<\nc>\nd", "a\n- b\n- c|\nd"]
])("%s turns %j into %j", (format, marked, expected) => {
  const all = marked.replace("<", "").replace(">", "")
  const { caret, from, text, to } = formatted(format, all, marked.indexOf("<"), marked.indexOf(">") - 1)
  const result = all.slice(0, from) + text + all.slice(to)
  expect(`${result.slice(0, caret)}|${result.slice(caret)}`).toBe(expected)
})
