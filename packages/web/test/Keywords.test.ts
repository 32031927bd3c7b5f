import { expect, test } from "vitest"
import { changesOf, linesOf } from "../src/filters/Keywords.ts"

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
