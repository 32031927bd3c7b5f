/** The arithmetic of capacity.md and install.md: what a service needs, from the peak hour and other published figures. */
import { visitsPerDay } from "../day/Visits.ts"
import { fullSize } from "../peak/Peak.ts"
import { type Lookup, markdownTable, rounded } from "./Format.ts"
import { measuredCells } from "./Runs.ts"

/** The peak is this many times the mean. */
const peakFactor = 3
const postsPerDay = 2
const secondsOfDay = 86_400
/** For each daily user at the peak. Requests and posts are per second. */
const peak = {
  requests: fullSize.rate / fullSize.people,
  posts: peakFactor * postsPerDay / secondsOfDay,
  streams: fullSize.streams / fullSize.people
}
/** The share of requests that is assumed to fetch a whole page of posts. */
const pageShare = 0.3
/** Cores are half busy at the peak, and indexes are as large as the rows. */
const [reserve, withIndexes] = [2, 2]
const secondsOfYear = 365 * secondsOfDay
/** The share of all posts that somebody in a cell follows, among 60 cells with random follows. */
const followedShare = 0.79
/** Dollars a month. */
const prices = { core: 30, storedTerabyte: 300, sentTerabyte: 10 }

interface Size {
  readonly name: string
  readonly users: number
  readonly cells: number
}

const measured: Size = { name: fullSize.people.toLocaleString("en-GB"), users: fullSize.people, cells: 1 }
const million: Size = { name: "1 million", users: 1e6, cells: 1 }
const sizes: ReadonlyArray<Size> = [measured, million, { name: "150 million, in 60 cells", users: 150e6, cells: 60 }]

const inBytes = (bytes: number, per = ""): string => {
  const step = Math.max(0, Math.min(4, Math.floor(Math.log10(bytes) / 3)))
  return rounded(bytes / 1_000 ** step, { symbol: `${["B", "kB", "MB", "GB", "TB"][step]}${per}`, digits: 2 })
}

const plain = (value: number, symbol = ""): string => rounded(value, { symbol, digits: 2 })

/** The buffers of a request in all of eight cells, relative to one process. No run has more cells. */
const cellsFactor = ({ baseline }: Lookup): number =>
  baseline("growthLarge", "withWrites8") / baseline("growthLarge", "withWrites1")

/** Beyond the measured size, the caches no longer hold everybody, as in the bench `million`. */
const coresOf = (lookup: Lookup, { cells, users }: Size) => {
  const run = users <= measured.users ? "peakClients" : "million"
  const coresPerMilli = reserve * (cells === 1 ? 1 : cellsFactor(lookup)) * users * peak.requests / 1e3
  return {
    server: coresPerMilli * lookup.value(run, "serverCpu"),
    postgres: coresPerMilli * lookup.value(run, "postgresCpu")
  }
}

const columnOf = (lookup: Lookup, size: Size): Record<string, string> => {
  const { baseline, value } = lookup
  const { cells, users } = size
  const [cores, posts, requests] = [coresOf(lookup, size), users * peak.posts, users * peak.requests]
  const memory = 1e3 * users * (value("memory", "timeline") + peak.streams * value("memory", "stream"))
  const keptBytes = cells === 1 ? baseline("cells", "kept") : measuredCells * value("cells", "kept")
  const growth = withIndexes * keptBytes * posts / peakFactor * secondsOfYear
  const sent = 1e3 * pageShare * requests * value("clients", "pageBytes")
  const remoteRows = followedShare * posts * (cells - 1) / cells
  const ofCell = (text: string): string => cells === 1 ? "" : text
  const dollars = prices.core * (cores.server + cores.postgres) +
    (prices.storedTerabyte * growth + prices.sentTerabyte * sent / peakFactor * secondsOfYear / 12) / 1e12
  return {
    "requests per second at the peak": plain(requests),
    "cores for Rookery": plain(cores.server),
    "cores for Postgres": plain(cores.postgres),
    "memory for full timelines, and streams": inBytes(memory),
    "growth of the databases in a year": inBytes(growth),
    "sent to clients at the peak": inBytes(sent, "/s"),
    "dollars a month for cores, traffic and a year's data": cells === 1 ? plain(dollars) : "",
    "remote posts that each cell stores per second": ofCell(plain(remoteRows)),
    "links that a cell needs to receive them": ofCell(plain(Math.ceil(remoteRows / value("gossip", "rows")))),
    "WAL of these posts, with Postgres' defaults": ofCell(inBytes(remoteRows * baseline("cells", "rowWal"), "/s")),
    "the same with [other settings](postgres.md#wal-of-a-busy-server)": ofCell(
      inBytes(remoteRows * value("cells", "rowWal"), "/s")
    )
  }
}

