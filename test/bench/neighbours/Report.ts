/** Makes the table, the plot and the goals of `neighbours`. */
import type { Goal, Report } from "../harness/Bench.ts"
import { format } from "../harness/Table.ts"
import type { Kind } from "./Client.ts"
import type { Phase } from "./Phase.ts"

export interface Row {
  readonly kind: Kind
  /** Resident memory of the server before the abuse. */
  readonly restBytes: number
  readonly abused: Phase
  readonly baseline: Phase
}

const p99TimesMax = 3
const memoryTimesMax = 1.5

const errorsOf = ({ reading }: Phase): number => Object.values(reading.errors).reduce((sum, count) => sum + count, 0)
const p99Times = ({ abused, baseline }: Row): number => abused.reading.latency.p99 / baseline.reading.latency.p99
const memoryTimes = ({ abused, restBytes }: Row): number => abused.bytes / restBytes
const mebibytes = (bytes: number): number => Math.round(bytes / 2 ** 20)

/** Formats the results of the abuser's requests in percent, the most frequent first. */
const endsOf = ({ client }: Phase): string =>
  Object.entries(client.ends).sort(([, one], [, other]) => other - one)
    .map(([end, count]) => `${end} ${format(Math.round(1_000 * count / client.count) / 10)} %`).join(", ")

const errorsText = (phase: Phase): string =>
  [
    ...Object.entries(phase.reading.errors).map(([error, count]) => `${count} ${error}`),
    ...(phase.isAlive ? [] : ["SERVER ENDED"])
  ].join(", ")

const columns = [
  "abuse",
  "reads",
  "p50",
  "p99",
  "errors",
  "baseline p50",
  "p99",
  "errors",
  "p99 ×",
  "MiB at rest",
  "highest",
  "×",
  "cores: server",
  "Postgres",
  "abuser",
  "abuser's requests/s",
  "their results"
]

const cellsOf = (row: Row) => {
  const { abused, baseline, kind } = row
  const [during, beside] = [abused.reading.latency, baseline.reading.latency]
  return [
    kind,
    during.count,
    during.p50,
    during.p99,
    errorsText(abused),
    beside.p50,
    beside.p99,
    errorsText(baseline),
    p99Times(row),
    mebibytes(row.restBytes),
    mebibytes(abused.bytes),
    memoryTimes(row),
    abused.cpu.server,
    abused.cpu.postgres,
    abused.client.cores,
    abused.client.count / abused.client.seconds,
    endsOf(abused)
  ]
}

/** Makes a goal that is met if no row misses it. */
const goal = (what: string, goalText: string, rows: ReadonlyArray<Row>, misses: (row: Row) => boolean): Goal => {
  const missing = rows.filter(misses).map(({ kind }) => kind)
  return {
    what,
    goal: goalText,
    measured: missing.length === 0 ? "all" : `not for ${missing.join(", ")}`,
    isMet: missing.length === 0
  }
}

export const neighboursReport = (rows: ReadonlyArray<Row>): Report => ({
  tables: [{
    title:
      "One person reads home 5 times a second; times in ms from the planned time of a read; the baseline is a client that uses as much CPU and sends nothing",
    columns,
    rows: rows.map(cellsOf)
  }],
  charts: [{
    name: "p99",
    title: "One person's home p99 during each abuse, and during the same CPU use",
    kind: "bars",
    x: { label: "abuse" },
    y: { label: "ms", isLog: true },
    series: rows.flatMap((row) => [
      { label: row.kind, points: [[0, row.abused.reading.latency.p99]] as const },
      { label: "during CPU use", points: [[0, row.baseline.reading.latency.p99]] as const, isBaseline: true }
    ])
  }],
  goals: [
    goal("the person's errors", "none", rows, ({ abused }) => errorsOf(abused) > 0 || !abused.isAlive),
    goal("their p99 compared with the baseline", `< ${p99TimesMax} times`, rows, (row) => p99Times(row) >= p99TimesMax),
    goal(
      "the server's memory compared with memory at rest",
      `< ${memoryTimesMax} times`,
      rows,
      (row) => memoryTimes(row) >= memoryTimesMax
    )
  ],
  data: rows
})
