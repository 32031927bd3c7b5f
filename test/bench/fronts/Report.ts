/** The table and the goals of `fronts`. */
import type * as Work from "../growth/Work.ts"
import type { Goal, Report } from "../harness/Bench.ts"
import { format } from "../harness/Table.ts"
import type { Routing } from "./Caddy.ts"

export interface Cost {
  /** 1 stands for the one-process program. */
  readonly fronts: number
  readonly routing: Routing
  /** The work of one visit, less that of the background jobs. */
  readonly visit: Work.Work
  /** Statements of the idle server. */
  readonly backgroundPerSecond: number
  /** The requests that each front has answered. */
  readonly requests: ReadonlyArray<number>
  readonly rest: Work.Counted
  readonly busy: Work.Counted
}

/** The number of fronts that the goals are about. */
export const judgedFronts = 8
const ratioMax = 1.1

/** The requests of the busiest front, relative to the mean. */
export const unevennessOf = ({ requests }: Cost): number =>
  Math.max(...requests) * requests.length / requests.reduce((sum, count) => sum + count, 0)

/** `costs` begins with that of one process. */
export const frontsReport = (people: number, costs: ReadonlyArray<Cost>): Report<ReadonlyArray<Cost>> => {
  const ratioOf = ({ visit }: Cost, name: keyof Work.Work): number => visit[name] / costs[0]!.visit[name]
  const goalsOf = (cost: Cost): Array<Goal> =>
    (["statements", "buffers"] as const).map((name) => ({
      what: `${name} of a visit with ${cost.fronts} fronts, relative to one process`,
      goal: `≤ ${ratioMax}`,
      measured: format(ratioOf(cost, name)),
      isMet: ratioOf(cost, name) <= ratioMax
    }))
  return {
    tables: [{
      title: `The work of one visit, among ${format(people)} people`,
      columns: [
        "fronts",
        "routing",
        "statements",
        "÷ one process",
        "buffers",
        "÷ one process",
        "background statements/s",
        "busiest front ÷ mean"
      ],
      rows: costs.map((cost) => [
        ...cost.fronts === 1 ? ["one process", ""] : [`${cost.fronts}`, cost.routing],
        ...(["statements", "buffers"] as const).flatMap((name) => [cost.visit[name], ratioOf(cost, name)]),
        cost.backgroundPerSecond,
        unevennessOf(cost)
      ])
    }],
    charts: [],
    goals: costs.filter(({ fronts, routing }) => fronts === judgedFronts && routing === "token").flatMap(goalsOf),
    data: costs
  }
}
