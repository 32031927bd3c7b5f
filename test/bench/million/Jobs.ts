/** What the background jobs of an idle server cost: statements and buffers of a round, and of a minute. */
import { smtpSink } from "@rookery/testkit/servers/SmtpSink"
import { Effect } from "effect"
import { writeFileSync } from "node:fs"
import { get } from "node:http"
import { basename, join } from "node:path"
import { json } from "node:stream/consumers"
import { makeDue, type Outcome } from "../../jobs/Rounds.ts"
import { connect } from "../clients/Query.ts"
import type { BenchOptions } from "../harness/Bench.ts"
import type { Table } from "../harness/Table.ts"
import { temporaryFolder } from "../harness/TemporaryFolder.ts"
import type { Data } from "./Data.ts"
import * as Server from "./Server.ts"
import * as Statements from "./Statements.ts"

/** The first round may make up for the time in which no server ran. */
const rounds = 3
const idleSeconds = 30

export const measure = Effect.fnUntraced(function*(data: Data, checkout: string | undefined, options: BenchOptions) {
  const { folder } = yield* data.copyFor(checkout)
  const socketPath = join(yield* temporaryFolder, "jobs")
  const server = yield* Server.start(
    folder,
    checkout,
    { ...options, isProfiled: false },
    {
      NODE_OPTIONS: `--import=${new URL("jobRounds.ts", import.meta.url).href}`,
      ROOKERY_BENCH_JOBS: socketPath,
      TRENDS_MILLIS: "600000",
      SMTP_URL: (yield* smtpSink).url,
      SMTP_FROM: "bench@example.org"
    },
    true
  )
  const ask = <A>(path: string) =>
    Effect.timeout(
      Effect.promise(() =>
        new Promise<unknown>((resolve, reject) => {
          get({ socketPath, path: `/${path}` }, (response) => resolve(json(response))).on("error", reject)
        }) as Promise<A>
      ),
      "10 minutes"
    )
  const [sql, count] = [yield* connect(server.postgresUrl), yield* Statements.counter(server.statisticsUrl)]

  const jobs: Record<string, Array<Statements.Counted>> = {}
  for (const name of (yield* ask<Array<string>>("")).toSorted()) {
    for (let round = 0; round < rounds; round++) {
      if (name in makeDue) yield* sql.unsafe(makeDue[name]!)
      const [outcome, counted] = yield* count(ask<Outcome>(name))
      if (outcome === "failed") return yield* Effect.fail(new Error(`the job ${name} failed; see the server's log`))
      if (outcome === "done") (jobs[name] ??= []).push(counted)
    }
  }
  const seconds = Math.max(2, idleSeconds * options.scale)
  const [, idle] = yield* count(Effect.sleep(1_000 * seconds))
  const file = join(options.out, `jobs-${basename(checkout ?? "own")}.statements.json`)
  writeFileSync(file, JSON.stringify({ jobs, idle }, undefined, 2))
  return {
    // The cheapest of the later rounds has the least of other jobs in it.
    jobs: Object.entries(jobs).map(([name, [first, ...later]]) => ({
      name,
      first: first!.total,
      later: later.map(({ total }) => total).reduce((a, b) => b.buffers < a.buffers ? b : a)
    })),
    idle: { seconds, ...idle.total }
  }
}, Effect.scoped)

export type Jobs = Effect.Success<ReturnType<typeof measure>>

export const tableOf = (all: ReadonlyArray<{ readonly name: string; readonly jobs: ReadonlyArray<Jobs> }>): Table => ({
  title: "A round of each job that sends statements, on an idle server",
  columns: ["", "job", "statements", "buffers", "those read", "buffers of the first round"],
  rows: all.flatMap(({ jobs: runs, name }) =>
    runs.flatMap(({ idle, jobs }) => [
      ...jobs.filter(({ later }) => later.statements > 0).toSorted((a, b) => b.later.buffers - a.later.buffers).map(
        ({ first, later, name: job }) => [name, job, later.statements, later.buffers, later.read, first.buffers]
      ),
      [name, `all, left alone for ${idle.seconds} s`, idle.statements, idle.buffers, idle.read, ""]
    ])
  )
})
