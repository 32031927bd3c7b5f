/** The published figures of growth, and their plot. */
import type { Data } from "../growth/Growth.ts"
import * as Growth from "../growth/Report.ts"
import * as Svg from "../harness/Svg.ts"
import { type Figure, one, type Run, unit } from "./Run.ts"

const section = "Growth"
const counts = [1, 2, 4, 8] as const
type Count = typeof counts[number]
const trial = "--people 100 --seconds 1"

const runOf = (data: Data, part: Growth.Part, count: number): Growth.Run =>
  one(data.cold, (run) => run.part === part && run.count === count)

const byCells = <Mix extends Growth.Mix>(label: string, part: Growth.Part, mix: Mix) =>
  Object.fromEntries(counts.map((count): [string, Figure<Data>] => [`${mix}${count}`, {
    what: `${label}: ${count === 1 ? "one process" : `busiest of ${count} cells`}`,
    unit: unit("buffers"),
    of: (data) => Growth.busiest(runOf(data, part, count)[mix]).buffers,
    baseline: { what: "all cells", of: (data) => Growth.total(runOf(data, part, count)[mix]).buffers }
  }])) as Record<`${Mix}${Count}`, Figure<Data>>

const besideOneProcess = (what: string, part: Growth.Part, of: (run: Growth.Run) => number): Figure<Data> => ({
  what,
  unit: unit(),
  of: (data) => of(runOf(data, part, Growth.judgedCells)),
  baseline: { what: "one process", of: (data) => of(runOf(data, part, 1)) }
})

const freezeIn = (data: Data) => runOf(data, "small", Growth.judgedCells).freeze!

export const growth = {
  section,
  method: "A large service is divided into [cells](cells.md), which each have a database. This bench shows how much " +
    "work is left for the busiest database when the same people are spread evenly over more cells.\n\n" +
    "In the small data set, 4,000 people each follow 20 others and have four posts. A visit has eight reads. In the " +
    'rows "with writes", each visit also likes a post, and every second visit writes one. The caches are mostly cold.\n\n' +
    "Buffers and statements are for one request, and come from `pg_stat_statements`. They leave out repair and the " +
    "work of an idle server. Rare jobs make the statements vary by a tenth or more. Postgres runs without `fsync`.\n\n" +
    "In the row about newcomers, the number of people doubles. Each earlier member follows five newcomers, and half " +
    "of a newcomer's follows go to earlier members.",
  command: "growth --parts small,added",
  trial: `growth --parts small,added ${trial}`,
  seconds: 1_200,
  figures: {
    ...byCells("reads", "small", "reads"),
    ...byCells("with writes", "small", "withWrites"),
    statements: besideOneProcess(
      "statements of a read in all 4 cells",
      "small",
      ({ reads }) => Growth.total(reads).statements
    ),
    rest: besideOneProcess("statements per second of 4 idle cells", "small", Growth.atRest),
    freeze: {
      what: "time for 90 % of the reads of Home, while another of 4 cells is frozen",
      unit: unit("ms"),
      of: (data) => freezeIn(data).frozen,
      baseline: { what: "usual", of: (data) => freezeIn(data).usual }
    },
    added: {
      what: "buffers of the first database after as many newcomers have joined a second cell",
      unit: unit("times"),
      of: (data) => Growth.firstDatabase(runOf(data, "added", 2)) / Growth.firstDatabase(runOf(data, "small", 1))
    }
  }
} satisfies Run<Data>

export const growthLarge = {
  section,
  method: "The large data set has 6,000 equally popular authors and 2,000 readers, so most posts miss every cache.",
  command: "growth --parts large --people 2000",
  trial: `growth --parts large ${trial}`,
  seconds: 1_200,
  figures: byCells("large data set, with writes", "large", "withWrites")
} satisfies Run<Data>

const repairIn = (what: string, period: number): Figure<Data> => {
  const perSecond = (name: "all" | "repair") => (data: Data) => {
    const counted = runOf(data, "small", Growth.judgedCells).idle[period]!
    return counted[name].buffers / counted.seconds
  }
  return {
    what,
    unit: unit("buffers/s"),
    of: perSecond("repair"),
    baseline: { what: "all work", of: perSecond("all") }
  }
}

export const growthRepair = {
  section,
  method:
    "Repair compares the cells' data in the background. It is counted for the ten minutes after the visits, in which it comes to rest, and then for an hour.",
  command: "growth --parts small --counts 4 --idle 600,3600",
  trial: `growth --parts small --counts 4 --idle 1,1 ${trial}`,
  seconds: 4_500,
  figures: {
    early: repairIn("repair in 4 idle cells, soon after their start", 0),
    resting: repairIn("repair in 4 idle cells, at rest", 1)
  }
} satisfies Run<Data>

export const plot = (value: (figure: `${Growth.Mix}${Count}`) => number): string =>
  Svg.render(Growth.chartOf(counts, (mix, count) => value(`${mix}${count as Count}`)))
