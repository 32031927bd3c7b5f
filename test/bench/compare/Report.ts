/** Makes the tables and the goal of `compare`. */
import type { Costs, Report } from "../harness/Bench.ts"
import type { Table } from "../harness/Table.ts"

/** Two runs in a row with the same seed, one of each checkout. */
export interface Pair {
  readonly before: Costs
  readonly now: Costs
}

const percentMax = 5

export const totalOf = ({ micros }: Costs): number => Object.values(micros).reduce((sum, one) => sum + one, 0)

export const median = (values: ReadonlyArray<number>): number => {
  const sorted = [...values].sort((a, b) => a - b)
  const middle = sorted.length >> 1
  return sorted.length % 2 === 1 ? sorted[middle]! : (sorted[middle - 1]! + sorted[middle]!) / 2
}

const percent = (before: number, now: number): number => (now / before - 1) * 100

const signed = (value: number): string => `${value < 0 ? "−" : "+"}${Math.abs(value).toFixed(1)} %`

/** Makes a table with a row for each pair, and then the median, minimum and maximum. */
const pairsTable = (bench: string, unit: string, pairs: ReadonlyArray<Pair>, of: (costs: Costs) => number): Table => {
  const rows = pairs.map((pair, i) =>
    [`${i + 1}`, of(pair.before), of(pair.now), percent(of(pair.before), of(pair.now))] as const
  )
  const column = (at: 1 | 2 | 3) => rows.map((row) => row[at])
  const last = (name: string, pick: (values: ReadonlyArray<number>) => number) => [
    name,
    pick(column(1)),
    pick(column(2)),
    signed(pick(column(3)))
  ]
  return {
    title: `${bench}: CPU time of all processes, µs per ${unit}`,
    columns: ["pair", "other checkout", "this one", "more"],
    rows: [
      ...rows.map(([name, before, now, more]) => [name, before, now, signed(more)]),
      last("median", median),
      last("least", (values) => Math.min(...values)),
      last("most", (values) => Math.max(...values))
    ]
  }
}

const processTable = (unit: string, pairs: ReadonlyArray<Pair>): Table => ({
  title: `By process: median CPU time, µs per ${unit}`,
  columns: ["process", "other checkout", "this one", "more"],
  rows: Object.keys(pairs[0]!.now.micros).map((name) => {
    const of = ({ micros }: Costs): number => micros[name] ?? 0
    return [
      name,
      median(pairs.map(({ before }) => of(before))),
      median(pairs.map(({ now }) => of(now))),
      signed(median(pairs.map(({ before, now }) => percent(of(before), of(now)))))
    ]
  })
})

export const compareReport = (bench: string, pairs: ReadonlyArray<Pair>): Report => {
  const { unit } = pairs[0]!.now
  const more = median(pairs.map(({ before, now }) => percent(totalOf(before), totalOf(now))))
  return {
    tables: [pairsTable(bench, unit, pairs, totalOf), processTable(unit, pairs)],
    charts: [],
    goals: [{
      what: `CPU time of a ${unit}, median of ${pairs.length} pairs`,
      goal: `at most ${percentMax} % more`,
      measured: signed(more),
      isMet: more <= percentMax
    }],
    data: { bench, pairs }
  }
}
