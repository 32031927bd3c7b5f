/** The published figures of the one-process program: with 2,000 people, with a million, and in a browser. */
import type { Effect } from "effect"
import type { Phase } from "../clients/Phases.ts"
import type { ClientsData } from "../clients/Report.ts"
import type { MillionData } from "../million/Report.ts"
import { highestSustained, p99MillisMax } from "../million/Run.ts"
import type * as FirstPost from "../web/FirstPost.ts"
import { type Figure, headlineRepeats, one, type Run, type Unit, unit } from "./Run.ts"

const phaseOf = (server: ClientsData[number] | undefined, name: string): Phase =>
  one(server?.runs[0]?.phases, (phase) => phase.name === name)

const besideBare = (what: string, as: Unit, name: string, of: (phase: Phase) => number): Figure<ClientsData> => ({
  what,
  unit: as,
  of: ([own]) => of(phaseOf(own, name)),
  baseline: { what: "bare", of: (servers) => of(phaseOf(servers.at(-1), name)) }
})

const rate = ({ perSecond }: Phase): number => perSecond
const cpuMillis = ({ micros }: Pick<Phase, "micros">): number => (micros["server"]! + micros["postgres"]!) / 1_000

/** `asking` is how the client accepts encodings. */
const pagesFor = ([own]: ClientsData, asking: string) =>
  one(own?.wire?.[0]?.reads, ({ connections, name }) => name === asking && connections > 1)

const clientsParts = "--parts reads,posts,likes,compression,bare --connections 32"

export const clients = {
  section: "Clients that never pause",
  method: "One process has 2,000 people, who each follow 100 others and have 50 posts. 32 connections read pages of " +
    "20 posts, or 64 connections write. Each connection sends its next request as soon as it has a response.\n\n" +
    "In this bench, the bare server reads each timeline with an SQL join. It writes posts or likes in batches, each with one " +
    "statement that also writes their counters and notifications. It has no rules, search or delivery.",
  command: `clients ${clientsParts} --seconds 8 --warm 8`,
  trial: `clients ${clientsParts} --scale 0.25 --seconds 1 --warm 1`,
  repeats: headlineRepeats,
  seconds: 300,
  figures: {
    reads: besideBare("home timelines per second", unit(), "reads", rate),
    posts: besideBare("posts per second, each to 100 followers", unit(), "posts", rate),
    likes: besideBare("likes per second", unit(), "likes", rate),
    memory: besideBare(
      "memory after the reads, without Postgres",
      unit("MB"),
      "reads",
      ({ residentBytes }) => residentBytes / 1e6
    ),
    firstReads: {
      what: "first home timelines per second after a start",
      unit: unit(),
      of: ([own]) => rate(phaseOf(own, "first reads"))
    },
    compressedReads: {
      what: "compressed home timelines per second, with 64 connections",
      unit: unit(),
      of: (data) => rate(pagesFor(data, "browser")),
      baseline: { what: "not compressed", of: (data) => rate(pagesFor(data, "nothing")) }
    },
    pageBytes: {
      what: "size of such a page",
      unit: unit("kB"),
      of: (data) => pagesFor(data, "browser").bodyBytes / 1_000,
      baseline: { what: "not compressed", of: (data) => pagesFor(data, "nothing").bodyBytes / 1_000 }
    }
  }
} satisfies Run<ClientsData>

const loneParts = "--parts lone-posts,lone-likes,bare"

export const loneWrites = {
  section: "Lone writes",
  method: "One process with 2,000 people gets eight posts or likes a second for a minute. That is too few to write " +
    "several at once. The CPU time includes Postgres and all background work.",
  command: `clients ${loneParts} --warm 8`,
  trial: `clients ${loneParts} --scale 0.25 --lone 2 --warm 1`,
  seconds: 330,
  figures: {
    lonePost: besideBare("CPU time of a lone post", unit("ms"), "lone-posts", cpuMillis),
    loneLike: besideBare("CPU time of a lone like", unit("ms"), "lone-likes", cpuMillis)
  }
} satisfies Run<ClientsData>

