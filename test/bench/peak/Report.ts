/** The tables and the goals of `peak`. */
import type { Goal, Report } from "../harness/Bench.ts"
import { type Cell, format, type Table } from "../harness/Table.ts"
import { p99MillisMax } from "../million/Run.ts"
import type * as Kinds from "./Kinds.ts"
import type { Measurement } from "./Measurement.ts"
import type * as Streams from "./Streams.ts"
import type { Name } from "./Subject.ts"

/** The idle streams at the end of a part. */
interface IdleStreams extends Streams.State {
  readonly server: Name
  readonly part: "clients" | "reconnect"
  readonly wanted: number
  /** How long they took to reconnect. */
  readonly seconds: number
}

export interface PeakData {
  readonly people: number
  /** Whether people, rate, streams and memory are those for which the goals were set. */
  readonly isFullSize: boolean
  readonly measurements: Array<Measurement>
  readonly kinds: Array<Kinds.Cost>
  /** CPU time of a request to a server that has only `node:http`, and answers nothing. */
  emptyMillis?: number
  readonly streams: Array<IdleStreams>
}

const didAllWork = ({ degradedSeconds, failed }: Measurement): boolean => failed === 0 && degradedSeconds === 0

export const isSustained = (one: Measurement): boolean => one.latency.p99 < p99MillisMax && didAllWork(one)

export const statementsOf = ({ statements, visits }: Measurement): number => statements.total.statements / visits
export const cpuOf = ({ nodeMillis, postgresMillis }: Measurement): number => nodeMillis + postgresMillis
const percent = (share: number | undefined): Cell => share === undefined ? "" : 100 * share

const tableOf = (
  title: string,
  all: ReadonlyArray<Measurement>,
  columns: Readonly<Record<string, (one: Measurement) => Cell>>
): Table => ({
  title,
  columns: ["server", "part", "rate", ...Object.keys(columns)],
  rows: all.map((one) => [one.server, one.part, one.rate, ...Object.values(columns).map((of) => of(one))])
})

const statementTable = ({ part, server, statements, visits }: Measurement): Table => ({
  title: `${server}, ${part}: the most frequent statements of a visit, and those with the most buffers`,
  columns: ["statements", "buffers", "text"],
  rows: [...new Set([...statements.mostFrequent, ...statements.heaviest.slice(0, 5)])]
    .map((one) => [one.statements / visits, one.buffers / visits, one.query.replace(/\s+/g, " ").trim().slice(0, 130)])
})

const kindTable = ({ emptyMillis, kinds }: PeakData): Table => ({
  title: "Each kind of request alone, with the background work of that time. CPU time is in ms",
  columns: ["request", "server", "CPU of Node", "of Postgres", "statements", "buffers"],
  rows: [
    ...emptyMillis === undefined ? [] : [["empty", "node:http", emptyMillis, "", "", ""]],
    ...[...Map.groupBy(kinds, ({ kind }) => kind).values()].flat()
      .map((one) => [one.kind, one.server, one.nodeMillis, one.postgresMillis, one.statements, one.buffers])
  ]
})

const tablesOf = (data: PeakData): ReadonlyArray<Table> => {
  const { measurements: all, people, streams } = data
  const memory = [...new Set(all.map((one) => one.memory))].join("; ")
  return [
    tableOf(`Requests of ${people} people, in ms. Memory was ${memory}`, all, {
      "seconds": ({ seconds }) => Math.round(seconds),
      "sent a second": ({ latency, seconds }) => latency.count / seconds,
      "p50": ({ latency }) => latency.p50,
      "p99": ({ latency }) => latency.p99,
      "max": ({ latency }) => latency.max,
      "refused or failed": ({ failed }) => failed,
      "seconds degraded": ({ degradedSeconds }) => degradedSeconds,
      "CPU of Node": ({ nodeMillis }) => nodeMillis,
      "of Postgres": ({ postgresMillis }) => postgresMillis,
      "statements of a visit": statementsOf,
      "buffers": ({ statements, visits }) => statements.total.buffers / visits
    }),
    tableOf("Caches, and memory at the end in MB", all, {
      "post hits %": ({ postHits }) => percent(postHits.overall),
      "in the last tenth": ({ postHits }) => percent(postHits.atEnd),
      "RSS": ({ heap }) => heap.rss / 1e6,
      "highest RSS": ({ heap }) => heap.rssMax / 1e6,
      "heap": ({ heap }) => heap.heapUsed / 1e6,
      "buffers": ({ heap }) => heap.external / 1e6,
      "Postgres": ({ postgresMegabytes }) => postgresMegabytes,
      "major collections": ({ isForced, majors }) => `${majors}${isForced ? " (forced)" : ""}`,
      "promoted kB a request": ({ promotedBytes }) => promotedBytes / 1e3,
      "timelines": ({ timelines }) => timelines.after,
      "pauses": ({ pauses }) => pauses
    }),
    kindTable(data),
    {
      title: "Idle streams",
      columns: ["server", "part", "wanted", "open", "failed attempts", "seconds to reconnect"],
      rows: streams.map((
        one
      ) => [one.server, one.part, one.wanted, one.open, one.refusals, one.part === "reconnect" ? one.seconds : ""])
    },
    {
      title: "Refused and failed requests",
      columns: ["server", "part", "rate", "request", "count"],
      rows: all.flatMap(({ failures, part, rate, server }) =>
        Object.entries(failures).sort((a, b) => b[1] - a[1]).slice(0, 5).map((one) => [server, part, rate, ...one])
      )
    },
    ...["rookery", "checkout"].flatMap((name) =>
      all.filter(({ part, server }) => server === name && (part === "plain" || part === "clients")).slice(-1)
    ).map(statementTable)
  ].filter(({ rows }) => rows.length > 0)
}

