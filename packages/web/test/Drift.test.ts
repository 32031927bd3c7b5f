/** Which row marks the reader's place. Each letter is a row of 100 pixels, and the screen shows three. */
import { expect, test } from "vitest"
import { driftOf } from "../src/navigation/Drift.ts"

/** Returns the row at the top of the screen after the change, with its offset. A capital letter was pressed. */
const topAfter = (before, after, scroll) => {
  const boxAt = (index) => index < 0 ? undefined : { top: 100 * index - scroll, bottom: 100 * index + 100 - scroll }
  const rows = [...before].map((letter, i) => ({
    ...boxAt(i),
    now: boxAt(after.indexOf(letter.toLowerCase())),
    isPressed: letter !== letter.toLowerCase()
  }))
  const position = scroll + driftOf(rows, 300, 75)
  return `${after[Math.floor(position / 100)]}+${position % 100}`
}

test.each([
  ["a change below", "abcdef", "abcexy", 220, "c+20"],
  ["an addition above", "abcdef", "xabcdef", 220, "c+20"],
  ["removals on both sides", "abcdef", "acef", 220, "c+20"],
  ["the removal of a row that has been read, but for its buttons", "abcdef", "abdef", 280, "b+80"],
  ["the removal of the top row", "abcdef", "abdef", 200, "d+0"],
  ["the removal of the top row and the one above it", "abcdef", "adef", 200, "d+0"],
  ["the removal of the top row and of all above it", "abcdef", "def", 200, "d+0"],
  ["the removal of a top row that is partly scrolled away", "abcdef", "abdef", 220, "b+20"],
  ["the removal of all rows on the screen", "abcdefgh", "abgh", 220, "g+0"],
  ["new rows instead of the top one", "abcdef", "abxydef", 200, "x+0"],
  ["a row that moves from above to below", "abcdef", "bcdaef", 220, "c+20"],
  ["a top row that moves down", "abcdef", "abdefc", 200, "d+0"],
  ["a lower row that moves to the start", "abcdef", "eabcdf", 220, "c+20"],
  ["a removal on the screen, above the opened row", "abcdEf", "abcef", 220, "b+20"],
  ["the removal of the opened row", "abcdEf", "bcdf", 220, "c+20"],
  ["an opened row that moves to the start", "abcdEf", "eabcdf", 220, "c+20"],
  ["other rows altogether", "abcdef", "uvwxyz", 220, "w+20"]
])("%s", (_, before, after, scroll, top) => {
  expect(topAfter(before, after, scroll)).toBe(top)
})

test("a reader who looks at what stands above the rows sees a new first row", () => {
  const rows = [{ top: 200, bottom: 300, now: { top: 300, bottom: 400 }, isPressed: false }]
  expect([driftOf(rows, 300, 75), driftOf(rows, 300, Infinity)]).toEqual([0, 100])
})
