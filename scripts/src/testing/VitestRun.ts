/**
 * Runs all vitest tests and counts the results. A busy machine can cause a timeout, so a run whose only failures are
 * timeouts repeats those files alone, and reports them as flaky. Any other failure is final.
 */
import { Effect } from "effect"
import { randomInt } from "node:crypto"
import { existsSync } from "node:fs"
import { readFile } from "node:fs/promises"
import { join } from "node:path"
import { run } from "./ChildProgram.ts"
import { type Outcome, OUTCOME_VARIABLE } from "./OutcomeReporter.ts"

export interface TestCount {
  readonly passed: number
  /** A file that cannot run counts as one failed test, and so does an error outside of tests. */
  readonly failed: number
  /** Skipped tests and `todo` tests. */
  readonly skipped: number
  /** Files that timed out and ran a second time. */
  readonly reruns: number
  /** A line for each file that failed, with its seed and its first error. */
  readonly failures: ReadonlyArray<string>
}

const REPORTER = join(import.meta.dirname, "OutcomeReporter.ts")

/** Maximum failed files that run again. If more fail, the change is the likely cause, not the busy machine. */
const REPEATED_MAX = 3

/** Runs vitest with further `args`. Its output goes to the terminal, and its reports into `folder`. */
export const runVitest = Effect.fnUntraced(function*(
  root: string,
  folder: string,
  args: ReadonlyArray<string>,
  env: Readonly<Record<string, string>>
) {
  // Both runs use the same seed. So a bug that random tests have found appears again.
  const seed = process.env["ROOKERY_SEED"] ?? String(randomInt(2 ** 32))
  const runOnce = (name: string, more: ReadonlyArray<string>) =>
    Effect.gen(function*() {
      const file = join(folder, `${name}.json`)
      const { code } = yield* run({
        script: "node_modules/vitest/vitest.mjs",
        args: ["run", "--reporter=default", `--reporter=${REPORTER}`, ...more],
        cwd: root,
        env: { ...env, ROOKERY_SEED: seed, [OUTCOME_VARIABLE]: file },
        isShown: true
      })
      return { code, ...yield* Effect.promise(() => readOutcome(file)) }
    })

  const first = yield* runOnce("vitest", args)
  const failed = first.files.filter((file) => file.failed > 0)
  const onlyTimeouts = first.strayErrors === 0 && failed.length > 0 && failed.every((file) => file.hasTimedOut)
  if (!onlyTimeouts || failed.length > REPEATED_MAX || args.length > 0) return resultOf(first.code, first, seed)
  const paths = failed.map(({ path }) => path)
  const again = yield* runOnce("again", [...paths, "--maxWorkers=1", "--isolate"])
  const files = first.files.map((file) => again.files.find(({ path }) => path === file.path) ?? file)
  const both = resultOf(again.code, { ...again, files }, seed)
  if (both.isGood) {
    console.error(`\nFlaky: these files timed out, and passed alone with the same seed (${seed}). Find out why:`)
    for (const path of paths) console.error(`  ${path}`)
  }
  return { ...both, reruns: failed.length }
})

/** Only the exit code tells of an error in the global teardown. */
const resultOf = (
  code: number,
  { files, strayErrors }: Outcome,
  seed: string
): TestCount & { readonly isGood: boolean } => {
  const sum = (key: "failed" | "passed" | "skipped"): number => files.reduce((total, file) => total + file[key], 0)
  const [passed, failed] = [sum("passed"), Math.max(sum("failed") + strayErrors, code === 0 ? 0 : 1)]
  const failures = files.filter((file) => file.failed > 0)
    .map(({ path, reason = "no error was reported" }) => `${path} (ROOKERY_SEED=${seed}): ${reason}`)
  return { passed, failed, skipped: sum("skipped"), reruns: 0, failures, isGood: failed === 0 && passed > 0 }
}

const readOutcome = async (file: string): Promise<Outcome> => {
  if (existsSync(file)) return JSON.parse(await readFile(file, "utf8"))
  console.error("vitest ended without a report")
  return { files: [], strayErrors: 1 }
}
