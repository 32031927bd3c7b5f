/** Tables and goals of `million`. */
import type { Goal, Report } from "../harness/Bench.ts"
import { format, type Table } from "../harness/Table.ts"
import * as Costs from "./Costs.ts"
import * as Jobs from "./Jobs.ts"
import { indexedShare } from "./Load.ts"
import * as LongVisits from "./LongVisits.ts"
import { highestSustained, p99MillisMax, type Runs, type Step, totalOf } from "./Run.ts"
import { kinds } from "./Visits.ts"

const goals = { rate: 1_000, megabytes: 6_000, startSeconds: 10 }

type Run = Runs["visits"][number]

const sum = (values: Readonly<Record<string, number>>): number => Object.values(values).reduce((a, b) => a + b, 0)
const listed = (values: Readonly<Record<string, number>>): string =>
  Object.entries(values).map(([name, value]) => `${name}: ${format(value)}`).join(", ")
const rateOf = ({ steps }: Run): number => highestSustained(steps)?.rate ?? 0
const megabytesOf = ({ steps }: Run): number => Math.max(...steps.map(({ megabytes }) => totalOf(megabytes)))

const tablesOf = (all: ReadonlyArray<Runs>): Array<Table> => {
  const eachStep = (cells: (step: Step) => Table["rows"][number]) =>
    all.flatMap(({ name, visits }) =>
      visits.flatMap(({ steps }) => steps.map((one) => [name, one.rate, ...cells(one)]))
    )
  return [{
    title: `Runs, after reading the database once, with the newest ${
      100 * indexedShare
    } % of posts in the search index`,
    columns: ["", "sustained requests/s", "MB with Postgres", "start, s"],
    rows: all.flatMap(({ name, visits }) =>
      visits.map((run) => [name, rateOf(run), megabytesOf(run), run.startSeconds])
    )
  }, {
    title: "Costs of a request, with background work",
    columns: [
      "",
      "offered/s",
      "answered in time/s",
      "server µs",
      "Postgres µs",
      "queries",
      "server MB",
      "Postgres MB",
      "failed"
    ],
    rows: eachStep(({ failures, megabytes, micros, operations, perSecond }) => [
      perSecond,
      micros["server"]!,
      micros["postgres"]!,
      sum(operations),
      megabytes.server,
      megabytes.postgres,
      listed(failures)
    ])
  }, {
    title: "Latency in ms: median / p99",
    columns: ["", "offered/s", "all", ...kinds],
    rows: eachStep(({ byKind, latency }) =>
      [latency, ...kinds.map((kind) => byKind[kind]!)].map(({ p50, p99 }) => `${format(p50)} / ${format(p99)}`)
    )
  }, {
    title: "Nightly: influence and communities",
    columns: [
      "",
      "s",
      "phases, s",
      "CPU, s",
      "MB with Postgres before",
      "at most",
      "statements",
      "buffers",
      "those read"
    ],
    rows: all.flatMap(({ name, nightly }) =>
      nightly.map((
        run
      ) => [
        name,
        run.seconds,
        listed(run.phases),
        listed(run.cpuSeconds),
        totalOf(run.before),
        totalOf(run.peak),
        run.counts.statements,
        run.counts.buffers,
        run.counts.read
      ])
    )
  }]
}

/** The worst run decides. */
const goalsOf = (runs: ReadonlyArray<Run>): Array<Goal> => {
  if (runs.length === 0) return []
  const rate = Math.min(...runs.map(rateOf))
  const atMost = (what: string, values: ReadonlyArray<number>, goal: number, unit: string): Goal => ({
    what,
    goal: `≤ ${format(goal)} ${unit}`,
    measured: `${format(Math.max(...values))} ${unit}`,
    isMet: Math.max(...values) <= goal
  })
  return [
    {
      what: `requests/s with p99 under ${p99MillisMax} ms and no refusals`,
      goal: `≥ ${format(goals.rate)}`,
      measured: format(rate),
      isMet: rate >= goals.rate
    },
    atMost("memory with Postgres", runs.map(megabytesOf), goals.megabytes, "MB"),
    atMost("start until the first home timeline", runs.map((run) => run.startSeconds), goals.startSeconds, "s")
  ]
}

export interface MillionData {
  readonly people: number
  readonly ageHours: number
  readonly indexedShare: number
  readonly checkouts: ReadonlyArray<Runs>
}

/** `checkouts` begins with this one, and ends with the bare server. */
export const millionReport = (
  people: number,
  ageHours: number,
  checkouts: ReadonlyArray<Runs>,
  comparisons: ReadonlyArray<Table> = []
): Report<MillionData> => ({
  tables: [
    ...tablesOf(checkouts),
    LongVisits.tableOf(checkouts),
    Costs.tableOf(checkouts),
    Jobs.tableOf(checkouts),
    ...comparisons
  ].filter((
    { rows }
  ) => rows.length > 0),
  charts: [],
  goals: goalsOf(checkouts[0]!.visits),
  data: { people, ageHours, indexedShare, checkouts }
})
