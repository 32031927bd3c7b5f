/** The arithmetic of capacity.md and install.md: what a service needs, from assumptions and published figures. */
import { visitsPerDay } from "../day/Visits.ts"
import { type Lookup, markdownTable, rounded } from "./Format.ts"
import { measuredCells } from "./Runs.ts"

/** For each daily user at the peak. */
const peak = { reads: 0.002, posts: 0.0002, streams: 0.1 }
/** The peak is this many times the mean. */
const peakFactor = 3
const post = { followers: 200, likes: 3 }
/** Cores are half busy at the peak, and indexes are as large as the rows. */
const [reserve, withIndexes] = [2, 2]
const secondsOfYear = 365 * 86_400
/** The share of all posts that somebody in a cell follows, among 60 cells with random follows. */
const followedShare = 0.79
/** Dollars a month. */
const prices = { core: 30, storedTerabyte: 300, sentTerabyte: 10 }

const sizes = [
  { name: "10,000", users: 1e4, cells: 1 },
  { name: "1 million", users: 1e6, cells: 1 },
  { name: "150 million, in 60 cells", users: 150e6, cells: 60 }
]

const inBytes = (bytes: number, per = ""): string => {
  const step = Math.max(0, Math.min(4, Math.floor(Math.log10(bytes) / 3)))
  return rounded(bytes / 1_000 ** step, { symbol: `${["B", "kB", "MB", "GB", "TB"][step]}${per}`, digits: 2 })
}

const plain = (value: number, symbol = ""): string => rounded(value, { symbol, digits: 2 })

/** The buffers of a request in all of eight cells, relative to one process. No run has more cells. */
const cellsFactor = ({ baseline }: Lookup): number =>
  baseline("growthLarge", "withWrites8") / baseline("growthLarge", "withWrites1")

const loadOf = ({ value }: Lookup, users: number, costFactor = 1) => {
  const [reads, posts] = [users * peak.reads, users * peak.posts]
  const requests = reads + posts * (1 + post.likes)
  const cores = {
    server: reserve * costFactor * requests * value("million", "serverCpu") / 1e3,
    postgres: reserve * costFactor * requests * value("million", "postgresCpu") / 1e3,
    fanout: reserve * posts * post.followers * value("fanout", "cpu") / 1e6
  }
  return { cores, posts, reads, requests }
}

const columnOf = (lookup: Lookup, { cells, users }: (typeof sizes)[number]): Record<string, string> => {
  const { baseline, value } = lookup
  const { cores, posts, reads, requests } = loadOf(lookup, users, cells === 1 ? 1 : cellsFactor(lookup))
  const memory = 1e3 * users * (value("memory", "timeline") + peak.streams * value("memory", "stream"))
  const keptBytes = cells === 1 ? baseline("cells", "kept") : measuredCells * value("cells", "kept")
  const growth = withIndexes * keptBytes * posts / peakFactor * secondsOfYear
  const sent = 1e3 * reads * value("clients", "pageBytes")
  const remoteRows = followedShare * posts * (cells - 1) / cells
  const ofCell = (text: string): string => cells === 1 ? "" : text
  const dollars = prices.core * (cores.server + cores.postgres + cores.fanout) +
    (prices.storedTerabyte * growth + prices.sentTerabyte * sent / peakFactor * secondsOfYear / 12) / 1e12
  return {
    "requests per second at the peak": plain(requests),
    "cores for Rookery: requests and deliveries": plain(cores.server + cores.fanout),
    "cores for Postgres": plain(cores.postgres),
    "memory for timelines and streams": inBytes(memory),
    "growth of the databases in a year": inBytes(growth),
    "sent to clients at the peak": inBytes(sent, "/s"),
    "dollars a month for cores, traffic and a year's data": cells === 1 ? plain(dollars) : "",
    "remote rows per second in each cell": ofCell(plain(remoteRows)),
    "links needed to receive these rows, at the measured rate of one link": ofCell(
      plain(Math.ceil(remoteRows / value("gossip", "rows")))
    ),
    "WAL of these rows, with Postgres' defaults": ofCell(inBytes(remoteRows * baseline("cells", "rowWal"), "/s")),
    "with [other settings](postgres.md#wal-of-a-busy-server)": ofCell(
      inBytes(remoteRows * value("cells", "rowWal"), "/s")
    )
  }
}

