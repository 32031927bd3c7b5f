/** Converts the Markdown of a document to HTML. HTML in it stays text, and it can neither run nor load anything. */
import { Effect } from "effect"
import type { ApiError } from "../../http/Errors.ts"
import { refuse } from "../../http/input/Checks.ts"

/** The parser's time grows with the square of these signs in one paragraph, and of the nesting of lists and quotes. */
const signsPerParagraphMax = 500
const nestingCharactersMax = 40
/** It also grows with the square of the lines, list items and quotes of the whole text. */
const piecesMax = 3_000

const countOf = (text: string, pattern: RegExp): number => text.match(pattern)?.length ?? 0

const problemOf = (text: string): string | undefined => {
  let [signs, pieces] = [0, 0]
  for (const line of text.split("\n")) {
    signs = /^[ \t]*$/.test(line) ? 0 : signs + countOf(line, /[*_`[\]<]/g)
    if (signs > signsPerParagraphMax) {
      return `Text has more than ${signsPerParagraphMax} formatting signs in one paragraph`
    }
    const [start] = /^[ \t>*+0-9.)-]*/.exec(line)!
    if (countOf(start, /[ \t>]/g) > nestingCharactersMax) return "Text has a line that is nested too deeply"
    pieces += 1 + countOf(start, />|[*+.)-][ \t]/g)
    if (pieces > piecesMax) return `Text has more than ${piecesMax} lines, list items and quotes`
  }
  return undefined
}

const options = { extensions: [{ disable: { null: ["htmlFlow", "htmlText", "labelStartImage"] } }] }

export const withPlainBreaks = (text: string): string => text.replaceAll(/\r\n?/g, "\n")

/** Refuses a text that would take the parser too long. It has only `\n` for line breaks. */
export const check = (text: string): Effect.Effect<void, ApiError> => {
  const problem = problemOf(text)
  return problem === undefined ? Effect.void : refuse(problem)
}

/**
 * For a text that has passed `check`. A picture becomes a link to it. micromark empties the address of a link with an
 * unsafe scheme. The page's title is the only heading of the first level.
 */
export const convert = (text: string): Effect.Effect<string> =>
  Effect.promise(async () => {
    const { micromark } = await import("micromark")
    return micromark(text, options).replaceAll("h1>", "h2>").replaceAll('<a href=""', "<a")
  })

export const toHtml = (text: string): Effect.Effect<string, ApiError> => Effect.andThen(check(text), convert(text))
