/** The tables and goals of the bench `groups`. */
import type { Report } from "../harness/Bench.ts"
import { format } from "../harness/Table.ts"
import type { Size } from "./Population.ts"

export interface HomeFigure {
  /** `none`, or how the readers' groups deliver. */
  readonly cohort: string
  /** The share of a page's posts that are in groups. */
  readonly groupShare: number
  /** CPU time of a page in microseconds, by process and in all. */
  readonly micros: Readonly<Record<string, number>>
  readonly total: number
}

/** Times in milliseconds. The first post finds the caches empty. */
export interface DeliveryFigure {
  readonly mode: string
  readonly first: number
  readonly median: number
  readonly slowest: number
}

const goal = { ratio: 1.5, millis: 1_000 }

/** The first figure of `home` is that without groups. */
export const groupsReport = (
  size: Size,
  home: ReadonlyArray<HomeFigure>,
  deliveries: ReadonlyArray<DeliveryFigure>
): Report => {
  const ratioOf = ({ total }: HomeFigure): number => total / home[0]!.total
  const processes = Object.keys(home[0]?.micros ?? {})
  const tables = [{
    title: `CPU time of a page of Home, µs: in no group, and in ${size.groups} that push or are pulled`,
    columns: ["groups", "% of posts from groups", ...processes, "all", "× none"],
    rows: home.map((one) => [
      one.cohort,
      100 * one.groupShare,
      ...processes.map((name) => one.micros[name]!),
      one.total,
      ratioOf(one)
    ])
  }, {
    title: `From sending a post until all ${size.members} members can read it, ms`,
    columns: ["mode", "first post", "median of the next", "slowest of them"],
    rows: deliveries.map(({ first, median, mode, slowest }) => [mode, first, median, slowest])
  }]
  const homeGoals = home.slice(1).map((one) => ({
    what: `CPU time of Home in ${size.groups} groups (${one.cohort})`,
    goal: `≤ ${goal.ratio} × none`,
    measured: `${format(ratioOf(one))} × none`,
    isMet: ratioOf(one) <= goal.ratio
  }))
  const deliveryGoals = deliveries.map(({ first, mode, slowest }) => ({
    what: `the slowest post is readable by ${size.members} members (${mode})`,
    goal: `≤ ${goal.millis} ms`,
    measured: `${format(Math.max(first, slowest))} ms`,
    isMet: Math.max(first, slowest) <= goal.millis
  }))
  return {
    tables: tables.filter(({ rows }) => rows.length > 0),
    charts: [],
    goals: [...homeGoals, ...deliveryGoals],
    data: { size, home, deliveries }
  }
}
