/** Characters that show nothing. Stored texts keep them, since Persian, Indic scripts and emoji need some. */

/**
 * The content of a character class, for the flag `u`. It has no tabs or line breaks. The last entries are the format
 * controls of hieroglyphs, and a musical note without a head.
 */
export const characters =
  "\\p{Default_Ignorable_Code_Point}\\0-\\x08\\x0e-\\x1f\\x7f-\\x9f\\ufff9-\\ufffc\\u{13430}-\\u{1343f}\\u{1d159}"

/** The same class for Postgres, which has no Unicode properties and no U+0000. */
export const postgresClass = [
  String.raw`\u0001-\u0008\u000e-\u001f\u007f-\u009f\u00ad\u034f\u061c\u115f\u1160\u17b4\u17b5\u180b-\u180f`,
  String.raw`\u200b-\u200f\u202a-\u202e\u2060-\u206f\u3164\ufe00-\ufe0f\ufeff\uffa0\ufff0-\ufffc`,
  String.raw`\U00013430-\U0001343f\U0001bca0-\U0001bca3\U0001d159\U0001d173-\U0001d17a\U000e0000-\U000e0fff`
].join("")

/** U+2800 is the empty Braille pattern. */
const visible = new RegExp(`[^\\s\\u2800${characters}]`, "u")

export const isBlank = (text: string): boolean => !visible.test(text)

export const emptyIfBlank = (text: string): string => isBlank(text) ? "" : text

const emojiJoiner = "\\u200d(?=\\p{Extended_Pictographic})"
const regionFlag = "\\u{1f3f4}[\\u{e0020}-\\u{e007f}]{1,8}"
const keptOrInvisible = new RegExp(`(${emojiJoiner}|${regionFlag})|[${characters}]`, "gu")

/** Keeps only the invisible characters that tell one emoji from another. */
export const strip = (text: string): string => text.replaceAll(keptOrInvisible, "$1")
