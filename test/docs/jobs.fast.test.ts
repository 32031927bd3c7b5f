/** Generates the table of jobs at the end of docs/operations/background-jobs.md. */
import { expect, it } from "@effect/vitest"
import * as JobCatalog from "@rookery/observe/JobCatalog"
import { read } from "./Manual.ts"

const marker = `<!-- Generated from packages/observe/src/JobCatalog.ts by "npm test -- test/docs -u". Do not edit. -->`

const rowOf = ([where, jobs]: [string, Record<string, string>]) =>
  `| ${where} | ${Object.keys(jobs).map((name) => `\`${name}\``).join(", ")} |\n`

it("docs/operations/background-jobs.md names the current jobs", async () => {
  const [prose] = read("docs/operations/background-jobs.md").split(marker)
  const table = `| where | jobs |\n|---|---|\n${Object.entries(JobCatalog.groups).map(rowOf).join("")}`
  await expect(`${prose}${marker}\n\n${table}`).toMatchFileSnapshot("../../docs/operations/background-jobs.md")
})
