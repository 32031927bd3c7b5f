/** Runs vitest, repeats the files that `Reruns.ts` allows, and counts the results. */
import { Effect } from "effect"
import { existsSync } from "node:fs"
import { readFile, rm } from "node:fs/promises"
import { join } from "node:path"
import { run } from "./ChildProgram.ts"
import { makeFinder } from "./Needs.ts"
import { type FileOutcome, type Outcome, OUTCOME_VARIABLE } from "./OutcomeReporter.ts"
import * as Reruns from "./Reruns.ts"
import { SEED_VARIABLE } from "./Seeds.ts"
import { TIER_VARIABLE } from "./Tiers.ts"

export interface TestCount {
  readonly passed: number
  /** A file that cannot run counts as one failed test, and so does an error outside of tests. */
  readonly failed: number
  /** Skipped tests and `todo` tests. */
  readonly skipped: number
  /** Files that ran again. */
  readonly reruns: number
  /** A line for each file that failed, with its seed and its first error, and one for each error outside of tests. */
  readonly failures: ReadonlyArray<string>
}

export interface TestResult extends TestCount {
  readonly isGood: boolean
  /** A line for each file that ran again, with the error of its first run. */
  readonly rerunLines: ReadonlyArray<string>
}

type Environment = Readonly<Record<string, string>>

const REPORTER = join(import.meta.dirname, "OutcomeReporter.ts")

/** Runs vitest once with further `args`. Its output goes to the terminal, and its report into `folder`. */
export const runOnce = Effect.fnUntraced(function*(
  root: string,
  folder: string,
  args: ReadonlyArray<string>,
  env: Environment
): Effect.fn.Return<Outcome> {
  const report = join(folder, "outcome.json")
  yield* Effect.promise(() => rm(report, { force: true }))
  const { code } = yield* run({
    script: "node_modules/vitest/vitest.mjs",
    args: ["run", "--reporter=default", `--reporter=${REPORTER}`, ...args],
    cwd: root,
    env: { ...env, [OUTCOME_VARIABLE]: report },
    isShown: true
  })
  if (!existsSync(report)) return { files: [], strayErrors: ["vitest ended without a report"] }
  const outcome: Outcome = JSON.parse(yield* Effect.promise(() => readFile(report, "utf8")))
  // Only the exit code tells of an error in the global teardown.
  const isExplained = code === 0 || outcome.strayErrors.length > 0 || outcome.files.some(hasFailed)
  return isExplained ? outcome : { ...outcome, strayErrors: [`vitest ended with status ${code}`] }
})

/** Like `runOnce`, with reruns if there are no `args`: a run of chosen tests shows every failure. */
export const runVitest = Effect.fnUntraced(function*(
  root: string,
  folder: string,
  args: ReadonlyArray<string>,
  env: Environment
): Effect.fn.Return<TestResult> {
  const first = yield* runOnce(root, folder, args, env)
  if (args.length > 0 || first.files.filter(hasFailed).length > Reruns.FILES_MAX) return resultOf(first, [])

  const needsOf = makeFinder(root)
  const mayRunAgain = ({ failure, path }: FileOutcome): boolean =>
    failure !== undefined && Reruns.mayRunAgain(failure.kind, needsOf([path]))
  const [files, strayErrors] = [[...first.files], [...first.strayErrors]]
  const rerunLines: Array<string> = []
  for (const [index, file] of first.files.entries()) {
    let [last, tries] = [file, 0]
    while (tries < Reruns.TRIES_MAX && mayRunAgain(last)) {
      console.log(`\nRunning ${file.path} again, alone (${++tries} of ${Reruns.TRIES_MAX})`)
      const sameSeed = { ...env, [SEED_VARIABLE]: String(file.seed), [TIER_VARIABLE]: "" }
      const again = yield* runOnce(root, folder, [join(root, file.path)], sameSeed)
      strayErrors.push(...again.strayErrors)
      last = again.files.find(({ path }) => path === file.path) ?? last
    }
    files[index] = last
    if (tries > 0) rerunLines.push(`${hasFailed(last) ? "failed" : "passed"} on try ${tries + 1}: ${describe(file)}`)
  }
  return resultOf({ files, strayErrors }, rerunLines)
})

const hasFailed = ({ failure }: FileOutcome): boolean => failure !== undefined

const describe = ({ failure, path, seed }: FileOutcome): string =>
  `${path} (${SEED_VARIABLE}=${seed}): ${failure?.reason}`

const resultOf = ({ files, strayErrors }: Outcome, rerunLines: ReadonlyArray<string>): TestResult => {
  const sum = (key: "failed" | "passed" | "skipped"): number => files.reduce((total, file) => total + file[key], 0)
  const [passed, failed] = [sum("passed"), sum("failed") + strayErrors.length]
  return {
    passed,
    failed,
    skipped: sum("skipped"),
    reruns: rerunLines.length,
    rerunLines,
    failures: [...files.filter(hasFailed).map(describe), ...strayErrors],
    isGood: failed === 0 && passed > 0
  }
}
