/** A reporter for vitest that writes what `VitestRun.ts` decides by. The JSON reporter omits errors outside of tests. */
import { writeFileSync } from "node:fs"
import type { Reporter, SerializedError, TestModule } from "vitest/node"

/** Environment variable with the file to write. */
export const OUTCOME_VARIABLE = "ROOKERY_TEST_OUTCOME_FILE"

export interface FileOutcome {
  readonly path: string
  readonly passed: number
  /** A file that cannot run, or whose hook fails, counts as one failed test. */
  readonly failed: number
  readonly skipped: number
  /** It has errors, and each is a timeout. */
  readonly hasTimedOut: boolean
}

export interface Outcome {
  readonly files: ReadonlyArray<FileOutcome>
  /** Such as an unhandled rejection, or the crash of a worker. */
  readonly strayErrors: number
}

/** The time limits of vitest, Playwright and Effect. `eventually` and `soon` give up with other errors. */
const TIMEOUTS: ReadonlySet<unknown> = new Set(["TestTimeoutError", "HookTimeoutError", "TimeoutError"])

const outcomeOf = (file: TestModule): FileOutcome => {
  const results = Array.from(file.children.allTests(), (test) => test.result())
  const count = (wanted: string): number => results.filter(({ state }) => state === wanted).length
  const errors = [
    ...[file, ...file.children.allSuites()].flatMap((suite) => suite.errors()),
    ...results.flatMap((result) => result.errors ?? [])
  ]
  return {
    path: file.relativeModuleId,
    passed: count("passed"),
    failed: Math.max(count("failed"), file.state() === "failed" ? 1 : 0),
    skipped: results.length - count("passed") - count("failed"),
    hasTimedOut: errors.length > 0 && errors.every(({ name }) => TIMEOUTS.has(name))
  }
}

/** @public vitest loads it by its path. */
export default class OutcomeReporter implements Reporter {
  onTestRunEnd(files: ReadonlyArray<TestModule>, strayErrors: ReadonlyArray<SerializedError>): void {
    const outcome: Outcome = { files: files.map(outcomeOf), strayErrors: strayErrors.length }
    writeFileSync(process.env[OUTCOME_VARIABLE]!, JSON.stringify(outcome))
  }
}
