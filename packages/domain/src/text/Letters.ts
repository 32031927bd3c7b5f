/**
 * Gives one form to spellings that people treat as the same, such as "Łódź" and "lodz".
 * docs/community/text-and-search.md has the rules. The database has them in the functions `search_form` and `tag_key`,
 * the second without `mergedTag`. A test compares them.
 */
import * as Invisible from "./Invisible.ts"

/** Letters that Unicode does not split into a letter and an accent, and the letters that people type instead. */
const replacements: Readonly<Record<string, string>> = {
  ß: "ss",
  æ: "ae",
  œ: "oe",
  þ: "th",
  ø: "o",
  đ: "d",
  ð: "d",
  ł: "l",
  ħ: "h",
  ı: "i",
  ŋ: "n",
  ŧ: "t",
  ς: "σ"
}
const replaced = /[ßæœþøđðłħıŋŧς]/g
const replacedExceptOwn = /[ßæœþđðłħıŋŧς]/g
/** These differ from their replacements only by case or by their place in a word. */
const caseVariants = /[ßıς]/g

const replace = (lowerCase: string, letters: RegExp): string =>
  lowerCase.replaceAll(letters, (letter) => replacements[letter]!)

/**
 * ñ, ä, å and ö. With ø, they are the "own letters": their writers do not leave the mark out, as that makes another
 * word.
 */
const ownLetters = /n\u0303|a[\u0308\u030a]|o\u0308/g

/** Composes own letters in a decomposed text, so that removing accents leaves them as they are. */
const keepOwnLetters = (text: string): string => text.replaceAll(ownLetters, (letter) => letter.normalize("NFC"))

/** Accents. On a Cyrillic letter only stress marks and the dots of ё count: й, ї, ў, ѓ and ќ are letters. */
const accents = /(?<![\u0400-\u052f])[\u0300-\u036f]|\u0300|(?<![гк])\u0301|(?<=е)\u0308/g

const onOtherLetters = /(?<![\u0300-\u036fa-z\u0400-\u052f])[\u0300-\u036f]+/
const onCyrillic = /(?<=[\u0400-\u052f])(?:\u0300|(?<![гк])\u0301)|(?<=е)\u0308/

/** Accents, except on Latin letters. The dot comes from the lower case of İ. */
const accentsExceptLatin = new RegExp(`${onOtherLetters.source}|${onCyrillic.source}|(?<=i)\u0307`, "g")

/**
 * Hebrew points, and Arabic vowel signs, hamzas and lengthening strokes. Marks of other scripts belong to their letter.
 */
const points = /[\u0591-\u05bd\u05bf\u05c1\u05c2\u05c4\u05c5\u05c7\u0610-\u061a\u0640\u064b-\u065f\u0670]/g

/** Soft hyphens, lengthening strokes, word joiners and variation selectors. They change only how a word looks. */
const ignorable = /[\u00ad\u0640\u2060]|[\ufe00-\ufe0f]|[\u{e0100}-\u{e01ef}]/gu

/**
 * Maximum combining marks in a row, as in Unicode's stream-safe format. Further ones are removed, since normalization
 * takes quadratic time.
 */
const marksMax = 30
const marks = /\p{M}+/gu

const decomposed = (text: string): string => text.replaceAll(marks, (run) => run.slice(0, marksMax)).normalize("NFKD")

/** Letters that keyboards of different languages give for each other, and the one that stands for them. */
const variants: Readonly<Record<string, string>> = {
  // The Persian kaf
  "\u06a9": "\u0643",
  // The Persian yeh, and alef maksura
  "\u06cc": "\u064a",
  "\u0649": "\u064a",
  // Teh marbuta, Urdu's heh and teh marbuta, and the final heh of Persian and Kurdish
  "\u0629": "\u0647",
  "\u06c1": "\u0647",
  "\u06c3": "\u0647",
  "\u06d5": "\u0647",
  // Alef wasla
  "\u0671": "\u0627",
  // The comma below the Romanian ș and ț, for which older keyboards have a cedilla
  "\u0326": "\u0327",
  // Arabic and Persian digits
  ...Object.fromEntries(
    [0x6_60, 0x6_f0].flatMap((zero) => Array.from({ length: 10 }, (_, n) => [String.fromCharCode(zero + n), String(n)]))
  )
}

/** Finds the variants, and the letters that contain one. */
const variant = /[\u0326\u0219\u021b\u0629\u0649\u0660-\u0669\u0671\u06a9\u06c0-\u06c3\u06cc\u06d5\u06f0-\u06f9]/

