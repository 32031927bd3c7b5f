/** The published figures of people who come eight times a day. */
import { type Cost, cpuOf, mean } from "../day/Report.ts"
import { type Figure, type Run, unit } from "./Run.ts"

type Costs = ReadonlyArray<Cost>

const besideBare = (what: string, symbol: string, follows: number, of: (cost: Cost) => number): Figure<Costs> => ({
  what,
  unit: unit(symbol),
  of: (costs) => mean(costs, "rookery", follows, of),
  baseline: { what: "bare", of: (costs) => mean(costs, "bare", follows, of) }
})

const withSmallCaches = (what: string, symbol: string, of: (cost: Cost) => number): Figure<Costs> => ({
  what,
  unit: unit(symbol),
  of: (costs) => mean(costs, "small", 20, of)
})

export const day = {
  section: "An ordinary day",
  method: "One process has 800 people with two weeks of posts, who visit as in the peak hour. The requests are sent " +
    "one at a time, and [the time between them is skipped](../development/measuring.md#the-benches). CPU time " +
    "includes Postgres.",
  command: "day",
  trial: "day --scale 0.1",
  seconds: 330,
  figures: {
    cpu: besideBare("CPU time of a visit, if people follow 20 others", "ms", 20, cpuOf),
    statements: besideBare("SQL statements in that visit", "", 20, ({ statements }) => statements),
    buffers: besideBare("buffers in that visit", "", 20, ({ buffers }) => buffers),
    home: besideBare("response time of its first page of Home, median", "ms", 20, ({ homeMillis }) => homeMillis),
    cpuOfMany: besideBare("CPU time of a visit, if people follow 200 others", "ms", 200, cpuOf),
    smallCpu: withSmallCaches(
      "CPU time of a visit with 20 follows, and only 5 kB of cache for each person",
      "ms",
      cpuOf
    ),
    smallStatements: withSmallCaches("SQL statements in that visit", "", ({ statements }) => statements)
  }
} satisfies Run<Costs>
