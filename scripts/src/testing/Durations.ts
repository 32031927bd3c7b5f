/** The recorded durations of test files. They are committed, since a fresh clone has no earlier run to go by. */
import { existsSync, readFileSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import type { FileTimes } from "./CpuTimes.ts"

const FILE = "test/setup/durations.json"

/** The order of shorter files does not matter. */
const SECONDS_MIN = 10

/** Seconds by path. */
export const read = (root: string): Readonly<Record<string, number>> =>
  JSON.parse(readFileSync(join(root, FILE), "utf8"))

/** Keeps the entries of files that did not run. */
export const save = (root: string, times: ReadonlyArray<FileTimes>): void => {
  const measured = Object.fromEntries(times.map(({ path, wallSeconds }) => [path, Math.round(wallSeconds)]))
  const entries = Object.entries({ ...read(root), ...measured })
    .filter(([path, seconds]) => seconds >= SECONDS_MIN && existsSync(join(root, path)))
    .sort(([one], [other]) => one < other ? -1 : 1)
  writeFileSync(join(root, FILE), `${JSON.stringify(Object.fromEntries(entries), undefined, 2)}\n`)
}
