/**
 * Finds links, mentions and hashtags in a text, by the rules in docs/community/text-and-search.md. A link never
 * contains a mention or a hashtag.
 */
import * as HashtagScanner from "./HashtagScanner.ts"
import { mayMerge, tagKey, tagName } from "./Letters.ts"
import * as LinkScanner from "./LinkScanner.ts"
import * as Scripts from "./Scripts.ts"

export type Part =
  | { readonly kind: "link"; readonly start: number; readonly end: number }
  /** `domain` is lower-case. It is undefined for a name without one. */
  | {
    readonly kind: "mention"
    readonly start: number
    readonly end: number
    readonly name: string
    readonly domain: string | undefined
  }
  | ({ readonly kind: "tag"; readonly start: number } & HashtagScanner.ScannedTag)

/** Most mentions and most hashtags of one post. Further ones are plain text. */
export const mentionsMax = 50
export const tagsMax = 50
/** The longest name of a hashtag that clients may send, with its signs. */
export const nameOfTagMax = HashtagScanner.lengthMax + 2
/** The most bytes of a tag in UTF-8. */
export const tagBytesMax = 3 * HashtagScanner.lengthMax

/** Finds the beginning of a link, a mention or a hashtag. */
const beginning = /https?:\/\/|[@#\uff20\uff03]/gi

/**
 * Matches a username. Its parts never compete for the same characters: otherwise a long text without a match takes
 * quadratic time.
 */
const names = "[a-z0-9_](?:[a-z0-9_.-]*[a-z0-9_])?"
const domains = "[\\p{L}\\p{N}](?:[\\p{L}\\p{N}.-]*[\\p{L}\\p{N}])?(?::[0-9]{1,5})?"

/** Matches after the `@`. Its groups are the name and the domain. They have numbers because named groups are slower. */
const mention = new RegExp(`(${names})(?:@(${domains}))?(?![a-z0-9_@])`, "iuy")

const mentionAt = (text: string, start: number): Part | undefined => {
  mention.lastIndex = start + 1
  const match = mention.exec(text)
  if (match === null) return undefined
  const name = match[1]!
  const domain = match[2] === undefined ? undefined : LinkScanner.withoutAttachedWords(match[2])
  const end = start + 1 + name.length + (domain === undefined ? 0 : 1 + domain.length)
  return { kind: "mention", start, end, name, domain: domain?.toLowerCase() }
}

const tagAt = (text: string, start: number): Part | undefined => {
  const found = HashtagScanner.scan(text, start)
  return found && { kind: "tag", start, end: found.end, tag: found.tag, written: found.written }
}

const isClosedTag = (text: string, part: Part | undefined): part is Part =>
  part?.kind === "tag" && HashtagScanner.isSign(text[part.end - 1])

/** Combining marks belong to the word before, except those of emoji. */
const followsWord = Scripts.testAt(/(?<=[\p{L}\p{N}\p{M}_])(?<!\ufe0e|\ufe0f|\u20e3)/uy)
const followsAttaching = Scripts.testAt(new RegExp(`(?<=[${Scripts.attaching}]\\p{M}{0,4})`, "uy"))
const followsScheme = Scripts.testAt(/(?<=[A-Za-z]:\/\/)/uy)

/**
 * After a slash, a sign usually belongs to a path, such as `/@ann`. But people also write `#one/#two`, and on Weibo
 * `//@ann:` begins a quoted comment.
 */
const mayFollowSlash = (text: string, start: number, before: Part | undefined): boolean => {
  const end = before?.kind === "link" ? undefined : before?.end
  if (end === start - 1) return true
  if (text[start - 2] !== "/" || HashtagScanner.isSign(text[start])) return false
  return end === start - 3 || !followsScheme(text, start)
}

/**
 * Whether a mention or hashtag may start here, after the part `before`. Inside a word it is an e-mail address or the
 * like.
 */
const mayStartAt = (text: string, start: number, before: Part | undefined): boolean => {
  const previous = text[start - 1]
  if (previous === undefined || previous === " ") return true
  if (previous === "/") return mayFollowSlash(text, start, before)
  if ("=&@#".includes(previous)) return isClosedTag(text, before) && before.end === start
  return previous < "\x80" ? !/\w/.test(previous) : !followsWord(text, start) || followsAttaching(text, start)
}

/** Returns the mention or hashtag whose sign is at `start`. */
const nameOrTagAt = (text: string, start: number, before: Part | undefined): Part | undefined => {
  const isTag = HashtagScanner.isSign(text[start])
  if (mayStartAt(text, start, before)) return isTag ? tagAt(text, start) : mentionAt(text, start)
  // A closed hashtag is clear enough to follow any word: `2026#春晚#`.
  const found = isTag ? tagAt(text, start) : undefined
  if (!isClosedTag(text, found)) return undefined
  return followsWord(text, start) && !HashtagScanner.isSharp(text, start) ? found : undefined
}

const none: ReadonlyArray<never> = []

/** A cheap check that skips most texts: every link, mention and hashtag contains one of these. */
const mayHaveParts = (text: string): boolean =>
  text.includes("@") || text.includes("#") || text.includes("://") || /[\uff03\uff20]/.test(text)

/** Returns all parts in the order of the text. They do not overlap. */
export const parse = (text: string): ReadonlyArray<Part> => {
  if (!mayHaveParts(text)) return none
  const parts: Array<Part> = []
  beginning.lastIndex = 0
  // `test` is faster than `exec`, which makes an array for each match.
  while (beginning.test(text)) {
    const after = beginning.lastIndex
    if (text[after - 1] === "/") {
      const start = after - ("sS".includes(text[after - 4]!) ? "https://" : "http://").length
      const { end, isLink } = LinkScanner.scan(text, after, start)
      if (isLink && URL.canParse(text.slice(start, end))) parts.push({ kind: "link", start, end })
      beginning.lastIndex = end
      continue
    }
    const found = nameOrTagAt(text, after - 1, parts[parts.length - 1])
    if (found === undefined) continue
    parts.push(found)
    beginning.lastIndex = found.end
  }
  return parts
}

const withoutSigns = (name: string): string => name.replace(/^[#\uff03]/, "").replace(/[#\uff03]$/, "")

/** Normalizes the name of a hashtag, with or without its signs. */
export const tagKeyOf = (name: string): string => tagKey(withoutSigns(name))

/** Like `tagKeyOf`, but keeps the variants of letters. */
export const tagNameOf = (name: string): string => tagName(withoutSigns(name))

/** Like `tagKeyOf`, but undefined if the name is not exactly one hashtag. */
export const tagNamed = (name: string): string | undefined => {
  if (name.length > nameOfTagMax) return undefined
  const bare = withoutSigns(name)
  const found = HashtagScanner.scan(`#${bare}#`, 0)
  return found?.written === bare ? found.tag : undefined
}

/** Returns the normalized hashtags among the parts of a text, without duplicates. */
export const tagsAmong = (parts: ReadonlyArray<Part>): ReadonlyArray<string> => {
  if (parts.length === 0) return none
  const found = new Set<string>()
  for (const item of parts) if (item.kind === "tag") found.add(item.tag)
  return [...found].slice(0, tagsMax)
}

/** Returns the name to show for a hashtag in a text. Its key would look misspelled where it merges variants of letters. */
export const shownTag = ({ tag, written }: HashtagScanner.ScannedTag): string =>
  mayMerge(written) ? tagName(written) : tag

/** Like `tagsAmong`, with the name to show for the first use of each hashtag. */
export const shownTagsAmong = (parts: ReadonlyArray<Part>): ReadonlyArray<string> => {
  if (parts.length === 0) return none
  const found = new Map<string, string>()
  for (const item of parts) if (item.kind === "tag" && !found.has(item.tag)) found.set(item.tag, shownTag(item))
  return [...found.values()].slice(0, tagsMax)
}

export const tagsOf = (text: string): ReadonlyArray<string> => tagsAmong(parse(text))

/** Whether a part mentions an account of `host`. */
export const isLocal = (item: Part, host: string): boolean =>
  item.kind === "mention" && (item.domain === undefined || item.domain === host)

/** Returns the usernames of `host` among the parts of a text, in lower case and without duplicates. */
export const allNamesAmong = (parts: ReadonlyArray<Part>, host: string): ReadonlyArray<string> => {
  const found = new Set<string>()
  for (const item of parts) if (item.kind === "mention" && isLocal(item, host)) found.add(item.name.toLowerCase())
  return [...found]
}

/** Those of them that a post mentions. */
export const namesAmong = (parts: ReadonlyArray<Part>, host: string): ReadonlyArray<string> =>
  allNamesAmong(parts, host).slice(0, mentionsMax)

export const namesOf = (text: string, host: string): ReadonlyArray<string> => namesAmong(parse(text), host)

/** Returns the names, in lower case, that begin a line or follow a space. */
export const namesSetApart = (text: string, parts: ReadonlyArray<Part>): ReadonlyArray<string> =>
  parts.flatMap((item) => {
    const isApart = text[item.start] === "@" && (text[item.start - 1] ?? "").trim() === ""
    return item.kind === "mention" && item.domain === undefined && isApart ? [item.name.toLowerCase()] : []
  })

/** What `namesAfterEdit` needs to know of the post before the edit. */
export interface EditedPost {
  readonly text: string
  readonly visibility: string
  readonly mentions: ReadonlyArray<{ readonly username: string }>
}

/**
 * Like `namesOf`, for the new text of a post. Mentioned people may read a private post. So a name that was in its text
 * without being a mention, as `多谢@bob` was in earlier versions, becomes one only if the edit sets it apart: `多谢
 * @bob`. A name that stood apart before stays plain, since it may have passed to a stranger meanwhile.
 */
export const namesAfterEdit = (text: string, host: string, before: EditedPost): ReadonlyArray<string> => {
  if (before.visibility === "public" || before.visibility === "unlisted") return namesOf(text, host)
  const plain = new Set(parse(before.text).flatMap((item) => item.kind === "mention" ? [item.name.toLowerCase()] : []))
  for (const { username } of before.mentions) plain.delete(username.toLowerCase())
  const [apart, wereApart] = [text, before.text].map((one) => namesSetApart(one, parse(one)))
  const countOf = (name: string, names: ReadonlyArray<string>): number => names.filter((one) => one === name).length
  for (const name of apart!) if (countOf(name, apart!) > countOf(name, wereApart!)) plain.delete(name)
  return namesOf(text, host).filter((name) => !plain.has(name))
}
