/**
 * Prepares a text for micromark, in linear time. It hides the signs that must stay text, and measures what makes that
 * parser slow. A masked text is as long as its source, so positions in one are positions in the other.
 */
import * as TextTokens from "../text/TextTokens.ts"

/** In code units. Enough for the longest post that an owner can allow, in any script. */
const lengthMax = 50_000
/** The parser's time grows with the square of each of these. */
const linesAndItemsMax = 600
const nestingCharactersMax = 40
const namedLinksMax = 100
const codeSignsMax = 2_000
/** Each such backslash leaves a backtick that may search the rest of its paragraph in vain. */
const splitBackticksMax = 10

/** Punctuation without a meaning, which a backslash can escape like the sign that it hides. */
const hidden = "%"
const hide = (signs: string): string => hidden.repeat(signs.length)

const countOf = (text: string, pattern: RegExp): number => text.match(pattern)?.length ?? 0

/** Hides the signs inside links, mentions and hashtags, and all brackets but those of `[name](link)`. */
const withoutSignsInTokens = (source: string): string => {
  let [masked, at] = ["", 0]
  for (const { end, kind, start } of TextTokens.parse(source)) {
    const before = source.slice(at, start)
    const isTarget = kind === "link" && before.endsWith("](") && source[end] === ")"
    masked += isTarget ? `${before.slice(0, -2).replaceAll("]", hidden)}](` : before.replaceAll("]", hidden)
    masked += source.slice(start, end).replaceAll(/[*_~[\]]/g, hidden)
    at = end
  }
  masked += source.slice(at).replaceAll("]", hidden)
  return masked.replaceAll(/\[(?![^[\]]*\])/g, hidden)
}

/** The shrug, and file names such as `__init__.py`. Nobody means their signs as markup. */
const accidents = /¯\\_\(ツ\)_\/|__[a-z0-9]+__(?=\.[a-z])/gi

/** The sign of a quotation, or that of a list item with something in it. */
const container = /[ \t]*(?:>|(?:[-+*]|[0-9]{1,9}[.)])(?=[ \t]+[^ \t]))/y

export interface Masked {
  /** For finding the signs of emphasis. */
  readonly forEmphasis: string
  readonly forParser: string
}

/** Returns the reason instead, if the text would take too long. It has only `\n` for line breaks. */
export const of = (source: string): Masked | string => {
  if (source.length > lengthMax) return "is too large to be formatted"
  const forEmphasis = withoutSignsInTokens(source).replaceAll(accidents, hide)
  if (countOf(forEmphasis, /]/g) > namedLinksMax) return `has more than ${namedLinksMax} named links`
  if (countOf(source, /`+|\\|\t/g) > codeSignsMax || countOf(source, /\\``/g) > splitBackticksMax) {
    return "has too many backticks, backslashes and tabs"
  }
  const lines: Array<string> = []
  let linesAndItems = 0
  for (const line of forEmphasis.split("\n")) {
    let end = 0
    for (container.lastIndex = 0; container.test(line); linesAndItems++) end = container.lastIndex
    if (end > nestingCharactersMax) return "has a line that is nested too deeply"
    if (++linesAndItems > linesAndItemsMax) return `has more than ${linesAndItemsMax} lines, list items and quotations`
    // An answer such as `42.` is no list. Each other length of backticks would cost another search for its end.
    const rest = line.slice(end).replace(/^([ \t]*)[-+0-9]/, `$1${hidden}`).replaceAll(/[*_!&<]|`{6,}/g, hide)
    lines.push(line.slice(0, end) + rest)
  }
  return { forEmphasis, forParser: lines.join("\n") }
}
