/** Writes the published figures into the manual: all of benchmarks.md, and parts of capacity.md, install.md and the README. */
import { Record } from "effect"
import { estimates, sizing } from "./Estimates.ts"
import { lookupIn, markdownTable, rounded } from "./Format.ts"
import { plot } from "./Growth.ts"
import { headlines } from "./Headlines.ts"
import type { Published } from "./Results.ts"
import { headlineRepeats, type Runs } from "./Run.ts"
import { runs } from "./Runs.ts"

export const publishedFile = "test/bench/figures/published.json"

const all: Runs = runs
const generated = `Generated from test/bench/figures/ by "npm run bench -- figures". Do not edit.`
const markers = { from: `<!-- ${generated} -->\n`, to: "<!-- End of the generated part. -->" }

const columns = ["", "Rookery", "baseline"]

/** The figure, and its baseline if it has one. */
const cellsOf = (published: Published, run: string, name: string): readonly [string, string] => {
  const { baseline, unit } = all[run]!.figures[name]!
  const picked = published.runs[run]?.figures[name]
  return [rounded(picked?.value, unit), baseline ? `${rounded(picked?.baseline, unit)} (${baseline.what})` : ""]
}

/** A paragraph for each origin of these runs that is not the page's. */
const otherOrigins = (published: Published, names: ReadonlyArray<string>): Array<string> =>
  Array.from(Map.groupBy(names, (run) => published.runs[run]?.origin)).flatMap(([origin, own]) =>
    origin === undefined ? [] : [`${own.length === names.length ? "Measured" : "Partly measured"} with ${origin}.`]
  )

const sectionOf = (published: Published, title: string, names: ReadonlyArray<string>): string => {
  const rows = names.flatMap((run) =>
    Object.entries(all[run]!.figures).map(([name, { what }]) => [what, ...cellsOf(published, run, name)])
  )
  const { repeats } = all[names[0]!]!
  const width = rows.some((row) => row[2] !== "") ? 3 : 2
  return [
    `## ${title}`,
    ...names.map((run) => all[run]!.method).filter((method) => method !== ""),
    ...repeats === undefined ? [] : [`Each figure is the median of ${repeats} runs.`],
    ...otherOrigins(published, names),
    markdownTable(columns.slice(0, width), rows.map((row) => row.slice(0, width))),
    ["```sh", ...names.map((run) => `npm run bench -- ${published.runs[run]?.command ?? all[run]!.command}`), "```"]
      .join("\n")
  ].join("\n\n")
}

const originIn = ({ origin }: Published): string =>
  origin === undefined ? "Nothing has been measured yet." : `The figures are from ${origin}.`

const benchmarks = (published: Published): string => `<!-- ${generated} -->

# Benchmarks

This page shows what Rookery costs, mostly beside a simpler program that does the same work. To choose a machine, read [Sizing](install.md#sizing) instead.

${originIn(published)} Sections with another version or machine say so.
The same machine also ran the load generator, and Postgres with its durable defaults. Unless a section says otherwise, each figure is from one run.
Speed can vary by half between runs, so trust the ratio to a baseline more than a rate. [One command](../development/measuring.md#published-figures) measures everything again.

| word | meaning |
|---|---|
| bare | a server that has only \`node:http\` and hand-written SQL, and no cache, search or live updates |
| p99 | the time within which 99 % of the requests were answered |
| buffers | the pages of 8 kB that Postgres touched. They show its work, whatever the speed of the machine |
| WAL | the log to which Postgres writes every change |

${
  [...Map.groupBy(Object.keys(all), (run) => all[run]!.section)]
    .map(([title, names]) => sectionOf(published, title, names)).join("\n\n")
}
`

/** Gives the page the origin of these runs, if they have one in common. */
const narrowedTo = (published: Published, names: ReadonlyArray<string>): Published => {
  const [origin, ...further] = new Set(names.map((run) => published.runs[run]?.origin))
  if (origin === undefined || further.length > 0) return published
  return { origin, runs: Record.map(published.runs, (run) => ({ ...run, origin: undefined })) }
}

const readme = (published: Published): string =>
  [
    `The baseline is a server with only plain SQL, and no cache, search or live updates. Each figure is the median of ${headlineRepeats} runs.`,
    markdownTable(
      ["", "Rookery", "plain SQL"],
      headlines.map(({ figure, run, what }) => {
        const { unit } = all[run]!.figures[figure]!
        const picked = published.runs[run]?.figures[figure]
        return [what, rounded(picked?.value, unit), rounded(picked?.baseline, unit)]
      })
    ),
    ...otherOrigins(published, headlines.map(({ run }) => run)),
    `${originIn(published)} That machine also ran the database and the clients.\n` +
    "[Benchmarks](docs/operations/benchmarks.md) has the methods, and more cases in which plain SQL wins."
  ].join("\n\n")

/** Returns the text of each page by its path. `read` returns the present text of those that are partly written by hand. */
export const pagesOf = (published: Published, read: (path: string) => string): Record<string, string> => {
  const within = (path: string, part: string) => {
    const page = read(path)
    const [from, to] = [page.indexOf(markers.from), page.indexOf(markers.to)]
    if (from < 0 || to < from) throw new Error(`${path} lacks the lines ${markers.from}and ${markers.to}`)
    return { [path]: `${page.slice(0, from)}${markers.from}\n${part}\n\n${page.slice(to)}` }
  }
  return {
    "docs/operations/benchmarks.md": benchmarks(published),
    "docs/operations/growth.svg": plot((figure) => lookupIn(published).value("growth", figure)),
    ...within("docs/operations/capacity.md", estimates(lookupIn(published))),
    ...within("docs/operations/install.md", sizing(lookupIn(published))),
    ...within("README.md", readme(narrowedTo(published, headlines.map(({ run }) => run))))
  }
}
