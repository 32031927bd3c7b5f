/** Finds processes that a test run started and did not stop. */
import { readdirSync, readFileSync } from "node:fs"
import { setTimeout as delay } from "node:timers/promises"

/** Environment variable of every process of a test run. Child processes inherit it. */
export const RUN_VARIABLE = "ROOKERY_TEST_RUN"

const POLL_MS = 50

export interface Leftover {
  readonly pid: number
  readonly command: string
}

/** Returns the processes of run `id` other than this one. Works on Linux only; the list is empty on other systems. */
const findLeftovers = (id: string): Array<Leftover> => {
  if (process.platform !== "linux") return []
  const pids = readdirSync("/proc").map(Number).filter((pid) => Number.isInteger(pid) && pid !== process.pid)
  return pids
    .filter((pid) => readOf(pid, "environ").split("\0").includes(`${RUN_VARIABLE}=${id}`))
    .map((pid) => ({ pid, command: readOf(pid, "cmdline").replaceAll("\0", " ").trim() }))
}

/**
 * Kills the remaining processes of run `id` and returns them. First waits up to `graceMs`, so that processes which are
 * already ending can finish.
 */
export const killLeftovers = async (id: string, graceMs: number): Promise<Array<Leftover>> => {
  const deadline = performance.now() + graceMs
  while (findLeftovers(id).length > 0 && performance.now() < deadline) await delay(POLL_MS)
  const found = findLeftovers(id)
  for (const { pid } of found) {
    try {
      process.kill(pid, "SIGKILL")
    } catch {
      // It ended by itself meanwhile.
    }
  }
  return found
}

/** Returns "" for processes that have ended or belong to other users. */
const readOf = (pid: number, file: string): string => {
  try {
    return readFileSync(`/proc/${pid}/${file}`, "utf8")
  } catch {
    return ""
  }
}
