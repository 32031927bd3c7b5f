/** The renders in which a long list gets from one set of items to the next. */
import { expect, test } from "vitest"
import { nextStep } from "../src/parts/InPlace.ts"

/** Each letter is an item. `^` marks a render with `shift`. */
const stepsOf = (shown, wanted, top) => {
  const { items, shift } = nextStep([...shown], [...wanted], top, String)
  const step = (shift ? "^" : "") + items.join("")
  return items.join("") === wanted ? [step] : [step, ...stepsOf(items, wanted, top)]
}

test.each([
  ["a change below", "abcde", "abcexy", ["abcexy"]],
  ["a change above", "abcde", "xabcde", ["^xabcde"]],
  ["removals on both sides", "abcde", "ace", ["abce", "^ace"]],
  ["an addition above and a removal below", "abcde", "xabcd", ["abcd", "^xabcd"]],
  ["the removal of the top item", "abcde", "abde", ["abde"]],
  ["a new item instead of the top one", "abcde", "abxde", ["abxde"]],
  ["the removal of the top item and of all above it", "abcde", "de", ["abde", "^de"]],
  ["an item that moves from above to below", "abcde", "bcdae", ["bcdae"]],
  ["a parent that returns to its own place when its reply goes", "aPRcdef", "acdePf", ["^acdePf"]],
  ["a top item that moves down", "abPcde", "abcdeP", ["abcdeP"]],
  ["a lower item that moves to the start", "abcde", "eabcd", ["abcd", "^eabcd"]],
  ["other items altogether", "abcde", "xyz", ["xyz"]]
])("%s, with the third item at the top of the screen", (_, shown, wanted, steps) => {
  expect(stepsOf(shown, wanted, 2)).toEqual(steps)
})

test("a list that is not scrolled shows what is added above", () => {
  expect(stepsOf("abc", "xab", -1)).toEqual(["xab"])
})
