/** Measures all published figures on this version and this machine, and writes them into the manual. */
import { ensureBuilt } from "@rookery/web/Build"
import { Effect, Record } from "effect"
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs"
import { dirname, join, resolve } from "node:path"
import type { Bench, BenchOptions, Report } from "../harness/Bench.ts"
import * as Machine from "../harness/Machine.ts"
import { parse, UsageError } from "../harness/Options.ts"
import * as Table from "../harness/Table.ts"
import * as Measure from "./Measure.ts"
import { pagesOf, publishedFile } from "./Pages.ts"
import { carryOver, commonOrigin, pick, type Published } from "./Results.ts"
import type { Run, Runs } from "./Run.ts"
import * as AllRuns from "./Runs.ts"

const runs: Runs = AllRuns.runs
const names = Object.keys(runs)
const outside = "DATA/"
/** A run may take this many times as long as expected. */
const patience = 4

const needsData = (name: string): boolean => runs[name]!.command.includes(outside)

const jobOf = (name: string, run: Run<never>, isTrial: boolean, { more }: BenchOptions): Measure.Job => {
  const command = isTrial ? run.trial : run.command
  const [data, keep] = [more.get("data"), more.get("keep")]
  const args = command.split(" ").map((word) =>
    word.startsWith(outside) && data !== undefined ? resolve(data, word.slice(outside.length)) : word
  )
  // A trial loads less data, which must not take the place of the kept.
  if (keep !== undefined && run.loadingSeconds !== undefined && !isTrial) {
    args.push("--keep", resolve(keep, run.keptIn ?? ""))
  }
  if (more.has("checkout")) args.push("--checkout", resolve(more.get("checkout")!))
  const repeats = isTrial ? 1 : run.repeats ?? 1
  return { name, command, args, repeats, secondsMax: patience * (run.seconds + (run.loadingSeconds ?? 0)) }
}

/** Returns the names of the runs to measure. Throws `UsageError`. */
const chosenBy = ({ more }: BenchOptions): ReadonlyArray<string> => {
  const only = more.get("only")
  if (only === undefined) return names.filter((name) => more.has("data") || !needsData(name))
  const chosen = only === "none" ? [] : only.split(",")
  for (const name of chosen) {
    if (!names.includes(name)) throw new UsageError(`--only accepts none, or ${names.join(", ")}, not "${name}"`)
    if (needsData(name) && !more.has("data")) throw new UsageError(`${name} needs --data FOLDER`)
  }
  return chosen
}

/** Finds before the first run what would otherwise fail minutes later. Throws `UsageError`. */
const check = ({ args, command }: Measure.Job, benches: ReadonlyArray<Bench>, root: string): void => {
  const bench = benches.find(({ name }) => name === args[0])
  if (bench === undefined) throw new UsageError(`there is no bench ${args[0]}`)
  parse(bench, args.slice(1), root)
  const missing = command.split(" ").findIndex((word, i) => word.startsWith(outside) && !existsSync(args[i]!))
  if (missing >= 0) throw new UsageError(`--data: ${args[missing]} does not exist`)
}

const write = (folder: string, files: Readonly<Record<string, string>>): void => {
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true })
    writeFileSync(join(folder, path), text)
    console.log(`Written: ${join(folder, path)}`)
  }
}

const run = Effect.fnUntraced(function*(options: BenchOptions, benches: ReadonlyArray<Bench>, root: string) {
  const size = options.more.get("size") ?? "full"
  if (size !== "full" && size !== "trial") throw new UsageError(`--size must be full or trial, not "${size}"`)
  const usual = parse(benches[0]!, [], root)
  if ((["scale", "seconds", "seed", "isProfiled"] as const).some((name) => options[name] !== usual[name])) {
    throw new UsageError("the runs of figures have fixed arguments: use --size trial for their shortest form")
  }
  const isTrial = size === "trial"
  const read = (path: string): string => readFileSync(join(root, path), "utf8")
  const { version } = JSON.parse(read("package.json")) as { readonly version: string }
  const folder = resolve(options.out, isTrial ? "trial" : "figures")

  const chosen = chosenBy(options)
  const jobs = names.map((name) => jobOf(name, runs[name]!, isTrial, options))
  const due = jobs.filter(({ name }) => chosen.includes(name))
  for (const job of due) check(job, benches, root)
  if (due.length > 0) {
    const machine = yield* Effect.promise(Machine.describe)
    commonOrigin({ ...Measure.kept(jobs.filter((job) => !due.includes(job)), folder), now: { machine, version } })
    // Otherwise the first server would build it, which adds to its memory.
    yield* Effect.promise(() => ensureBuilt(() => console.error("Building the web app …")))
  }

  const ended = yield* Measure.measure(due, { script: join(root, "scripts/bootstrap.mjs"), root, version, folder })
  const results = Measure.kept(jobs, folder)
  if (Object.keys(results).length === 0) throw new UsageError(`${folder} has no results, so the pages stay as they are`)
  const { problems, published: measured } = pick(runs, results)
  const untouched = Record.filter(runs, (_, name) => !chosen.includes(name))
  const published = carryOver(untouched, measured, JSON.parse(read(publishedFile)) as Published)
  write(isTrial ? folder : root, {
    [publishedFile]: `${JSON.stringify(published, undefined, 2)}\n`,
    ...pagesOf(published, read)
  })

  const table: Table.Table = {
    title: "Runs",
    columns: ["run", "result", "seconds", "expected"],
    rows: names.map((name) => {
      const { outcome = name in published.runs ? "kept" : "not measured", seconds = "" } =
        ended.find((one) => one.name === name) ?? {}
      return [name, outcome, seconds, runs[name]!.seconds * (runs[name]!.repeats ?? 1)]
    })
  }
  const missing = names.filter((name) => !(name in published.runs) && (chosen.includes(name) || !needsData(name)))
  if (missing.length > 0) problems.push(`measure the rest with --only ${missing.join(",")}`)
  if (problems.length === 0) return { tables: [table], charts: [], goals: [], data: published } satisfies Report
  console.log(`\n${Table.render(table)}`)
  return yield* Effect.fail(new Error(`The pages say "not measured" for some figures:\n  ${problems.join("\n  ")}`))
})

/** `benches` are those that the runs name. */
export const figures = (benches: ReadonlyArray<Bench>, root: string): Bench => ({
  name: "figures",
  about: "measures all published figures, and writes them into the manual and the README",
  options: {
    only: `runs to repeat, while the others keep their figures: ${names.join(", ")}; or none, to only write (all)`,
    keep: "folder that keeps the loaded data of peak, million and stars for later runs",
    checkout: "passed on to the chosen runs, which then also print the figures of that checkout",
    data: "folder with the public data sets that benchmarks.md names. Without it, their runs are left out",
    size: "full, or trial: the shortest form of each run, whose pages go to the output folder instead (full)"
  },
  run: (options) => run(options, benches, root)
})
