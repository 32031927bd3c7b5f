/** The tables and the goals of the part `warm` of `growth`. */
import { Record } from "effect"
import type { Goal } from "../harness/Bench.ts"
import type { Table } from "../harness/Table.ts"
import { atMost, judgedCells } from "./Report.ts"
import type { Cost, Run } from "./Warm.ts"

export const costNames: Readonly<Record<keyof Cost, string>> = {
  statements: "statements",
  buffers: "buffers",
  walBytes: "bytes of WAL",
  postgresMillis: "CPU ms in Postgres",
  nodeMillis: "CPU ms in Node"
}

export const subjects = { request: "a request", post: "a post", idleSecond: "an idle second" } as const

export const tables = (runs: ReadonlyArray<Run>): Array<Table> =>
  runs.length === 0 ? [] : [
    ...Record.collect(subjects, (subject, name): Table => ({
      title: `Warm caches, all work of all cells: ${name}`,
      columns: ["cells", ...Record.values(costNames)],
      rows: runs.map((run) => [run.cells, ...Record.keys(costNames).map((cost) => run[subject][cost])])
    })),
    {
      title: "Warm caches: the visits",
      columns: ["cells", "requests per second", "partial responses"],
      rows: runs.map(({ cells, partial, requestsPerSecond }) => [cells, requestsPerSecond, partial])
    }
  ]

/** As multiples of one process. */
const requestMax = { buffers: 2, statements: 4, postgresMillis: 2.8, nodeMillis: 3 }
const idleStatementsMax = 40

export const goals = (runs: ReadonlyArray<Run>): Array<Goal> => {
  const [single, site] = [1, judgedCells].map((count) => runs.find(({ cells }) => cells === count))
  if (single === undefined || site === undefined) return []
  return [
    ...Record.collect(requestMax, (cost, limit) =>
      atMost(
        `warm: ${costNames[cost]} of ${judgedCells} cells, relative to one`,
        site.request[cost] / single.request[cost],
        limit
      )),
    atMost(`warm: statements per second of ${judgedCells} idle cells`, site.idleSecond.statements, idleStatementsMax)
  ]
}
