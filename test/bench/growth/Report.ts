/** The tables, the chart and the goals of `growth`. */
import type { Goal, Report } from "../harness/Bench.ts"
import type { Chart } from "../harness/Svg.ts"
import { format, type Table } from "../harness/Table.ts"
import type { Freeze } from "./Freeze.ts"
import * as Work from "./Work.ts"

/** The parts with cold caches. */
export const parts = ["small", "large", "fronts", "added"] as const
export type Part = typeof parts[number]

/** The number of cells that most goals are about. */
export const judgedCells = 4

export interface Cost extends Pick<Work.Counted, "heaviest"> {
  readonly requests: number
  /** Responses that lacked an owner's answer, and so may have cost less. */
  readonly partial: number
  /** Of one request, for each database. */
  readonly work: ReadonlyArray<Work.Work>
}

export interface Run {
  readonly part: Part
  /** The number of cells, or of fronts. */
  readonly count: number
  readonly rest: Work.Counted
  readonly reads: Cost
  readonly withWrites: Cost
  readonly freeze: Freeze | undefined
}

const mixes = { reads: "reads", withWrites: "with writes" } as const
export type Mix = keyof typeof mixes

export const total = ({ work }: Cost): Work.Work => Work.sum(work)

export const busiest = ({ work }: Cost): Work.Work => work.toSorted((a, b) => b.buffers - a.buffers)[0]!

/** Statements per second in all databases, without repair. */
const atRest = ({ rest }: Run): number => Work.sum(rest.work).statements / rest.seconds

/** All buffers of the first database during the visits with writes. */
export const firstDatabase = ({ withWrites }: Run): number => withWrites.work[0]!.buffers * withWrites.requests

const costTable = (runs: ReadonlyArray<Run>, mix: Mix): Table => ({
  title: `The work of one request: ${mixes[mix]}`,
  columns: [
    "part",
    "cells or fronts",
    "statements",
    "buffers",
    "busiest: statements",
    "busiest: buffers",
    "partial responses"
  ],
  rows: runs.map(({ count, part, [mix]: cost }) => [
    part,
    count,
    ...[total(cost), busiest(cost)].flatMap(({ buffers, statements }) => [statements, buffers]),
    cost.partial
  ])
})

const restTable = (runs: ReadonlyArray<Run>): Table => ({
  title: "At rest, per second in all databases",
  columns: ["part", "cells or fronts", "statements", "buffers", "repair: statements", "repair: buffers"],
  rows: runs.map(({ count, part, rest }) => [
    part,
    count,
    ...[Work.sum(rest.work), rest.repair].flatMap((
      { buffers, statements }
    ) => [statements / rest.seconds, buffers / rest.seconds])
  ])
})

export const atMost = (what: string, measured: number, limit: number): Goal => ({
  what,
  goal: `≤ ${format(limit)}`,
  measured: format(measured),
  // A cost is negative if a rare job fell into the measurement at rest.
  isMet: measured > 0 && measured <= limit
})

const stepGoals = (before: Run, run: Run): Array<Goal> =>
  (["reads", "withWrites"] as const).map((mix) =>
    atMost(
      `${run.part}, ${mixes[mix]}: busiest of ${run.count} databases, relative to ${before.count}`,
      busiest(run[mix]).buffers / busiest(before[mix]).buffers,
      1
    )
  )

const sumGoals = (single: Run, run: Run): Array<Goal> => {
  const relative = (mix: Mix, name: keyof Work.Work, limit: number): Goal =>
    atMost(
      `${run.part}, ${mixes[mix]}: ${name} of ${run.count} cells, relative to one`,
      total(run[mix])[name] / total(single[mix])[name],
      limit
    )
  return [
    relative("reads", "buffers", 2),
    relative("reads", "statements", 2.5),
    relative("withWrites", "buffers", 2.5),
    atMost(`${run.part}: statements per second of ${run.count} idle cells`, atRest(run), 60)
  ]
}

const goalsOf = (run: Run, runs: ReadonlyArray<Run>): Array<Goal> => {
  const { count, freeze, part } = run
  const fewer = runs.filter((other) => other.part === (part === "added" ? "small" : part) && other.count < count)
  const single = fewer.find((other) => other.count === 1)
  if (single === undefined) return []
  if (part === "added") {
    return [
      atMost("the first database with newcomers, relative to before", firstDatabase(run) / firstDatabase(single), 4 / 3)
    ]
  }
  return [
    ...stepGoals(fewer.at(-1)!, run),
    ...count === judgedCells ? sumGoals(single, run) : [],
    ...freeze ? [atMost("p90 of home beside a frozen cell, relative to usual", freeze.frozen / freeze.usual, 3)] : []
  ]
}

/** `buffersOf` returns the buffers of a request in the busiest database. */
export const chartOf = (counts: ReadonlyArray<number>, buffersOf: (mix: Mix, count: number) => number): Chart => ({
  name: "load",
  title: "The load of the busiest database, for the same visits",
  x: { label: "cells" },
  y: { label: "buffers, in % of a single database" },
  series: [
    ...(["reads", "withWrites"] as const).map((mix) => ({
      label: mixes[mix],
      points: counts.map((count) => [count, 100 * buffersOf(mix, count) / buffersOf(mix, 1)] as const)
    })),
    { label: "ideal", points: counts.map((count) => [count, 100 / count]) }
  ]
})

export const of = (runs: ReadonlyArray<Run>): Report<ReadonlyArray<Run>> => {
  const small = new Map(runs.filter(({ part }) => part === "small").map((run) => [run.count, run]))
  return {
    tables: runs.length === 0 ? [] : [
      costTable(runs, "reads"),
      costTable(runs, "withWrites"),
      restTable(runs)
    ],
    charts: small.has(1) ? [chartOf([...small.keys()], (mix, count) => busiest(small.get(count)![mix]).buffers)] : [],
    goals: runs.flatMap((run) => goalsOf(run, runs)),
    data: runs
  }
}
