/** Makes the tables, chart and goals of `runners`. */
import type { Goal, Report } from "../harness/Bench.ts"
import type { Table } from "../harness/Table.ts"
import type { Cpu } from "./SteadyLoad.ts"

interface LoadFigure {
  readonly cpu: Cpu
  readonly seconds: number
  readonly posts: number
  readonly deliveries: number
  readonly messagesPerPost: number
  /** Mean time from the acknowledgement until the last shard has the post. */
  readonly fanoutMillis?: number
}

export interface SizeFigure {
  readonly runners: number
  readonly steady: LoadFigure
  readonly atFullLoad: LoadFigure
  readonly message: Readonly<Record<"senderMicros" | "receiverMicros" | "idleCores", number>> | undefined
}

const loads = [["steady", "at a fixed rate"], ["atFullLoad", "at full load"]] as const
type Load = (typeof loads)[number]

/** All CPU time of runners and servers counts, also that of publishing and of idle processes. */
const microsOf = ({ cpu, deliveries }: LoadFigure): number => (cpu.runners + cpu.servers) * 1e6 / deliveries

export const summaryOf = (figure: LoadFigure): string =>
  `${Math.round(figure.posts / figure.seconds)} posts/s, ${figure.messagesPerPost.toFixed(2)} messages a post, ${
    microsOf(figure).toFixed(1)
  } µs a delivery`

const loadTable = (figures: ReadonlyArray<SizeFigure>, [load, name]: Load): Table => ({
  title: `Fan-out ${name}`,
  columns: [
    "runners",
    "posts/s of each",
    "followers a post",
    "messages a post",
    "fan-out ms",
    "cores",
    "µs a delivery: runners",
    "all processes"
  ],
  rows: figures.map(({ [load]: figure, runners }) => [
    runners,
    figure.posts / figure.seconds / runners,
    figure.deliveries / figure.posts,
    figure.messagesPerPost,
    figure.fanoutMillis ?? "",
    (figure.cpu.runners + figure.cpu.servers) / figure.seconds,
    figure.cpu.runners * 1e6 / figure.deliveries,
    microsOf(figure)
  ])
})

const messageTable = (figures: ReadonlyArray<SizeFigure>): Table => ({
  title: "One message and its answer",
  columns: ["runners", "sender µs", "receiver µs", "both", "cores of the idle cluster"],
  rows: figures.flatMap(({ message, runners }) => {
    if (message === undefined) return []
    const { idleCores, receiverMicros, senderMicros } = message
    return [[runners, senderMicros, receiverMicros, senderMicros + receiverMicros, idleCores]]
  })
})

const growth = (figures: ReadonlyArray<SizeFigure>, [load, name]: Load): ReadonlyArray<Goal> => {
  const [few, many] = [2, 16].map((size) => figures.find(({ runners }) => runners === size))
  if (few === undefined || many === undefined) return []
  const factor = microsOf(many[load]) / microsOf(few[load])
  const what = `CPU time of a delivery with 16 runners relative to 2, ${name}`
  return [{ what, goal: "≤ 2", measured: factor.toFixed(2), isMet: factor <= 2 }]
}

export const runnersReport = (figures: ReadonlyArray<SizeFigure>): Report => ({
  tables: [...loads.map((load) => loadTable(figures, load)), messageTable(figures)].filter(({ rows }) =>
    rows.length > 0
  ),
  charts: [{
    name: "cost",
    title: "CPU time of a delivery",
    x: { label: "runners", isLog: true },
    y: { label: "µs" },
    series: loads.map(([load, label]) => ({
      label,
      points: figures.map((figure) => [figure.runners, microsOf(figure[load])] as const)
    }))
  }],
  goals: loads.flatMap((load) => growth(figures, load)),
  data: figures
})
