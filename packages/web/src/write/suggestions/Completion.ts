/** Finds the name, hashtag or shortcode that somebody is typing, and completes it. */
import * as HashtagScanner from "@rookery/domain/text/HashtagScanner"
import * as PostParts from "@rookery/domain/text/TextTokens"

export interface Typed {
  readonly kind: "emoji" | "mention" | "tag"
  /** Where the `@`, `#` or `:` stands. */
  readonly start: number
  /** What follows it, up to the cursor. */
  readonly text: string
}

/** Longer ones are not completed. */
const lengthMax = 100

/** Matches at the end of a text. It is generous, since the parser of posts decides afterwards. */
const unfinished = /(?:[@\uff20](?<name>[a-z0-9_.-]+)|[#\uff03](?<tag>[^\s#\uff03@\uff20]+))$/iu

/** Returns what the person types at the cursor. Undefined for anything else than a name, hashtag or shortcode. */
export const typedAt = (text: string, cursor: number): Typed | undefined => {
  const from = Math.max(0, cursor - lengthMax)
  // Not after a letter, digit or colon, as in 12:30 or behind a whole shortcode.
  const [, shortcode] = /(?<![\w:/]):(\w{2,64})$/.exec(text.slice(from, cursor)) ?? []
  if (shortcode !== undefined) return { kind: "emoji", start: cursor - shortcode.length - 1, text: shortcode }
  const match = unfinished.exec(text.slice(from, cursor))
  if (match === null) return undefined
  const { name, tag } = match.groups!
  const start = from + match.index
  // The parser of posts decides whether the text would end with a name or hashtag after one more letter.
  const last = PostParts.parse(`${text.slice(0, cursor)}a`).at(-1)
  if (last?.start !== start || last.end <= cursor) return undefined
  return { kind: name === undefined ? "tag" : "mention", start, text: name ?? tag! }
}

/**
 * Puts `chosen` in the place of what was typed, with a space after it. A hashtag gets a closing `#` if it had one or
 * contains a space. Returns the text and the new place of the cursor.
 */
export const complete = (
  text: string,
  typed: Typed,
  chosen: string
): { readonly text: string; readonly cursor: number } => {
  const after = text.slice(typed.start + 1 + typed.text.length)
  const wasClosed = typed.kind === "emoji" ? after[0] === ":" : typed.kind === "tag" && HashtagScanner.isSign(after[0])
  const end = typed.kind === "emoji" ? ":" : wasClosed || /\s/.test(chosen) ? "#" : ""
  const rest = wasClosed ? after.slice(1) : after
  const before = `${text.slice(0, typed.start + 1)}${chosen}${end} `
  return { text: before + (rest.startsWith(" ") ? rest.slice(1) : rest), cursor: before.length }
}
