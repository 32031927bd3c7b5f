/** Runs the real programs as child processes, as people and scripts start them. */
import { Data, Effect, Exit, type Scope } from "effect"
import { type ChildProcess, spawn } from "node:child_process"
import { mkdtemp, rm } from "node:fs/promises"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { fileURLToPath } from "node:url"

const fileOf = (path: string): string => fileURLToPath(new URL(`../../${path}`, import.meta.url))

const programs = {
  one: fileOf("cluster/src/singleProcess.ts"),
  rookery: fileOf("cluster/src/rookery.ts"),
  cluster: fileOf("scripts/src/localCluster.ts")
}

/** The file of the command `rookery`: the bundle, if `npm test` has built one. */
export const rookery = (): string => process.env["ROOKERY_PROGRAM"] ?? programs.rookery

/**
 * Uses the bundle if there is one. Commands of npm always run the sources. So does the single process with arguments,
 * since only `npm start` has its usage text.
 */
const commandOf = (name: keyof typeof programs, args: ReadonlyArray<string>): ReadonlyArray<string> => {
  const bundle = process.env["ROOKERY_PROGRAM"]
  if (bundle !== undefined && name === "rookery") return [bundle, ...args]
  if (bundle !== undefined && name === "one" && args.length === 0) return [bundle, "start"]
  return [programs[name], ...args]
}

export interface Ended {
  readonly code: number | null
  readonly signal: NodeJS.Signals | null
  /** Standard output and error, mixed in the order of arrival. */
  readonly output: string
  readonly stdout: string
}

export interface Program {
  readonly pid: number
  readonly ended: Effect.Effect<Ended>
  /**
   * Waits until the output matches, and returns the first match. Fails if the program ends, or after `millis` (default:
   * 30 s).
   */
  readonly says: (pattern: RegExp, millis?: number) => Effect.Effect<RegExpExecArray, DidNotSay>
  readonly tell: (line: string) => void
  readonly kill: (signal: NodeJS.Signals) => void
}

export class DidNotSay extends Data.TaggedError("DidNotSay")<{ readonly message: string }> {}

/** A temporary folder. It is deleted when the scope ends. */
export const folder: Effect.Effect<string, never, Scope.Scope> = Effect.acquireRelease(
  Effect.promise(() => mkdtemp(join(tmpdir(), "rookery-programs-"))),
  // The servers of a killed program may still write for a moment, so deletion is retried.
  (path) => Effect.promise(() => rm(path, { recursive: true, force: true, maxRetries: 20, retryDelay: 100 }))
)

/** Environment variables of the test run that the programs must not get. */
const unset = { DATABASE_URL: undefined, REDIS_URL: undefined, NATS_URL: undefined, PORT: undefined }

/** Starts a program. It is killed when the scope ends. */
export const start = (
  name: keyof typeof programs,
  args: ReadonlyArray<string>,
  env: Readonly<Record<string, string>>
): Effect.Effect<Program, never, Scope.Scope> => startCommand(process.execPath, commandOf(name, args), env)

export type Environment = Readonly<Record<string, string | undefined>>

/** Where and as whom a command runs. By default in the checkout, as this user. */
export interface Place {
  readonly cwd?: string
  readonly uid?: number | undefined
}

/** Characters of a program's output that are printed after a failure. */
const shownMax = 6_000

/** Starts any command. It is killed when the scope ends. If the scope fails, its last output is printed. */
export const startCommand = (command: string, args: ReadonlyArray<string>, env: Environment, place: Place = {}) =>
  Effect.acquireRelease(
    Effect.sync(() => launch(command, args, env, place)),
    Effect.fnUntraced(function*({ ended, kill }, exit) {
      kill("SIGKILL")
      const { output } = yield* ended
      if (Exit.isFailure(exit)) {
        console.log(`The last output of ${[command, ...args].join(" ")}:\n${output.slice(-shownMax)}`)
      }
    })
  )

/** Runs a program until it ends. */
export const run = (name: keyof typeof programs, args: ReadonlyArray<string>, env: Readonly<Record<string, string>>) =>
  Effect.scoped(Effect.flatMap(start(name, args, env), ({ ended }) => ended))

/** Runs shell commands in the checkout, as a person types them. Stops at the first error. */
export const shell = (commands: string): Effect.Effect<Ended> =>
  Effect.scoped(Effect.flatMap(startCommand("/bin/sh", ["-e", "-c", commands], {}), ({ ended }) => ended))

const launch = (
  command: string,
  args: ReadonlyArray<string>,
  env: Environment,
  { cwd = fileOf(""), uid }: Place
): Program => {
  const child = spawn(command, args, {
    cwd,
    ...(uid === undefined ? {} : { uid, gid: uid }),
    env: { ...process.env, ...unset, LINK_PREVIEWS: "false", REGISTRATIONS_OPEN: "true", ...env },
    stdio: ["pipe", "pipe", "pipe"]
  })
  const collected = { output: "", stdout: "", listeners: new Set<() => void>() }
  const end = listen(child, collected)
  return {
    pid: child.pid!,
    ended: Effect.promise(() => end),
    says: (pattern, millis = 30_000) => says(collected, end, pattern, millis),
    tell: (line) => void child.stdin.write(`${line}\n`),
    kill: (signal) => void child.kill(signal)
  }
}

interface Collected {
  output: string
  stdout: string
  readonly listeners: Set<() => void>
}

const listen = (child: ChildProcess, collected: Collected): Promise<Ended> => {
  for (const stream of [child.stdout, child.stderr]) {
    stream?.setEncoding("utf8").on("data", (text: string) => {
      collected.output += text
      if (stream === child.stdout) collected.stdout += text
      for (const listener of collected.listeners) listener()
    })
  }
  return new Promise((resolve) => {
    child.once("close", (code, signal) => resolve({ code, signal, output: collected.output, stdout: collected.stdout }))
  })
}

const says = (
  collected: Collected,
  end: Promise<Ended>,
  pattern: RegExp,
  millis: number
): Effect.Effect<RegExpExecArray, DidNotSay> => {
  const fail = (why: string) =>
    new DidNotSay({ message: `${why} without output that matches ${pattern}; the output was:\n${collected.output}` })
  return Effect.callback<RegExpExecArray, DidNotSay>((resume) => {
    const look = () => {
      const match = pattern.exec(collected.output)
      if (match !== null) resume(Effect.succeed(match))
    }
    collected.listeners.add(look)
    look()
    void end.then(() => resume(Effect.fail(fail("it ended"))))
    return Effect.sync(() => collected.listeners.delete(look))
  }).pipe(Effect.timeoutOrElse({ duration: millis, orElse: () => Effect.fail(fail(`${millis / 1_000} s passed`)) }))
}
