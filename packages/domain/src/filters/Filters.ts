/**
 * Filters: words and single posts that a person does not want to see. Decides which filters match a post.
 *
 * Upper case, accents and different forms of a character do not matter, as in hashtags (Letters.ts). A keyword that
 * must be a whole word does not match if a letter or digit precedes or follows it. This does not apply to scripts
 * without spaces, such as Chinese, Japanese and Thai, nor to Korean, which adds endings to words.
 */
import * as SearchText from "../search/SearchText.ts"
import * as Invisible from "../text/Invisible.ts"
import * as Letters from "../text/Letters.ts"
import * as Scripts from "../text/Scripts.ts"
import * as WordFinder from "../text/WordFinder.ts"

/** The kinds of pages on which a filter can apply. `home` includes lists; `public` includes hashtags and trends. */
export const filterContexts = ["home", "notifications", "public", "thread", "account"] as const
export type FilterContext = (typeof filterContexts)[number]

/** `hide` removes posts from pages. With the others, the client shows a warning, or blurs the pictures. */
export const filterActions = ["warn", "hide", "blur"] as const
export type FilterAction = (typeof filterActions)[number]

export interface FilterKeyword {
  readonly id: string
  readonly keyword: string
  readonly wholeWord: boolean
}

export interface FilteredPost {
  readonly id: string
  readonly postId: string
}

/** Ids are decimal, as clients see them. */
export interface Filter {
  readonly id: string
  readonly title: string
  readonly contexts: ReadonlyArray<FilterContext>
  readonly action: FilterAction
  /** Milliseconds since 1970; null if it never expires. */
  readonly expiresAt: number | null
  readonly keywords: ReadonlyArray<FilterKeyword>
  readonly posts: ReadonlyArray<FilteredPost>
}

/** Maximum characters of a title and of a keyword, as in Mastodon. */
export const titleMax = 256
export const keywordMax = 512

/**
 * Maximum filters, keywords and single posts of one account, and maximum characters of all its keywords as `sizeOf`
 * counts them. More would not make matching slower, but the filters of every active person take memory.
 */
export const filtersMax = 200
export const keywordsMax = 1_000
export const filteredPostsMax = 1_000
export const keywordCharactersMax = 10_000

/** Marks where words begin and end. */
const border = "\0"
/** Separates the texts of a post, so that no phrase matches across them. */
const separator = "\u0001"

const letter = /[\p{L}\p{N}\p{M}_]/u
const hangul = /\p{Script=Hangul}/u
/** With Hangul fillers, the zero-width space and the empty Braille pattern, which can stand in for spaces. */
const space = /[\s\u115f\u1160\u200b\u2800]/
/** The border, soft hyphens, word joiners, and selectors for the colour of emoji. */
const invisible = /[\0\u00ad\u2060]|\ufe0e|\ufe0f/
const apostrophes = /[\u2018\u2019\u02bc]/g

const kinds = { letter: 1, space: 2, invisible: 3, other: 4 } as const

/**
 * The kind of each code unit; 0 if it is not known yet. Regular expressions for each character would take most of the
 * time.
 */
const kindOfUnit = new Uint8Array(0x1_00_00)

/** Only characters of words with borders count as letters. */
const kindOf = (character: string): keyof typeof kinds => {
  if (invisible.test(character)) return "invisible"
  if (space.test(character)) return "space"
  return letter.test(character) && !hangul.test(character) && !SearchText.isUnspaced(character) ? "letter" : "other"
}

const learnKind = (unit: number): number => kindOfUnit[unit] = kinds[kindOf(String.fromCharCode(unit))]

/** Folds a text and marks the borders of its words. White space counts as one space. */
const searchable = (text: string): string => {
  const folded = Letters.letterForm(text).replaceAll(apostrophes, "'")
  let marked = ""
  let previous: number = kinds.other
  for (let at = 0; at < folded.length; at++) {
    const unit = folded.charCodeAt(at)
    const kind = kindOfUnit[unit]! || learnKind(unit)
    if (kind === kinds.invisible || (kind === kinds.space && previous === kinds.space)) continue
    if ((kind === kinds.letter) !== (previous === kinds.letter)) marked += border
    marked += kind === kinds.space ? " " : folded[at]!
    previous = kind
  }
  return previous === kinds.letter ? marked + border : marked
}

/** Removes the borders at both ends, so that the keyword may be a part of a word. */
const withoutOuterBorders = (marked: string): string =>
  marked.slice(marked.startsWith(border) ? 1 : 0, marked.endsWith(border) ? -1 : undefined)

const patternOf = ({ keyword, wholeWord }: FilterKeyword): string => {
  const marked = Scripts.withLetterEnds(searchable(Invisible.strip(keyword)))
  return wholeWord ? marked : withoutOuterBorders(marked)
}

/** Whether a keyword has no visible character. It would match nothing, or everything. */
export const isBlank = (keyword: string): boolean => Invisible.isBlank(searchable(keyword))

/** Borders, accents and the letters of Hangul syllables make an ordinary keyword up to this many times as long. */
const foldingFactorMax = 3

/** The characters of a keyword. A ligature that folding spells out as several words counts as more than one. */
export const sizeOf = ({ keyword }: FilterKeyword): number =>
  Math.max(Array.from(keyword).length, Math.ceil(searchable(keyword).length / foldingFactorMax))

