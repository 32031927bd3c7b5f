/**
 * Loaded into a server with `--import`, so that the bench need not wait minutes for a job. On a Unix socket, `/` lists
 * the jobs, and `/NAME` runs one round and says how it ended.
 */
import type * as JobStates from "@rookery/observe/JobStates"
import { createServer } from "node:http"
import { dirname, join } from "node:path"
import { pathToFileURL } from "node:url"
import { outcomeOf, runOne } from "../../jobs/Rounds.ts"

/** Their round never ends. */
const watchers = new Set(["database-lock", "postgres-primary"])

const answer = async (name: string): Promise<unknown> => {
  // The module of the checkout that runs, which may be another one.
  const file = join(dirname(process.argv[1]!), "../../packages/observe/src/JobStates.ts")
  const all = ((await import(pathToFileURL(file).href)) as typeof JobStates).running().filter((one) =>
    !watchers.has(one.name)
  )
  if (name === "") {
    await Promise.all(all.map(outcomeOf))
    return all.map((one) => one.name)
  }
  return runOne(all.find((one) => one.name === name)!)
}

const socket = process.env["ROOKERY_BENCH_JOBS"]
// Threads and child processes load this file too.
delete process.env["ROOKERY_BENCH_JOBS"]
if (socket !== undefined) {
  createServer((request, response) => {
    void answer(request.url!.slice(1)).then((value) => response.end(JSON.stringify(value)))
  }).listen(socket).unref()
}
