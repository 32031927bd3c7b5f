/**
 * Groups of writing systems that need their own rules. The strings are contents of character classes, for the flag `u`.
 */

/** Scripts without spaces that write vowels and tones as marks on a letter. */
export const stacking = "\\p{Script=Thai}\\p{Script=Lao}\\p{Script=Khmer}\\p{Script=Myanmar}"

/** Scripts without spaces between words. Unicode counts the signs for long vowels and voicing in kana to no script. */
export const unspaced = `\\p{Script=Han}\\p{Script=Hiragana}\\p{Script=Katakana}\u30fc\uff70\uff9e\uff9f${stacking}`

/** Scripts in which a word may end without a space. Korean has spaces, but attaches particles to the word before. */
export const continuous = `${unspaced}\\p{Script=Hangul}`

/** Scripts that people write directly before a mention or hashtag. Arabic and Hebrew attach "and", "to" and "in". */
export const attaching = `${continuous}\\p{Script=Arabic}\\p{Script=Hebrew}`

/** Returns a test for the place `at` in a text. The pattern needs the flag `y`, and may look behind. */
export const testAt = (sticky: RegExp) => (text: string, at: number): boolean => {
  sticky.lastIndex = at
  return sticky.test(text)
}

const stackedLetters = new RegExp(`[${stacking}]\\p{M}*`, "gu")

/**
 * Puts a control character after each letter of Thai and similar scripts, so that a text with ปู่ does not contain ปู.
 */
export const withLetterEnds = (text: string): string => text.replaceAll(stackedLetters, "$&\u0002")
