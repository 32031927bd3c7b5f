/**
 * A reporter for vitest that writes what `VitestRun.ts` decides by. The JSON reporter omits errors outside of tests.
 * It also prints each failure at once: the default reporter waits for the end of the run, up to half an hour.
 */
import { writeFileSync } from "node:fs"
import { relative } from "node:path"
import { stripVTControlCharacters } from "node:util"
import type { Reporter, SerializedError, TestCase, TestModule } from "vitest/node"
import { type FailureKind, kindOf } from "./Reruns.ts"
import * as Seeds from "./Seeds.ts"

/** Environment variable with the file to write. */
export const OUTCOME_VARIABLE = "ROOKERY_TEST_OUTCOME_FILE"

export interface FileOutcome {
  readonly path: string
  readonly seed: number
  readonly passed: number
  /** A file that cannot run, or whose hook fails, counts as one failed test. */
  readonly failed: number
  readonly skipped: number
  /** `reason` is the beginning of its first error, on one line. */
  readonly failure?: { readonly kind: FailureKind; readonly reason: string }
}

export interface Outcome {
  readonly files: ReadonlyArray<FileOutcome>
  /** Such as an unhandled rejection, or the crash of a worker. */
  readonly strayErrors: ReadonlyArray<string>
}

const REASON_LENGTH_MAX = 400
const STACK_LENGTH_MAX = 3_000

const reasonOf = (error: SerializedError | undefined): string =>
  stripVTControlCharacters(error?.message || error?.name || "no error was reported")
    .slice(0, REASON_LENGTH_MAX).replaceAll("\n", " ")

const describeStray = (error: SerializedError): string => {
  const path = error["VITEST_TEST_PATH"]
  return `${typeof path === "string" ? relative(".", path) : "unknown"} (outside of tests): ${reasonOf(error)}`
}

const outcomeOf = (file: TestModule): FileOutcome => {
  const results = Array.from(file.children.allTests(), (test) => test.result())
  const count = (wanted: string): number => results.filter(({ state }) => state === wanted).length
  const errors = [
    ...[file, ...file.children.allSuites()].flatMap((suite) => suite.errors()),
    ...results.flatMap((result) => result.errors ?? [])
  ]
  const failed = Math.max(count("failed"), file.state() === "failed" ? 1 : 0)
  const { oracleSeed }: { oracleSeed?: number } = file.project.getProvidedContext()
  return {
    path: file.relativeModuleId,
    seed: oracleSeed ?? Seeds.current(),
    passed: count("passed"),
    failed,
    skipped: results.length - count("passed") - count("failed"),
    ...failed === 0 ? {} : { failure: { kind: kindOf(errors), reason: reasonOf(errors[0]) } }
  }
}

/** A test that needs more than half of its time limit will fail on a slower machine. */
const warnIfNearLimit = (test: TestCase): void => {
  const [millis, limit] = [test.diagnostic()?.duration ?? 0, test.options.timeout ?? 0]
  if (limit === 0 || millis <= limit / 2) return
  const used = `${Math.round(millis / 1_000)} of ${limit / 1_000} s`
  console.log(`Near its time limit (${used}): ${test.module.relativeModuleId} > ${test.fullName}`)
}

/** Vitest loads it by its path. */
export default class OutcomeReporter implements Reporter {
  onTestCaseResult(test: TestCase): void {
    const { errors, state } = test.result()
    if (state === "passed") warnIfNearLimit(test)
    if (state !== "failed" || errors[0] === undefined) return
    const { message, stack = "" } = errors[0]
    const details = stack.includes(message) ? stack : `${message}\n${stack}`
    console.log(
      `Failed test: ${test.module.relativeModuleId} > ${test.fullName}\n${details.slice(0, STACK_LENGTH_MAX)}`
    )
  }

  onTestRunEnd(files: ReadonlyArray<TestModule>, strayErrors: ReadonlyArray<SerializedError>): void {
    const outcome: Outcome = { files: files.map(outcomeOf), strayErrors: strayErrors.map(describeStray) }
    writeFileSync(process.env[OUTCOME_VARIABLE]!, JSON.stringify(outcome))
  }
}
