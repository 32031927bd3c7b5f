/**
 * Finds where a hashtag ends. An open one, `#cats`, ends with its word. A closed one, `#中秋#`, ends with a second sign,
 * as on Weibo, and may contain spaces. No scan goes far beyond the next sign, so a whole text takes linear time.
 */
import { tagKey } from "./Letters.ts"
import * as Scripts from "./Scripts.ts"

/** In code units. Both the written and the normalized tag must fit. */
export const lengthMax = 100

export interface ScannedTag {
  /** After the closing sign, if there is one. */
  readonly end: number
  /** Normalized, without signs. */
  readonly tag: string
  /** As it is in the text, without signs. */
  readonly written: string
}

/**
 * Characters that may stand inside a word, but not at its end: middle dots, the zero-width non-joiner, Armenian
 * apostrophe and intonation marks, Hebrew maqaf and gershayim, Tibetan tshegs, the Mongolian vowel separator, and
 * Japanese dashes.
 */
const joiners = "\u00b7\u30fb\uff65\u200c\u055a\u055b\u055c\u055e\u05be\u05f4\u0f0b\u0f0c\u180e\u301c\uff5e\u30a0"

/**
 * All characters of a normalized tag but the space. Geresh, the ditto mark and the zero-width joiner may also end a
 * word.
 */
export const characters = `\\p{L}\\p{M}\\p{N}_\u05f3\u3003${joiners}\u200d`

/** Quotation marks that stand for a sign inside a word: сім'я, צה"ל. */
const cyrillicQuote = "(?<=\\p{Script=Cyrillic})['\u2019](?=\\p{Script=Cyrillic})"
const hebrewQuote = "(?<=\\p{Script=Hebrew})['\u2019\"\u201d](?=\\p{Script=Hebrew})"

const word = new RegExp(`[\\p{L}\\p{N}_](?:[${characters}]|${cyrillicQuote}|${hebrewQuote})*`, "uy")

/** Returns `at` if no word starts there. */
const endOfWord = (text: string, at: number): number => {
  word.lastIndex = at
  return word.test(text) ? word.lastIndex : at
}

export const isSign = (character: string | undefined): boolean => character === "#" || character === "\uff03"
const isSpace = (character: string | undefined): boolean => character === " " || character === "\u3000"

const unspaced = new RegExp(`[${Scripts.unspaced}]`, "u")
const touchesUnspaced = Scripts.testAt(new RegExp(`(?<=[${Scripts.unspaced}])|.[${Scripts.unspaced}]`, "uy"))
const startsLatinTag = Scripts.testAt(/.[A-Za-z]/uy)

/** Whether the sign at `at` is a sharp, as in C# and F#. */
export const isSharp = Scripts.testAt(/(?<=(?<![A-Za-z])[A-Ga-g])/uy)

const scanned = (written: string, end: number): ScannedTag | undefined => {
  if (written.length > lengthMax || !/\p{L}/u.test(written)) return undefined
  const tag = tagKey(written)
  return tag.length > lengthMax ? undefined : { end, tag, written }
}

/** A zero-width joiner after a mark gives the last letter its shape, as in Malayalam. */
const followsMark = Scripts.testAt(/(?<=\p{M})/uy)
const isJoinerAt = (text: string, at: number): boolean =>
  joiners.includes(text[at]!) || (text[at] === "\u200d" && !followsMark(text, at))

const withoutJoinersAtEnd = (text: string, from: number, to: number): string => {
  let end = to
  while (end > from && isJoinerAt(text, end - 1)) end--
  return text.slice(from, end)
}

/**
 * Whether the signs from `at` on pair up among themselves, as in `#旅行 今晚#中秋#赏月`. One after a space begins something
 * new.
 */
const arePaired = (text: string, at: number): boolean => {
  const ahead = text.slice(at, at + lengthMax).split(/\n|\s[#\uff03]/, 1)[0]!
  return ahead.match(/[#\uff03]/g)!.length % 2 === 0
}

/**
 * Returns the place of the sign that closes the tag at `start`, whose first word ends at `first`. Only scripts without
 * spaces have this form. Otherwise `#one and#two` would be one tag.
 */
const closingSign = (text: string, start: number, first: number): number | undefined => {
  const isUnspaced = unspaced.test(text.slice(start, first))
  // `今晚#NBA#开赛` has such a script around the tag.
  if (isSign(text[first])) {
    return isUnspaced || touchesUnspaced(text, start) || touchesUnspaced(text, first) ? first : undefined
  }
  let end = first
  while (isSpace(text[end]) && end - start <= lengthMax) {
    const next = endOfWord(text, end + 1)
    if (next === end + 1) return undefined
    end = next
  }
  if (!isSign(text[end]) || !unspaced.test(text.slice(start, end))) return undefined
  if (isSharp(text, end) || arePaired(text, end)) return undefined
  // `#one 和#two` has two open tags.
  return startsLatinTag(text, end) && !isUnspaced ? undefined : end
}

/**
 * The most common hashtag: an ASCII word, and then only ASCII up to the next sign. It is open, and needs none of the
 * rules above.
 */
const plainTag = /(\w+)(?:[ -"$-/:-@[-^`{-~\n][ -"$-~\n]*(?:#|$)|$)/y

/** Scans the hashtag whose sign is at `start`. Undefined if there is none. */
export const scan = (text: string, start: number): ScannedTag | undefined => {
  if (isSpace(text[start + 1])) return undefined
  plainTag.lastIndex = start + 1
  const plain = plainTag.exec(text)?.[1]
  if (plain !== undefined) {
    const isTag = plain.length <= lengthMax && /[A-Za-z]/.test(plain)
    return isTag ? { end: start + 1 + plain.length, tag: plain.toLowerCase(), written: plain } : undefined
  }
  const first = endOfWord(text, start + 1)
  if (first === start + 1) return undefined
  const closing = closingSign(text, start, first)
  const closed = closing === undefined ? undefined : scanned(withoutJoinersAtEnd(text, start + 1, closing), closing + 1)
  if (closed !== undefined) return closed
  const written = withoutJoinersAtEnd(text, start + 1, first)
  return scanned(written, start + 1 + written.length)
}
