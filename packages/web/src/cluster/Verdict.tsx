/** Says in a sentence what to do, or that nothing is needed. */
import { type Code, codes } from "@rookery/domain/internal/cluster/Advice"
import type { ReactNode } from "react"
import { isolated } from "../words/Grammar.ts"
import { StateIcon } from "./Marks.tsx"
import { filled, useClusterTexts, useFormats } from "./Texts.ts"
import type { Cell } from "./View.ts"

interface Task {
  readonly code: Code | "check_cell" | "upgrade_cell"
  readonly subject: string
  /** Empty if the sentence needs none. */
  readonly cell: string
}

const order: ReadonlyArray<string> = ["check_cell", ...codes, "upgrade_cell"]

/** The most urgent first. Advice of a later release is left out. */
const tasksOf = (cells: ReadonlyArray<Cell>): ReadonlyArray<Task> => {
  const isLost = (cell: string): boolean => cells.some(({ name, summary }) => name === cell && summary === null)
  return cells.flatMap(({ health, name, summary }): ReadonlyArray<Task> => {
    if (summary !== null) {
      // A cell that is cut off gets one sentence, however many others miss it.
      return summary.advice
        .filter(({ code, subject }) => order.includes(code) && !(code === "restore_link" && isLost(subject)))
        .map(({ code, subject }) => ({ code: code as Code, subject, cell: cells.length > 1 ? name : "" }))
    }
    const isCutOff = cells.some((other) => other.summary?.cutOffFrom.includes(name))
    const code = isCutOff ? "restore_link" : health === "not_reporting" ? "upgrade_cell" : "check_cell"
    return [{ code, subject: name, cell: "" }]
  }).toSorted((a, b) => order.indexOf(a.code) - order.indexOf(b.code))
}

const Sentence = ({ cell, code, subject }: Task): ReactNode => (
  <>
    {cell !== "" && <bdi className="cluster-where">{cell}</bdi>}{" "}
    {filled(useClusterTexts().advice[code], isolated(subject))}
  </>
)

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
