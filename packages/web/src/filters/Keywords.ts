/** The words of a filter, as one edits them: one in each line. */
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