/** Bytes of the machine's 4 GB that are left beside Postgres, the caches and the program. */
const freeBytes = 1e9

/** One process can use one core, which leaves the other as the reserve. */
const oneMachine = ({ value }: Lookup): string => {
  const visitMillis = value("day", "smallCpu")
  const byCpu = 86_400_000 / (peakFactor * visitsPerDay * visitMillis)
  const byMemory = freeBytes / (1e3 * (value("memory", "timeline") + peak.streams * value("memory", "stream")))
  return `**Two cores and 4 GB hold about ${
    rounded(Math.min(byCpu, byMemory), { symbol: "", digits: 1 })
  } daily users**, by extrapolation from [an ordinary day](benchmarks.md#an-ordinary-day) of 800 people. ` +
    `With little cache, the visits of ${
      plain(byCpu)
    } keep one core busy at the peak, and the timelines and streams of ${plain(byMemory)} fill 1 GB. ` +
    "That leaves out pictures, live events, and a database that outgrows the memory. The table assumes cold caches instead:"
}

export const estimates = (lookup: Lookup): string => {
  const columns = sizes.map((size) => columnOf(lookup, size))
  const factor = plain(cellsFactor(lookup), "times")
  return [
    oneMachine(lookup),
    "",
    `- At the peak, 1,000 daily users cause ${1e3 * peak.reads} reads and ${
      1e3 * peak.posts
    } posts a second, and keep ${1e3 * peak.streams} streams open. The peak is ${peakFactor} times the mean.`,
    `- A post goes to ${post.followers} timelines and gets ${post.likes} likes. A request costs what it does [with a million people](benchmarks.md#a-million-people).`,
    `- With cells, a request costs ${factor} as much, in Postgres and in Rookery. That is the [measured ratio](benchmarks.md#growth) of buffers for 8 cells and the large data set.`,
    "- Cores are as fast as the measured ones, and half busy at the peak. Indexes take as much space as rows. Nothing is archived.",
    `- Among 60 cells, each needs rows for ${100 * followedShare} % of the others' posts, as with random follows.`,
    `- A month costs $${prices.core} for a core, $${prices.storedTerabyte} for a TB in three copies, and $${prices.sentTerabyte} for a sent TB.`,
    "",
    markdownTable(
      ["daily users", ...sizes.map(({ name }) => name)],
      Object.keys(columns[0]!).map((row) => [row, ...columns.map((column) => column[row]!)])
    )
  ].join("\n")
}

/** A process uses about one core. A cluster has at least two fronts and two runners, so that one can fail. */
const clusterMin = 4
const gigabytes = { process: 3, postgresCore: 2 }

/** The table of install.md. */
export const sizing = (lookup: Lookup): string => {
  const ofCluster = (users: number): Array<string> => {
    const { fanout, postgres, server } = loadOf(lookup, users).cores
    const [processes, forPostgres] = [Math.max(clusterMin, Math.round(server + fanout)), Math.round(postgres)]
    return [
      users.toLocaleString("en-GB"),
      `${plain(processes)} fronts and runners`,
      `${plain(processes)}, and ${plain(forPostgres)} for Postgres`,
      plain(gigabytes.process * processes + gigabytes.postgresCore * forPostgres, "GB")
    ]
  }
  return markdownTable(
    ["daily users", "processes", "cores", "memory"],
    [["1,000", "one process", "2", "2 GB"], ["10,000", "one process", "2", "4 GB"], ofCluster(1e5), ofCluster(1e6)]
  )
}
