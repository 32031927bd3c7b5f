/**
 * `npm test [-- arguments]`: starts servers, runs the checks and the fast tier of tests, and cleans up.
 *
 * With vitest's arguments (a path, `-t name`) it runs only the matching tests with the servers that they need, and no
 * checks. A path finds the files of all tiers. `--slow` and `--release` run those tiers instead. `--cpu` prints the CPU
 * time of every file, and `--save-durations` records how long each took, which orders later runs.
 */
import * as NodeRuntime from "@effect/platform-node/NodeRuntime"
import { Effect } from "effect"
import { chmod, mkdir, mkdtemp, rm } from "node:fs/promises"
import { tmpdir } from "node:os"
import { basename, join } from "node:path"
import { fileURLToPath } from "node:url"
import { parseCLI } from "vitest/node"
import { report, runChecks, type StepResult } from "./testing/Checks.ts"
import * as CpuTimes from "./testing/CpuTimes.ts"
import * as Durations from "./testing/Durations.ts"
import { killLeftovers, RUN_VARIABLE } from "./testing/Leftovers.ts"
import { findTests, makeFinder, type Needs } from "./testing/Needs.ts"
import { buildPrograms } from "./testing/Programs.ts"
import { runAsBatch } from "./testing/Scheduling.ts"
import * as Servers from "./testing/Servers.ts"
import { type Tier, TIER_VARIABLE, tierOf } from "./testing/Tiers.ts"
import { runVitest, type TestCount } from "./testing/VitestRun.ts"

const root = fileURLToPath(new URL("../..", import.meta.url))
const OWN_FLAGS = ["--slow", "--release", "--cpu", "--save-durations"] as const
const has = (flag: typeof OWN_FLAGS[number]): boolean => process.argv.includes(flag)
const args = process.argv.slice(2).filter((arg) => !OWN_FLAGS.some((flag) => flag === arg))
const { filter: filters } = parseCLI(["vitest", ...args])
/** Undefined for all. */
const tier: Tier | undefined = (["slow", "release"] as const).find((name) => has(`--${name}`)) ??
  (filters.length === 0 ? "fast" : undefined)
const testsFor = (some: ReadonlyArray<string>): Array<string> =>
  findTests(root, some).filter((test) => tier === undefined || tierOf(test) === tier)

const COSTLIEST_SHOWN = 10
/** Processes that were stopped may need this long to end after the last test. */
const LEFTOVER_GRACE_MS = 2000

/**
 * Makes a folder for all files of the run. Other users may enter it but not list it, since PostgreSQL's user has a
 * folder inside.
 */
const makeFolder = async (): Promise<string> => {
  const folder = await mkdtemp(join(tmpdir(), "rookery-test-"))
  await chmod(folder, 0o711)
  await mkdir(join(folder, "tmp"))
  return folder
}

const removeFolder = async (folder: string): Promise<void> => {
  await killLeftovers(basename(folder), 0)
  await rm(folder, { recursive: true, force: true, maxRetries: 5 })
}

const cpuFileIn = (folder: string): string => join(folder, "cpu.jsonl")

const startServers = Effect.fnUntraced(function*(folder: string, needs: Needs) {
  const started = performance.now()
  const addresses = yield* Servers.start(folder, needs)
  report(`servers: ${Servers.describe(needs)}`, true, started)
  return addresses
})

const runTests = Effect.fnUntraced(function*(folder: string) {
  const [tests, needsOf] = [testsFor(filters), makeFinder(root)]
  // For a single file, the bundle costs more time than it saves.
  const bundle = tests.filter((test) => needsOf([test]).startsRookery).length > 1
    ? Effect.promise(async () => ({ ROOKERY_PROGRAM: await buildPrograms(root, join(folder, "package")) }))
    : Effect.succeed({})
  // Uninterruptible, since a build that went on after a failure would write into the removed folder.
  const [addresses, program] = yield* Effect.all(
    [startServers(folder, needsOf(tests)), Effect.uninterruptible(bundle)],
    { concurrency: 2 }
  )
  return yield* runVitest(root, folder, args, {
    ...program,
    [TIER_VARIABLE]: tier ?? "",
    [CpuTimes.CPU_VARIABLE]: cpuFileIn(folder),
    [Servers.SERVERS_VARIABLE]: JSON.stringify(addresses),
    // A full run would fill the checkout's cache of compiled code with files from temporary folders.
    ...(args.length === 0 ? { NODE_COMPILE_CACHE: join(folder, "compiled") } : {}),
    TMPDIR: join(folder, "tmp")
  })
})

/** The checks run beside the tests, in the time that these leave. */
const runSteps = Effect.fnUntraced(function*(folder: string) {
  const checks = args.length === 0 && tier === "fast" ? runChecks(root) : Effect.succeed<Array<StepResult>>([])
  const [tests, results] = yield* Effect.all([runTests(folder), checks], { concurrency: 2 })
  return { count: tests, results: [...results, { name: "tests", isGood: tests.isGood }] }
})

/** Prints failed steps first. The last line contains only the counts. */
const conclude = (
  results: ReadonlyArray<StepResult>,
  { failed, failures, passed, reruns, skipped }: TestCount
): void => {
  const bad = results.filter(({ isGood }) => !isGood)
  for (const { name, output } of bad) if (output !== undefined) console.error(`\n✗ ${name}\n${output}`)
  if (bad.length > 0) console.error(`\nFailed: ${bad.map(({ name }) => name).join(", ")}`)
  for (const line of failures) console.log(`Failed file: ${line}`)
  const cpu = Math.round(CpuTimes.cpuSeconds())
  console.log(`${reruns} ${reruns === 1 ? "rerun" : "reruns"}, ${Math.round(process.uptime())} s, ${cpu} s of CPU time`)
  console.log(`${passed} passed, ${failed} failed, ${skipped} skipped`)
  process.exitCode = bad.length === 0 ? 0 : 1
}

const main = Effect.gen(function*() {
  const folder = yield* Effect.acquireRelease(
    Effect.promise(makeFolder),
    (made) => Effect.promise(() => removeFolder(made))
  )
  const id = basename(folder)
  process.env[RUN_VARIABLE] = id
  const { count, results } = yield* Effect.scoped(runSteps(folder))
  const left = yield* Effect.promise(() => killLeftovers(id, LEFTOVER_GRACE_MS))
  for (const { command, pid } of left) console.error(`still running: ${pid} ${command}`)
  if (has("--cpu") || args.length === 0) {
    console.log(`\n${CpuTimes.table(cpuFileIn(folder), has("--cpu") ? Infinity : COSTLIEST_SHOWN)}\n`)
  }
  if (has("--save-durations")) Durations.save(root, CpuTimes.read(cpuFileIn(folder)))
  conclude([...results, { name: "processes left behind", isGood: left.length === 0 }], count)
}).pipe(
  Effect.scoped,
  Effect.catchTag("ServerError", (error) =>
    Effect.sync(() => {
      console.error(`\nFailed: servers\n${error.message}`)
      process.exitCode = 1
    }))
)

// vitest would ignore such a path, if another one matches.
const unmatched = filters.filter((filter) => testsFor([filter]).length === 0)
if (unmatched.length > 0) {
  console.error(
    `No test file ${tier === undefined ? "" : `of the ${tier} tier `}has this in its path: ${unmatched.join(", ")}`
  )
  process.exit(1)
}

// A closed terminal stops the run like Ctrl-C.
process.on("SIGHUP", () => process.kill(process.pid, "SIGINT"))
runAsBatch()
NodeRuntime.runMain(main)