const atMost = (what: string, value: number, max: number, aim = ""): Goal => ({
  what,
  goal: `at most ${format(max)}${aim}`,
  measured: format(value),
  isMet: value <= max
})

const clientGoals = (own: Measurement, { open, wanted }: IdleStreams): ReadonlyArray<Goal> => [
  {
    what: "real clients: minutes measured",
    goal: "at least 20",
    measured: format(own.seconds / 60),
    isMet: own.seconds >= 1_200
  },
  atMost("real clients: refused or failed requests", own.failed, 0),
  atMost("real clients: seconds degraded", own.degradedSeconds, 0),
  atMost("real clients: idle streams lost", wanted - open, 0),
  atMost("real clients: p99, ms", own.latency.p99, 50),
  atMost("real clients: the slowest request, ms", own.latency.max, 250, " (aim)"),
  atMost("real clients: statements of a visit", statementsOf(own), 3.3, " (aim: 2.5)"),
  atMost("real clients: Node's highest memory, MB", own.heap.rssMax / 1e6, 1_500, " (aim)")
]

const undecided = (goals: ReadonlyArray<Goal>): ReadonlyArray<Goal> =>
  goals.map((goal) => ({ ...goal, isMet: undefined }))

const cpuGoals = (own: Measurement, bare: Measurement): ReadonlyArray<Goal> => {
  const postgresRatio = own.postgresMillis / bare.postgresMillis
  const goals = [
    atMost("CPU time relative to the bare server", cpuOf(own) / cpuOf(bare), 0.8, " (aim: 0.5)"),
    atMost("Postgres' CPU time relative to the bare server", postgresRatio, 0.45, " (aim: 0.3)"),
    atMost("statements of a visit", statementsOf(own), 3.3, " (aim: 2.5)")
  ]
  // A refused request is cheap. So are a degraded response, and a time without a major collection.
  return didAllWork(own) && didAllWork(bare) && own.majors > 0 ? goals : undecided(goals)
}

/** 0 if the server sustained none. */
export const highestRate = (all: ReadonlyArray<Measurement>, name: Name): number =>
  Math.max(
    0,
    ...all.filter((one) => one.server === name && one.part === "rates" && isSustained(one)).map(({ rate }) => rate)
  )

const rateGoal = (all: ReadonlyArray<Measurement>): Goal => {
  const [own, bare] = [highestRate(all, "rookery"), highestRate(all, "bare")]
  const steps = all.filter(({ part }) => part === "rates")
  const top = Math.max(...steps.map(({ rate }) => rate))
  const best = steps.find(({ rate, server }) => server === "rookery" && rate === own)
  return {
    what: `highest rate with p99 under ${p99MillisMax} ms and no load shedding`,
    goal: `above the bare server's ${format(bare)} (aim: 1.5 times)`,
    measured: format(own),
    // The rates were too low or too high to tell the servers apart, or Rookery had no major collection at its best.
    isMet: bare === 0 || Math.min(own, bare) === top || best?.majors === 0 ? undefined : own > bare
  }
}

const reconnectGoals = (
  { failed, pauses, timelines }: Measurement,
  { open, wanted }: IdleStreams
): ReadonlyArray<Goal> => [
  atMost("reconnect: pauses that dropped all timelines", pauses, 0),
  atMost("reconnect: timelines lost", Math.max(0, timelines.before - timelines.after), 0),
  atMost("reconnect: refused or failed requests of others", failed, 0),
  atMost("reconnect: streams that did not return", wanted - open, 0)
]

const memoryGoal = (markers: Kinds.Cost, emptyMillis: number): Goal =>
  atMost("CPU time of a request from memory, relative to node:http", markers.nodeMillis / emptyMillis, 2.5, " (aim: 2)")

const goalsOf = ({ emptyMillis, kinds, measurements, streams }: PeakData): ReadonlyArray<Goal> => {
  const find = (server: Name, part: Measurement["part"]) =>
    measurements.find((one) => one.server === server && one.part === part)
  const [clients, plain, bare, reconnect] = [
    find("rookery", "clients"),
    find("rookery", "plain"),
    find("bare", "plain"),
    find("rookery", "reconnect")
  ]
  const [idle, returned] = (["clients", "reconnect"] as const).map((wanted) =>
    streams.find(({ part, server }) => server === "rookery" && part === wanted)
  )
  const markers = kinds.find(({ kind, server }) => server === "rookery" && kind === "markers")
  return [
    ...clients && idle ? clientGoals(clients, idle) : [],
    ...plain && bare ? cpuGoals(plain, bare) : [],
    ...markers && emptyMillis ? [memoryGoal(markers, emptyMillis)] : [],
    ...find("rookery", "rates") && find("bare", "rates") ? [rateGoal(measurements)] : [],
    ...reconnect && returned ? reconnectGoals(reconnect, returned) : []
  ]
}

export const peakReport = (data: PeakData): Report<PeakData> => ({
  tables: tablesOf(data),
  charts: [],
  goals: data.isFullSize ? goalsOf(data) : undecided(goalsOf(data)),
  data
})
