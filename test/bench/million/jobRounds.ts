/**
 * Loaded into a server with `--import`, so that the bench need not wait minutes for a job. On a Unix socket, `/` lists
 * the jobs, and `/NAME` runs one round and says how it ended.
 */
import type * as JobStates from "@rookery/observe/internal/JobStates"
import { createServer } from "node:http"
import { dirname, join } from "node:path"
import { setTimeout } from "node:timers/promises"
import { pathToFileURL } from "node:url"
import type { Outcome } from "./Jobs.ts"

/** Their round never ends. */
const watchers = new Set(["database-lock", "postgres-primary"])

const isPaused = ({ due, dueAt }: JobStates.State): boolean => dueAt === Infinity && !due.isOpen()

const outcomeOf = async (state: JobStates.State): Promise<Outcome> => {
  while (state.failures === 0 && !isPaused(state) && !(state.isIdle && state.dueAt < Infinity)) await setTimeout(2)
  return state.failures > 0 ? "failed" : isPaused(state) ? "done" : "listens"
}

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
  const state = all.find((one) => one.name === name)!
  const before = await outcomeOf(state)
  if (before !== "done") return before
  state.due.openUnsafe()
  return outcomeOf(state)
}

const socket = process.env["ROOKERY_BENCH_JOBS"]
// Threads and child processes load this file too.
delete process.env["ROOKERY_BENCH_JOBS"]
if (socket !== undefined) {
  createServer((request, response) => {
    void answer(request.url!.slice(1)).then((value) => response.end(JSON.stringify(value)))
  }).listen(socket).unref()
}
