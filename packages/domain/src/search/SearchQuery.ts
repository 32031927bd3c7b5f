/**
 * Parses search queries with Mastodon's syntax: words, "exact phrases", -excluded, #tag, @name, and the operators
 * `from:`, `has:`, `is:`, `language:`, `before:`, `after:` and `during:`. Everything else counts as words.
 */
import { DateTime, Option } from "effect"
import * as PastIds from "../ids/PastIds.ts"
import * as HashtagScanner from "../text/HashtagScanner.ts"
import * as Letters from "../text/Letters.ts"
import * as TypedDays from "../text/TypedDays.ts"
import * as IndexTerms from "./IndexTerms.ts"
import * as OutdatedText from "./OutdatedText.ts"
import * as Punctuation from "./Punctuation.ts"
import * as SearchText from "./SearchText.ts"

/**
 * A condition on a post. With `isNot`, the post must not meet it. `outdated` is its form for rows without
 * `IndexTerms.current`.
 */
export type Condition =
  | {
    readonly kind: "words"
    readonly words: Words
    readonly outdated?: Words
    /** The reading in which invisible characters separate words, if it differs. It matches too. */
    readonly separated?: Words
    /** Other forms of a single word match too. */
    readonly anyForm?: boolean
    readonly isNot: boolean
  }
  | {
    readonly kind: "term"
    readonly term: string
    /** The form of the term before migration 0042, if it differs. */
    readonly earlier?: string
    readonly outdated?: string
    /** Terms that match too: for a mention, the other names of its account. */
    readonly others?: ReadonlyArray<string>
    /** A post with this term does not meet the condition. */
    readonly unless?: string
    readonly isNot: boolean
  }

type Words = ReadonlyArray<SearchText.Word>

/** `from` holds a username, which the caller looks up. Undefined means the searching person. */
export type Term = Condition | { readonly kind: "from"; readonly name: string | undefined; readonly isNot: boolean }

export interface SearchQuery {
  /** A matching post meets all of them. */
  readonly terms: ReadonlyArray<Term>
  /** Bounds of the post ids, from the dates in the query. Both are exclusive. */
  readonly above: bigint
  readonly below: bigint | undefined
}

/** Most conditions of one query. Further ones are ignored. */
const termsMax = 24
/** Most words of one condition. */
const wordsMax = 64
const dayMillis = 86_400_000

