/** The machine that `rookery install` changes: this one, or the files of one in a folder. */
import { execFile, spawn } from "node:child_process"
import { once } from "node:events"
import { mkdir, readFile, rm } from "node:fs/promises"
import { dirname, join, resolve } from "node:path"
import { AdminError } from "../admin/AdminError.ts"
import { isProgram } from "../servers/Binaries.ts"
import { writeWhole } from "../servers/PostgresFolder.ts"

export interface Machine {
  /** All other paths of the installer are as the machine sees them, and lie below this one. */
  readonly root: string
  /** Whether its services can be started. */
  readonly isRunning: boolean
  /** Runs a program, and returns its output. */
  readonly run: (program: string, ...args: ReadonlyArray<string>) => Promise<string>
  /** The same on the operator's terminal, and without a time limit. */
  readonly show: (program: string, ...args: ReadonlyArray<string>) => Promise<void>
}

/** One line of the plan. Without `apply`, it only says what stays as it is. */
export interface Step {
  readonly text: string
  readonly apply?: () => Promise<unknown>
}

/** Above the time that the unit allows for a start. */
const RUN_LIMIT_MS = 3_900_000

const run: Machine["run"] = (program, ...args) =>
  new Promise((done, fail) =>
    execFile(program, args, { timeout: RUN_LIMIT_MS, maxBuffer: 2 ** 26 }, (error, stdout, stderr) => {
      if (error === null) done(stdout)
      else fail(new AdminError({ message: `"${[program, ...args].join(" ")}" failed: ${stderr.trim() || error.code}` }))
    })
  )

const show: Machine["show"] = async (program, ...args) => {
  const [code, signal] = await once(spawn(program, args, { stdio: "inherit" }), "exit")
  if (code !== 0) throw new AdminError({ message: `${program} ended with ${code ?? signal}` })
}

export const at = (root: string): Machine => ({ root: resolve(root), isRunning: resolve(root) === "/", run, show })

export const locate = ({ root }: Machine, path: string): string => join(root, path)

/** Turns the error about a missing file into undefined. */
export const unlessMissing = <A>(result: Promise<A>): Promise<A | undefined> =>
  result.catch((cause: NodeJS.ErrnoException) => {
    if (cause.code === "ENOENT") return undefined
    throw cause
  })

export const read = (machine: Machine, path: string): Promise<string | undefined> =>
  unlessMissing(readFile(locate(machine, path), "utf8"))

export const write = async (machine: Machine, path: string, text: string, mode = 0o644): Promise<void> => {
  await mkdir(dirname(locate(machine, path)), { recursive: true })
  await writeWhole(locate(machine, path), text, mode)
}

/** Returns a function that makes these files what they are now. */
export const remember = async (machine: Machine, paths: ReadonlyArray<string>): Promise<() => Promise<void>> => {
  const texts = await Promise.all(paths.map((path) => read(machine, path)))
  return async () => {
    for (const [path, text] of paths.map((path, at) => [path, texts[at]] as const)) {
      if (text === await read(machine, path)) continue
      await (text === undefined ? rm(locate(machine, path)) : write(machine, path, text))
    }
  }
}

export const SERVICE_PATH = ["/usr/local/sbin", "/usr/local/bin", "/usr/sbin", "/usr/bin", "/sbin", "/bin"]

/** Looks where a service does. The operator's own PATH does not count. */
export const hasProgram = (machine: Machine, name: string): boolean =>
  SERVICE_PATH.some((folder) => isProgram(locate(machine, join(folder, name))))

export const command = (machine: Machine, program: string, ...args: ReadonlyArray<string>): Step => ({
  text: `run ${[program, ...args].join(" ")}`,
  apply: () => machine.run(program, ...args)
})
