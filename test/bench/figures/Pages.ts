/** Writes the published figures into the manual: all of benchmarks.md, and parts of capacity.md, install.md and the README. */
import { estimates, sizing } from "./Estimates.ts"
import { type FigureName, lookupIn, markdownTable, rounded } from "./Format.ts"
import type { Published } from "./Results.ts"
import type { Figure, Runs } from "./Run.ts"
import { runs } from "./Runs.ts"

export const publishedFile = "test/bench/figures/published.json"

const all: Runs = runs
const generated = `Generated from test/bench/figures/ by "npm run bench -- figures". Do not edit.`
const markers = { from: `<!-- ${generated} -->\n`, to: "<!-- End of the generated part. -->" }

const rowOf = (published: Published, run: string, name: string, { baseline, unit, what }: Figure<never>) => {
  const picked = published.runs[run]?.figures[name]
  return [what, rounded(picked?.value, unit), baseline === undefined ? "" : rounded(picked?.baseline, unit)] as const
}

/** A paragraph for each origin of these runs that is not the page's. */
const otherOrigins = (published: Published, names: ReadonlyArray<string>): Array<string> =>
  Array.from(Map.groupBy(names, (run) => published.runs[run]?.origin)).flatMap(([origin, own]) =>
    origin === undefined ? [] : [`${own.length === names.length ? "Measured" : "Partly measured"} with ${origin}.`]
  )

const sectionOf = (published: Published, title: string, names: ReadonlyArray<string>): string => {
  const rows = names.flatMap((run) =>
    Object.entries(all[run]!.figures).map(([name, figure]) => {
      const [what, value, baseline] = rowOf(published, run, name, figure)
      return [what, value, baseline && `${baseline} (${figure.baseline!.what})`]
    })
  )
  const width = rows.some((row) => row[2] !== "") ? 3 : 2
  return [
    `## ${title}`,
    names.map((run) => all[run]!.method).join("\n").trim(),
    markdownTable(["", "Rookery", "baseline"].slice(0, width), rows.map((row) => row.slice(0, width))),
    ...otherOrigins(published, names),
    ["```sh", ...names.map((run) => `npm run bench -- ${published.runs[run]?.command ?? all[run]!.command}`), "```"]
      .join("\n")
  ].join("\n\n")
}

const originIn = ({ origin }: Published): string =>
  origin === undefined
    ? "Nothing has been measured yet."
    : `${origin}, which also ran the load generator and Postgres with its durable defaults.`

const benchmarks = (published: Published): string => `<!-- ${generated} -->

# Benchmarks

${originIn(published)}
Each figure is from one run. Speed can vary by half between runs, so trust the ratio to a baseline more than a rate.
[One command](../development/measuring.md#published-figures) measures all of them, and [Capacity planning](capacity.md) extrapolates from them.

${
  [...Map.groupBy(Object.keys(all), (run) => all[run]!.section)]
    .map(([title, names]) => sectionOf(published, title, names)).join("\n\n")
}
`

const ofFrequent: ReadonlyArray<FigureName<"clients">> = ["reads", "posts", "likes", "memory"]
const ofRare: ReadonlyArray<FigureName<"million">> = ["median", "p99", "cpu", "rate", "memory"]

const besideBare = (published: Published, title: string, run: string, names: ReadonlyArray<string>): string =>
  [
    markdownTable(
      [title, "Rookery", "a bare server"],
      names.map((name) => rowOf(published, run, name, all[run]!.figures[name]!))
    ),
    ...otherOrigins(published, [run])
  ].join("\n\n")

const readme = (published: Published): string =>
  [
    `${
      originIn(published)
    }\nThe bare server has only HTTP and SQL: a query for each timeline, and no search or delivery.`,
    besideBare(published, "one process, 2,000 people who read all the time", "clients", ofFrequent),
    besideBare(published, "one process, a million people who come rarely", "million", ofRare),
    besideBare(published, "one process, rare readers who follow 200 accounts", "stars", ["cold"]),
    "[Benchmarks](docs/operations/benchmarks.md) has the methods, and the figures of clusters."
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
    ...within("docs/operations/capacity.md", estimates(lookupIn(published))),
    ...within("docs/operations/install.md", sizing(lookupIn(published))),
    ...within("README.md", readme(published))
  }
}
