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
  method:
    "One process has 800 people with two weeks of posts. Each comes eight times a day, for about 60 reads, four " +
    "likes and two posts.\nRequests go singly, and [the time between them is skipped](../development/measuring.md#the-benches).",
  command: "day",
  trial: "day --scale 0.1",
  seconds: 330,
  figures: {
    cpu: besideBare("CPU time of a visit with Postgres, following 20", "ms", 20, cpuOf),
    statements: besideBare("its statements", "", 20, ({ statements }) => statements),
    buffers: besideBare("its buffers", "", 20, ({ buffers }) => buffers),
    home: besideBare("its first page of home, median", "ms", 20, ({ homeMillis }) => homeMillis),
    cpuOfMany: besideBare("CPU time of a visit, following 200", "ms", 200, cpuOf),
    smallCpu: withSmallCaches("following 20, with only 5 kB of cache for each person", "ms", cpuOf),
    smallStatements: withSmallCaches("its statements", "", ({ statements }) => statements)
  }
} satisfies Run<Costs>