/** Replaces the variants of letters in a text that has one of the forms below. */
export const merged = (text: string): string =>
  variant.test(text) ? Array.from(text.normalize("NFD"), (one) => variants[one] ?? one).join("").normalize("NFC") : text

const ascii = /^[\0-\x7f]*$/

/** Such texts need only lower case. They are the most common ones, and posts are rendered often. */
export const isAscii = (text: string): boolean => ascii.test(text)

/**
 * Makes a form without upper case and different forms of the same character. It is composed at the end. Otherwise a
 * Korean syllable would match the first part of another one, and か would match が.
 */
const form = (fold: (text: string) => string) => (text: string): string =>
  isAscii(text)
    ? text.toLowerCase()
    : fold(decomposed(text.replaceAll(ignorable, "")).replaceAll(points, "").toLowerCase()).normalize("NFC")

/**
 * Returns a text without any marks on Latin letters, as people type it who lack the keys: "Malmö, Łódź" is "malmo,
 * lodz".
 */
export const searchForm = form((text) => merged(replace(text.replaceAll(accents, ""), replaced)))

/** Like `searchForm`, but keeps own letters: "malmö, lodz". */
export const letterForm = form((text) =>
  merged(replace(keepOwnLetters(text).replaceAll(accents, ""), replacedExceptOwn))
)

/** Like `searchForm`, but keeps all marks on Latin letters: "malmö, łódź". It is not `merged` yet. */
export const markedForm = form((text) => replace(text.replaceAll(accentsExceptLatin, ""), caseVariants))

/**
 * The form of search and hashtags before migration 0042. Rows of the search index keep it until the sweep has converted
 * them.
 */
export const earlierSearchForm = (text: string): string =>
  decomposed(text).replaceAll(/[\u0300-\u036f]/g, "").toLowerCase()
export const earlierTagKey = (tag: string): string => tag.normalize("NFKC").toLowerCase().normalize("NFKC")

/**
 * The form of search between migrations 0042 and 0054. Rows of the search index keep it until they are indexed again.
 */
export const outdatedSearchForm = (text: string): string =>
  replace(earlierSearchForm(text).replaceAll(points, ""), replaced)

/**
 * Accents of Latin and Greek letters, and the dots of the Russian ё. In other scripts, a letter with an accent is
 * another letter, such as й.
 */
const accentsOfTags = /([a-zñäåöøα-ωе])[\u0300-\u036f]+/g

/**
 * Signs inside words, and what keyboards offer instead: the Ukrainian apostrophe, geresh, gershayim and the wave dash.
 */
const withProperSigns = (tag: string): string =>
  tag.replaceAll(/(?<=\p{Script=Cyrillic})['\u2019]/gu, "\u02bc")
    .replaceAll(/(?<=\p{Script=Hebrew})['\u2019]/gu, "\u05f3")
    .replaceAll(/(?<=\p{Script=Hebrew})["\u201d]/gu, "\u05f4")
    .replaceAll("\uff5e", "\u301c")

/** Normalizes a hashtag as far as it stays readable in every script. People see this form in a post's links and `tags`. */
export const tagName = (tag: string): string => {
  if (isAscii(tag)) return tag.toLowerCase()
  const letters = keepOwnLetters(withProperSigns(tag).normalize("NFKD").toLowerCase())
  return replace(letters, replacedExceptOwn).replaceAll(accentsOfTags, "$1").normalize("NFKC")
}

/** Invisible characters, such as the non-joiner of Persian, and the Arabic lengthening stroke. Writers often omit them. */
const optional = new RegExp(`[\u0640${Invisible.characters}]`, "gu")

/** Turns a `tagName` into its key. If the name has only optional letters, they stay. */
export const mergedTag = (name: string): string => {
  if (isAscii(name)) return name
  const joined = name.replaceAll(optional, "")
  return merged(joined !== name && /\p{L}/u.test(joined) ? tagName(joined) : name)
}

/** Whether the key of a hashtag may differ from its name. */
export const mayMerge = (tag: string): boolean => variant.test(tag) || tag.search(optional) >= 0

/** The same test, as a pattern for Postgres. */
export const mayMergeInPostgres = `${variant.source}|[\u0640${Invisible.postgresClass}]`

/** Normalizes a hashtag, to store and compare it. */
export const tagKey = (tag: string): string => mergedTag(tagName(tag))

/** Returns the key that a hashtag had before migration 0054, when own letters lost their marks too. */
export const outdatedTagKey = (key: string): string => key.replaceAll(/[ñäåöø]/g, searchForm)