/** The filters of one account, ready to match many posts. */
export interface FilterMatcher {
  readonly finder: WordFinder.WordFinder
  /** The filters and keywords that each pattern of the finder stands for. */
  readonly owners: ReadonlyArray<ReadonlyArray<readonly [filter: Filter, keyword: string]>>
  readonly byPost: ReadonlyMap<string, ReadonlyArray<Filter>>
  /** The contexts in which posts may be hidden. */
  readonly hiding: ReadonlySet<FilterContext>
  /** Approximate size in memory. */
  readonly bytes: number
}

/** Adds a value to the list of a key. */
const append = <K, V>(groups: Map<K, Array<V>>, key: K, value: V): void => {
  const group = groups.get(key)
  if (group === undefined) groups.set(key, [value])
  else group.push(value)
}

/** Approximate size of a filter, a keyword or a post in it. */
const rowBytes = 200

export const compile = (filters: ReadonlyArray<Filter>): FilterMatcher => {
  const byPattern = new Map<string, Array<readonly [Filter, string]>>()
  const byPost = new Map<string, Array<Filter>>()
  for (const filter of filters) {
    for (const keyword of filter.keywords) append(byPattern, patternOf(keyword), [filter, keyword.keyword])
    for (const { postId } of filter.posts) append(byPost, postId, filter)
  }
  const finder = WordFinder.make([...byPattern.keys()])
  const rows = filters.reduce((sum, { keywords, posts }) => sum + 1 + keywords.length + posts.length, 0)
  return {
    finder,
    owners: [...byPattern.values()],
    byPost,
    hiding: new Set(filters.flatMap(({ action, contexts }) => action === "hide" ? contexts : [])),
    bytes: WordFinder.bytesOf(finder) + rowBytes * rows
  }
}

/**
 * The texts of a post as `matchesOf` needs them. One result serves any number of viewers. An invisible character may
 * disguise a word, or end one as the non-joiner does before a Persian suffix, so such a text is read in both ways.
 */
export const textOf = (texts: ReadonlyArray<string>): string => {
  const readings = texts.flatMap((text) => [...new Set([text, Invisible.strip(text)])])
  return Scripts.withLetterEnds([...new Set(readings.map(searchable))].join(separator))
}

/** A filter that matches a post, and why. */
export interface FilterMatch {
  readonly filter: Filter
  readonly keywords: ReadonlyArray<string>
  /** Whether the filter names the post itself. */
  readonly isNamed: boolean
}

const noMatches: ReadonlyArray<FilterMatch> = []

/**
 * Returns the filters that match a post. `text` comes from `textOf`, and `now` is the time in milliseconds since 1970.
 */
export const matchesOf = (
  { byPost, finder, owners }: FilterMatcher,
  postId: string,
  text: string,
  now: number
): ReadonlyArray<FilterMatch> => {
  const named = byPost.get(postId) ?? []
  const found = WordFinder.find(finder, text)
  if (named.length === 0 && found.size === 0) return noMatches
  const keywords = new Map<Filter, Array<string>>(named.map((filter) => [filter, []]))
  for (const pattern of found) {
    for (const [filter, keyword] of owners[pattern]!) append(keywords, filter, keyword)
  }
  return [...keywords].flatMap(([filter, own]) =>
    filter.expiresAt !== null && filter.expiresAt <= now
      ? []
      : [{ filter, keywords: own, isNamed: named.includes(filter) }]
  )
}

/**
 * A post always reports its first `filters` matches. All its reported keywords together have at most
 * `keywordCharacters`.
 */
const reportedMax = { filters: 4, keywordCharacters: keywordMax }

/**
 * Returns the matches that a client needs to know. Each post repeats them, so a thousand keywords would make a page
 * huge. After the first few filters it takes only those that add an action in some context.
 */
export const toReport = (matches: ReadonlyArray<FilterMatch>): ReadonlyArray<FilterMatch> => {
  const effects = new Set<string>()
  const needed = matches.filter(({ filter: { action, contexts } }, i) => {
    const before = effects.size
    for (const context of contexts) effects.add(`${action} ${context}`)
    return i < reportedMax.filters || effects.size > before
  })
  let characters = 0
  return needed.map((match) => ({
    ...match,
    keywords: match.keywords.filter(({ length }) => (characters += length) <= reportedMax.keywordCharacters)
  }))
}

/** Whether the matches remove the post from pages of every kind. */
export const hideEverywhere = (matches: ReadonlyArray<FilterMatch>): boolean =>
  filterContexts.every((context) => matches.some((match) => hides(match, context)))

/** Whether a match removes the post from pages of this kind. */
export const hides = ({ filter }: FilterMatch, context: FilterContext): boolean =>
  filter.action === "hide" && filter.contexts.includes(context)

/** When the next of the filters expires after `now`, in milliseconds since 1970. Null if none will. */
export const nextExpiry = ({ byPost, owners }: FilterMatcher, now: number): number | null => {
  const filters = new Set([...owners.flat().map(([filter]) => filter), ...[...byPost.values()].flat()])
  const times = [...filters].flatMap(({ expiresAt }) => expiresAt !== null && expiresAt > now ? [expiresAt] : [])
  return times.length === 0 ? null : Math.min(...times)
}
