/** The words of a filter, as one edits them: one in each line. */
import { titleMax } from "@rookery/domain/filters/Filters"
import * as TextLength from "@rookery/domain/text/TextLength"
import type { Filter } from "../api/Api.ts"

interface KeywordChange {
  readonly id?: string
  readonly keyword?: string
  readonly wholeWord?: boolean
  readonly _destroy?: boolean
}

/** Returns the different lines that are not empty. */
export const linesOf = (text: string): ReadonlyArray<string> => [
  ...new Set(text.split("\n").map((line) => line.trim()).filter((line) => line !== ""))
]

/** The title of a filter to which the reader has given no name. */
export const titleOf = (lines: ReadonlyArray<string>): string => TextLength.cut(lines.join(", "), titleMax)

/** The name that the reader has given. Empty if the title only lists the keywords, whose order the server may change. */
export const nameOf = ({ keywords, title }: Pick<Filter, "keywords" | "title">): string => {
  const positionOf = (keyword: string): number => {
    const at = `, ${title}, `.indexOf(`, ${keyword}, `)
    // A long title is cut, perhaps inside a keyword.
    return at >= 0 ? at : title.length + Number(!keyword.startsWith(title.split(", ").at(-1)!))
  }
  const lines = keywords.map(({ keyword }) => keyword).toSorted((a, b) => positionOf(a) - positionOf(b))
  return titleOf(lines).trim() === title.trim() ? "" : title
}

/** Returns what the server must change so that the filter has these keywords. Keywords that stay keep their ids. */
export const changesOf = (
  before: Filter["keywords"],
  lines: ReadonlyArray<string>,
  wholeWord: boolean
): Array<KeywordChange> => {
  const known = new Set(before.map(({ keyword }) => keyword))
  return [
    ...before.flatMap((one): ReadonlyArray<KeywordChange> =>
      !lines.includes(one.keyword)
        ? [{ id: one.id, _destroy: true }]
        : one.wholeWord === wholeWord
        ? []
        : [{ id: one.id, keyword: one.keyword, wholeWord }]
    ),
    ...lines.filter((line) => !known.has(line)).map((keyword) => ({ keyword, wholeWord }))
  ]
}
