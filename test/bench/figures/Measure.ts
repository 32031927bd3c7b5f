/** Runs benches one after the other, each in a process of its own, and keeps each result at once. */
import * as ChildProgram from "@rookery/scripts/testing/ChildProgram"
import { Array as Arr, Effect } from "effect"
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import type { Result, Results } from "./Results.ts"

export interface Job {
  readonly name: string
  /** As the pages show it. */
  readonly command: string
  /** The bench's name and arguments, with the folders of this machine. */
  readonly args: ReadonlyArray<string>
  readonly repeats: number
  /** After this time, a repeat counts as hung. */
  readonly secondsMax: number
}

export interface Place {
  /** Starts a bench as `SCRIPT bench NAME …`. */
  readonly script: string
  readonly root: string
  readonly version: string
  /** Gets a result for each run, and a folder with what its bench wrote. */
  readonly folder: string
}

const fileOf = (folder: string, name: string): string => join(folder, `${name}.json`)

const runOnce = Effect.fnUntraced(function*({ args, secondsMax }: Job, place: Place, out: string) {
  mkdirSync(out, { recursive: true })
  const { code } = yield* Effect.timeoutOrElse(
    ChildProgram.run({ script: place.script, args: ["bench", ...args, "--out", out], cwd: place.root, isShown: true }),
    { duration: secondsMax * 1_000, orElse: () => Effect.fail(`stopped after ${secondsMax} s`) }
  )
  const written = readdirSync(out).find((file) => file.startsWith(`${args[0]}-`) && file.endsWith(".json"))
  if (code !== 0 || written === undefined) return yield* Effect.fail(`failed with code ${code}`)
  return JSON.parse(readFileSync(join(out, written), "utf8")) as Pick<Result, "machine"> & { readonly data: unknown }
})

const measureOne = Effect.fnUntraced(function*(job: Job, place: Place) {
  const [out, file] = [join(place.folder, job.name), fileOf(place.folder, job.name)]
  // If the run fails, an earlier result must not pass for its own.
  for (const path of [out, file]) rmSync(path, { recursive: true, force: true })
  const all = yield* Effect.forEach(Arr.range(1, job.repeats), (repeat) => runOnce(job, place, join(out, `${repeat}`)))
  const repeats = all.map(({ data }) => data)
  const result: Result = { command: job.command, version: place.version, machine: all[0].machine, repeats }
  writeFileSync(file, JSON.stringify(result))
  return "measured"
})

/** Goes on after a run that fails. Returns how each one ended. */
export const measure = (jobs: ReadonlyArray<Job>, place: Place) =>
  Effect.forEach(
    jobs,
    Effect.fnUntraced(function*(job, i) {
      console.error(`\n=== ${i + 1} of ${jobs.length}: ${job.command}`)
      const begun = performance.now()
      const outcome = yield* Effect.catch(measureOne(job, place), Effect.succeed)
      const seconds = Math.round((performance.now() - begun) / 1_000)
      console.error(`=== ${job.name}: ${outcome} (${seconds} s)`)
      return { name: job.name, outcome, seconds }
    })
  )

/** Returns the kept results of these runs. One that was measured with other arguments or repeats does not count. */
export const kept = (jobs: ReadonlyArray<Pick<Job, "command" | "name" | "repeats">>, folder: string): Results =>
  Object.fromEntries(jobs.flatMap(({ command, name, repeats }) => {
    if (!existsSync(fileOf(folder, name))) return []
    const result = JSON.parse(readFileSync(fileOf(folder, name), "utf8")) as Result
    return result.command === command && result.repeats?.length === repeats ? [[name, result]] : []
  }))
