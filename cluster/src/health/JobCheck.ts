/** Finds the background jobs of this process that keep failing, or hang. */
import * as Problems from "@rookery/domain/health/Problems"
import * as JobStates from "@rookery/observe/JobStates"
import { Effect } from "effect"
import type { Check } from "./Check.ts"

const reasonLengthMax = 300

const problemOf = ({ failures, name: job, warning }: JobStates.State): Problems.Problem =>
  warning === undefined ? Problems.make("job-hangs", { job }, job) : {
    ...Problems.make("job-fails", { job, reason: warning.reason.slice(0, reasonLengthMax) }, job),
    // A job that runs once an hour has had no second try yet.
    isTentative: failures < 2
  }

export const check: Check = {
  name: "jobs",
  title: "Background jobs",
  fine: "none keeps failing",
  needs: "server",
  afterMillis: 600_000,
  // Backups have a check of their own, and one cause gets one mail.
  run: Effect.sync(() => JobStates.failing().filter(({ name }) => name !== "backups").map(problemOf))
}
