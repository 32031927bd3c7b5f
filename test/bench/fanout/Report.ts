/** Makes the table, chart and goals of `fanout`. */
import type { RedisFigure } from "../baselines/Redis.ts"
import type { Costs, Goal, Report } from "../harness/Bench.ts"
import type { Table } from "../harness/Table.ts"
import type { PublishFigure } from "./PublishAll.ts"

export interface FanoutResult {
  readonly readers: number
  readonly authors: number
  readonly follows: number
  readonly runners: number
  /** Number of timelines that were compared with the join. All were equal. */
  readonly checked: number
  readonly figure: PublishFigure
}

export interface FanoutData {
  readonly rookery: FanoutResult
  readonly redis: ReadonlyArray<RedisFigure> | undefined
}

const goalPerSecond = 500_000
const thousands = (value: number): string => Math.round(value).toLocaleString("en-GB")

const rookeryTable = ({ authors, checked, figure, readers, runners }: FanoutResult): Table => ({
  title: `Rookery: ${runners} runner processes, ${thousands(readers)} resident timelines, ${
    thousands(authors)
  } authors`,
  columns: ["measured", "value"],
  rows: [
    ["posts acknowledged", figure.posts],
    ["followers a post", figure.expected / figure.posts],
    ["deliveries", figure.deliveries],
    ["seconds to the last delivery", figure.totalSeconds],
    ["deliveries/s", figure.deliveries / figure.totalSeconds],
    ["posts/s acknowledged", figure.posts / figure.publishSeconds],
    ["acknowledged p50 ms", figure.acknowledged.p50],
    ["acknowledged p99 ms", figure.acknowledged.p99],
    ["messages a post", figure.batches / figure.posts],
    ["timelines equal to the join", checked],
    ...Object.entries(figure.cpu).map(([name, seconds]) =>
      [`CPU ${name}, cores`, seconds / figure.totalSeconds] as const
    )
  ]
})

const costsOf = ({ cpu, deliveries }: PublishFigure): Costs => ({
  unit: "delivery",
  micros: Object.fromEntries(
    Object.entries(cpu).filter(([name]) => name !== "client").map((
      [name, seconds]
    ) => [name, seconds * 1e6 / deliveries])
  )
})

interface RedisBaseline {
  readonly figures: ReadonlyArray<RedisFigure>
  readonly table: Table
}

const besideRedis = (perSecond: number, figures: ReadonlyArray<RedisFigure>): Goal => {
  const script = figures.find((figure) => figure.name.startsWith("ZADD") && figure.name.includes("Lua"))!
  return {
    what: "deliveries/s compared with a Lua script in Redis",
    goal: `≥ ${thousands(script.deliveriesPerSecond)}`,
    measured: thousands(perSecond),
    isMet: perSecond >= script.deliveriesPerSecond
  }
}

export const fanoutReport = (result: FanoutResult, redis: RedisBaseline | undefined): Report<FanoutData> => {
  const perSecond = result.figure.deliveries / result.figure.totalSeconds
  const bars = [{ name: "Rookery", deliveriesPerSecond: perSecond }, ...redis?.figures ?? []]
  return {
    tables: [rookeryTable(result), ...(redis === undefined ? [] : [redis.table])],
    charts: [{
      name: "deliveries",
      title: "Deliveries per second",
      kind: "bars",
      x: { label: "way" },
      y: { label: "deliveries/s" },
      series: bars.map((bar) => ({ label: bar.name, points: [[0, bar.deliveriesPerSecond]] }))
    }],
    goals: [
      {
        what: "deliveries/s on 2 cores",
        goal: `≥ ${thousands(goalPerSecond)}`,
        measured: thousands(perSecond),
        isMet: perSecond >= goalPerSecond
      },
      ...(redis === undefined ? [] : [besideRedis(perSecond, redis.figures)])
    ],
    data: { rookery: result, redis: redis?.figures },
    costs: costsOf(result.figure)
  }
}
