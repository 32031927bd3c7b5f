/** Tests which texts match which filters. */
import { assert, describe, inject, it } from "@effect/vitest"
import * as Seeded from "@rookery/testkit/Seeded"
import * as Filters from "../../src/filters/Filters.ts"
import * as WordFinder from "../../src/text/WordFinder.ts"

const filterOf = (
  id: string,
  keywords: ReadonlyArray<readonly [keyword: string, wholeWord: boolean]>,
  more: Partial<Filters.Filter> = {}
): Filters.Filter => ({
  id,
  title: id,
  contexts: ["home"],
  action: "hide",
  expiresAt: null,
  keywords: keywords.map(([keyword, wholeWord], i) => ({ id: String(i), keyword, wholeWord })),
  posts: [],
  ...more
})

const isMatch = (keyword: string, wholeWord: boolean, text: string): boolean =>
  Filters.matchesOf(Filters.compile([filterOf("1", [[keyword, wholeWord]])]), "5", Filters.textOf([text]), 0).length > 0

describe("a filter", () => {
  it("finds a keyword as people expect, in every script", () => {
    const cases: ReadonlyArray<readonly [keyword: string, wholeWord: boolean, text: string, isFound: boolean]> = [
      ["cat", true, "My CAT!", true],
      ["cat", true, "concatenate", false],
      ["cat", false, "concatenate", true],
      ["cat", true, "cat_food", false],
      ...Array.from("\u200b\u200c\u200d\ufeff\ufffc\u{13430}\u200e\u202c\u2063\u180e\u3164\u0001\u{e0041}").flatMap((
        unseen
      ) => [
        ["casino", true, `a ca${unseen}sino`, true],
        [`ca${unseen}sino`, true, "casino", true],
        ["casino", true, `best${unseen}casino`, true]
      ]),
      ["bad word", true, "bad\u2800word", true],
      ["bad word", true, "bad\u200bword", true],
      ["año", true, "an\u200d\u0303o", true],
      ["کتاب", true, "کتاب\u200cها", true],
      ["می\u200cخواهم", true, "میخواهم", true],
      ["👩‍🚀", false, "👩‍🚀", true],
      ["👩‍🚀", false, "👩🚀", false],
      ["🏴\u{e0067}\u{e0062}\u{e0073}\u{e0063}\u{e0074}\u{e007f}", false, "🏴", false],
      ["café", true, "CAFE\u0301", true],
      ["caf", true, "café", false],
      ["été", true, "l’été indien", true],
      ["don't", true, "I don’t", true],
      ["bad word", true, "a bad\n  word.", true],
      ["bad word", true, "bad words", false],
      ["#wordle", true, "#Wordle 123", true],
      ["@twitter.com", false, "ann@twitter.com", true],
      ["$&.*+?^(a|b)[c]\\", false, "x $&.*+?^(a|b)[c]\\ y", true],
      [".*", false, "anything", false],
      ["猫", true, "黒猫が好き", true],
      ["AI", true, "AIを使う", true],
      ["アニメ", true, "ｱﾆﾒ", true],
      ["か", false, "が", false],
      ["мои", true, "мой", false],
      ["ano", true, "año", false],
      ["AÑO", true, "an\u0303o", true],
      ["ปู", false, "ปู่", false],
      ["ปู", true, "กินปูนะ", true],
      ["#中秋#", true, "今晚#中秋#赏月", true],
      ["가", false, "각", false],
      ["고양이", true, "고양이가", true],
      ["οδός", true, "ΟΔΟΣ", true],
      ["❤️", true, "I ❤ you", true],
      ["👩", false, "👩‍🚀", true]
    ]
    const wrong = cases.filter(([keyword, wholeWord, text, isFound]) => isMatch(keyword, wholeWord, text) !== isFound)
    assert.deepStrictEqual(wrong, [])
  })

  it("names all its keywords and posts that match, until it expires", () => {
    const named = filterOf("2", [["nothing", true]], { posts: [{ id: "9", postId: "5" }], expiresAt: 1_000 })
    const matcher = Filters.compile([
      filterOf("1", [["one", true], ["two", true], ["ONE", false]]),
      named,
      filterOf("3", [["wo", true]])
    ])
    const text = Filters.textOf(["one", "two"])
    const found = (now: number) =>
      Filters.matchesOf(matcher, "5", text, now).map((
        { filter, isNamed, keywords }
      ) => [filter.id, isNamed, keywords.toSorted()])
    assert.deepStrictEqual(found(999), [["2", true, []], ["1", false, ["ONE", "one", "two"]]])
    assert.deepStrictEqual(found(1_000), [["1", false, ["ONE", "one", "two"]]])
    assert.isFalse(isMatch("one two", false, "one\u0001two"), "a phrase does not match across two texts")
    assert.deepStrictEqual(["", " ", "\u200b\u200c\u200d\u3164", "."].map(Filters.isBlank), [true, true, true, false])
  })

  const seed = inject("oracleSeed")
  it(`finds the same words as a search for each of them (seed ${seed})`, () => {
    const random = Seeded.make(seed)
    const textOf = (lengthMax: number) =>
      Array.from({ length: 1 + random.int(lengthMax) }, () => random.pick(["a", "b", "c"])).join("")
    for (let run = 0; run < 2_000; run++) {
      const words = [...new Set(Array.from({ length: random.int(8) }, () => textOf(5)))]
      const text = textOf(30)
      const expected = words.flatMap((word, i) => text.includes(word) ? [i] : [])
      assert.deepStrictEqual(
        [...WordFinder.find(WordFinder.make(words), text)].toSorted((a, b) => a - b),
        expected,
        `run ${run}: ${words.join()} in ${text}`
      )
    }
  })
})
