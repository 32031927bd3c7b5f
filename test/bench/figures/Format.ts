/** Looks published figures up, and writes them as Markdown. */
import type { Picked, Published } from "./Results.ts"
import type { Unit, Value } from "./Run.ts"
import type { runs } from "./Runs.ts"

export type RunName = keyof typeof runs
export type FigureName<Run extends RunName> = keyof (typeof runs)[Run]["figures"] & string

/** Both return NaN for a figure that was not measured, and so does all arithmetic on it. */
export const lookupIn = (published: Published) => {
  const of = (part: keyof Picked) => <Run extends RunName>(run: Run, figure: FigureName<Run>): number => {
    const value = published.runs[run]?.figures[figure]?.[part] ?? Number.NaN
    return typeof value === "number" ? value : value.mean
  }
  return { value: of("value"), baseline: of("baseline") }
}

export type Lookup = ReturnType<typeof lookupIn>

export const rounded = (value: Value | undefined, { digits, symbol }: Unit): string => {
  if (value === undefined || Number.isNaN(value)) return "not measured"
  const text = typeof value === "number"
    ? value.toLocaleString("en-GB", { maximumSignificantDigits: digits })
    : `${value.mean.toFixed(1)} ± ${value.margin.toFixed(1)}`
  return `${text} ${symbol}`.trim()
}

export const markdownTable = (head: ReadonlyArray<string>, rows: ReadonlyArray<ReadonlyArray<string>>): string => {
  const line = (cells: ReadonlyArray<string>) => `|${cells.map((cell) => cell === "" ? " " : ` ${cell} `).join("|")}|`
  return [line(head), `|${"---|".repeat(head.length)}`, ...rows.map(line)].join("\n")
}
