/** Characters that show nothing. Stored texts keep them, since Persian, Indic scripts and emoji need some. */

/** The content of a character class, for the flag `u`. It has no tabs or line breaks. */
export const characters = "\\p{Default_Ignorable_Code_Point}\\0-\\x08\\x0e-\\x1f\\x7f-\\x9f\\ufff9-\\ufffb"

/** U+2800 is the empty Braille pattern, and U+1D159 a musical note without a head. */
const visible = new RegExp(`[^\\s\\u2800\\ufffc\\u{1d159}${characters}]`, "u")

export const isBlank = (text: string): boolean => !visible.test(text)

export const emptyIfBlank = (text: string): string => isBlank(text) ? "" : text

const emojiJoiner = "\\u200d(?=\\p{Extended_Pictographic})"
const regionFlag = "\\u{1f3f4}[\\u{e0020}-\\u{e007f}]{1,8}"
const keptOrInvisible = new RegExp(`(${emojiJoiner}|${regionFlag})|[${characters}]`, "gu")

/** Keeps only the invisible characters that tell one emoji from another. */
export const strip = (text: string): string => text.replaceAll(keptOrInvisible, "$1")
