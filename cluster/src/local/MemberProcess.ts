/** Runs a runner or a front as a child process, and makes sure that it never outlives this process. */
import { Effect, type Scope } from "effect"
import { type ChildProcess, spawn } from "node:child_process"
import { findBinary } from "../servers/Binaries.ts"
import { ServerError } from "../servers/ServerProcess.ts"

export interface Command {
  /** Name for messages, such as "runner 1". */
  readonly name: string
  /** The TypeScript file of the program. */
  readonly program: string
  readonly args: ReadonlyArray<string>
  /** Default: those of this process. */
  readonly v8Flags?: ReadonlyArray<string> | undefined
  /** As for `nice`, where that program exists. */
  readonly niceness?: number
  /** Added to this process's environment. `undefined` removes a variable. */
  readonly env: Readonly<Record<string, string | undefined>>
  /** Receives every line that the member writes. */
  readonly onLine: (line: string) => void
  /** Receives what it sends over its IPC channel, except that it is ready. */
  readonly onMessage?: (message: unknown) => void
}

export interface MemberProcess {
  readonly name: string
  readonly pid: number
  /** The last 64 kB of its output. */
  readonly logs: () => string
  /** False once it has ended. */
  readonly isRunning: () => boolean
  /** Succeeds when it has ended, with a description such as "exit code 1" or "signal SIGKILL". */
  readonly exited: Effect.Effect<string>
  /** True if `kill` or `stop` ended it. */
  readonly wasStopped: () => boolean
  /** Sends a signal, including `SIGSTOP` and `SIGCONT`. Does nothing if the process has ended. */
  readonly kill: (signal: NodeJS.Signals) => Effect.Effect<void>
  /** Stops it like an operator would, so that it hands over its shards first. Kills it after 15 s. */
  readonly stop: Effect.Effect<void>
}

/**
 * Message that a member sends over its IPC channel when it is ready. If the channel closes, the member knows that its
 * parent is gone.
 */
export const READY_MESSAGE = "ready"

/** V8 flags that the scripts gave this process (scripts/bootstrap.mjs). Members get the same. */
const v8Flags = (process.env["ROOKERY_V8_FLAGS"] ?? "").split(" ").filter((flag) => flag !== "")
const LOG_LIMIT = 64 * 1024
/** Number of output lines in an error message. */
const SHOWN_LINES = 20
const READY_LIMIT_MS = 60_000
const STOP_LIMIT_MS = 15_000
const KILL_LIMIT_MS = 5000

/** Starts a member and waits until it is ready. It stops when the scope ends. */
export const start = (command: Command): Effect.Effect<MemberProcess, ServerError, Scope.Scope> =>
  Effect.acquireRelease(Effect.sync(() => launch(command)), (member) => member.stop).pipe(
    Effect.flatMap((member) => Effect.as(awaitReady(member), member as MemberProcess))
  )

/** Runs a program until it ends by itself. Fails unless its exit code is 0. */
export const runToEnd = Effect.fnUntraced(function*(command: Command) {
  const member = yield* Effect.acquireRelease(Effect.sync(() => launch(command)), (launched) => launched.stop)
  const how = yield* member.exited
  if (how !== "exit code 0") return yield* errorOf(member, how)
})

const errorOf = ({ logs, name }: MemberProcess, reason: string): ServerError =>
  new ServerError({ server: name, reason, output: logs().trim().split("\n").slice(-SHOWN_LINES).join("\n") })

interface Launched extends MemberProcess {
  readonly ready: Effect.Effect<void>
}

const launch = (command: Command): Launched => {
  const nice = command.niceness === undefined ? undefined : findBinary("nice")
  const node = [...command.v8Flags ?? v8Flags, command.program, ...command.args]
  const { args, file } = nice === undefined
    ? underParent(process.execPath, node)
    : underParent(nice, ["-n", `${command.niceness}`, process.execPath, ...node])
  const child = spawn(file, args, {
    env: definedOf({ ...process.env, ...command.env }),
    stdio: ["ignore", "pipe", "pipe", "ipc"],
    // A separate session, so that Ctrl-C in the terminal reaches only this process. It then stops the members in order.
    detached: process.platform !== "win32"
  })
  const logs = collect(child, command.onLine)
  const exit = new Promise<string>((resolve) => {
    child.once("exit", (code, signal) => resolve(signal === null ? `exit code ${code}` : `signal ${signal}`))
    child.once("error", (error) => resolve(`cannot be run: ${error.message}`))
  })
  const ready = new Promise<void>((resolve) => {
    child.on("message", (message) => {
      if (message === READY_MESSAGE) resolve()
      else command.onMessage?.(message)
    })
  })
  const isRunning = () => child.pid !== undefined && child.exitCode === null && child.signalCode === null
  const exited = Effect.promise(() => exit)
  let wasStopped = false
  const kill = (signal: NodeJS.Signals) =>
    Effect.sync(() => {
      wasStopped ||= signal !== "SIGSTOP" && signal !== "SIGCONT"
      child.kill(signal)
    })
  return {
    name: command.name,
    pid: child.pid ?? -1,
    logs,
    isRunning,
    exited,
    wasStopped: () => wasStopped,
    kill,
    ready: Effect.promise(() => ready),
    stop: Effect.suspend(() => isRunning() ? stopByForce(exited, kill) : Effect.void)
  }
}

/** A paused member (`SIGSTOP`) handles `SIGTERM` only after `SIGCONT`. */
const stopByForce = (exited: Effect.Effect<string>, kill: MemberProcess["kill"]): Effect.Effect<void> =>
  kill("SIGTERM").pipe(
    Effect.andThen(kill("SIGCONT")),
    Effect.andThen(Effect.timeout(exited, STOP_LIMIT_MS)),
    Effect.catch(() => Effect.andThen(kill("SIGKILL"), Effect.timeoutOption(exited, KILL_LIMIT_MS))),
    Effect.asVoid
  )

const awaitReady = (member: Launched): Effect.Effect<void, ServerError> => {
  const fail = (reason: string) => Effect.suspend(() => Effect.fail(errorOf(member, reason)))
  return member.ready.pipe(
    Effect.raceFirst(Effect.flatMap(member.exited, (how) => fail(`ended before it was ready (${how})`))),
    Effect.timeoutOrElse({
      duration: READY_LIMIT_MS,
      orElse: () => fail(`was not ready within ${READY_LIMIT_MS / 1000} s`)
    })
  )
}

/** Passes on whole lines, and returns a function that reads the end of the output. */
const collect = (child: ChildProcess, onLine: (line: string) => void): () => string => {
  let tail = ""
  for (const stream of [child.stdout, child.stderr]) {
    let rest = ""
    stream?.setEncoding("utf8").on("data", (text: string) => {
      tail = (tail + text).slice(-LOG_LIMIT)
      const lines = (rest + text).split("\n")
      rest = lines.pop() ?? ""
      for (const line of lines) onLine(line)
    })
    stream?.once("end", () => {
      if (rest !== "") onLine(rest)
    })
  }
  return () => tail
}

/**
 * On Linux the kernel kills a member when its parent dies. This also works for a paused member, which cannot notice
 * that itself.
 */
const underParent = (file: string, args: ReadonlyArray<string>) => {
  const setpriv = process.platform === "linux" ? findBinary("setpriv") : undefined
  return setpriv === undefined ? { file, args } : { file: setpriv, args: ["--pdeathsig=SIGKILL", file, ...args] }
}

const definedOf = (env: Readonly<Record<string, string | undefined>>): NodeJS.ProcessEnv =>
  Object.fromEntries(Object.entries(env).filter(([, value]) => value !== undefined))
