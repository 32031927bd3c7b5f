import { expect, test } from "vitest"
import { makeFinder } from "../src/search/Matches.ts"

test.each([
  ["magpie", ["magpies"], "Magpies, a magpie and magpiedom", ["Magpies", "magpie"]],
  ['"red kite" red -owl', [], "A kite, a Red  Kite, an owl", ["Red  Kite"]],
  ["cafe from:ada", [""], "Ada’s Café", ["Café"]],
  ["東京", [], "京都と東京都", ["東京"]],
  ["كتاب", ["الكتاب"], "هذا الكِتاب", ["الكِتاب"]],
  ["ميروم کتاب", [], "می\u200cروم کتاب\u200cها", ["می\u200cروم", "کتاب"]],
  ["می\u200cروم", [], "میروم می\u200cروم", ["میروم", "می\u200cروم"]]
])("%s marks its matches", (query, forms, text, expected) => {
  expect(makeFinder(query, forms)(text).map((range) => text.slice(...range))).toEqual(expected)
})
