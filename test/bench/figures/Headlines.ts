/** The README's table: a few figures in units that anybody knows, including some in which plain SQL wins. */
import type { FigureName, RunName } from "./Format.ts"

export interface Headline {
  /** It must make sense without the run's method. */
  readonly what: string
  readonly run: RunName
  readonly figure: string
}

const line = <Run extends RunName>(what: string, run: Run, figure: FigureName<Run>): Headline => ({ what, run, figure })

/** Each of their runs has `headlineRepeats`. */
export const headlines: ReadonlyArray<Headline> = [
  line("100,000 daily users at their peak, without live updates: 99 % of requests are answered within", "peak", "p99"),
  line("database queries for one of their visits", "peak", "statements"),
  line("memory of that server, without the database", "peak", "memory"),
  line("home timelines per second, for 2,000 people who read without a pause", "clients", "reads"),
  line("new posts per second, each to 100 followers", "clients", "posts")
]
