/** Makes the tables and the plot of `restart`. */
import type { Report } from "../harness/Bench.ts"
import type { Tally } from "../surge/Plan.ts"

/** One read of everybody's home timeline. */
export interface Reads {
  readonly name: string
  readonly perSecond: number
  /** CPU time of one read in microseconds, by process. */
  readonly micros: Readonly<Record<string, number>>
}

interface Restart {
  readonly reads: ReadonlyArray<Reads>
  readonly rate: number
  /** Core requests before the stop, and in each second from then on. */
  readonly before: Tally
  readonly seconds: ReadonlyArray<Tally>
}

/**
 * The server is normal again when its p99 stays within this multiple of the earlier one, for this many seconds in a
 * row.
 */
const normal = { times: 2, seconds: 3 }

const underLoad = ({ before, rate, seconds }: Restart) => {
  const stoppedAt = seconds.findIndex(({ failed }) => failed > 0)
  const backAt = seconds.findIndex(({ good }, at) => at > stoppedAt && good > 0)
  const isNormal = seconds.map(({ failed, latency, refused }) =>
    failed + refused === 0 && latency.p99 <= normal.times * before.latency.p99
  )
  const normalAt = seconds.findIndex((_, at) =>
    at >= backAt && isNormal.slice(at, at + normal.seconds).filter(Boolean).length === normal.seconds
  )
  const worst = Math.max(...seconds.slice(backAt).map(({ latency }) => latency.p99))
  return [
    rate,
    before.latency.p99,
    backAt - stoppedAt,
    normalAt === -1 ? `over ${seconds.length - backAt}` : normalAt - backAt,
    worst
  ]
}

export const restartReport = (restart: Restart): Report => ({
  tables: [
    {
      title: "Everybody reads their first page once",
      columns: ["", "reads/s", "server, µs a read", "Postgres, µs a read"],
      rows: restart.reads.map((
        { micros, name, perSecond }
      ) => [name, perSecond, micros["server"]!, micros["postgres"]!])
    },
    {
      title: "A restart while people read home and post",
      columns: [
        "requests/s",
        "p99 before, ms",
        "seconds without a server",
        "further seconds until p99 is normal",
        "worst p99 of a second, ms"
      ],
      rows: [underLoad(restart)]
    }
  ],
  charts: [{
    name: "p99",
    title: "p99 of answers in each second",
    x: { label: "seconds" },
    y: { label: "ms", isLog: true },
    series: [{
      label: "core",
      points: restart.seconds.flatMap(({ good, latency }, at) => good === 0 ? [] : [[at, latency.p99] as const])
    }]
  }],
  goals: [],
  data: restart
})
