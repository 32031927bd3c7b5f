import { expect, test } from "vitest"
import { changesOf, linesOf, nameOf, titleOf } from "../src/filters/Keywords.ts"

test("keywords that stay keep their ids, and only differences are sent", () => {
  const before = [{ id: "1", keyword: "rain", wholeWord: true }, { id: "2", keyword: "snow", wholeWord: true }]
  expect(changesOf(before, linesOf(" snow \n\nfog\nfog"), true)).toEqual([
    { id: "1", _destroy: true },
    { keyword: "fog", wholeWord: true }
  ])
  expect(changesOf(before, linesOf("rain\nsnow"), false)).toEqual([
    { id: "1", keyword: "rain", wholeWord: false },
    { id: "2", keyword: "snow", wholeWord: false }
  ])
  expect(changesOf(before, linesOf("rain\nsnow"), true)).toEqual([])
})

test("a title that only lists the keywords is no name, so an edit renews it", () => {
  const named = (title, lines) => nameOf({ title, keywords: lines.map((keyword) => ({ keyword })) })
  const many = Array.from({ length: 60 }, (_, i) => `word ${i}x`)
  for (const lines of [["rain"], ["rain, snow", "fog", "foggy"], many]) {
    expect([named(titleOf(lines), lines), named(titleOf(lines), lines.toReversed())]).toEqual(["", ""])
  }
  expect([named("Weather", ["rain"]), named("rain", ["rain", "snow"])]).toEqual(["Weather", "rain"])
})
