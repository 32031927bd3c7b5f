/** Runs programs as child processes that never outlive this one. */
import { Effect } from "effect"
import { type ChildProcess, spawn } from "node:child_process"
import { constants, setPriority } from "node:os"

export interface Program {
  /** A JavaScript or TypeScript file for the current Node, with its arguments. */
  readonly script: string
  readonly args: ReadonlyArray<string>
  readonly cwd: string
  readonly env?: Readonly<Record<string, string>>
  /** True if it writes to this terminal. Otherwise its output is collected. */
  readonly isShown: boolean
  readonly hasLowPriority?: boolean
}

export interface Outcome {
  readonly code: number
  /** The last megabyte of its output, if it was not shown. */
  readonly output: string
}

const OUTPUT_LIMIT = 1 << 20
const STOP_LIMIT_MS = 15_000

/**
 * Runs a program until it ends. If interrupted, it asks the program to stop, and after a time limit kills it with all
 * its children. Each program leads its own process group for this.
 */
export const run = (program: Program): Effect.Effect<Outcome> =>
  Effect.acquireUseRelease(
    Effect.sync(() => startProgram(program)),
    ({ ended }) => Effect.promise(() => ended),
    ({ child, ended }) => Effect.promise(() => stopGroup(child, ended))
  )

const startProgram = (program: Program) => {
  const child = spawn(process.execPath, [program.script, ...program.args], {
    cwd: program.cwd,
    env: { ...process.env, ...program.env },
    stdio: program.isShown ? ["ignore", "inherit", "inherit"] : ["ignore", "pipe", "pipe"],
    detached: true
  })
  if (program.hasLowPriority === true && child.pid !== undefined) {
    setPriority(child.pid, constants.priority.PRIORITY_BELOW_NORMAL)
  }
  let output = ""
  const keep = (chunk: Buffer) => {
    output = (output + chunk.toString("utf8")).slice(-OUTPUT_LIMIT)
  }
  child.stdout?.on("data", keep)
  child.stderr?.on("data", keep)
  const ended = new Promise<Outcome>((resolve) => {
    child.once("error", (cause) => resolve({ code: 1, output: String(cause) }))
    child.once("close", (code) => resolve({ code: code ?? 1, output }))
  })
  return { child, ended }
}

const stopGroup = async (child: ChildProcess, ended: Promise<Outcome>): Promise<void> => {
  if (child.pid === undefined) return
  if (child.exitCode === null && child.signalCode === null) {
    child.kill("SIGINT")
    const timer = setTimeout(() => killGroup(child.pid!), STOP_LIMIT_MS)
    await ended
    clearTimeout(timer)
  }
  killGroup(child.pid)
}

const killGroup = (pid: number): void => {
  try {
    process.kill(-pid, "SIGKILL")
  } catch {
    // No process of the group is left.
  }
}
