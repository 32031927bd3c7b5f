/**
 * Runs a program as a process. It stops in order on Ctrl-C, on `SIGTERM` or when its parent ends, and prints why it
 * failed.
 */
import * as NodeRuntime from "@effect/platform-node/NodeRuntime"
import { Cause, Effect, Exit, References, Runtime } from "effect"
import { READY_MESSAGE } from "../local/MemberProcess.ts"
import { failureText } from "./FailureText.ts"

/** A stop that takes longer ends the process by force. */
export const STOP_LIMIT_MS = 20_000

/**
 * Runs `program`. The exit code is 0 if it ends or is stopped, and 1 if it fails. Effect would create a span for each
 * actor message and each SQL statement. So its tracing is off, except for sampled requests (observe/Tracing.ts).
 */
export const run = <E>(program: Effect.Effect<unknown, E>): void => {
  stopWithParent()
  process.once("SIGHUP", stop)
  for (const signal of ["SIGINT", "SIGTERM"] as const) process.once(signal, boundStop)
  NodeRuntime.runMain(Effect.provideService(program, References.TracerEnabled, false), {
    disableErrorReporting: true,
    teardown: (exit, onExit) => onExit(report(exit))
  })
}

/** For a command whose exit code 0 tells a script that it has run to its end. Run this when it is interrupted. */
export const exitAsInterrupted = Effect.sync(() => void process.once("exit", () => process.exitCode = 130))

const report = (exit: Exit.Exit<unknown, unknown>): number => {
  if (Exit.isSuccess(exit) || Cause.hasInterruptsOnly(exit.cause)) return 0
  const error = Cause.squash(exit.cause)
  if (!isReported(error)) console.error(`rookery: ${failureText(exit.cause)}`)
  return 1
}

/** True if Effect's CLI has already printed the error. */
const isReported = (error: unknown): boolean =>
  typeof error === "object" && error !== null &&
  (Runtime.errorReported in error && error[Runtime.errorReported] === false ||
    "_tag" in error && error._tag === "ShowHelp")

const stop = (): void => void process.kill(process.pid, "SIGTERM")

/** Ends the process if stopping hangs. A second Ctrl-C ends it too. */
const boundStop = (): void => {
  setTimeout(() => process.exit(1), STOP_LIMIT_MS).unref()
}

/** Logs the error and ends the process with code 1, even if parts of it hang. */
export const exitWithError = (error: Error): Effect.Effect<void> =>
  Effect.andThen(Effect.logFatal(error.message), Effect.sync(boundStop))

/** If another Rookery process started this one, it ends with its parent. */
const stopWithParent = (): void => {
  if (process.send === undefined) return
  // The parent may have ended while this process loaded its modules.
  if (!process.connected) return stop()
  process.once("disconnect", stop)
  process.channel?.unref()
}

/** Tells the parent process that this one is ready. */
export const announceReady: Effect.Effect<void> = Effect.sync(() => void process.send?.(READY_MESSAGE))
