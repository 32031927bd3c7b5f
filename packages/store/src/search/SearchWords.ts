/**
 * Converts posts and searches to Postgres full-text search: a `tsvector` for each post, and a `tsquery` for each
 * search.
 */
import * as PostText from "@rookery/domain/formatting/PostText"
import type { Media } from "@rookery/domain/media/Media"
import * as IndexTerms from "@rookery/domain/search/IndexTerms"
import type { Condition } from "@rookery/domain/search/SearchQuery"
import * as SearchText from "@rookery/domain/search/SearchText"
import * as Stems from "@rookery/domain/search/Stems"
import * as Alphabets from "@rookery/domain/text/Alphabets"
import * as Letters from "@rookery/domain/text/Letters"
import type { SqlClient, Statement } from "effect/sql"
import { storable } from "../db/Statement.ts"

/** The parts of a post that are searched. */
export interface SearchedPost extends PostText.Source {
  readonly id: bigint
  readonly author: bigint
  readonly spoiler: string
  /** Options of the poll, descriptions of the pictures, and names of the files. */
  readonly otherTexts: ReadonlyArray<string>
  readonly sensitive: boolean
  readonly language: string | null
  readonly isReply: boolean
  readonly hasMedia: boolean
  readonly media?: ReadonlyArray<Pick<Media, "clip" | "file">> | null
  readonly mentioned: ReadonlyArray<string>
  /** Normalised. */
  readonly tags: ReadonlyArray<string>
}

/** Highest word position that Postgres stores. Words after it all get this position, and can still be found. */
const placeMax = 16_383
/** Maximum number of positions for one word. Later ones are ignored. */
const placesMax = 255
/**
 * Distance between two texts of a post, such as the content warning and the text, so that no phrase matches across
 * them.
 */
const gap = 10
/**
 * Postgres refuses a vector of more than 1 MB, which would stop the index for all posts. Words beyond this size are
 * left out. Only the longest posts that `POST_TEXT_MAX` allows can reach it.
 */
const wordBytesMax = 500_000

const quoted = (word: string): string => `'${storable(word).replaceAll("\\", "\\\\").replaceAll("'", "''")}'`

/** Returns the language, and also the language without its region. */
const languagesOf = (code: string | null): ReadonlyArray<string> => code === null ? [] : [code, code.split("-", 1)[0]!]

/** Terms are sorted, so the language without a region comes first. */
export const languageIn = (terms: ReadonlyArray<string>): string => {
  const sign = IndexTerms.language("")
  return terms.find((term) => term.startsWith(sign) && term !== IndexTerms.link)?.slice(sign.length) ?? ""
}

const kindTermsOf = (media: ReadonlyArray<Pick<Media, "clip" | "file">>): ReadonlyArray<string> => {
  const kinds = media.flatMap(({ clip, file }) =>
    clip ? [clip.type === "audio" ? IndexTerms.audio : IndexTerms.video] : file ? [IndexTerms.file] : []
  )
  return kinds.length > 0 && kinds.length === media.length ? [...kinds, IndexTerms.onlyClips] : kinds
}

const termsOf = (post: SearchedPost): ReadonlyArray<string> => [
  IndexTerms.current,
  ...IndexTerms.timesOf(post.id),
  IndexTerms.author(post.author),
  ...post.tags.map(IndexTerms.tag),
  ...post.mentioned.map(IndexTerms.mention),
  ...languagesOf(post.language).map(IndexTerms.language),
  ...(PostText.read(post).tokens.some((part) => part.kind === "link") ? [IndexTerms.link] : []),
  ...(post.hasMedia ? [IndexTerms.media] : []),
  ...kindTermsOf(post.media ?? []),
  ...(post.isReply ? [IndexTerms.reply] : []),
  ...(post.sensitive ? [IndexTerms.sensitive] : [])
]

export const vectorOfTerms = (terms: ReadonlyArray<string>): string => [...new Set(terms)].map(quoted).join(" ")

export const textsOf = (post: SearchedPost): ReadonlyArray<string> => [
  post.spoiler,
  PostText.wordsOf(post),
  ...post.otherTexts
]

/** Returns the vector without stems, and the words to stem. */
export const split = (post: SearchedPost): Stems.Words & { readonly vector: string } => {
  const places = new Map<string, Array<number>>()
  let bytes = 0
  const add = (word: string, place: number): void => {
    // At most three bytes for a code unit, and five for the position and its header.
    bytes += 3 * word.length + 5
    if (bytes > wordBytesMax) return
    const known = places.get(word)
    if (known === undefined) places.set(word, [Math.min(place, placeMax)])
    else if (known.length < placesMax) known.push(Math.min(place, placeMax))
  }
  const language = languagesOf(post.language).at(-1)?.toLowerCase() ?? ""
  let start = 1
  const addAll = (found: ReadonlyArray<SearchText.Word>): void => {
    for (const { isTail, letter, marked, place, word } of found) {
      if (marked === undefined) add(word, place)
      else for (const form of Alphabets.formsOf(marked, language)) add(form, place)
      if (letter !== undefined && !isTail) add(letter, place)
    }
    start = found.length === 0 ? start : found[found.length - 1]!.place + gap
  }
  const texts = textsOf(post)
  for (const text of texts) addAll(SearchText.wordsOf(text, start))
  for (const text of texts) addAll(SearchText.separatedWordsOf(text, start))
  const words = [...places].map(([word, at]) => `${quoted(word)}:${at.join(",")}`)
  return { vector: [...words, vectorOfTerms(termsOf(post))].join(" "), words: [...places.keys()], language }
}

