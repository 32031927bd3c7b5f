/** Decides which failures may come from timing, so that their file gets another try. */
import type { Needs } from "./Needs.ts"

/** Further tries of one file. */
export const TRIES_MAX = 2

/** If more files fail, the change is the likely cause, and none runs again. */
export const FILES_MAX = 5

/** `violation`: a broken invariant or a leak. `timeout`: a wait gave up. `other`: a wrong value, or any other error. */
export type FailureKind = "violation" | "timeout" | "other"

interface TestError {
  readonly name?: string | undefined
  readonly message?: string | undefined
  readonly cause?: TestError | null | undefined
}

const VIOLATIONS = ["InvariantViolation", "Leak"]
/** The first three are of vitest, Playwright and Effect; the last is of the testkit's `Waiting.ts`. */
const TIMEOUTS = ["TestTimeoutError", "HookTimeoutError", "TimeoutError", "WaitExpired"]
const CAUSES_MAX = 10

/** Errors are recognized by their text, since waits and `Replay.ts` print the original into an error of their own. */
const textOf = ({ cause, message, name }: TestError, depth = 0): string =>
  `\n${name}: ${message}${cause && depth < CAUSES_MAX ? textOf(cause, depth + 1) : ""}`

/** The most serious kind among the errors of a file. */
export const kindOf = (errors: ReadonlyArray<TestError>): FailureKind => {
  const texts = errors.map((error) => textOf(error))
  if (texts.some((text) => VIOLATIONS.some((name) => text.includes(`${name}: `)))) return "violation"
  const isTimeout = (text: string): boolean => TIMEOUTS.some((name) => text.includes(`\n${name}`))
  return texts.length > 0 && texts.every(isTimeout) ? "timeout" : "other"
}

/** With a browser or other processes, a value can be wrong only because it was read too early. */
export const mayRunAgain = (kind: FailureKind, { startsProcesses }: Needs): boolean =>
  kind === "timeout" || (kind === "other" && startsProcesses)
