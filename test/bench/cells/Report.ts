/** The tables, the plot and the goals of `cells`. */
import type { Goal, Report } from "../harness/Bench.ts"
import type { Chart } from "../harness/Svg.ts"
import type { Table } from "../harness/Table.ts"
import type { PageCosts } from "./Pages.ts"
import * as RemoteRows from "./RemoteRows.ts"
import type { Run } from "./Run.ts"
import { type ByTable, mean, total } from "./Usage.ts"

export interface Results {
  readonly posts: number
  readonly people: number
  /** People spread over the cells, with the fewest cells first. */
  readonly spread: ReadonlyArray<Run>
  /** All people in the first cell. */
  readonly local: Run | undefined
  /** People spread over real clusters. */
  readonly real: Run | undefined
  readonly pages: PageCosts | undefined
  readonly rows: ReadonlyArray<RemoteRows.RowCosts> | undefined
}

/** A cell of N keeps at most this many Nths of a single database's bytes. */
const keptGoal = 2.5
/** Tables with less than this share of every column are summed up. */
const smallShare = 0.005

const percent = (share: number): string => `${(100 * share).toFixed(1)} %`
const sizeOf = (run: Run): number => run.written.length
export const logOf = (run: Run): ByTable => mean(run.written.map(({ log }) => log))
const imagesOf = (run: Run): ByTable => mean(run.written.map(({ images }) => images))
/** All that a cell writes if the run is one interval between two checkpoints. */
const walOf = (run: Run): ByTable => ({
  "posts and likes": total(logOf(run)),
  "their page images": total(imagesOf(run)),
  "renewed counters": total(mean(run.renewed.map(({ log }) => log))),
  "page images of these": total(mean(run.renewed.map(({ images }) => images)))
})
const rowsOf = (run: Run): ByTable => mean(run.written.map(({ insertedRows }) => insertedRows))
export const keptOf = (run: Run): ByTable => mean(run.kept)
const average = (values: ReadonlyArray<number>): number => values.reduce((sum, value) => sum + value, 0) / values.length

const atMost = (what: string, share: number, goal: number): Goal => ({
  what,
  goal: percent(goal),
  measured: percent(share),
  isMet: share <= goal
})

const byTable = (title: string, columns: ReadonlyArray<readonly [string, ByTable]>, per: number): Table => {
  const names = [...new Set(columns.flatMap(([, amounts]) => Object.keys(amounts)))]
    .filter((name) => columns.some(([, amounts]) => (amounts[name] ?? 0) > smallShare * total(amounts)))
    .sort((one, other) => (columns.at(-1)![1][other] ?? 0) - (columns.at(-1)![1][one] ?? 0))
  const row = (name: string, of: (amounts: ByTable) => number) => [
    name,
    ...columns.map(([, amounts]) => of(amounts) / per)
  ]
  return {
    title,
    columns: ["table", ...columns.map(([name]) => name)],
    rows: [
      ...names.map((name) => row(name, (amounts) => amounts[name] ?? 0)),
      row("others", (amounts) => Math.round(names.reduce((rest, name) => rest - (amounts[name] ?? 0), total(amounts)))),
      row("all", total)
    ]
  }
}

