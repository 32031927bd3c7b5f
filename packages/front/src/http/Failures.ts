/** Turns the failure of a request into an answer for the client and a line in the log. */
import * as Disk from "@rookery/observe/Disk"
import * as Logs from "@rookery/observe/Logs"
import type { StoreError } from "@rookery/store/StoreError"
import { Cause, Effect, Exit } from "effect"
import type { IncomingMessage } from "node:http"
import { ApiError, noRoom, timedOut, unavailable } from "./Errors.ts"
import * as RequestLog from "./telemetry/RequestLog.ts"

/** Minimum time between two log lines, in milliseconds. While a store is down, every request fails in the same way. */
const logMillis = 1_000

/**
 * Makes a function that logs failures. Each line has the number of failures that were not logged since the last one.
 */
export const makeLog = (run: (effect: Effect.Effect<void>) => unknown) => {
  let quietUntil = 0
  let heldBack = 0
  return (cause: Cause.Cause<unknown>, request?: IncomingMessage): void => {
    if (performance.now() < quietUntil) {
      heldBack++
      return
    }
    const line = Effect.annotateLogs(Effect.logError(Logs.names.requestFailed, cause), { heldBack })
    run(request === undefined ? line : RequestLog.within(request, line))
    quietUntil = performance.now() + logMillis
    heldBack = 0
  }
}

/** Returns the error for the client. Logs the cause if the client does not learn it. */
export const toApiError = (
  exit: Exit.Failure<unknown, ApiError | StoreError>,
  log: (cause: Cause.Cause<unknown>) => void
): ApiError => {
  const found = Exit.findErrorOption(exit)
  if (found._tag === "Some") {
    if (found.value._tag === "ApiError") return found.value
    if (found.value.operation.startsWith("MediaStore.") && Disk.isCauseOf(found.value)) return noRoom
    log(exit.cause)
    return unavailable()
  }
  if (Exit.hasInterrupts(exit)) return timedOut()
  // From a file in the work folder.
  if (Disk.isCauseOf(Cause.squash(exit.cause))) return noRoom
  log(exit.cause)
  return new ApiError({ status: 500, error: "Something went wrong" })
}
