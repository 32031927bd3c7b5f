/** Distinguishes a process from a later one with the same id. */
import { execFileSync } from "node:child_process"
import { readFileSync, readlinkSync } from "node:fs"

/**
 * Start time of the process, in a format that depends on the platform. Undefined if there is no such process, or only a
 * zombie.
 */
export const startTime = (pid: number): string | undefined => {
  if (!isAlive(pid)) return undefined
  if (process.platform === "linux") return linuxStartTime(pid)
  if (process.platform === "win32") return "running" // Windows does not soon use an id again
  return ask("ps", ["-o", "lstart=", "-p", `${pid}`])
}

/** True if `pid` is a PostgreSQL server of this data folder. */
export const isPostgresOf = (pid: number, dataFolder: string): boolean => {
  if (!isAlive(pid)) return false
  if (process.platform === "linux") return workingFolder(pid) === dataFolder && commandOf(pid).includes("postgres")
  if (process.platform === "win32") return ask("tasklist", ["/FI", `PID eq ${pid}`])?.includes("postgres") ?? false
  const command = ask("ps", ["-o", "command=", "-p", `${pid}`]) ?? ""
  return command.includes("postgres") && command.includes(dataFolder)
}

/** True if the process exists, even if this user may not signal it. */
export const isAlive = (pid: number): boolean => {
  try {
    process.kill(pid, 0)
    return true
  } catch (cause) {
    return cause instanceof Error && "code" in cause && cause.code === "EPERM"
  }
}

/** Reads field 22 of `stat`. The name in field 2 may contain spaces, so it counts the fields after it. */
const linuxStartTime = (pid: number): string | undefined => {
  const stat = readOrEmpty(() => readFileSync(`/proc/${pid}/stat`, "utf8"))
  const fields = stat.slice(stat.lastIndexOf(")") + 2).split(" ")
  return fields[0] === "Z" ? undefined : fields[19]
}

const workingFolder = (pid: number): string => readOrEmpty(() => readlinkSync(`/proc/${pid}/cwd`))

const commandOf = (pid: number): string => readOrEmpty(() => readFileSync(`/proc/${pid}/cmdline`, "utf8"))

/** Returns "" if the process has ended meanwhile or belongs to another user. */
const readOrEmpty = (read: () => string): string => {
  try {
    return read()
  } catch {
    return ""
  }
}

const ask = (program: string, args: ReadonlyArray<string>): string | undefined => {
  try {
    return execFileSync(program, args, { encoding: "utf8", stdio: ["ignore", "pipe", "ignore"] }).trim() || undefined
  } catch {
    return undefined // `ps` fails when there is no such process
  }
}