type Visits = MillionData["checkouts"][number]["visits"][number]

const ownVisits = ({ checkouts }: MillionData): Visits => checkouts[0]!.visits[0]!

const ofVisits = (what: string, as: Unit, of: (visits: Visits) => number): Figure<MillionData> => ({
  what,
  unit: as,
  of: (data) => of(ownVisits(data)),
  baseline: { what: "bare", of: ({ checkouts }) => of(checkouts.at(-1)!.visits[0]!) }
})

/** The highest rate at which no request failed, or else the lowest that was tried. */
const busiestStep = ({ steps }: Visits) =>
  steps.findLast(({ failures }) => Object.keys(failures).length === 0) ?? steps[0]!

/** The size of the million's database. */
const databaseSize = "8 GB"

export const million = {
  section: "A million people",
  method: "One process has 1,000,000 people, 20 million follows and 3 million posts. 1 % of the people make 30 % " +
    "of the visits. The others come rarely, so little of their data is cached. A visit reads Home, the " +
    "notifications and a thread, likes a post, and sometimes writes one. Only the newest 3 % of the posts " +
    "are searchable.\n\n" +
    "Visits arrive at a fixed rate, which rises until p99 is over 100 ms twice in a row. The bench then " +
    `tries the rate halfway between the highest that held and the next. The database has ${databaseSize}, ` +
    "and may not fit into the file cache. The figure for memory leaves that cache out.\n\n" +
    "The bare server has two more indexes for its timelines. It checks tokens, blocks and replies, but has " +
    "no groups or filters.",
  command: "million --parts visits,bare --rates 125,250,375,500,750,1000,1250 --seconds 15 --warm 30",
  trial: "million --parts visits,bare --scale 0.005 --rates 20 --seconds 2 --warm 1",
  seconds: 500,
  loadingSeconds: 900,
  figures: {
    median: ofVisits("median latency at 125 requests a second", unit("ms"), ({ steps }) => steps[0]!.latency.p50),
    p99: ofVisits("p99 at that rate", unit("ms"), ({ steps }) => steps[0]!.latency.p99),
    cpu: ofVisits("CPU time of such a request, with Postgres", unit("ms"), ({ steps }) => cpuMillis(steps[0]!)),
    rate: ofVisits(
      `requests per second: the highest rate with p99 under ${p99MillisMax} ms and no failure`,
      unit("", 3),
      ({ steps }) => highestSustained(steps)?.rate ?? 0
    ),
    busyP99: ofVisits(
      "p99 at that highest rate",
      unit("ms"),
      ({ steps }) => highestSustained(steps)?.latency.p99 ?? Number.NaN
    ),
    serverCpu: ofVisits(
      "CPU time of a request in the server, at the highest rate without a failure",
      unit("ms"),
      (visits) => busiestStep(visits).micros["server"]! / 1_000
    ),
    postgresCpu: ofVisits(
      "the same in Postgres",
      unit("ms"),
      (visits) => busiestStep(visits).micros["postgres"]! / 1_000
    ),
    memory: ofVisits(
      `memory with Postgres, for a database of ${databaseSize}`,
      unit("MB"),
      ({ steps }) => Math.max(...steps.map(({ megabytes }) => megabytes.server + megabytes.postgres))
    ),
    start: {
      what: "from the start to the first home timeline",
      unit: unit("s"),
      of: (data) => ownVisits(data).startSeconds
    }
  }
} satisfies Run<MillionData>

export const web = {
  section: "The web app",
  method: "Chromium loads a member's home with an empty cache, at 1.6 Mbit/s and 150 ms of latency (median of three).",
  command: "web --parts first-post",
  trial: "web --parts first-post --loads 1",
  seconds: 80,
  figures: {
    firstPost: {
      what: "until the first post is on screen",
      unit: unit("s"),
      of: ({ firstPost }) => one(firstPost, ({ page }) => page === "member: home").shownMillis / 1_000
    }
  }
} satisfies Run<Effect.Success<ReturnType<typeof FirstPost.measure>>["data"]>
