/** The cells that came from a split, and how far each half has deleted the data of the other. */
import type { ReactNode } from "react"
import { isolated } from "../words/Grammar.ts"
import { Bar } from "./Marks.tsx"
import { useClusterTexts, useFormats } from "./Texts.ts"
import type { Cell } from "./View.ts"

const Split = ({ name, summary }: Cell): ReactNode => {
  const [texts, formats] = [useClusterTexts(), useFormats()]
  if (summary?.split === undefined) return null
  const { other, swept } = summary.split
  return swept === 1
    ? <p className="cluster-split">{texts.splitFrom(isolated(name), isolated(other))}</p>
    : (
      <p className="cluster-load cluster-split">
        <span>{texts.sweep(isolated(name), isolated(other))}</span>
        <Bar share={swept} />
        <span>{formats.share(swept)}</span>
      </p>
    )
}

export const Splits = ({ cells }: { readonly cells: ReadonlyArray<Cell> }): ReactNode =>
  cells.map((cell) => <Split key={cell.name} {...cell} />)
