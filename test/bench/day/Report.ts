/** The table and the goals of `day`. */
import type { Goal, Report } from "../harness/Bench.ts"
import { format } from "../harness/Table.ts"
import type { Megabytes } from "../million/Run.ts"
import type { Counted } from "../million/Statements.ts"

export const subjects = ["bare", "rookery", "checkout", "small"] as const
export type Subject = (typeof subjects)[number]

/** Means of one visit, with the background work of its time. */
export interface Cost {
  readonly subject: Subject
  readonly follows: number
  readonly requests: number
  readonly statements: number
  readonly buffers: number
  readonly serverMillis: number
  readonly postgresMillis: number
  /** The median latency of the first page. */
  readonly homeMillis: number
  /** At the end. */
  readonly megabytes: Megabytes
  readonly heaviest: Counted["heaviest"]
}

export const cpuOf = ({ postgresMillis, serverMillis }: Cost): number => serverMillis + postgresMillis

/** Over all rounds. NaN if the server was not measured. */
export const mean = (
  costs: ReadonlyArray<Cost>,
  subject: Subject,
  follows: number,
  of: (cost: Cost) => number
): number => {
  const own = costs.filter((cost) => cost.subject === subject && cost.follows === follows)
  return own.reduce((sum, cost) => sum + of(cost), 0) / own.length
}

const goalsOf = (costs: ReadonlyArray<Cost>, follows: number): Array<Goal> => {
  const own = (of: (cost: Cost) => number): number => mean(costs, "rookery", follows, of)
  return ([
    ["statements", own(({ statements }) => statements), 8],
    ["buffers", own(({ buffers }) => buffers), 400],
    ["CPU time relative to the bare server", own(cpuOf) / mean(costs, "bare", follows, cpuOf), 1]
  ] as const).filter(([, value]) => !Number.isNaN(value)).map(([what, value, max]) => ({
    what: `${follows} follows: ${what}`,
    goal: `at most ${max}`,
    measured: format(value),
    isMet: value <= max
  }))
}

export const dayReport = (people: number, costs: ReadonlyArray<Cost>): Report<ReadonlyArray<Cost>> => ({
  tables: [{
    title: `One visit, among ${people} people`,
    columns: ["follows", "server", "requests", "statements", "buffers", "Node ms", "Postgres ms", "median Home ms"],
    rows: costs.map((
      one
    ) => [
      one.follows,
      one.subject,
      one.requests,
      one.statements,
      one.buffers,
      one.serverMillis,
      one.postgresMillis,
      one.homeMillis
    ])
  }],
  charts: [],
  goals: [...new Set(costs.map(({ follows }) => follows))].flatMap((follows) => goalsOf(costs, follows)),
  data: costs
})
