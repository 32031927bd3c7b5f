import { assert, it } from "@effect/vitest"
import * as JobStatus from "../../src/admin/JobStatus.ts"

const source = (address, jobs) => ({
  address,
  metrics: new Map<string, number>(
    Object.entries<ReadonlyArray<number>>(jobs).flatMap(([name, values]) =>
      ["last_success_time_seconds", "interval_seconds", "overdue_seconds", "failures_total"]
        .map((kind, i) => [`rookery_job_${kind}{name="${name}"}`, values[i]!] as const)
    )
  )
})

it("shows the oldest success of each job, its failures, and where it is overdue for its interval", () => {
  const sources = [
    source("a:1", { trends: [9_990, 60, 0, 1], hourly: [6_400, 3_600, 900, 1], mail: [0, 5, 1, 0] }),
    source("b:1", { trends: [9_100, 60, 840, 14] }),
    source("silent:1", {})
  ]
  assert.deepStrictEqual(
    JobStatus.describe(sources, 10_000_000).map((line) => line.split(" ").filter(Boolean).join(" ")),
    [
      "last success of background jobs:",
      "hourly 60 min ago, 1 failure",
      "mail not yet",
      "trends 15 min ago, 15 failures, OVERDUE on b:1 (computes trends)"
    ]
  )
})