const whatWasRun = ({ value }: Lookup): string => {
  const exactly = (figure: "failed" | "rate"): string =>
    rounded(value("peakClients", figure), { symbol: "", digits: 3 })
  const [streams, p99] = [plain(fullSize.streams), plain(value("peakClients", "p99"), "ms")]
  return [
    `**One server with two cores and 4 GB [was run](benchmarks.md#the-peak-hour-with-real-clients) with ${measured.name} daily users**, who follow 20 others on average.`,
    `For 20 minutes it had ${fullSize.rate} requests a second and ${streams} open streams.`,
    `It answered 99 % of the requests within ${p99}, and ${exactly("failed")} requests failed or were refused.`,
    `Without streams, it kept up with a short burst of ${exactly("rate")} requests a second.`,
    "",
    "The run with 100,000 users shows a reserve of CPU time, but not of memory. Its database had only a week of posts. An older database no longer fits into the file cache, so",
    'Postgres reads more from disk, and no bench covers that. The run also left out TLS, pictures, "For you" and the nightly job. Add memory as your server ages.'
  ].join("\n")
}

export const estimates = (lookup: Lookup): string => {
  const columns = sizes.map((size) => columnOf(lookup, size))
  return [
    whatWasRun(lookup),
    "",
    `**Everything else on this page is extrapolated.** In the table, only the requests and cores for ${measured.name} users come from a run at that size.`,
    "",
    markdownTable(
      ["daily users", ...sizes.map(({ name }) => name)],
      Object.keys(columns[0]!).map((row) => [row, ...columns.map((column) => column[row]!)])
    ),
    "",
    "The table assumes the following:",
    "",
    `- Each daily user visits ${visitsPerDay} times a day and writes ${postsPerDay} posts. At the peak, the load is ${peakFactor} times the mean, and ${
      100 * peak.streams
    } % of the people have a stream open. ${100 * pageShare} % of the requests fetch a page of posts.`,
    "- With a million users or more, the caches no longer hold everybody. So a request costs what it did [with a million people who come rarely](benchmarks.md#a-million-people).",
    "- For the growth of the databases and for remote posts, people are better connected than in the peak hour: a post has 200 followers and gets 3 likes.",
    `- With cells, a request costs another ${
      plain(cellsFactor(lookup), "times")
    } as much. That is how many more buffers [eight cells](benchmarks.md#growth) touched than one database, with the large data set.`,
    "- Cores are half busy at the peak, and as fast as in the bench that a column comes from. [Benchmarks](benchmarks.md) names the version and machine of each bench.",
    "- Indexes take as much space as rows, and nothing is archived.",
    `- With 60 cells, somebody in a cell follows the authors of ${
      100 * followedShare
    } % of the other cells' posts, as happens with random follows. The cell stores a row for each of these remote posts.`,
    `- A month costs $${prices.core} for a core, $${prices.storedTerabyte} for a TB in three copies, and $${prices.sentTerabyte} for a sent TB.`
  ].join("\n")
}

const gigabytes = { process: 3, postgresCore: 2 }

/** The table of install.md. */
export const sizing = (lookup: Lookup): string => {
  const { postgres, server } = coresOf(lookup, million)
  // A process uses about one core.
  const [processes, forPostgres] = [Math.round(server), Math.round(postgres)]
  return markdownTable(
    ["daily users", "processes", "cores", "memory", "basis"],
    [
      ["up to 1,000", "one process", "2", "2 GB", "estimated"],
      [
        `up to ${measured.name}`,
        "one process",
        "2",
        "4 GB",
        "[measured](benchmarks.md#the-peak-hour-with-real-clients)"
      ],
      [
        million.name,
        `${plain(processes)} fronts and runners`,
        `${plain(processes)}, and ${plain(forPostgres)} for Postgres`,
        plain(gigabytes.process * processes + gigabytes.postgresCore * forPostgres, "GB"),
        "extrapolated"
      ]
    ]
  )
}
