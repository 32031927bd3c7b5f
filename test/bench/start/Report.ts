/** Makes the table and the goals of `start`. */
import type { Goal, Report } from "../harness/Bench.ts"

export interface Sample {
  /** How Rookery was run, such as "package, npx". */
  readonly way: string
  readonly what: string
  readonly millis: number
}

const READ_GOAL_MS = 500

export const startReport = (samples: ReadonlyArray<Sample>): Report => {
  const ways = [...new Set(samples.map(({ way }) => way))]
  const [home, ...reads] = [...new Set(samples.map(({ what }) => what))] as [string, ...Array<string>]
  const sorted = (way: string, what: string): Array<number> =>
    samples.filter((one) => one.way === way && one.what === what).map(({ millis }) => Math.round(millis)).sort((a, b) =>
      a - b
    )
  const median = (way: string, what: string): number => sorted(way, what).at(sorted(way, what).length / 2)!
  const cell = (way: string, what: string): string =>
    `${median(way, what)} (${sorted(way, what)[0]}–${sorted(way, what).at(-1)})`

  const halved = (way: string, baseline: string): Goal => {
    const share = median(way, home) / median(baseline, home)
    return { what: `${home}: ${way}`, goal: `half of ${baseline}`, measured: share.toFixed(2), isMet: share <= 0.5 }
  }
  const fastReads = (way: string): Goal => {
    const slowest = Math.max(...reads.map((what) => median(way, what)))
    return {
      what: `slowest command that reads: ${way}`,
      goal: `under ${READ_GOAL_MS} ms`,
      measured: `${slowest} ms`,
      isMet: slowest < READ_GOAL_MS
    }
  }
  return {
    tables: [{
      title: "Milliseconds from the command: median (least–most)",
      columns: ["", ...ways],
      rows: [home, ...reads].map((what) => [what, ...ways.map((way) => cell(way, what))])
    }],
    charts: [],
    goals: [
      halved("package, npx", "checkout, npm"),
      halved("package, directly", "checkout, directly"),
      fastReads("package, npx"),
      fastReads("package, directly"),
      fastReads("package, script")
    ],
    data: samples
  }
}
