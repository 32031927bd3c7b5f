/** The tables and goals of the bench `for-you`. */
import { learned } from "@rookery/domain/forYou/Tuning"
import type { Goal, Report } from "../harness/Bench.ts"
import { format } from "../harness/Table.ts"
import type { Estimate, Replayed } from "./Replay.ts"
import type { Load, Scaled } from "./Scale.ts"
import { agreement, type Timed } from "./Search.ts"

export type Part = Pick<Report, "tables" | "goals">

const goals = { overPopularity: 3, overBest: -1, cpuMillis: 5, p99Millis: 50, timesSql: 20, bytes: 24, extraPercent: 5 }

const withMargin = ({ margin, mean }: Estimate): string => `${mean.toFixed(1)} ± ${margin.toFixed(1)}`

const leads = (what: string, lead: Estimate, goal: number): Goal => ({
  what: `lead over ${what}`,
  goal: `≥ ${goal} points`,
  measured: withMargin(lead),
  isMet: lead.mean >= goal
})

export const ofReplay = ({ asked, rankers, tunings, unshowable }: Replayed): Part => {
  const simple = rankers.slice(1)
  const best = simple.toSorted((a, b) => b.rate.mean - a.rate.mean)[0]!
  return {
    tables: [{
      title: `The next item was among the first 20, with 95 % intervals. ${asked} events; ${unshowable} left out`,
      columns: ["ranking", "hit rate, %", "lead of For you, points"],
      rows: rankers.map(({ lead, name, rate }, i) => [name, withMargin(rate), i === 0 ? "" : withMargin(lead)])
    }, {
      title: "What each round of the job kept, and its own measure on earlier events",
      columns: ["pace, minutes", ...learned, "hit rate, %", "of popularity, %"],
      rows: tunings.map(({ hits, paceMillis, popularHits, trials, weights }) => [
        paceMillis / 60_000,
        ...learned.map((source) => String(weights[source])),
        ...[hits, popularHits].map((count) => trials === 0 ? "no trials" : 100 * count / trials)
      ])
    }],
    goals: [
      leads(simple[0]!.name, simple[0]!.lead, goals.overPopularity),
      leads(`the best simple ranker, ${best.name}`, best.lead, goals.overBest)
    ]
  }
}

const meanMicros = (loads: ReadonlyArray<Load>): number =>
  loads.reduce((sum, one) => sum + one.micros, 0) / loads.length

const extra = (what: string, off: number, on: number): Goal => {
  const percent = 100 * (on / off - 1)
  return {
    what,
    goal: `≤ +${goals.extraPercent} %`,
    measured: `${format(percent)} %`,
    isMet: percent <= goals.extraPercent
  }
}

const faster = (what: string, ours: number, theirs: number): Goal => ({
  what,
  goal: `≥ ${goals.timesSql} ×`,
  measured: `${format(theirs / ours)} ×`,
  isMet: theirs / ours >= goals.timesSql
})

export const ofScale = ({ firstPages, home, inMemory, likes, loadSeconds, rate, searches, size }: Scaled): Part => {
  const { memory, sql, sqlWithSums } = searches
  const { p50, p99 } = firstPages.latency
  const bytes = inMemory.bytes / inMemory.engagements
  const search = (name: string, one: Timed) => [name, one.latency.p50, one.latency.p99, 100 * agreement(memory, one)]
  const cost = (name: string, off: ReadonlyArray<Load>, on: ReadonlyArray<Load>) => {
    const each = (loads: ReadonlyArray<Load>) => loads.map(({ micros }) => format(micros)).join(", ")
    return [name, each(off), each(on), [...off, ...on].reduce((sum, { failed }) => sum + failed, 0)]
  }
  return {
    tables: [{
      title: `First pages at ${rate}/s: ${format(size.accounts)} accounts, ${format(size.readers)} of them read`,
      columns: ["answered", "failed or popular list", "p50 ms", "p99 ms", "CPU µs", "engagements", "MB", "load s"],
      rows: [[
        firstPages.answered,
        firstPages.failed,
        p50,
        p99,
        firstPages.micros,
        inMemory.engagements,
        inMemory.bytes / 2 ** 20,
        loadSeconds
      ]]
    }, {
      title: "The search of the engagement alone, one at a time",
      columns: ["where", "p50 ms", "p99 ms", "same posts as in memory, %"],
      rows: [search("memory", memory), search("SQL", sql), search("SQL with a table of sums", sqlWithSums)]
    }, {
      title: "CPU time of other requests in all processes, µs",
      columns: ["request", "without For you", "with it", "failed"],
      rows: [cost("home", [home.off], [home.on]), cost("like", likes.off, likes.on)]
    }],
    goals: [
      {
        what: "CPU time of a first page",
        goal: `≤ ${goals.cpuMillis} ms`,
        measured: `${format(firstPages.micros / 1000)} ms: ${
          Object.entries(firstPages.byProcess).map(([name, micros]) => `${name} ${format(micros / 1000)}`).join(", ")
        }`,
        isMet: firstPages.micros <= goals.cpuMillis * 1000
      },
      {
        what: `p99 of a first page at ${rate}/s`,
        goal: `< ${goals.p99Millis} ms`,
        measured: `${format(p99)} ms, ${firstPages.failed} failed`,
        isMet: p99 < goals.p99Millis && firstPages.failed === 0
      },
      faster("p50 of a whole first page, against the search in SQL", p50, sql.latency.p50),
      faster("p50 of the search, against SQL", memory.latency.p50, sql.latency.p50),
      faster("p50 of the search, against SQL with a table of sums", memory.latency.p50, sqlWithSums.latency.p50),
      { what: "bytes per engagement", goal: `≤ ${goals.bytes}`, measured: format(bytes), isMet: bytes <= goals.bytes },
      extra("CPU time of a home read", home.off.micros, home.on.micros),
      extra("CPU time of a like", meanMicros(likes.off), meanMicros(likes.on))
    ]
  }
}
