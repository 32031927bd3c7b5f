/**
 * Runs a server such as PostgreSQL, Redis or NATS as a child process until the scope ends.
 *
 * Each child has its own session, so that Ctrl-C in a terminal reaches only this process, which then stops the children
 * in order. On Linux the kernel signals the children if this process is killed.
 */
import { Data, Effect, type Scope } from "effect"
import { type ChildProcess, spawn as spawnChild } from "node:child_process"
import { findBinary } from "./Binaries.ts"

/** A server could not be started. `output` is the end of its output. */
export class ServerError extends Data.TaggedError("ServerError")<{
  readonly server: string
  readonly reason: string
  readonly output?: string
}> {
  override get message(): string {
    const said = this.output?.trim()
    return `${this.server}: ${this.reason}` + (said ? `\n${said.replaceAll(/^/gm, "  | ")}` : "")
  }
}

export interface Command {
  /** Name for messages. */
  readonly name: string
  readonly file: string
  readonly args: ReadonlyArray<string>
  readonly cwd: string
  readonly env?: Readonly<Record<string, string>>
  /** User id and group id of the server. Only root can set it. */
  readonly uid?: number | undefined
  /**
   * Signals that stop it, in order, each with a time limit in milliseconds. `SIGKILL` follows if none of them works.
   */
  readonly stop: ReadonlyArray<readonly [NodeJS.Signals, number]>
}

export interface ServerProcess {
  readonly name: string
  readonly pid: number
  /** The last 4 kB of its output. */
  readonly output: () => string
  /** Succeeds when it has ended, with a description such as "exit code 1" or "signal SIGKILL". */
  readonly ended: Effect.Effect<string>
}

const OUTPUT_LIMIT = 4096
/** Limit for the wait after `SIGKILL`. An uninterruptible system call can still hold the process. */
const KILL_WAIT_MS = 5000

/** Starts a server. When the scope closes, the server is stopped, by force if necessary. */
export const spawn = (command: Command): Effect.Effect<ServerProcess, ServerError, Scope.Scope> =>
  Effect.acquireRelease(launch(command), ({ process, stop }) => Effect.promise(() => stop(process))).pipe(
    Effect.map(({ server }) => server)
  )

interface Launched {
  readonly process: RunningChild
  readonly server: ServerProcess
  readonly stop: (child: RunningChild) => Promise<void>
}

interface RunningChild {
  readonly child: ChildProcess
  readonly pid: number
  readonly exit: Promise<string>
}

const launch = (command: Command): Effect.Effect<Launched, ServerError> =>
  Effect.tryPromise({
    try: () => startChild(command),
    catch: (cause) => new ServerError({ server: command.name, reason: `cannot be run: ${String(cause)}` })
  })

const startChild = async (command: Command): Promise<Launched> => {
  const { args, file, uid } = withParentDeathSignal(command)
  const child = spawnChild(file, args, {
    cwd: command.cwd,
    env: { ...process.env, ...command.env },
    stdio: ["ignore", "pipe", "pipe"],
    detached: process.platform !== "win32",
    ...(uid === undefined ? {} : { uid, gid: uid })
  })
  const output = keepTail(child)
  const exit = new Promise<string>((resolve) => {
    child.once("exit", (code, signal) => resolve(signal === null ? `exit code ${code}` : `signal ${signal}`))
  })
  await new Promise<void>((resolve, reject) => child.once("spawn", resolve).once("error", reject))
  const running = { child, pid: child.pid!, exit }
  const server = { name: command.name, pid: running.pid, output, ended: Effect.promise(() => exit) }
  return { process: running, server, stop: (target) => stopChild(target, command.stop) }
}

/**
 * Uses `setpriv` (part of util-linux, so on every Debian) to make the kernel signal the server if this process dies.
 */
const withParentDeathSignal = (command: Command) => {
  const setpriv = process.platform === "linux" ? findBinary("setpriv") : undefined
  const signal = command.stop[0]?.[0]
  if (setpriv === undefined || signal === undefined) return command
  const identity = command.uid === undefined
    ? []
    : [`--reuid=${command.uid}`, `--regid=${command.uid}`, "--clear-groups"]
  return {
    file: setpriv,
    args: [`--pdeathsig=${signal}`, ...identity, command.file, ...command.args],
    uid: undefined
  }
}

const keepTail = (child: ChildProcess): () => string => {
  let tail = ""
  const add = (chunk: Buffer) => {
    tail = (tail + chunk.toString("utf8")).slice(-OUTPUT_LIMIT)
  }
  child.stdout?.on("data", add)
  child.stderr?.on("data", add)
  return () => tail
}

const stopChild = async ({ child, exit }: RunningChild, stop: Command["stop"]): Promise<void> => {
  for (const [signal, limit] of [...stop, ["SIGKILL", KILL_WAIT_MS] as const]) {
    if (child.exitCode !== null || child.signalCode !== null) return
    child.kill(signal)
    if (await settles(exit, limit)) return
  }
}

/** True if `promise` settles within `limit` milliseconds. */
const settles = async (promise: Promise<unknown>, limit: number): Promise<boolean> => {
  let timer: NodeJS.Timeout | undefined
  const late = new Promise<false>((resolve) => {
    timer = setTimeout(() => resolve(false), limit)
  })
  const result = await Promise.race([promise.then(() => true), late])
  clearTimeout(timer)
  return result
}
