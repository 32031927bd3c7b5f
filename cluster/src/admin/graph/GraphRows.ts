/** Reads one row of a graph file. */
import type { Row } from "@rookery/domain/tables/Records"
import { columnsNamed, filledWidth, overflows, repeats } from "@rookery/domain/tables/Table"
import { idIn, numberIn } from "@rookery/domain/tables/Values"
import { roundingOf, shown, TOO_MANY_CELLS, WRONG_QUOTES } from "../tables/BrokenLines.ts"
import { type Layout, usernameIn } from "./GraphLayout.ts"

/** The accounts are given as in the file: by the digits of a number, or by a username. */
export interface Follow {
  readonly line: number
  readonly follower: string
  readonly followee: string
}

/** Returns the follows of a row, or what is wrong with it. A title, a header or a comment has none. */
export type ReadRow = (row: Row) => ReadonlyArray<Follow> | string

export const NAME_RULE = "1 to 30 letters from A to Z, digits and _ are allowed"

const numberProblem = (cells: ReadonlyArray<string>): string =>
  cells.map(roundingOf).find((reason) => reason !== undefined) ?? "not two whole numbers of 0 or more"

/** Among names, a number is rather a total than an account. */
const nameIn = (cell: string): string | undefined => /^\d+$/.test(cell) ? undefined : usernameIn(cell)

const nameProblem = (cells: ReadonlyArray<string>): string => {
  const cell = cells.find((one) => nameIn(one) === undefined)!
  if (cell === "") return "a username is missing"
  return usernameIn(cell) === undefined
    ? `${shown(cell)} is not a username (${NAME_RULE})`
    : `${cell} is a number among usernames`
}

const cellCount = (count: number): string => count === 1 ? "one cell" : `${count} cells`

export const makeReadRow = (layout: Layout): ReadRow => {
  const { columns, first, hasNames, header, width } = layout
  const accountIn = hasNames ? nameIn : idIn
  // Gephi says in each row whether its edge has a direction.
  const [typeAt = -1] = columnsNamed(header?.cells ?? [], ["type"])

  const cellsOf = (row: Row): ReadonlyArray<string> | string => {
    if (row.cells.length === 0) return WRONG_QUOTES
    if (header !== undefined) return overflows(header, first, row) ? TOO_MANY_CELLS : row.cells
    const found = filledWidth(row.cells)
    if (found === width) return row.cells
    // Lists that were typed mix tabs and spaces.
    const words = row.text.trim().split(/[ \t]+/)
    return words.length === width ? words : `${cellCount(found)} instead of ${width}`
  }

  return (row) => {
    const { line } = row
    if (row.isComment || line < first.line || (header !== undefined && repeats(header, row))) return []
    const cells = cellsOf(row)
    if (typeof cells === "string") return cells
    const [one, other] = [cells[columns[0]] ?? "", cells[columns[1]] ?? ""]
    const [follower, followee] = [accountIn(one), accountIn(other)]
    if (follower === undefined || followee === undefined) return (hasNames ? nameProblem : numberProblem)([one, other])
    if (follower.toLowerCase() === followee.toLowerCase()) return "an account cannot follow itself"
    if (layout.name === "KONECT" && (numberIn(cells[2] ?? "", "point") ?? 0) < 0) {
      return "an edge with a negative weight is no follow"
    }
    const follow = { line, follower, followee }
    const isMutual = layout.isMutual || (typeAt !== -1 && cells[typeAt]?.toLowerCase() === "undirected")
    return isMutual ? [follow, { line, follower: followee, followee: follower }] : [follow]
  }
}
