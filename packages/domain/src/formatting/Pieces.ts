/** A formatted text while it is read: its words and its markup, in order. */
import * as TextTokens from "../text/TextTokens.ts"
import type { Mark, Reading } from "./Reading.ts"

export interface Piece {
  /** `inert` words hold no tokens, and an `escaped` character begins none. */
  readonly kind: "text" | "escaped" | "inert" | "mark"
  readonly words: string
  /** What a mark shows in place of its words. */
  readonly html?: string
  /** The address of a named link, within the words of a mark. */
  readonly url?: string
}

export const mark = (html: string, words = ""): Piece => ({ kind: "mark", words, html })

/** For the pieces of a line that is bold as a whole. */
export const withoutBold = (pieces: ReadonlyArray<Piece>): ReadonlyArray<Piece> =>
  pieces.map((piece) => piece.html === "<strong>" || piece.html === "</strong>" ? mark("") : piece)

interface Run {
  readonly start: number
  end: number
}

/**
 * A token ends at a mark, so `**@ann**s` mentions ann. But it begins only where it would without the marks, so
 * `**me**@ann` stays an e-mail address. A name after a backslash is that of a folder.
 */
const tokensIn = (words: string, runs: ReadonlyArray<Run>, escaped: ReadonlySet<number>): Array<TextTokens.Part> => {
  const starts = new Set(TextTokens.parse(words).map(({ start }) => start))
  return starts.size === 0 ? [] : runs.flatMap(({ end, start }) =>
    TextTokens.parse(words.slice(start, end))
      .map((token) => ({ ...token, start: start + token.start, end: start + token.end }))
      .filter((token) => starts.has(token.start) && !escaped.has(token.start))
      .filter((token) => token.kind === "link" || words[token.start - 1] !== "\\")
  )
}

export const toReading = (pieces: ReadonlyArray<Piece>): Reading => {
  const marks: Array<Mark> = []
  const runs: Array<Run> = []
  const links: Array<TextTokens.Part> = []
  const escaped = new Set<number>()
  let run: Run | undefined
  let at = 0
  for (const { html = "", kind, url, words } of pieces) {
    const end = at + words.length
    if (kind === "mark") marks.push({ start: at, end, html })
    if (kind === "escaped") escaped.add(at)
    if (url !== undefined) {
      const start = at + words.indexOf(url)
      links.push({ kind: "link", start, end: start + url.length })
    }
    if (kind === "mark" || kind === "inert") run = undefined
    else if (run === undefined) runs.push(run = { start: at, end })
    else run.end = end
    at = end
  }
  const words = pieces.map((piece) => piece.words).join("")
  const hasLead = marks[0]?.html === "<p>" && runs[0]?.start === 0 && !escaped.has(0)
  return {
    words,
    tokens: [...tokensIn(words, runs, escaped), ...links].toSorted((a, b) => a.start - b.start),
    marks,
    lead: hasLead ? words.slice(0, runs[0]!.end) : ""
  }
}
