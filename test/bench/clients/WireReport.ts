/** Makes the tables and goals of the parts in `Wire.ts`. Each figure is the median of a checkout's runs. */
import type { Goal } from "../harness/Bench.ts"
import { format, type Table } from "../harness/Table.ts"
import { median } from "./Report.ts"
import type { WireRun } from "./Wire.ts"

export interface WireRuns {
  readonly name: string
  readonly runs: ReadonlyArray<WireRun>
}

const readsOf = ({ name: checkout, runs }: WireRuns) =>
  runs[0]!.reads.map(({ connections, name }, i) => {
    const same = runs.map(({ reads }) => reads[i]!)
    return {
      checkout,
      asks: name,
      connections,
      bodyBytes: median(same, ({ bodyBytes }) => bodyBytes),
      micros: median(same, ({ micros }) => micros["server"]! + micros["postgres"]!),
      perSecond: median(same, ({ perSecond }) => perSecond),
      megabytes: median(same, ({ residentBytes }) => Math.round(residentBytes / 1e6))
    }
  })

const firstPagesOf = ({ name: checkout, runs }: WireRuns) =>
  runs[0]!.firstPages.map(({ name }, i) => ({
    checkout,
    name,
    logBytes: median(runs, ({ firstPages }) => firstPages[i]!.logBytes)
  }))

const atMost = (what: string, measured: number, most: number, unit: string): Goal => ({
  what,
  goal: `≤ ${most} ${unit}`,
  measured: `${format(measured)} ${unit}`,
  isMet: measured <= most
})

/** `all` begins with this checkout. Its reads are compared with plain ones of the last checkout. */
export const wireReport = (all: ReadonlyArray<WireRuns>) => {
  const [reads, firstPages] = [all.flatMap(readsOf), all.flatMap(firstPagesOf)]
  const tables: Array<Table> = [{
    title: "A page of Home: CPU time of server and Postgres in µs",
    columns: ["", "asks as", "connections", "bytes of the body", "CPU time", "requests/s", "MB"],
    rows: reads.map((one) => Object.values(one))
  }, {
    title: 'A first page of "For you"',
    columns: ["", "", "log bytes"],
    rows: firstPages.map((one) => Object.values(one))
  }]
  const goals = all.slice(0, 1).flatMap((own) => [
    ...readsOf(own).filter(({ asks }) => asks !== "nothing").flatMap(({ asks, bodyBytes, connections, micros }) => {
      const plain = reads.findLast((one) => one.asks === "nothing" && one.connections === connections)!
      const what = `a page of Home, ${asks}, ${connections} at once`
      return [
        atMost(`${what}: bytes`, 100 * bodyBytes / plain.bodyBytes, 20, "%"),
        atMost(`${what}: CPU time`, micros / plain.micros, 1.3, "times")
      ]
    }),
    ...firstPagesOf(own).map(({ logBytes, name }) => atMost(`WAL of "For you", ${name}`, logBytes, 1_000, "bytes"))
  ])
  return { tables: tables.filter(({ rows }) => rows.length > 0), goals }
}
