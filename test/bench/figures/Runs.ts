/**
 * All published figures, and the runs that measure them. Together they take about five hours on two slow cores, so
 * a figure belongs here only if it helps somebody to choose or to size a server.
 */
import * as Cells from "../cells/Report.ts"
import { total } from "../cells/Usage.ts"
import type { Change, FailoverData } from "../failover/Report.ts"
import type { FanoutData } from "../fanout/Report.ts"
import type { ForYouData } from "../forYou/ForYou.ts"
import type { GossipData } from "../gossip/Gossip.ts"
import { judged, type MemoryData } from "../memory/Report.ts"
import type { StreamResult } from "../stream/Stream.ts"
import { day } from "./Day.ts"
import { fronts } from "./Fronts.ts"
import { growth, growthEight, growthLarge, growthTwo, growthWarm } from "./Growth.ts"
import { clients, loneWrites, million, web } from "./OneProcess.ts"
import { peak, peakClients } from "./Peak.ts"
import { type Figure, one, type Run, unit } from "./Run.ts"
import { splitLoad, splitSweep } from "./Split.ts"
import { stars } from "./Stars.ts"
import { surge } from "./Surge.ts"

const fanout = {
  section: "Delivery and memory",
  method: "Two runners deliver posts with about 400 followers each to 10,000 timelines in memory. The time includes " +
    "each post's commit. The baseline in Redis has only 2,000 timelines of 800 entries, which favours it.",
  command: "fanout --readers 10000 --seconds 5 --warm 15 --redis-timelines 2000",
  trial: "fanout --readers 2000 --seconds 1 --redis-timelines 1000",
  seconds: 110,
  figures: {
    deliveries: {
      what: "deliveries per second",
      unit: unit(),
      of: ({ rookery: { figure } }) => figure.deliveries / figure.totalSeconds,
      baseline: {
        what: "Redis sorted sets",
        of: ({ redis = [] }) =>
          Math.max(...redis.filter(({ name }) => name.startsWith("ZADD")).map((way) => way.deliveriesPerSecond))
      }
    },
    cpu: {
      what: "CPU time of a delivery, with Postgres",
      unit: unit("µs"),
      of: ({ rookery: { figure } }) => 1e6 * total({ ...figure.cpu, client: 0 }) / figure.deliveries
    }
  }
} satisfies Run<FanoutData>

const kilobytesOf = (...labels: ReadonlyArray<string>) => ({ units }: MemoryData): number =>
  labels.reduce((sum, label) => sum + judged(one(units, (item) => item.label === label)), 0) / 1_000

const memory = {
  section: "Delivery and memory",
  method:
    "Memory is what 6,000 full timelines and 5,000 sockets add to a runner and a front, after garbage collection.",
  command: "memory --scale 0.1 --readers 6000 --sockets 5000",
  trial: "memory --scale 0.1",
  seconds: 130,
  figures: {
    timeline: {
      what: "memory of a home timeline",
      unit: unit("kB"),
      of: kilobytesOf("timeline"),
      baseline: { what: "a Redis sorted set", of: kilobytesOf("timeline: Redis sorted set") }
    },
    stream: {
      what: "memory of an idle WebSocket",
      unit: unit("kB"),
      of: kilobytesOf("WebSocket on the front", "person in Session"),
      baseline: { what: "a bare `ws` server", of: kilobytesOf("WebSocket: bare ws") }
    }
  }
} satisfies Run<MemoryData>

const stream = {
  section: "Delivery and memory",
  method:
    "For the last row, a star's 10,000 followers each have a WebSocket on one front. The slowest of ten posts counts.",
  command: "stream --idle 0 --active 10000 --rates 1 --seconds 10",
  trial: "stream --idle 0 --active 500 --rates 1 --seconds 1",
  seconds: 80,
  figures: {
    last: {
      what: "from a star's post to the last socket",
      unit: unit("ms"),
      of: ({ steps }) => steps[0]!.late.max,
      baseline: { what: "Redis and a bare `ws` server", of: ({ bareSteps }) => bareSteps[0]!.late.max }
    }
  }
} satisfies Run<StreamResult>

const stepsOf = ({ results }: FailoverData, ...changes: ReadonlyArray<Change>) =>
  results.filter(({ change }) => changes.includes(change))

const slowestIn = (...changes: ReadonlyArray<Change>) => (data: FailoverData): number =>
  Math.max(...stepsOf(data, ...changes).map(({ slowest }) => slowest))

