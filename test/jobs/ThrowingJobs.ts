/** Starts programs whose jobs throw, and checks every job that they register. */
import { assert } from "@effect/vitest"
import * as JobCatalog from "@rookery/observe/JobCatalog"
import { Effect, Schedule } from "effect"
import { join } from "node:path"
import * as Program from "../cluster/Program.ts"

/** The kinds of jobs in one group of the catalog. */
export const described = (group: string): ReadonlyArray<string> =>
  Object.keys(JobCatalog.groups[group]!).map(JobCatalog.kindOf)

export const start = (kind: "one" | "runner" | "front", env: Readonly<Record<string, string>>) =>
  Program.startCommand(process.execPath, [
    join(import.meta.dirname, "../../cluster/test/jobs/throwingProgram.ts"),
    kind
  ], {
    LOG_FORMAT: "json",
    LINK_PREVIEWS: "true",
    // No mail is sent.
    SMTP_URL: "smtp://127.0.0.1:1",
    SMTP_FROM: "rookery@example.org",
    ...env
  })

const jobsAt = (opsUrl: string) =>
  Effect.promise(async () => {
    const lines = (await (await fetch(`${opsUrl}/metrics`)).text()).split("\n")
    return lines.filter((line) => line.startsWith("rookery_job_interval_seconds")).map((line) => {
      const name = line.split('"')[1]!
      const read = (kind: string) =>
        Number(lines.find((one) => one.startsWith(`rookery_job_${kind}{name="${name}"}`))!.split(" ")[1])
      // After a failure, a job is overdue until it succeeds or waits for input.
      const goesOn = read("last_success_time_seconds") > 0 || read("overdue_seconds") === 0
      return { name, isBack: read("failures_total") > 0 && goesOn }
    })
  })

/** Waits until each job has logged its exception and gone on. The jobs must be `expected`. */
export const assertAllGoOn = Effect.fnUntraced(
  function*(opsUrl: string, expected: ReadonlyArray<string>) {
    const kindsOf = (jobs) => [...new Set<string>(jobs.map(({ name }) => JobCatalog.kindOf(name)))]
    const jobs = yield* Effect.repeat(jobsAt(opsUrl), {
      until: (found) => expected.every((name) => kindsOf(found).includes(name)) && found.every(({ isBack }) => isBack),
      schedule: Schedule.spaced(500),
      times: 120
    }).pipe(Effect.andThen(jobsAt(opsUrl)))
    assert.deepStrictEqual(kindsOf(jobs).sort(), expected.toSorted(), "the jobs of JobCatalog.ts")
    assert.deepStrictEqual(jobs.filter(({ isBack }) => !isBack), [])
    return jobs.map(({ name }) => name)
  }
)

/** Stops the program, and finds a warning with a stack trace for each job in its log. */
export const assertAllLogged = Effect.fnUntraced(function*(program: Program.Program, names: ReadonlyArray<string>) {
  program.kill("SIGTERM")
  const { code, stdout } = yield* program.ended
  const logged = stdout.split("\n").filter((line) => line.startsWith("{")).map((line) => JSON.parse(line))
    .filter(({ annotations, level, stack }) => level === "WARN" && stack?.includes(`thrown in ${annotations.job}`))
  assert.includeMembers(logged.map(({ annotations }) => annotations.job), [...names])
  assert.strictEqual(code, 0)
})
