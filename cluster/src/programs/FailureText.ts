/** The error text that a failed program shows its operator. */
import * as Disk from "@rookery/observe/Disk"
import { reasonOf } from "@rookery/observe/ReasonOf"
import { Cause } from "effect"
import { localize } from "./CommandLine.ts"

const tagOf = (error: Error): string => "_tag" in error && typeof error._tag === "string" ? error._tag : error.name

/**
 * Describes why a program failed; never empty. For an expected error this is its message, and the innermost cause if
 * the message does not contain it: some libraries only say "Open". An unexpected error (defect) includes its stack
 * trace.
 */
export const failureText = (cause: Cause.Cause<unknown>): string => {
  const error = Cause.squash(cause)
  const isDiskFull = Disk.isCauseOf(error)
  if ((Cause.hasDies(cause) && !isDiskFull) || !(error instanceof Error)) return Cause.pretty(cause)
  const message = error.message.trim() || tagOf(error)
  const reason = reasonOf(error)
  const text = message.includes(reason) ? message : `${message}: ${reason}`
  return localize(isDiskFull && !/disk is full|too full/.test(text) ? `${text}; ${Disk.advice}` : text)
}