const failover = {
  section: "Failures",
  method:
    "1,000 people send 50 requests a second through HAProxy to two fronts and two or three runners. Meanwhile runners are added, stopped or frozen.",
  command: "failover --only runner",
  trial: "failover --only runner --scale 0.2",
  seconds: 90,
  figures: {
    planned: {
      what: "slowest request while a runner is added or drained",
      unit: unit("ms"),
      of: slowestIn("added", "drained"),
      baseline: { what: "no change", of: slowestIn("no change") }
    },
    killed: { what: "the same when a runner is killed", unit: unit("ms"), of: slowestIn("killed") },
    frozen: { what: "the same when a runner freezes", unit: unit("ms"), of: slowestIn("frozen", "continued") },
    errors: {
      what: "failed requests in all of these",
      unit: unit("", 3),
      of: ({ results }) => results.reduce((sum, { errors }) => sum + errors.length, 0)
    }
  }
} satisfies Run<FailoverData>

/** The number of cells among which one is measured. */
export const measuredCells = 4

const ofPost = (what: string, of: typeof Cells.logOf): Figure<Cells.Results> => {
  const among = (count: number) => ({ posts, spread }: Cells.Results) =>
    total(of(one(spread, ({ written }) => written.length === count))) / posts
  return { what, unit: unit("bytes"), of: among(measuredCells), baseline: { what: "a single database", of: among(1) } }
}

/** `interval` is the index of 5 or 30 minutes. */
const walOfRow = (compression: string, interval: 0 | 1) => ({ rows }: Cells.Results): number =>
  one(rows, ({ setting }) => setting === compression).inserted[interval]!

const cells = {
  section: "Cells",
  method: `1,500 people are spread over ${measuredCells} cells in one process. A post has about 200 followers in ` +
    "random cells, and gets 3 likes. A remote row is what a cell stores of another cell's post. Its WAL is " +
    "measured in a full table whose authors all post equally often, so that figure is on the high side.",
  command: `cells --scale 0.2 --people 1500 --cells 1,${measuredCells} --parts spread,rows`,
  trial: `cells --scale 0.02 --people 200 --cells 1,${measuredCells} --parts spread,rows`,
  seconds: 100,
  figures: {
    wal: ofPost("WAL of a post and its likes in each cell, without page images", Cells.logOf),
    kept: ofPost("what each cell keeps of them, without indexes", Cells.keptOf),
    rowWal: {
      what: "WAL of a remote row, with `pglz` and a checkpoint every 30 minutes",
      unit: unit("bytes"),
      of: walOfRow("pglz", 1),
      baseline: { what: "Postgres' defaults", of: walOfRow("off", 0) }
    }
  }
} satisfies Run<Cells.Results>

const gossip = {
  section: "Cells",
  method:
    "A link carries one cell's posts and likes to another, in full batches. Its time counts from the received bytes to the commit.",
  command: "gossip --announcements 30000 --million 1000",
  trial: "gossip --scale 0.1 --million 1000",
  seconds: 50,
  figures: {
    rows: {
      what: "remote posts that one link stores per second",
      unit: unit(),
      of: ({ figures }) => one(figures, (way) => way.origins === 1 && way.messages === 10).announcementsPerSecond,
      baseline: {
        what: "plain `INSERT`s of as many rows",
        of: ({ bare }) => one(bare, ({ connections }) => connections === 1).postsPerSecond
      }
    },
    likes: { what: "likes that one link stores per second", unit: unit(), of: (data) => data.ownPosts.likesPerSecond },
    scans: { what: "posts that repair scans per second", unit: unit(), of: (data) => data.ownPosts.scannedPerSecond }
  }
} satisfies Run<GossipData>

const replayOf = (file: string, what: string, method = ""): Run<ForYouData> => ({
  section: "Ranking",
  method,
  command: `for-you --events DATA/${file} --samples 2000`,
  trial: `for-you --events DATA/${file} --samples 300`,
  seconds: 40,
  figures: {
    hits: {
      what,
      unit: unit("%", 3),
      of: ({ replay }) => replay!.rankers[0]!.rate,
      baseline: {
        what: "the best of four simple rankers",
        of: ({ replay }) => replay!.rankers.slice(1).toSorted((a, b) => b.rate.mean - a.rate.mean)[0]!.rate
      }
    }
  }
})

export const runs = {
  peak,
  peakClients,
  day,
  clients,
  loneWrites,
  million,
  stars,
  surge,
  web,
  fanout,
  memory,
  stream,
  failover,
  fronts,
  growthWarm,
  growthTwo,
  growthEight,
  growth,
  growthLarge,
  splitSweep,
  splitLoad,
  cells,
  gossip,
  twitter: replayOf(
    "twitter-links-2010-events.txt.gz",
    "links shared on Twitter in 2010",
    `The bench replays public data from the repository \`slingling/MS-HGAT\`. It counts how often "For you" has the ` +
      "item that a person chose next among its first 20, with 95 % intervals. The data has no follows, and many of its " +
      "Twitter accounts are bots. So these figures only show whether a change made the ranking worse."
  ),
  android: replayOf(
    "android-slow-events.txt.gz",
    "the data set called Android. Its clock is sped up 136 times, so that events come as often as in a small community"
  )
}
