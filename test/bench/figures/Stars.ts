/** The published figures of readers who follow many pulled authors. */
import * as ColdPages from "../stars/ColdPages.ts"
import { names, works } from "../stars/Homes.ts"
import { type Ledger, mean } from "../stars/Ledger.ts"
import { withIndex } from "../stars/Subjects.ts"
import { type Figure, type Run, unit } from "./Run.ts"

const cpu = (what: string, work: string, subject: string, baseline: string, label = baseline): Figure<Ledger> => ({
  what,
  unit: unit("ms"),
  of: (ledger) => mean(ledger, work, subject),
  baseline: { what: label, of: (ledger) => mean(ledger, work, baseline) }
})

const amongMany = (what: string, work: string): Figure<Ledger> =>
  cpu(what, work, names.many, names.pulled, "10,000 stars")

export const stars = {
  section: "Many stars",
  method: "A star has so many followers that its posts are not pushed into their timelines, but pulled when " +
    "somebody reads. One process has 125,000 accounts and 625,000 posts, of which 10,000 stars wrote 45 %. " +
    "Each reader follows 100 stars and 100 other people, and comes for the first time.\n\n" +
    "CPU time includes Postgres. The bare server has the cheaper of [two tuned " +
    'queries](../development/measuring.md#many-stars), with indexes of its own. The baseline "pushed" is ' +
    "Rookery with the stars' posts pushed like all others.",
  command: "stars --parts homes,cold",
  trial: "stars --parts homes,cold --scale 0.04 --seconds 1",
  seconds: 300,
  loadingSeconds: 120,
  figures: {
    cold: {
      what: "CPU time of the first three pages of Home",
      unit: unit("ms"),
      of: (ledger) => mean(ledger, ColdPages.work, withIndex.name),
      baseline: { what: "bare", of: (ledger) => mean(ledger, ColdPages.work, ColdPages.cheapestBare(ledger)) }
    },
    first: cpu("CPU time of the first page, one reader at a time", works.first, names.pulled, names.pushed),
    later: cpu("CPU time of that page 20 s and 150 posts later", works.later, names.pulled, names.pushed),
    firstOfMany: amongMany("CPU time of the first page with 100,000 stars", works.first),
    postOfMany: amongMany("CPU time of a star's post with 100,000 stars", works.post)
  }
} satisfies Run<Ledger>
