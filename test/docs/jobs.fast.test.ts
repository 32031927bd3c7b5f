/** Generates docs/operations/job-list.md. */
import { expect, it } from "@effect/vitest"
import * as JobCatalog from "@rookery/observe/JobCatalog"

const introduction =
  `<!-- Generated from packages/observe/src/JobCatalog.ts by "npm test -- test/docs -u". Do not edit. -->

# List of jobs

Where each [background job](background-jobs.md) runs. The single process is both front and runner.
`

const sectionOf = ([heading, jobs]: [string, Record<string, string>]) =>
  `## ${heading}\n\n| job | purpose |\n|---|---|\n` +
  Object.entries(jobs).map(([name, purpose]) => `| \`${name}\` | ${purpose} |\n`).join("")

it("docs/operations/job-list.md describes the current jobs", async () => {
  const page = [introduction, ...Object.entries(JobCatalog.groups).map(sectionOf)].join("\n")
  await expect(page).toMatchFileSnapshot("../../docs/operations/job-list.md")
})
