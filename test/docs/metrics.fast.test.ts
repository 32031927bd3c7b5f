/** Generates docs/operations/metrics.md. The comments between the metrics in their sources are its headings. */
import { assert, expect, it } from "@effect/vitest"
import { registered } from "@rookery/observe/Counters"
import "@rookery/observe/Metrics"
import { read } from "./Manual.ts"

const introduction =
  `<!-- Generated from packages/observe/src/Metrics.ts by "npm test -- test/docs -u". Do not edit. -->

# Metrics

Every front and runner serves its metrics at \`/metrics\` on \`OPS_PORT\`, in the text format of Prometheus. [Monitoring](monitoring.md#metrics) says which to
watch first. Labels are in braces.

- A **counter** rises from 0 at each start of the process. Use its rate: \`sum(rate(rookery_published_total[5m]))\` is posts per second.
- A **gauge** is a current value.
- A **histogram** has the series \`_bucket\`, \`_sum\` and \`_count\`. This is the p99 latency of requests:
  \`histogram_quantile(0.99, sum by (le) (rate(rookery_http_seconds_bucket[5m])))\`.
`

const sections = ["Metrics", "DatacenterMetrics"]
  .flatMap((module) => read(`packages/observe/src/${module}.ts`).split("\n\n// ").slice(1))
  .map((source) => ({
    heading: source.split("\n")[0].split(". ")[0],
    metrics: [...registered()].filter(({ name }) => source.includes(`"${name}"`))
  }))

const itemOf = ({ help, kind, labels, name }) =>
  `- \`${name}${labels.length > 0 ? `{${labels.join()}}` : ""}\` (${kind}): ${help}.\n`

const sectionOf = ({ heading, metrics }) => `## ${heading}\n\n${metrics.map(itemOf).join("")}`

it("docs/operations/metrics.md describes every metric once", async () => {
  assert.sameMembers(
    sections.flatMap(({ metrics }) => metrics.map(({ name }) => name)),
    [...registered()].map(({ name }) => name).filter((name) => name.startsWith("rookery_"))
  )
  const page = [introduction, ...sections.map(sectionOf)].join("\n")
  await expect(page).toMatchFileSnapshot("../../docs/operations/metrics.md")
})