const piece = /(-?)(?:"([^"]*)"?|([a-z]+):(?:"([^"]+)"|([^\s"]+))|(\S+))/giu

const flags: Readonly<Record<string, string>> = {
  "has:link": IndexTerms.link,
  "has:embed": IndexTerms.link,
  "has:media": IndexTerms.media,
  "has:video": IndexTerms.video,
  "has:audio": IndexTerms.audio,
  "has:file": IndexTerms.file,
  "is:reply": IndexTerms.reply,
  "is:sensitive": IndexTerms.sensitive
}

/** When a day begins in a time zone. `day` is its start in UTC. Both are in milliseconds since 1970. */
const startIn = (timeZone: string | undefined, day: number): number =>
  timeZone === undefined ? day : DateTime.toEpochMillis(
    DateTime.makeZonedUnsafe(day, { timeZone, adjustForTimeZone: true, disambiguation: "compatible" })
  )

/** Whether it names a zone of the IANA database. Offsets do not count, since each would be cached with a formatter. */
export const isTimeZone = (name: string): boolean => /^[a-z]/i.test(name) && Option.isSome(DateTime.zoneMakeNamed(name))

interface Bounds {
  above: bigint
  below: bigint | undefined
}

/** Narrows `bounds` by `before:`, `after:` or `during:`. Returns false if `value` is not a date. */
const narrow = (bounds: Bounds, name: string, value: string, timeZone: string | undefined): boolean => {
  const day = TypedDays.dayOf(value)
  if (day === undefined) return false
  const [start, end] = [startIn(timeZone, day), startIn(timeZone, day + dayMillis)]
  const from = name === "after" ? end : name === "during" ? start : undefined
  const to = name === "before" ? start : name === "during" ? end : undefined
  if (from !== undefined && PastIds.floorAt(from) - 1n > bounds.above) bounds.above = PastIds.floorAt(from) - 1n
  if (to !== undefined) {
    bounds.below = bounds.below === undefined || PastIds.floorAt(to) < bounds.below
      ? PastIds.floorAt(to)
      : bounds.below
  }
  return true
}

/** The username in `name`, `@name` or `@name@host`. */
const nameOf = (text: string): string => text.replace(/^[@\uff20]/, "").split("@")[0]!.toLowerCase()

/** Parses the operators that are not about dates. Returns undefined if `name:value` is just words. */
const operator = (name: string, value: string, isNot: boolean): Term | undefined => {
  // With an `@`, `me` is a username like any other.
  if (name === "from") return { kind: "from", name: value.toLowerCase() === "me" ? undefined : nameOf(value), isNot }
  if (name === "language") return { kind: "term", term: IndexTerms.language(value), isNot }
  const flag = `${name}:${value.toLowerCase()}`
  if (flag === "has:image") return { kind: "term", term: IndexTerms.media, unless: IndexTerms.onlyClips, isNot }
  const indexTerm = flags[flag]
  return indexTerm === undefined ? undefined : { kind: "term", term: indexTerm, isNot }
}

/** The beginning of a URL, which people may leave out. */
const scheme = /^(?:https?:\/\/(?:www\.)?|www\.)/i

/** "東京都" becomes the pairs 東京 and 京都, and the single 都. The pair before already contains the 都, so it is left out. */
const needed = (words: Words): Words =>
  words.slice(0, wordsMax).filter((one, i) => {
    const before = words[i - 1]
    return !one.isTail || before === undefined || before.isTail || !before.word.endsWith(one.word)
  })

const wordsTerm = (written: string, isNot: boolean): Term | undefined => {
  const text = written.replace(scheme, "")
  const words = needed(SearchText.queryWordsOf(text))
  if (words.length === 0) return undefined
  // Outdated rows have no emoji, so none of them is known to match.
  const outdated = Letters.isAscii(text) || SearchText.hasEmoji(text) ? [] : needed(OutdatedText.wordsOf(text))
  const separated = needed(SearchText.separatedWordsOf(text))
  return {
    kind: "words",
    words,
    ...(outdated.length === 0 ? {} : { outdated }),
    ...(separated.length === 0 ? {} : { separated }),
    isNot
  }
}

const tagTerm = ({ tag, written }: HashtagScanner.ScannedTag, isNot: boolean): Term => {
  const earlier = Letters.earlierTagKey(written)
  const outdated = Letters.outdatedTagKey(tag)
  return {
    kind: "term",
    term: IndexTerms.tag(tag),
    ...(earlier === tag ? {} : { earlier: IndexTerms.tag(earlier) }),
    ...(outdated === tag ? {} : { outdated: IndexTerms.tag(outdated) }),
    isNot
  }
}

const plain = (text: string, isNot: boolean): Term | undefined =>
  /^[@\uff20][a-z0-9_]/i.test(text)
    ? { kind: "term", term: IndexTerms.mention(nameOf(text)), isNot }
    : wordsTerm(text, isNot)

const read = (typed: string, anyForm: boolean, timeZone: string | undefined): SearchQuery => {
  const text = Punctuation.toAscii(typed)
  const terms: Array<Term> = []
  const bounds: Bounds = { above: 0n, below: undefined }
  piece.lastIndex = 0
  for (let match = piece.exec(text); match !== null && terms.length < termsMax; match = piece.exec(text)) {
    const [whole, minus, quoted, name, quotedValue, bareValue, bare] = match
    const isNot = minus === "-"
    const tag = HashtagScanner.isSign(bare?.[0]) ? HashtagScanner.scan(text, match.index + minus!.length) : undefined
    if (tag !== undefined) {
      terms.push(tagTerm(tag, isNot))
      // A closed hashtag may contain spaces, and words may follow it without one.
      if (HashtagScanner.isSign(text[tag.end - 1])) piece.lastIndex = tag.end
      continue
    }
    const value = quotedValue ?? bareValue ?? ""
    const key = name?.toLowerCase() ?? ""
    if (["before", "after", "during"].includes(key) && !isNot && narrow(bounds, key, value, timeZone)) continue
    const term = quoted !== undefined
      ? wordsTerm(quoted, isNot)
      : (name === undefined ? undefined : operator(key, value, isNot)) ??
        plain(bare ?? whole.slice(minus!.length), isNot)
    if (term === undefined) continue
    terms.push(anyForm && quoted === undefined && term.kind === "words" ? { ...term, anyForm } : term)
  }
  return { terms, ...bounds }
}

/** Days are those of UTC, or of `timeZone`, which must pass `isTimeZone`. */
export const parse = (text: string, timeZone?: string): SearchQuery => read(text, false, timeZone)

/** Words outside quotation marks also match their other forms. */
export const parseWithForms = (text: string, timeZone?: string): SearchQuery => read(text, true, timeZone)

/** Whether the query has neither conditions nor dates. */
export const isEmpty = ({ above, below, terms }: SearchQuery): boolean =>
  terms.length === 0 && above === 0n && below === undefined
