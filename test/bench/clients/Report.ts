/** Makes the tables and charts of `clients`. Each figure is the median of a checkout's runs. */
import type { Goal, Report } from "../harness/Bench.ts"
import type { Chart } from "../harness/Svg.ts"
import { format, type Table } from "../harness/Table.ts"
import * as LoneWrites from "./LoneWrites.ts"
import type { Phase } from "./Phases.ts"
import type { Run } from "./Run.ts"
import type { WireRun } from "./Wire.ts"

/** The runs of one checkout. */
export interface Runs {
  readonly name: string
  readonly isBare?: boolean
  readonly runs: ReadonlyArray<Run>
  readonly wire?: ReadonlyArray<WireRun>
}

/** This checkout is the first, and the bare server the last. */
export type ClientsData = ReadonlyArray<Runs>

/** Throughput may be this much below that of fewer connections, since runs vary as much. */
const noise = 0.1

export const median = <A>(items: ReadonlyArray<A>, of: (item: A) => number): number => {
  const sorted = items.map(of).sort((a, b) => a - b)
  return (sorted[(sorted.length - 1) >> 1]! + sorted[sorted.length >> 1]!) / 2
}

/** Returns the same phase of all runs, for each phase. */
const stepsOf = ({ runs }: Runs): Array<Array<Phase>> =>
  runs[0]!.phases.map((_, i) => runs.map((run) => run.phases[i]!))

const readsOf = (runs: Runs): Array<Array<Phase>> => stepsOf(runs).filter((phases) => phases[0]!.name === "reads")

const queriesOf = ({ operations }: Phase): number => Object.values(operations).reduce((sum, count) => sum + count, 0)

const phaseTable = (all: Runs): Table => ({
  title: `${all.name}: times in ms, CPU time of a request in µs`,
  columns: [
    "",
    "connections",
    "requests/s",
    "p50",
    "p99",
    "server",
    "Postgres",
    "log bytes",
    "queries in 100 requests",
    "MB"
  ],
  rows: stepsOf(all).map((phases) => [
    phases[0]!.name,
    phases[0]!.connections,
    median(phases, (phase) => phase.perSecond),
    median(phases, (phase) => phase.latency.p50),
    median(phases, (phase) => phase.latency.p99),
    median(phases, (phase) => phase.micros["server"]!),
    median(phases, (phase) => phase.micros["postgres"]!),
    phases[0]!.logBytes === undefined ? "" : median(phases, (phase) => phase.logBytes!),
    Object.keys(phases[0]!.operations).length === 0 ? "" : median(phases, (phase) => 100 * queriesOf(phase)),
    median(phases, (phase) => Math.round(phase.residentBytes / 1e6))
  ])
})

const idleTable = (all: ReadonlyArray<Runs>): Table => ({
  title: "The idle server: % of a core, and the time of a single post in ms",
  columns: ["", "server", "Postgres", "transactions/s", "post acknowledged", "readable by a follower"],
  rows: all.flatMap(({ name, runs }) => {
    const idle = runs.flatMap((run) => run.idle ?? [])
    return idle.length === 0 ? [] : [[
      name,
      median(idle, ({ cores }) => 100 * cores["server"]!),
      median(idle, ({ cores }) => 100 * cores["postgres"]!),
      median(idle, ({ transactionsPerSecond }) => transactionsPerSecond),
      median(idle, ({ acknowledged }) => acknowledged),
      median(idle, ({ readable }) => readable)
    ]]
  })
})

const pointsOf = (runs: Runs, of: (phase: Phase) => number) =>
  readsOf(runs).map((phases) => [phases[0]!.connections, median(phases, of)] as const)

const chartsOf = (all: ReadonlyArray<Runs>): Array<Chart> => {
  const x = { label: "connections", isLog: true }
  return [{
    name: "throughput",
    title: "Home timeline reads",
    x,
    y: { label: "reads/s" },
    series: all.map((runs) => ({ label: runs.name, points: pointsOf(runs, (phase) => phase.perSecond) }))
  }, {
    name: "latency",
    title: "Latency of home timeline reads",
    x,
    y: { label: "ms", isLog: true },
    series: all.flatMap((runs) =>
      (["p50", "p99"] as const).map((at) => ({
        label: `${runs.name}, ${at}`,
        points: pointsOf(runs, (phase) => phase.latency[at])
      }))
    )
  }]
}

const neverFalls = (runs: Runs): Goal => {
  const rates = pointsOf(runs, (phase) => phase.perSecond).map(([, rate]) => rate)
  const fall = Math.max(...rates.map((rate, i) => 1 - rate / Math.max(...rates.slice(0, i + 1))))
  return {
    what: "largest fall of throughput as connections are added",
    goal: `≤ ${100 * noise} %`,
    measured: `${format(100 * fall)} %`,
    isMet: fall <= noise
  }
}

/** `all` begins with this checkout. */
export const clientsReport = (all: ClientsData): Report<ClientsData> => {
  const reading = all.filter((runs) => readsOf(runs).length > 0)
  return {
    tables: [...all.map(phaseTable), LoneWrites.table(all), idleTable(all)].filter(({ rows }) => rows.length > 0),
    charts: reading.length === 0 ? [] : chartsOf(reading),
    goals: [...reading.slice(0, 1).map(neverFalls), ...LoneWrites.goals(all.filter(({ isBare }) => !isBare))],
    data: all
  }
}
