/** The published figures of growth, and their plot. */
import { Record } from "effect"
import type { Data } from "../growth/Growth.ts"
import * as Growth from "../growth/Report.ts"
import type * as Warm from "../growth/Warm.ts"
import * as WarmReport from "../growth/WarmReport.ts"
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

const warmOf = (data: Data, cells: number): Warm.Run => one(data.warm, (run) => run.cells === cells)

/** The costs of each subject with this many cells. With `hasBaseline`, the run also has one process. */
const warmFigures = (cells: number, costs: ReadonlyArray<keyof Warm.Cost>, hasBaseline: boolean) =>
  Object.fromEntries(
    Record.toEntries(WarmReport.subjects).flatMap(([subject, name]) =>
      costs.map((cost): [string, Figure<Data>] => [`${subject}.${cost}`, {
        what: `${name} in ${cells} cells: ${WarmReport.costNames[cost]}`,
        unit: unit(),
        of: (data) => warmOf(data, cells)[subject][cost],
        ...hasBaseline && { baseline: { what: "one process", of: (data: Data) => warmOf(data, 1)[subject][cost] } }
      }])
    )
  )

const warm = "growth --parts warm --people 400 --seconds 60"
const warmTrial = `growth --parts warm ${trial}`

export const growthWarm = {
  section: "All work of four cells",
  method: "This bench sums the work of all cells, also repair and polls. 400 people each follow 20 others, and make " +
    "85 requests a second. A visit has eight reads and a like, and every second visit writes a post. After a minute " +
    "of visits the caches are warm, and the next minute is measured. Half a minute without requests follows, and " +
    "then 40 posts a second without reads.\n\n" +
    "At these rates few changes share a message or a transaction, so fixed costs weigh more than on a busy site. The " +
    "visits and the posts each begin with a checkpoint, so their WAL includes page images. Postgres runs without " +
    "`fsync`. `BEGIN`, `COMMIT` and the CPU time of NATS are not counted.",
  command: `${warm} --counts 1,4`,
  trial: `${warmTrial} --counts 1,4`,
  repeats: 3,
  seconds: 430,
  figures: warmFigures(Growth.judgedCells, Record.keys(WarmReport.costNames), true)
} satisfies Run<Data>

const fewCosts = ["statements", "buffers", "nodeMillis"] as const

export const growthTwo = {
  section: "All work of two and eight cells",
  method: "The method is that for [four cells](#all-work-of-four-cells). Eight cells get only 38 requests a second, " +
    "since they share two cores.",
  command: `${warm} --counts 2`,
  trial: `${warmTrial} --counts 2`,
  seconds: 210,
  figures: warmFigures(2, fewCosts, false)
} satisfies Run<Data>

export const growthEight = {
  section: growthTwo.section,
  method: "",
  command: `${warm} --counts 1,8 --visits 4`,
  trial: `${warmTrial} --counts 1,8 --visits 4`,
  seconds: 500,
  figures: warmFigures(8, fewCosts, true)
} satisfies Run<Data>

export const plot = (value: (figure: `${Growth.Mix}${Count}`) => number): string =>
  Svg.render(Growth.chartOf(counts, (mix, count) => value(`${mix}${count as Count}`)))
