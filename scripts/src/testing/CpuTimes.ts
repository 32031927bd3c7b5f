/** Measures the CPU time of test files. Unlike their duration, it depends little on what else the machine does. */
import { appendFileSync, existsSync, readFileSync } from "node:fs"

/** Environment variable with the file in which workers record their times. */
export const CPU_VARIABLE = "ROOKERY_TEST_CPU_FILE"

const TICKS_PER_SECOND = 100

/** CPU time of this process so far. On Linux it includes all descendants that have ended and were waited for. */
export const cpuSeconds = (): number => {
  if (process.platform !== "linux") {
    const { system, user } = process.cpuUsage()
    return (user + system) / 1e6
  }
  const stat = readFileSync("/proc/self/stat", "utf8")
  // Fields 14 to 17. The name in field 2 may contain spaces.
  const ticks = stat.slice(stat.lastIndexOf(")") + 2).split(" ").slice(11, 15)
  return ticks.reduce((sum, field) => sum + Number(field), 0) / TICKS_PER_SECOND
}

export interface FileTimes {
  readonly path: string
  readonly cpuSeconds: number
  readonly wallSeconds: number
}

export const record = (file: string, times: FileTimes): void => appendFileSync(file, `${JSON.stringify(times)}\n`)

export const read = (file: string): Array<FileTimes> =>
  existsSync(file) ? readFileSync(file, "utf8").trimEnd().split("\n").map((line) => JSON.parse(line)) : []

/** A table of the `count` test files that used the most CPU time. */
export const table = (file: string, count: number): string => {
  const all = read(file).sort((a, b) => b.cpuSeconds - a.cpuSeconds)
  const cell = (seconds: number) => seconds.toFixed(1).padStart(7)
  return [
    "  CPU s  wall s  test file (without the shared servers)",
    ...all.slice(0, count).map((one) => `${cell(one.cpuSeconds)} ${cell(one.wallSeconds)}  ${one.path}`),
    `${cell(all.reduce((sum, one) => sum + one.cpuSeconds, 0))} ${" ".repeat(7)}  all ${all.length} files`
  ].join("\n")
}
