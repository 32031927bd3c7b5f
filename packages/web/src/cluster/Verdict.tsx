/** Says in a sentence what to do, or that nothing is needed. */
import { type Code, codes } from "@rookery/domain/cluster/Advice"
import type { ReactNode } from "react"
import { isolated } from "../words/Grammar.ts"
import * as Cuts from "./Cuts.ts"
import { StateIcon } from "./Marks.tsx"
import { filled, useClusterTexts, useFormats } from "./Texts.ts"
import type { Cell } from "./View.ts"

interface Task {
  readonly code: Code | "check_cell" | "upgrade_cell"
  readonly subject: string
  /** Empty if the sentence needs none. */
  readonly cell: string
  /** Of the cell that it is about. */
  readonly cut?: Cuts.Cut | undefined
}

const order: ReadonlyArray<string> = ["check_cell", ...codes, "upgrade_cell"]

/** The most urgent first. Advice of a later release is left out. */
const tasksOf = (cells: ReadonlyArray<Cell>): ReadonlyArray<Task> => {
  const isLost = (cell: string): boolean => cells.some(({ name, summary }) => name === cell && summary === null)
  return cells.flatMap((cell): ReadonlyArray<Task> => {
    const { health, name, summary } = cell
    if (summary !== null) {
      // A cell that is cut off gets one sentence, however many others miss it.
      return summary.advice
        .filter(({ code, subject }) => order.includes(code) && !(code === "restore_link" && isLost(subject)))
        .map((one) => ({
          code: one.code as Code,
          subject: one.name ?? one.subject,
          cell: cells.length > 1 ? name : ""
        }))
    }
    const cut = Cuts.cutOf(cell, cells)
    const code = cut !== undefined ? "restore_link" : health === "not_reporting" ? "upgrade_cell" : "check_cell"
    return [{ code, subject: name, cell: "", cut }]
  }).toSorted((a, b) => order.indexOf(a.code) - order.indexOf(b.code))
}

const Sentence = ({ cell, code, cut, subject }: Task): ReactNode => {
  const texts = useClusterTexts()
  const detour = Cuts.describe(texts, cut)
  const where = detour === undefined ? cell : subject
  return (
    <>
      {where !== "" && <bdi className="cluster-where">{where}</bdi>}{" "}
      {detour === undefined ? filled(texts.advice[code], isolated(subject)) : texts.link.restore(detour)}
    </>
  )
}

export const Verdict = ({ cells }: { readonly cells: ReadonlyArray<Cell> }): ReactNode => {
  const [texts, formats] = [useClusterTexts(), useFormats()]
  const [first, ...rest] = tasksOf(cells)
  const state = first === undefined ? "healthy" : "attention"
  return (
    <div className="cluster-verdict" data-state={state}>
      <StateIcon state={state} />
      <output>{first === undefined ? texts.allWell : <Sentence {...first} />}</output>
      {rest.length > 0 && (
        <details>
          <summary>{texts.moreAdvice(formats.count(rest.length))}</summary>
          <ul>
            {rest.map((task) => (
              <li key={`${task.cell} ${task.code} ${task.subject}`}>
                <Sentence {...task} />
              </li>
            ))}
          </ul>
        </details>
      )}
    </div>
  )
}
