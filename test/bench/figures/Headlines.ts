/** The README's table: one figure for each question that people ask of a feed server. */
import type { FigureName, RunName } from "./Format.ts"

export interface Headline {
  /** It must make sense without the run's method. */
  readonly what: string
  readonly run: RunName
  readonly figure: string
}

const line = <Run extends RunName>(what: string, run: Run, figure: FigureName<Run>): Headline => ({ what, run, figure })

export const headlines: ReadonlyArray<Headline> = [
  line("home timelines per second, for 2,000 people who read all the time", "clients", "reads"),
  line("CPU time of three pages, for a rare reader who follows 200", "stars", "cold"),
  line("requests per second with p99 under 100 ms, for a million rare readers who follow 20", "million", "rate"),
  line("posts per second, each to 100 followers", "clients", "posts"),
  line("deliveries to timelines per second", "fanout", "deliveries"),
  line("from a star's post to the last of 10,000 sockets", "stream", "last"),
  line("answers per second within 2 s, at ten times the usual load in one viral thread", "surge", "goodput"),
  line("slowest request when a runner is killed", "failover", "killed"),
  line("memory of a home timeline", "memory", "timeline"),
  line("memory with Postgres, for the million", "million", "memory")
]