/** Condition on a row of `post_search`: its words follow the present rules. */
export const isCurrent = (sql: SqlClient.SqlClient): Statement.Fragment =>
  sql`words @@ ${quoted(IndexTerms.current)}::text::tsquery`

/** Matches a word or term, in its present or its earlier form. */
const either = (present: string, earlier: string | undefined): string =>
  earlier === undefined ? quoted(present) : `(${quoted(present)} | ${quoted(earlier)})`

/** Adds the form that a query has for rows with none of these terms. */
const orUnless = (query: string, other: string | undefined, terms: ReadonlyArray<string>): string =>
  other === undefined || other === query ? query : `(${query}) | ((${other}) & !(${terms.map(quoted).join(" | ")}))`

/**
 * Scripts without spaces are indexed in pairs of characters. A single last character must match as a prefix of a pair.
 */
const lexeme = ({ earlier, isTail, letter, marked, word }: SearchText.Word, form: (marked: string) => string): string =>
  isTail && letter === undefined ? `${quoted(word)}:*` : either(marked === undefined ? word : form(marked), earlier)

const phrase = (words: ReadonlyArray<SearchText.Word>, form = (marked: string) => marked): string =>
  words.map((word, i) => `${i === 0 ? "" : `<${word.place - words[i - 1]!.place}> `}${lexeme(word, form)}`).join(" ")

const markedLanguages = Alphabets.markedLanguages.map(IndexTerms.language)

const matching = (one: Condition): string => {
  if (one.kind === "term") {
    const present = [either(one.term, one.earlier), ...(one.others ?? []).map(quoted)].join(" | ")
    const term = orUnless(present, one.outdated && quoted(one.outdated), [IndexTerms.current])
    return one.unless === undefined ? term : `(${term}) & !${quoted(one.unless)}`
  }
  const reading = (words: ReadonlyArray<SearchText.Word>): string =>
    orUnless(phrase(words), phrase(words, Letters.letterForm), markedLanguages)
  const present = one.separated ? `(${reading(one.words)}) | (${reading(one.separated)})` : reading(one.words)
  return orUnless(present, one.outdated && phrase(one.outdated), [IndexTerms.current])
}

/** Each costs up to 46 lookups in the index, so only the first conditions get the forms of Spanish verbs. */
const conjugatedMax = 4

const condition = (one: Condition, stemOf: Stems.StemOf, isConjugated: boolean): string => {
  const word = Stems.wordOf(one)
  const others = word === undefined ? [] : Stems.alternativesOf(word, stemOf)
  const choices = [matching(one), ...others.map((all) => all.map(quoted).join(" & "))]
  const spanish = isConjugated ? Stems.spanishTermsOf(one, stemOf) : []
  if (spanish.length > 0) choices.push(`${quoted(IndexTerms.stemmedIn("es"))} & (${spanish.map(quoted).join(" | ")})`)
  return `${one.isNot ? "!" : ""}(${choices.join(" | ")})`
}

/** All conditions must match, and one of the time terms. Without `stemOf`, all words are exact. */
export const queryOf = (
  conditions: ReadonlyArray<Condition>,
  times: ReadonlyArray<string>,
  stemOf: Stems.StemOf = () => undefined
): string =>
  [...conditions.map((one, i) => condition(one, stemOf, i < conjugatedMax)), `(${times.map(quoted).join(" | ")})`].join(
    " & "
  )

/**
 * In `accounts.name_words`, it begins the words that are not ASCII, and alone marks a name that has such words
 * (migration 0054).
 */
const nameSign = "="

const nameWord = (word: string, ending: string): string => {
  if (Letters.isAscii(word)) return quoted(word) + ending
  const outdated = quoted(Letters.outdatedSearchForm(word)) + ending
  return `(${orUnless(quoted(nameSign + word) + ending, outdated, [nameSign])})`
}

/** A name can have the parts of a word with a zero-width non-joiner as one word, or as several. */
const anyReading = (word: string, ending: string): string => {
  const parts = word.split(/\p{Join_Control}/u).filter((part) => part !== "")
  const joined = nameWord(parts.join(""), ending)
  return parts.length === 1 ? joined : `(${joined} | ${parts.map((part) => nameWord(part, ending)).join(" & ")})`
}

/** Each word must match the beginning of a word in a name. */
export const beginningsOf = (words: ReadonlyArray<string>): string =>
  words.map((word) => anyReading(word, ":*")).join(" & ")

/** Each word must be a word in a name. */
export const wholeWordsOf = (words: ReadonlyArray<string>): string =>
  words.map((word) => anyReading(word, "")).join(" & ")