const tablesOf = ({ local, people, posts, real, spread }: Results): Array<Table> => {
  const runs = [
    ...(real === undefined ? [] : [[`${sizeOf(real)} clusters`, real] as const]),
    ...spread.map((run) => [`of ${sizeOf(run)}`, run] as const)
  ]
  const compared = (title: string, of: (run: Run) => ByTable, per: number): Table =>
    byTable(title, runs.map(([name, run]) => [name, of(run)]), per)
  const each = (run: Run, of: "log" | "insertedRows") => run.written.map((cell, i) => [`${i + 1}`, cell[of]] as const)
  return [
    ...(runs.length === 0 ? [] : [
      compared("Bytes of WAL in the mean cell, for a post with its likes", walOf, posts),
      compared("Of these, bytes for posts and likes, without page images", logOf, posts),
      compared("Bytes of their page images", imagesOf, posts),
      compared("Rows that the mean cell inserts, for a post with its likes", rowsOf, posts),
      compared("Bytes that the mean cell keeps, for a post with its likes", keptOf, posts),
      compared("Bytes in the mean cell before the first post, for a person", (run) => mean(run.before), people)
    ]),
    ...spread.slice(-1).map((run) =>
      byTable(`Bytes of WAL in each of ${sizeOf(run)} cells, without page images`, each(run, "log"), posts)
    ),
    ...(local === undefined ? [] : [
      byTable("All people in cell 1: bytes of WAL in each cell, without page images", each(local, "log"), posts),
      byTable("All people in cell 1: all rows that each cell inserts", each(local, "insertedRows"), 1)
    ])
  ]
}

const spreadGoals = (single: Run, run: Run): Array<Goal> =>
  run === single ? [] : [
    atMost(
      `bytes that one cell of ${sizeOf(run)} keeps`,
      total(keptOf(run)) / total(keptOf(single)),
      keptGoal / sizeOf(run)
    )
  ]

const localGoals = ({ written: [owner, ...others] }: Run): Array<Goal> => {
  const rows = Math.max(...others.map(({ insertedRows }) => total(insertedRows)))
  const share = Math.max(...others.map(({ log }) => total(log))) / total(owner!.log)
  return [
    atMost("WAL of a cell without any of the people", share, 0.1),
    { what: "its new rows", goal: "0", measured: String(rows), isMet: rows === 0 }
  ]
}

const realGoals = (real: Run, spread: ReadonlyArray<Run>): Array<Goal> =>
  spread.filter((run) => sizeOf(run) === sizeOf(real)).map((run) =>
    atMost("difference from the WAL of real clusters", Math.abs(total(logOf(run)) / total(logOf(real)) - 1), 0.2)
  )

const chartOf = (single: Run, spread: ReadonlyArray<Run>): Chart => {
  const shares = (of: (run: Run) => ByTable) =>
    spread.map((run) => [sizeOf(run), 100 * total(of(run)) / total(of(single))] as const)
  return {
    name: "load",
    title: "The load on one cell, with the same load on all cells together",
    x: { label: "cells" },
    y: { label: "% of a single database" },
    series: [
      { label: "WAL", points: shares(walOf) },
      { label: "WAL of posts and likes, without page images", points: shares(logOf) },
      { label: "bytes kept after expiry", points: shares(keptOf) },
      { label: "an even split", points: spread.map((run) => [sizeOf(run), 100 / sizeOf(run)]) }
    ]
  }
}

const pageTable = ({ local, remote }: PageCosts): Table => ({
  title: "Microseconds of CPU time for a warm home page, in all cells together",
  columns: ["round", "local posts", "remote posts"],
  rows: [...local.map((micros, i) => [`${i + 1}`, micros, remote[i]!]), ["mean", average(local), average(remote)]]
})

export const of = (results: Results): Report<Results> => {
  const { local, pages, real, rows, spread } = results
  const single = spread.find((run) => sizeOf(run) === 1)
  return {
    tables: [
      ...tablesOf(results),
      ...(pages === undefined ? [] : [pageTable(pages)]),
      ...(rows === undefined ? [] : [RemoteRows.table(rows)])
    ],
    charts: single === undefined ? [] : [chartOf(single, spread)],
    goals: [
      ...(single === undefined ? [] : spread.flatMap((run) => spreadGoals(single, run))),
      ...(local === undefined ? [] : localGoals(local)),
      ...(real === undefined ? [] : realGoals(real, spread)),
      ...(pages === undefined
        ? []
        : [atMost("more CPU time for a page of remote posts", average(pages.remote) / average(pages.local) - 1, 0.1)])
    ],
    data: results
  }
}
