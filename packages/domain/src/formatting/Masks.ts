/**
 * Prepares a text for micromark, in linear time. It hides the signs that must stay text, and measures what makes that
 * parser slow. A masked text is as long as its source, so positions in one are positions in the other.
 */
import type * as TextTokens from "../text/TextTokens.ts"
import { hidden, hide, without as withoutAccidents } from "./Accidents.ts"
import * as LineStarts from "./LineStarts.ts"
import * as Tails from "./Tails.ts"

/** In code units. Enough for the longest post that an owner can allow, in any script. */
const lengthMax = 50_000
/** The parser's time grows with the square of each of these. */
const linesAndItemsMax = 600
const nestingCharactersMax = 40
const namedLinksMax = 100
const codeSignsMax = 2_000
/** Each such backslash leaves a backtick that may search the rest of its paragraph in vain. */
const splitBackticksMax = 10

const countOf = (text: string, pattern: RegExp): number => text.match(pattern)?.length ?? 0

/** What follows a link in `[name](link)`: signs that would end a sentence elsewhere, and a title. */
const targetEnd = /([^\s\p{C}()<>[\]"`\\@]{0,200})(?: ("[^"\n]{0,300}"|'[^'\n]{0,300}'))?\)/uy

/** Returns the masked rest of a named link from its address on, or undefined if the token is not in one. */
const targetOf = (source: string, { end, kind, start }: TextTokens.Part): string | undefined => {
  if (kind !== "link" || !source.endsWith("](", start)) return undefined
  targetEnd.lastIndex = end
  const [, more, title] = targetEnd.exec(source) ?? []
  const url = source.slice(start, end) + (more ?? "")
  if (more === undefined || !URL.canParse(url)) return undefined
  return `${hide(url)}${title === undefined ? "" : ` "${hide(title.slice(2))}"`})`
}

/** Hides accidents, the signs inside links, mentions and hashtags, and all brackets but those of `[name](link)`. */
const withoutSignsInWords = (source: string): Tails.Decided => {
  const [text, tokens] = [withoutAccidents(source), Tails.tokensOf(source)]
  let masked = ""
  for (const token of tokens) {
    if (token.start < masked.length) continue
    const before = text.slice(masked.length, token.start).replaceAll("]", hidden)
    const target = targetOf(source, token)
    masked += target === undefined
      ? before + text.slice(token.start, Tails.startOf(source, token)).replaceAll(/[*_~[\]]/g, hidden)
      : `${before.slice(0, -2)}](${target}`
  }
  masked += text.slice(masked.length).replaceAll("]", hidden)
  return Tails.decide(source, masked.replaceAll(/\[(?![^[\]]*\])/g, hidden), tokens)
}

export interface Masked extends Pick<Tails.Decided, "unclear"> {
  /** For finding the signs of emphasis. */
  readonly forEmphasis: string
  readonly forParser: string
}

/** Returns the reason instead, if the text would take too long. It has only `\n` for line breaks. */
export const of = (source: string): Masked | string => {
  if (source.length > lengthMax) return "is too large to be formatted"
  const { masked: forEmphasis, unclear } = withoutSignsInWords(source)
  if (countOf(forEmphasis, /]/g) > namedLinksMax) return `has more than ${namedLinksMax} named links`
  if (countOf(source, /`+|\\|\t/g) > codeSignsMax || countOf(source, /\\``/g) > splitBackticksMax) {
    return "has too many backticks, backslashes and tabs"
  }
  const tooManyLines = `has more than ${linesAndItemsMax} lines, list items and quotations`
  const lines = forEmphasis.split("\n")
  if (lines.length > linesAndItemsMax) return tooManyLines
  const starts = LineStarts.of(source.split("\n"))
  if (starts.some(({ end }) => end > nestingCharactersMax)) return "has a line that is nested too deeply"
  if (starts.reduce((sum, { count }) => sum + count, lines.length) > linesAndItemsMax) return tooManyLines
  const forParser = starts.map(({ end, signLength }, i) =>
    lines[i]!.slice(0, end + signLength) +
    // An answer such as `42.` is no list. Each other length of backticks would cost another search for its end.
    lines[i]!.slice(end + signLength).replace(/^([ \t]*)[-+0-9>#~]/, `$1${hidden}`).replaceAll(/[*_!&<]|`{6,}/g, hide)
  ).join("\n")
  return { forEmphasis, forParser, unclear }
}
