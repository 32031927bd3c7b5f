/**
 * Finds the direction of what people wrote. Browsers take it from the first letter, so with `dir="auto"` an Arabic
 * reply that begins with `@ada` would run from left to right.
 */

export type Direction = "ltr" | "rtl"

/** Links, mentions and hashtags. Their script says little about the text around them. */
const names = /https?:\/\/\S+|@[\w.@-]+|[#\uff03][\p{L}\p{M}\p{N}_\u200c]+/giu

/** Letters, and the invisible marks with which people choose a direction. */
const strong = /[\p{L}\u200e\u200f\u061c]/u

/** Unicode keeps these ranges for scripts that run from right to left. */
const rightToLeft = /[\u0590-\u08ff\u200f\ufb1d-\ufdff\ufe70-\ufefc\u{10800}-\u{10fff}\u{1e800}-\u{1efff}]/u

export const ofFirstLetter = (text: string): Direction | undefined => {
  const [letter] = strong.exec(text) ?? []
  return letter === undefined ? undefined : rightToLeft.test(letter) ? "rtl" : "ltr"
}

/** Undefined for a text without words of its own, which follows the text around it. */
export const ofWords = (text: string): Direction | undefined => ofFirstLetter(text.replaceAll(names, ""))

/** Links, mentions and hashtags decide only if the text has no other letters. Then the last of them does. */
export const directionOf = (text: string): Direction =>
  ofWords(text) ?? ofFirstLetter(text.match(names)?.at(-1) ?? "") ?? "ltr"
