/** The text of a post in a mail. It has the links and the directions that it has in the web app. */
import { flattened } from "@rookery/domain/formatting/FlatHtml"
import { type Direction, directionOf, ofWords } from "@rookery/domain/text/Direction"
import * as TextLength from "@rookery/domain/text/TextLength"
import * as PlainText from "../../posts/PlainText.ts"

/** Plain text, or one link, mention or hashtag. The text of a link is its whole address, or its name and its host. */
export interface Run {
  readonly text: string
  readonly link?: string
}

/** A line without runs stands between two paragraphs. */
export interface Line {
  readonly direction: Direction
  readonly runs: ReadonlyArray<Run>
}

export const charactersMax = 500
const linesMax = 12

/** Reads a line of our own HTML, in which each anchor begins with its `href`. */
const runsOf = (html: string): ReadonlyArray<Run> =>
  html.split("</a>").flatMap((part): ReadonlyArray<Run> => {
    const [before = "", anchor] = part.split('<a href="')
    const plain = { text: PlainText.ofFragment(before).replaceAll(/[\s\p{Cc}]+/gu, " ") }
    if (anchor === undefined) return [plain]
    const link = PlainText.ofFragment(anchor.slice(0, anchor.indexOf('"')))
    return [plain, { text: PlainText.ofFragment(anchor.slice(anchor.indexOf(">") + 1)), link }]
  }).filter(({ text }) => text !== "")

/** Each paragraph with words has its own direction. */
const allLinesOf = (html: string): ReadonlyArray<Line> => {
  const whole = directionOf(PlainText.ofFragment(html))
  return html.split("<p>").slice(1).flatMap((paragraph, i) => {
    const direction = ofWords(PlainText.ofFragment(paragraph)) ?? whole
    const lines = paragraph.replace("</p>", "").split("<br />").map((line) => ({ direction, runs: runsOf(line) }))
    return i === 0 ? lines : [{ direction, runs: [] }, ...lines]
  })
}

/** Links count as they do in the limit of a post. */
const lengthOf = ({ link, text }: Run): number =>
  link === text ? TextLength.charactersPerUrl : TextLength.charactersOfPost(text)

const ellipsis: Run = { text: "…" }

/** Returns the beginning of a long post. It never ends inside a link. */
export const of = (content: string): ReadonlyArray<Line> => {
  const shown: Array<Line> = []
  let left = charactersMax
  for (const { direction, runs } of allLinesOf(flattened(PlainText.withoutQuoteLink(content)))) {
    if (shown.length === linesMax) return [...shown, { direction, runs: [ellipsis] }]
    for (const [i, run] of runs.entries()) {
      const length = lengthOf(run)
      if (length > left) {
        const last = run.link === undefined ? { text: PlainText.shortened(run.text, left) } : ellipsis
        return [...shown, { direction, runs: [...runs.slice(0, i), last] }]
      }
      left -= length
    }
    shown.push({ direction, runs })
  }
  return shown
}
