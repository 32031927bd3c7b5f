/** The table, the plots and the goals of the bench `failover`. */
import type { Kind } from "@rookery/cluster/local/LocalCluster"
import type { Plan, Sample, Traffic } from "../../faults/Traffic.ts"
import type { Goal, Report } from "../harness/Bench.ts"
import type { Chart } from "../harness/Svg.ts"
import { format } from "../harness/Table.ts"

export type Change = "no change" | "added" | "drained" | "killed" | "frozen" | "continued"

/** One change, and the time that belongs to it, as `performance.now()`. */
export interface Step {
  readonly kind: Kind
  readonly change: Change
  readonly from: number
  /** When the change began. */
  readonly at: number
  readonly to: number
}

/** Each point of a plot is the slowest request that started within this time. */
const pointMillis = 250
const pauseMillisMax = 200

const slowestOf = (requests: ReadonlyArray<Sample>): number =>
  Math.ceil(requests.reduce((most, { millis }) => Math.max(most, millis), 0))

const resultOf = (traffic: Traffic, { at: beganAt, change, from, kind, to }: Step) => {
  const { errors, events, lost, repeated, requests } = traffic.between(from, to)
  const points = [...Map.groupBy(requests, ({ at }) => Math.floor(Math.max(0, at - beganAt) / pointMillis))]
    .map(([n, group]) => [n * pointMillis / 1_000, slowestOf(group)] as const)
    .sort(([a], [b]) => a - b)
  const slow = requests.filter(({ millis }) => millis >= pauseMillisMax).length
  return {
    kind,
    change,
    requests: requests.length,
    errors,
    slow,
    slowest: slowestOf(requests),
    slowestHome: slowestOf(requests.filter(({ isPost }) => !isPost)),
    events,
    lost: lost.length,
    repeated: repeated.length,
    points
  }
}

type Result = ReturnType<typeof resultOf>

export interface FailoverData {
  readonly plan: Plan
  readonly results: ReadonlyArray<Result>
}

/** If a change was made several times, the plot shows the worst one. */
const chartOf = (kind: Kind, results: ReadonlyArray<Result>): Chart => ({
  name: kind,
  title: `What clients notice when a ${kind} changes`,
  x: { label: "seconds after the change began" },
  y: { label: "slowest request, ms", isLog: true },
  series: [...Map.groupBy(results, ({ change }) => change)].map(([label, same]) => ({
    label,
    points: same.toSorted((a, b) => b.slowest - a.slowest)[0]!.points
  }))
})

const below = (what: string, millis: number, limit: number): Goal => ({
  what,
  goal: `< ${format(limit)} ms`,
  measured: millis === Infinity ? "never" : `${format(Math.ceil(millis))} ms`,
  isMet: millis < limit
})

const none = (what: string, counts: ReadonlyArray<number>): Goal => {
  const sum = counts.reduce((all, count) => all + count, 0)
  return { what, goal: "0", measured: format(sum), isMet: sum === 0 }
}

const goalsOf = (kind: Kind, results: ReadonlyArray<Result>, noticedMillis: number): ReadonlyArray<Goal> => {
  const planned = results.filter(({ change }) => change === "added" || change === "drained")
  const common = [
    none(`errors while ${kind}s are added and drained`, planned.map(({ errors }) => errors.length)),
    below(
      `slowest request while ${kind}s are added and drained`,
      Math.max(...planned.map(({ slowest }) => slowest)),
      pauseMillisMax
    )
  ]
  if (kind === "front") {
    return [
      ...common,
      none("live events lost while fronts are added and drained", planned.map(({ lost }) => lost)),
      none("live events lost when a front is killed", [results.find(({ change }) => change === "killed")!.lost])
    ]
  }
  const frozen = results.find(({ change }) => change === "frozen")!
  return [
    ...common,
    below(
      "slowest request after a runner is killed",
      results.find(({ change }) => change === "killed")!.slowest,
      1_500
    ),
    below("slowest home timeline while a runner is frozen", frozen.slowestHome, 2_000),
    none("errors while a runner is frozen", [frozen.errors.length]),
    below("a frozen runner is logged after", noticedMillis, 2_000),
    none("live events lost in all changes of runners", results.map(({ lost }) => lost))
  ]
}

/** `warnedAt` has the times at which a member logged that a runner does not answer. */
export const failoverReport = (
  plan: Plan,
  steps: ReadonlyArray<Step>,
  traffic: Traffic,
  warnedAt: ReadonlyArray<number>
): Report<FailoverData> => {
  const results = steps.map((step) => resultOf(traffic, step))
  const frozenAt = steps.find(({ change }) => change === "frozen")!.at
  const noticedMillis = (warnedAt.find((at) => at > frozenAt) ?? Infinity) - frozenAt
  const byKind = [...Map.groupBy(results, ({ kind }) => kind)]
  return {
    tables: [{
      title: `${format(plan.rate)} requests/s of ${format(plan.people)} people, with ${
        format(plan.streams)
      } open streams`,
      columns: [
        "member",
        "change",
        "requests",
        "errors",
        `over ${pauseMillisMax} ms`,
        "slowest, ms",
        "live events",
        "lost",
        "repeated"
      ],
      rows: results.map((
        one
      ) => [
        one.kind,
        one.change,
        one.requests,
        one.errors.length,
        one.slow,
        one.slowest,
        one.events,
        one.lost,
        one.repeated
      ])
    }],
    charts: byKind.map(([kind, own]) => chartOf(kind, own)),
    goals: byKind.flatMap(([kind, own]) => goalsOf(kind, own, noticedMillis)),
    data: { plan, results }
  }
}
