/** Looks for rare faults: runs tests in rounds, each with a new seed and browser delay, and without reruns. */
import { Effect } from "effect"
import { randomInt } from "node:crypto"
import { fileURLToPath } from "node:url"
import { parseArgs } from "node:util"
import * as Durations from "./testing/Durations.ts"
import * as HuntPlan from "./testing/HuntPlan.ts"
import { findTests } from "./testing/Needs.ts"
import { SEED_VARIABLE } from "./testing/Seeds.ts"
import * as TestRun from "./testing/TestRun.ts"
import { TIER_VARIABLE } from "./testing/Tiers.ts"
import { runOnce } from "./testing/VitestRun.ts"

const USAGE = `Usage: npm run hunt -- [--minutes 20] [PATH…]
Without a PATH, it runs the random, browser and recently flaky tests.`
const BROWSER_DELAY_MILLIS_MAX = 300

const root = fileURLToPath(new URL("../..", import.meta.url))
const durations = Durations.read(root)

const refuse = (problem: string): never => {
  console.error(`${problem}\n${USAGE}`)
  return process.exit(2)
}

const readArguments = () => {
  try {
    const options = { minutes: { type: "string", default: "20" }, help: { type: "boolean", short: "h" } } as const
    return parseArgs({ options, allowPositionals: true })
  } catch (error) {
    return refuse((error as Error).message)
  }
}

const { positionals: filters, values } = readArguments()
if (values.help === true) {
  console.log(USAGE)
  process.exit(0)
}
const seconds = Number(values.minutes) * 60
if (!Number.isFinite(seconds) || seconds <= 0) refuse(`--minutes is "${values.minutes}"; it must be a number above 0`)
const unmatched = filters.filter((filter) => findTests(root, [filter]).length === 0)
if (unmatched.length > 0) refuse(`No test file has this in its path: ${unmatched.join(", ")}`)

const files = filters.length > 0 ? findTests(root, filters) : HuntPlan.candidates(root)
const runs = new Map(files.map((path) => [path, 0]))
const finds: Array<string> = []
if (HuntPlan.nextRound(runs, durations, seconds).length === 0) {
  refuse(`--minutes ${values.minutes} is too short for any of these files (see test/setup/durations.json)`)
}

const runRound = Effect.fnUntraced(function*(folder: string, env: Record<string, string>, paths: Array<string>) {
  const settings = {
    [SEED_VARIABLE]: String(randomInt(2 ** 32)),
    ROOKERY_BROWSER_DELAY_MILLIS: String(randomInt(BROWSER_DELAY_MILLIS_MAX + 1))
  }
  const shown = Object.entries(settings).map((pair) => pair.join("=")).join(" ")
  console.log(`\nNext round: ${shown}, ${paths.length} of ${files.length} files`)
  const outcome = yield* runOnce(root, folder, paths, { ...env, ...settings, [TIER_VARIABLE]: "" })
  for (const path of paths) runs.set(path, runs.get(path)! + 1)
  for (const { failure, path } of outcome.files) {
    if (failure !== undefined) finds.push(`${failure.reason}\n  ${shown} npm test -- ${path}`)
  }
  for (const error of outcome.strayErrors) finds.push(`${error}\n  ${shown}`)
})

const hunt = Effect.fnUntraced(function*(folder: string) {
  const env = { ...yield* TestRun.prepare(root, folder, files), ...TestRun.ownCompileCache(folder) }
  const end = process.uptime() + seconds
  let round = HuntPlan.nextRound(runs, durations, seconds)
  while (round.length > 0) {
    yield* runRound(folder, env, round)
    round = HuntPlan.nextRound(runs, durations, end - process.uptime())
  }
}, Effect.scoped)

const summarize = (): void => {
  const counts = [...runs.values()].filter((count) => count > 0)
  for (const find of finds) console.log(`\nFound: ${find}`)
  console.log(
    `\nFinds: ${finds.length}. Runs: ${counts.reduce((sum, count) => sum + count, 0)}. ` +
      `Files: ${counts.length} of ${files.length}. Minutes: ${(process.uptime() / 60).toFixed(1)}.`
  )
}

TestRun.runMain(Effect.fnUntraced(function*(folder: string) {
  // After Ctrl-C, the finds of finished rounds are still printed.
  yield* Effect.ensuring(hunt(folder), Effect.sync(summarize))
  return (yield* TestRun.checkLeftovers(folder)) && finds.length === 0
}))
