/**
 * Reads the CPU seconds that processes and their children have used. Works on Linux; the result is 0 on other systems.
 */
import { Effect } from "effect"
import { readdir, readFile } from "node:fs/promises"

export interface Watched {
  readonly name: string
  readonly pid: number
  /** For a process whose child is watched too. */
  readonly isWithoutChildren?: boolean
}

/** The kernel counts in hundredths of a second. */
const ticksPerSecond = 100

interface Usage {
  readonly pid: number
  readonly parent: number
  readonly seconds: number
}

/**
 * Reads fields of `/proc/PID/stat` after the name: the parent, user and system time, and the times of children that
 * have ended.
 */
const usageOf = async (pid: string): Promise<Usage | undefined> => {
  const stat = await readFile(`/proc/${pid}/stat`, "utf8").catch(() => undefined)
  if (stat === undefined) return undefined
  const fields = stat.slice(stat.lastIndexOf(")") + 2).split(" ").map(Number)
  const ticks = fields[11]! + fields[12]! + fields[13]! + fields[14]!
  return { pid: Number(pid), parent: fields[1]!, seconds: ticks / ticksPerSecond }
}

/** Returns CPU seconds by name. This process is "client". */
export const processCpu = (watched: ReadonlyArray<Watched>): Effect.Effect<Record<string, number>> =>
  Effect.promise(async () => {
    const pids = (await readdir("/proc").catch(() => [])).filter((entry) => /^[0-9]+$/.test(entry))
    const all = (await Promise.all(pids.map(usageOf))).filter((usage) => usage !== undefined)
    const of = (pid: number, withChildren: boolean): number =>
      all.filter((usage) => usage.pid === pid || (withChildren && usage.parent === pid))
        .reduce((sum, usage) => sum + usage.seconds, 0)
    const used = watched.map(({ isWithoutChildren, name, pid }) => [name, of(pid, isWithoutChildren !== true)] as const)
    return Object.fromEntries([...used, ["client", of(process.pid, false)]])
  })

/** Returns the number of cores in use between two measurements. This process makes the load and is "generator". */
export const coresOf = (
  before: Readonly<Record<string, number>>,
  after: Readonly<Record<string, number>>,
  seconds: number
): Record<string, number> =>
  Object.fromEntries(
    Object.entries(after).map((
      [name, now]
    ) => [name === "client" ? "generator" : name, (now - (before[name] ?? 0)) / seconds])
  )

/**
 * Returns the CPU time of each of `count` units of work between two measurements, in microseconds by process. Leaves
 * out this process, which makes the load.
 */
export const microsOf = (
  before: Readonly<Record<string, number>>,
  after: Readonly<Record<string, number>>,
  count: number
): Record<string, number> =>
  Object.fromEntries(
    Object.entries(after).filter(([name]) => name !== "client")
      .map(([name, now]) => [name, (now - (before[name] ?? 0)) * 1e6 / count])
  )

/** Formats the number of used cores for a table. */
export const coresText = (cores: Readonly<Record<string, number>>): string =>
  Object.entries(cores).map(([name, used]) => `${name} ${used.toFixed(2)}`).join(", ")
