/**
 * Counts the characters of a text as people do, and as Mastodon does. The API checks the limits with it, and the web
 * app shows how many are left.
 */
import { countCharacters, cut } from "./Characters.ts"
import * as TextTokens from "./TextTokens.ts"

export { cut }

/** Every URL counts as this many characters, whatever its length. */
export const charactersPerUrl = 23

/**
 * Limits in bytes of HTML, derived from the limits in characters. One character can have any number of combining marks,
 * and a URL can have any length. Profiles get less than posts, since each post in an answer repeats its author's
 * profile. Emoji do not count here.
 */
const bytesMaxOfPost = (charactersMax: number): number => 32 * charactersMax
const bytesMaxWithLinks = (charactersMax: number): number => 16 * charactersMax
const bytesMaxOfText = (charactersMax: number): number => 8 * charactersMax + 512

/** The limit in bytes with emoji. The longest one, a kiss with two skin tones, has 35. */
const bytesMaxWithEmoji = (charactersMax: number): number => 36 * charactersMax + 512

/** The code points of emoji: pictures, skin tones, flags, joiners, selectors, keycaps and tags. */
const emojiParts = /\p{Extended_Pictographic}|[\u{1F3FB}-\u{1F3FF}]|\p{RI}|\u200D|\uFE0F|\u20E3|[\u{E0020}-\u{E007F}]/gu

/** Bytes of the longest escape in HTML or JSON, such as `&quot;`, and of the HTML around a link. */
const [escapeBytes, linkBytes] = [6, 100]

const unitBytes = (unit: number): number => {
  if (unit < 0x20 || unit === 0x22 || unit === 0x26 || unit === 0x27 || unit === 0x3c || unit === 0x3e) {
    return escapeBytes
  }
  if (unit < 0x80) return 1
  return unit < 0x8_00 || (unit >= 0xd8_00 && unit < 0xe0_00) ? 2 : 3
}

/** Estimates the size of a text as HTML inside JSON. */
const bytesOf = (text: string): number => {
  let bytes = 0
  for (let i = 0; i < text.length; i++) bytes += unitBytes(text.charCodeAt(i))
  return bytes
}

const hasAtMost = (text: string, max: number): boolean => cut(text, max).length === text.length

/** Whether `text` and `moreBytes` of markup fit into `bytesMax`. Emoji may exceed that, up to their own limit. */
const isSmall = (text: string, max: number, bytesMax: number, moreBytes = 0): boolean => {
  if (text.length > bytesMaxWithEmoji(max)) return false
  const bytes = bytesOf(text) + moreBytes
  if (bytes <= bytesMax) return true
  return bytesOf(text) <= bytesMaxWithEmoji(max) && bytesOf(text.replaceAll(emojiParts, "")) + moreBytes <= bytesMax
}

/** Whether `text` has at most `max` characters as a person counts them, and no excessive size for that. */
export const fits = (text: string, max: number): boolean =>
  isSmall(text, max, bytesMaxOfText(max)) && hasAtMost(text, max)

const urlPlaceholder = "x".repeat(charactersPerUrl)

/**
 * Returns a text of the length that counts, as in Mastodon: a URL has {@link charactersPerUrl} characters, and a
 * mention has no host.
 */
const countedPartsOf = (text: string, parts = TextTokens.parse(text)): string => {
  let counted = ""
  let at = 0
  for (const part of parts) {
    if (part.kind === "tag") continue
    counted += text.slice(at, part.start) + (part.kind === "link" ? urlPlaceholder : `@${part.name}`)
    at = part.end
  }
  return counted + text.slice(at)
}

const fitsLinked = (text: string, warning: string, max: number, bytesMax: number): boolean => {
  if (!isSmall(warning + text, max, bytesMax)) return false
  const parts = TextTokens.parse(text)
  // A link has its text twice: as the target, and to show it.
  const markupBytes = parts.reduce((sum, { end, start }) => sum + linkBytes + bytesOf(text.slice(start, end)), 0)
  return isSmall(warning + text, max, bytesMax, markupBytes) && hasAtMost(warning + countedPartsOf(text, parts), max)
}

/** Like `fits`, for a text of a profile whose links are shown as links. */
export const fitsWithLinks = (text: string, max: number): boolean => fitsLinked(text, "", max, bytesMaxWithLinks(max))

/** Like `fitsWithLinks`, for a post. `warning` has no links, but its characters count too. */
export const fitsInPost = (text: string, max: number, warning = ""): boolean =>
  fitsLinked(text, warning, max, bytesMaxOfPost(max))

/** For a text that does not fit: whether it has few enough characters, so that only its size is the problem. */
export const isOnlyTooLarge = (text: string, max: number, warning = ""): boolean =>
  text.length + warning.length <= bytesMaxOfPost(max) && hasAtMost(warning + countedPartsOf(text), max)

/** Returns how many characters of a post's limit its text and its content warning use. */
export const charactersOfPost = (text: string, warning = ""): number => countCharacters(warning + countedPartsOf(text))
