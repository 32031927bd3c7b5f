/**
 * Other forms of a word, such as "magpies" for "magpie". The stemmers are those of Postgres. A post is stemmed in its own
 * language and a query in all, so that the German stem of "corner" does not find English posts about corn.
 */
import * as Letters from "../text/Letters.ts"
import * as IndexTerms from "./IndexTerms.ts"
import type { Condition } from "./SearchQuery.ts"
import * as SearchText from "./SearchText.ts"
import * as SpanishVerbs from "./SpanishVerbs.ts"

/** The first is for posts without a language. */
const latin = ["en", "de", "es"] as const

/** The Latin words in posts of these languages are mostly English. */
const otherScripts: ReadonlyArray<string> = ["ar", "ja", "zh"]

export type Language = (typeof latin)[number] | "ar"

/** Returns "" for a stop word such as "the", and undefined for a word that is not in the language's script. */
export type StemOf = (word: string, language: Language) => string | undefined

/** The languages to which a word may belong. */
export const languagesOf = (word: string): ReadonlyArray<Language> =>
  /^[a-zñäö]+$/.test(word) ? latin : /^[\u0621-\u064a]+$/.test(word) ? ["ar"] : []

/** A word as the index has it in posts of all these languages. */
export const spellingOf = ({ marked, word }: SearchText.Word): string =>
  marked === undefined ? word : Letters.letterForm(marked)

export interface Words {
  /** In the form of `spellingOf`. */
  readonly words: ReadonlyArray<string>
  /** The post's language, without a region. Empty if it has none. */
  readonly language: string
}

const declared = (language: string): Language | undefined =>
  language === "" || otherScripts.includes(language) ? latin[0] : latin.find((one) => one === language)

/** Posts often have the wrong language, or none. So one whose stop words are more frequent in the post counts too. */
const languagesOfPost = ({ language, words }: Words, stemOf: StemOf): ReadonlyArray<Language> => {
  const own = declared(language)
  const arabic = words.some((word) => stemOf(word, "ar") !== undefined) ? ["ar" as const] : []
  if (own === undefined) return arabic
  const stopWords = (one: Language): number => words.filter((word) => stemOf(word, one) === "").length
  const least = stopWords(own)
  return [...latin.filter((one) => one === own || stopWords(one) > least), ...arabic]
}

/** With words of up to 128 bytes, this keeps a row below the 1 MB that Postgres allows. */
const termsMax = 3_000

/** The index terms of a post. Most words are their own stems, and need none. */
export const termsOf = (post: Words, stemOf: StemOf): ReadonlyArray<string> => {
  const terms = languagesOfPost(post, stemOf).flatMap((language) => [
    IndexTerms.stemmedIn(language),
    ...post.words.flatMap((word) => {
      const stem = stemOf(word, language)
      return stem && stem !== word ? [IndexTerms.stem(language, stem)] : []
    })
  ])
  return terms.length === 0 ? [IndexTerms.stemSign] : terms.slice(0, termsMax)
}

/** The word whose other forms meet the condition too. */
export const wordOf = (condition: Condition): string | undefined =>
  condition.kind === "words" && condition.anyForm === true && condition.words.length === 1
    ? spellingOf(condition.words[0]!)
    : undefined

/** Besides the word itself, a post matches if it has all terms of one of these lists. */
export const alternativesOf = (word: string, stemOf: StemOf): ReadonlyArray<ReadonlyArray<string>> =>
  languagesOf(word).flatMap((language) => {
    const stem = stemOf(word, language)
    if (!stem) return []
    const isWordToo = stem !== word && stemOf(stem, language) === stem
    return [[IndexTerms.stem(language, stem)], ...isWordToo ? [[stem, IndexTerms.stemmedIn(language)]] : []]
  })

/** A post that is stemmed as Spanish also matches if it has one of these terms. */
export const spanishTermsOf = (condition: Condition, stemOf: StemOf): ReadonlyArray<string> => {
  const word = wordOf(condition)
  const known = word && stemOf(word, "es")
  if (!word || !known || condition.kind !== "words") return []
  const { stem, words } = SpanishVerbs.formsOf(word, known, (condition.words[0]!.marked ?? word) !== word)
  return stem === undefined ? words : [IndexTerms.stem("es", stem), ...words]
}

/** Only Arabic words lose prefixes. German ones lose their umlauts. */
const initialOf = (word: string): string => word[0]! >= "\u0621" ? "" : Letters.searchForm(word[0]!)

/** The words of a text that may be forms of the searched ones. Only these need to be stemmed. */
export const candidatesIn = (text: string, searched: ReadonlyArray<string>): ReadonlyArray<string> => {
  const initials = new Set(searched.map(initialOf))
  return [...SearchText.wordsOf(text), ...SearchText.separatedWordsOf(text)].map(spellingOf).filter((word) =>
    initials.has(initialOf(word))
  )
}

/** The forms of a word in a post that it has found. If the post's language gives none, another one has matched. */
export const formsIn = ({ language, words }: Words, searched: string, stemOf: StemOf): ReadonlyArray<string> => {
  const forms = (one: Language): ReadonlyArray<string> => {
    const stem = stemOf(searched, one)
    if (!stem) return words.filter((word) => stem === "" && word === searched)
    const verb = one === "es" ? SpanishVerbs.formsOf(searched, stem, true) : undefined
    const stems = [stem, verb?.stem ?? stem]
    return words.filter((word) => stems.includes(stemOf(word, one) ?? "") || verb?.words.includes(word) === true)
  }
  const own = forms(declared(language) ?? latin[0])
  return own.length > 0 ? own : languagesOf(searched).flatMap(forms)
}
