/** Makes the table, chart and goals of `memory`. */
import type { Report } from "../harness/Bench.ts"
import type { Unit } from "./Unit.ts"

export interface MemoryData {
  readonly units: ReadonlyArray<Unit>
  /** Mean length of the timelines. */
  readonly entries: number
}

/**
 * The goals apply to RSS without V8's free pages, since all items share those. "held" leaves out native memory and what
 * malloc cannot use. A follower is too small to measure by RSS.
 */
export const judged = ({ hasNoRss, held, rss }: Unit): number => hasNoRss === true ? held : rss

const row = (unit: Unit) => {
  const { count, goal = "", hasNoRss, held, isBaseline, rss, rssWithFree, what } = unit
  const resident = hasNoRss === true ? ["", ""] : [String(Math.round(rss)), String(Math.round(rssWithFree))]
  return [isBaseline === true ? `baseline: ${what}` : what, Math.round(count), held, ...resident, goal]
}

const goalOf = (unit: Unit) =>
  unit.goal === undefined ? [] : [{
    what: unit.what,
    goal: `≤ ${unit.goal} B`,
    measured: `${Math.round(judged(unit) * 10) / 10} B`,
    isMet: judged(unit) > 0 ? judged(unit) <= unit.goal : undefined
  }]

export const memoryReport = (units: ReadonlyArray<Unit>, entries: number): Report<MemoryData> => ({
  tables: [{
    title: `Bytes each; timelines had ${Math.round(entries)} entries on average`,
    columns: ["what", "measured over", "held", "RSS", "RSS with V8's free pages", "goal"],
    rows: units.map(row)
  }],
  charts: [{
    name: "bytes",
    title: "Bytes each",
    kind: "bars",
    x: { label: "" },
    y: { label: "bytes", isLog: true },
    series: units.map((unit) => ({
      label: unit.label,
      points: [[0, judged(unit)]],
      isBaseline: unit.isBaseline === true
    }))
  }],
  goals: units.flatMap(goalOf),
  data: { units, entries }
})
