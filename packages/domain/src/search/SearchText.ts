/**
 * Splits texts into words for search. Posts and queries are split in the same way. A word is a run of letters and
 * digits, in the form of `Letters.searchForm`, or an emoji. Stems.ts finds its other forms.
 * Korean and scripts without spaces are split into pairs of characters, as in Lucene's CJKBigramFilter. Dictionaries
 * would be an alternative, but they differ between versions of ICU.
 */
import * as Invisible from "../text/Invisible.ts"
import * as Letters from "../text/Letters.ts"
import * as Scripts from "../text/Scripts.ts"
import * as Punctuation from "./Punctuation.ts"

export interface Word {
  /** Contains only letters, digits and combining marks, or one emoji. */
  readonly word: string
  /** The position in the text, from 1. Adjacent words differ by one. */
  readonly place: number
  /**
   * True for the last character of a run that is split into pairs. It is a word too, so that a search for it alone
   * finds it.
   */
  readonly isTail: boolean
  /** The word with the marks of its Latin letters, if it has any. */
  readonly marked?: string
  /**
   * In Thai and similar scripts: the first letter with its marks. It is searched as a whole, since ปู is no beginning
   * of ปู่.
   */
  readonly letter?: string
  /** In a query: the form of the word in rows that were indexed by an earlier version, if it differs. */
  readonly earlier?: string
}

/** Longer words are cut to this length, in code units. */
const lengthMax = 64

/** A flag, or pictures that joiners make one emoji. Tag characters name the flags of regions. */
const picture = "\\p{Extended_Pictographic}"
const emoji = `\\p{Regional_Indicator}{2}|${picture}(?:\u200d${picture}|[\\u{e0020}-\\u{e007f}])*`

const pairedRun = `[${Scripts.continuous}][${Scripts.continuous}\\p{M}]*`
const spacedRun = `(?:(?![${Scripts.continuous}])[\\p{L}\\p{N}\\p{M}])+`

/**
 * Finds words. Group 1 is text that is split into pairs, and group 2 an emoji. They have numbers because named groups
 * are slower.
 */
const run = new RegExp(`(${pairedRun})|(${emoji})|${spacedRun}`, "gu")

/** Skin tones, and invisible characters inside words. */
const skipped = new RegExp(
  `\\p{Emoji_Modifier}|(?<=[\\p{L}\\p{N}\\p{M}${Scripts.continuous}])[${Invisible.characters}]+`,
  "gu"
)

/** What separates words in no reading: skin tones, joiners, and the invisible spaces that Thai has for line breaks. */
const neverSeparating = new RegExp(
  `\\p{Emoji_Modifier}|(?<=[\\p{L}\\p{M}])\u200d|(?<=[${Scripts.stacking}])\u200b`,
  "gu"
)

const invisibleCharacter = new RegExp(`[${Invisible.characters}]`, "u")

const letters = /.\p{M}*/gu
const unspacedCharacter = new RegExp(`[${Scripts.unspaced}]`, "u")
const stackingCharacter = new RegExp(`[${Scripts.stacking}]`, "u")
const emojiCharacter = /\p{Regional_Indicator}|\p{Extended_Pictographic}/u

/** Whether a text has a character of a script without spaces. */
export const isUnspaced = (text: string): boolean => unspacedCharacter.test(text)

export const hasEmoji = (text: string): boolean => emojiCharacter.test(text)

const addPairs = (words: Array<Word>, text: string, start: number): number => {
  const all = text.match(letters)!.map((letter) => letter.slice(0, lengthMax))
  all.forEach((letter, i) => {
    const next = all[i + 1]
    const pair = { word: letter + (next ?? ""), place: start + i, isTail: next === undefined }
    words.push(stackingCharacter.test(letter) ? { ...pair, letter } : pair)
  })
  return start + all.length
}

const addWord = (words: Array<Word>, written: string, place: number): number => {
  const marked = Letters.merged(written)
  const word = Letters.searchForm(marked).slice(0, lengthMax)
  if (word === "") return place
  const cut = marked.slice(0, lengthMax)
  const found = word === cut ? { word, place, isTail: false } : { word, place, isTail: false, marked: cut }
  words.push(marked === written ? found : { ...found, earlier: written.slice(0, lengthMax) })
  return place + 1
}

const split = (text: string, start: number, ignored: RegExp): ReadonlyArray<Word> => {
  if (Letters.isAscii(text)) {
    const plain = text.toLowerCase().match(/[a-z0-9]+/g) ?? []
    return plain.map((word, i) => ({ word: word.slice(0, lengthMax), place: start + i, isTail: false }))
  }
  const words: Array<Word> = []
  let place = start
  for (const [found, paired, symbol] of Letters.markedForm(text).replaceAll(ignored, "").matchAll(run)) {
    if (paired !== undefined) place = addPairs(words, paired, place)
    else if (symbol === undefined) place = addWord(words, found, place)
    else words.push({ word: symbol.slice(0, lengthMax), place: place++, isTail: false })
  }
  return words
}

/** Returns the words of a text. The first one has the position `start`. */
export const wordsOf = (text: string, start = 1): ReadonlyArray<Word> => split(text, start, skipped)

/**
 * A character such as U+200B may stand inside a word, as `wordsOf` reads it, or between two words. Returns the second
 * reading, or no words if both are the same.
 */
export const separatedWordsOf = (text: string, start = 1): ReadonlyArray<Word> => {
  if (!invisibleCharacter.test(text)) return []
  const [joined, separated] = [wordsOf(text), split(text, start, neverSeparating)]
  return separated.every(({ word }, i) => word === joined[i]?.word) ? [] : separated
}

/** Returns the words of a query. OutdatedText.ts has their forms in older rows of the index. */
export const queryWordsOf = (text: string): ReadonlyArray<Word> => wordsOf(text)

/** Finds words of names, and each picture or flag in them. A word keeps its zero-width joiners and non-joiners. */
const nameWord = /[\p{L}\p{N}][\p{L}\p{N}\p{M}\p{Join_Control}]*|\p{Regional_Indicator}{2}|\p{Extended_Pictographic}/gu

/** Splits a display name into words, for a search by their beginnings. Returns at most eight. */
export const namesOf = (text: string): ReadonlyArray<string> =>
  (Letters.searchForm(text).match(nameWord) ?? []).slice(0, 8).map((word) => word.slice(0, lengthMax))

/**
 * Makes a test for whether a text contains each word and phrase of a query, also as part of a word. For lists without
 * an index.
 */
export const makeMatcher = (query: string): (text: string) => boolean => {
  const folded = (text: string): string =>
    Punctuation.toAscii(Letters.letterForm(text)).replaceAll(skipped, "").replaceAll(/[‘’]/g, "'").replaceAll(
      /\s+/g,
      " "
    )
  const wanted = Punctuation.piecesOf(Scripts.withLetterEnds(folded(query))).map((piece) =>
    piece.replaceAll(/^" ?| ?"$/g, "")
  )
  return (text) => {
    const own = folded(text)
    const searched = Scripts.withLetterEnds(`${own}\n${Letters.searchForm(own)}`)
    return wanted.every((word) => searched.includes(word))
  }
}
