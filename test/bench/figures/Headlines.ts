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
  line("CPU time of a visit by somebody who comes eight times a day and follows 20", "day", "cpu"),
  line("their first page of home, median", "day", "home"),
  line("CPU time of that visit when they follow 200", "day", "cpuOfMany"),
  line("home timelines per second, for 2,000 people who read all the time", "clients", "reads"),
  line("CPU time of a visit after a long absence: three pages of home, following 200", "stars", "cold"),
  line("mixed requests per second with p99 under 100 ms, from a million rare readers who follow 20", "million", "rate"),
  line("posts per second, each to 100 followers", "clients", "posts"),
  line("inserts into timelines per second (fan-out alone)", "fanout", "deliveries"),
  line("from a celebrity's post to the last of 10,000 WebSockets", "stream", "last"),
  line("requests per second answered within 2 s, in a tenfold surge on one viral post", "surge", "goodput"),
  line("slowest request when a runner is killed", "failover", "killed"),
  line("when it freezes instead", "failover", "frozen"),
  line("memory of a home timeline", "memory", "timeline"),
  line("memory including Postgres, with a million accounts", "million", "memory")
]
