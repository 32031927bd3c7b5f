/** Tells a cell behind a cut link from one that is down. */
import { isolated } from "../words/Grammar.ts"
import type { Texts } from "./Texts.ts"
import type { Cell } from "./View.ts"

export interface Cut {
  /** The cells whose link to it is down. */
  readonly from: ReadonlyArray<string>
  /** A cell whose link to it is up. Without one, it may be down itself. */
  readonly through: string | undefined
}

/** Undefined if the cell has answered, or if no link to it is down. */
export const cutOf = ({ name, summary }: Cell, cells: ReadonlyArray<Cell>): Cut | undefined => {
  const whose = (isCut: boolean) =>
    cells.filter((other) => other.summary?.cutOffFrom.includes(name) === isCut).map((other) => other.name)
  const from = whose(true)
  return summary !== null || from.length === 0 ? undefined : { from, through: whose(false)[0] }
}

const namesMax = 3

/** Undefined unless some cell still reaches it. */
export const describe = (texts: Texts, cut: Cut | undefined): string | undefined => {
  if (cut?.through === undefined) return undefined
  const from = cut.from.slice(0, namesMax).map(isolated).join(", ") + (cut.from.length > namesMax ? ", …" : "")
  return texts.link.detour(from, isolated(cut.through))
}
