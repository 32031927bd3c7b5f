/**
 * `npm test [-- arguments]`: starts servers, runs the fast tier of tests, and cleans up.
 *
 * With vitest's arguments (a path, `-t name`) it runs only the matching tests with the servers that they need, and
 * without reruns. A path finds the files of all tiers. `--slow` and `--release` run those tiers instead. `--cpu` prints
 * the CPU time of every file, and `--save-durations` records how long each took, which orders later runs.
 */
import { Effect } from "effect"
import { join } from "node:path"
import { fileURLToPath } from "node:url"
import { parseCLI } from "vitest/node"
import * as CpuTimes from "./testing/CpuTimes.ts"
import * as Durations from "./testing/Durations.ts"
import { findTests } from "./testing/Needs.ts"
import * as Seeds from "./testing/Seeds.ts"
import * as TestRun from "./testing/TestRun.ts"
import { type Tier, TIER_VARIABLE, tierOf } from "./testing/Tiers.ts"
import { runVitest, type TestResult } from "./testing/VitestRun.ts"

const root = fileURLToPath(new URL("../..", import.meta.url))
const OWN_FLAGS = ["--slow", "--release", "--cpu", "--save-durations"] as const
const has = (flag: typeof OWN_FLAGS[number]): boolean => process.argv.includes(flag)
const args = process.argv.slice(2).filter((arg) => !OWN_FLAGS.some((flag) => flag === arg))
const { filter: filters } = parseCLI(["vitest", ...args])
/** Undefined for all. */
const tier: Tier | undefined = (["slow", "release"] as const).find((name) => has(`--${name}`)) ??
  (filters.length === 0 ? "fast" : undefined)
const isInTier = (test: string): boolean =>
  tier === undefined || tierOf(test) === tier || Seeds.regressionsOf(tier).some(({ path }) => path === test)
const testsFor = (some: ReadonlyArray<string>): Array<string> => findTests(root, some).filter(isInTier)

const COSTLIEST_SHOWN = 10

/** `.ci/run` repeats the lines of reruns and failures, and reads the counts from the last line. */
const summarize = ({ failed, failures, passed, rerunLines, reruns, skipped }: TestResult): void => {
  for (const line of rerunLines) console.log(`Rerun ${line}`)
  if (reruns > 0) console.log("Each rerun is a bug to fix: see docs/development/testing.md#reruns")
  for (const line of failures) console.log(`Failed file: ${line}`)
  if (passed + failed === 0) console.log("Failed: no test ran")
  const cpu = Math.round(CpuTimes.cpuSeconds())
  console.log(`${reruns} ${reruns === 1 ? "rerun" : "reruns"}, ${Math.round(process.uptime())} s, ${cpu} s of CPU time`)
  console.log(`${passed} passed, ${failed} failed, ${skipped} skipped`)
}

const main = Effect.fnUntraced(function*(folder: string) {
  const cpuFile = join(folder, "cpu.jsonl")
  const result = yield* Effect.scoped(Effect.gen(function*() {
    return yield* runVitest(root, folder, args, {
      ...yield* TestRun.prepare(root, folder, testsFor(filters)),
      ...args.length === 0 ? TestRun.ownCompileCache(folder) : {},
      [TIER_VARIABLE]: tier ?? "",
      [CpuTimes.CPU_VARIABLE]: cpuFile
    })
  }))
  if (has("--cpu") || args.length === 0) {
    console.log(`\n${CpuTimes.table(cpuFile, has("--cpu") ? Infinity : COSTLIEST_SHOWN)}\n`)
  }
  if (has("--save-durations")) Durations.save(root, CpuTimes.read(cpuFile))
  const isClean = yield* TestRun.checkLeftovers(folder)
  summarize(result)
  return result.isGood && isClean
})

// vitest would ignore such a path, if another one matches.
const unmatched = filters.filter((filter) => testsFor([filter]).length === 0)
if (unmatched.length > 0) {
  console.error(
    `No test file ${tier === undefined ? "" : `of the ${tier} tier `}has this in its path: ${unmatched.join(", ")}`
  )
  process.exit(1)
}

// Inside vitest, a bad seed would be reported as a run without test files.
try {
  Seeds.current()
} catch (error) {
  console.error((error as Error).message)
  process.exit(1)
}

TestRun.runMain(main)
