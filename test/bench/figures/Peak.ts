/** The published figures of the peak hour of 100,000 daily users. */
import type { Measurement } from "../peak/Measurement.ts"
import { cpuOf, highestRate, type PeakData, statementsOf } from "../peak/Report.ts"
import type { Name } from "../peak/Subject.ts"
import { type Figure, headlineRepeats, one, type Run, type Unit, unit } from "./Run.ts"

type Of = (measurement: Measurement) => number

/** Throws if the machine did not let the bench limit the memory, since the pages say that it did. */
const limited = ({ measurements }: PeakData): ReadonlyArray<Measurement> => {
  const unlimited = measurements.find(({ memory }) => !memory.startsWith("limited"))
  if (unlimited !== undefined) throw new Error(`memory was ${unlimited.memory}`)
  return measurements
}

const picking = (name: Name, wanted: Measurement["part"], of: Of) => (data: PeakData): number =>
  of(one(limited(data), ({ part, server }) => server === name && part === wanted))

const besideBare = (what: string, as: Unit, of: Of): Figure<PeakData> => ({
  what,
  unit: as,
  of: picking("rookery", "plain", of),
  baseline: { what: "bare", of: picking("bare", "plain", of) }
})

const alone = (part: Measurement["part"], what: string, as: Unit, of: Of): Figure<PeakData> => ({
  what,
  unit: as,
  of: picking("rookery", part, of)
})

/** Throws if the server sustained none of the rates, since its limit is then unknown. */
const rateOf = (name: Name) => (data: PeakData): number => {
  const rate = highestRate(limited(data), name)
  if (rate === 0) throw new Error("the lowest of --rates is too high for this machine")
  return rate
}

/** Throws if a stream was lost, since the pages say that all of them were open. */
const reconnectSeconds = ({ streams }: PeakData): number => {
  const own = streams.filter(({ server }) => server === "rookery")
  if (own.some(({ open, wanted }) => open < wanted)) throw new Error("some idle streams were lost")
  return one(own, ({ part }) => part === "reconnect").seconds
}

const gigabytesOf: Of = ({ heap }) => heap.rssMax / 1e9

const trial = "--scale 0.01 --rate 20 --minutes 0.1 --seconds 1 --warm 1"
const kept = { loadingSeconds: 150, keptIn: "peak" }

export const peak = {
  section: "The peak hour",
  method: "One process serves 100,000 daily users, who follow 20 others on average. The database has a week of " +
    "their posts, which is 2.7 GB. Each person visits eight times a day, which makes about 60 reads, four " +
    "likes and two posts a day. At the peak, the server gets 230 requests a second, which is three times " +
    "the mean.\n\n" +
    "The server, Postgres and their file cache are limited to 4 GB together. Everybody has visited once " +
    "before, so the caches are warm. A measurement takes two minutes. If no major garbage collection has " +
    "come by itself after two thirds of that time, the bench forces one.\n\n" +
    "The visits open no streams, and share their connections as they do behind a proxy. People pause for " +
    'only a second or two between requests. The bench leaves out TLS, rate limits, pictures, "For you" and ' +
    "the nightly job.\n\n" +
    "For the last row, people only load their reading positions for 15 s, at the same rate. The time includes the " +
    "server's background work.",
  command: "peak --parts plain,kinds --kinds markers --minutes 4 --seconds 15",
  trial: `peak --parts plain,kinds --kinds markers ${trial}`,
  repeats: headlineRepeats,
  seconds: 900,
  ...kept,
  figures: {
    p99: besideBare("response time, p99", unit("ms"), ({ latency }) => latency.p99),
    cpu: besideBare("CPU time of a request", unit("ms", 3), cpuOf),
    postgresCpu: besideBare("Postgres' part of that time", unit("ms"), ({ postgresMillis }) => postgresMillis),
    statements: besideBare("SQL statements in a visit", unit(), statementsOf),
    memory: besideBare("highest memory of the server, without Postgres", unit("GB"), gigabytesOf),
    fromMemory: {
      what: "CPU time of a request that is answered from memory",
      unit: unit("ms"),
      of: ({ kinds }) => one(kinds, ({ kind, server }) => server === "rookery" && kind === "markers").nodeMillis,
      baseline: { what: "an empty answer of `node:http`", of: ({ emptyMillis }) => emptyMillis! }
    }
  }
} satisfies Run<PeakData>

export const peakClients = {
  section: "The peak hour with real clients",
  method: "This run repeats [the peak hour](#the-peak-hour) of 100,000 daily users, and measures it for 20 " +
    "minutes. As real apps do, each visit opens a connection and a stream of its own, and 10,000 more " +
    "streams are open and idle. Then all idle streams close and reconnect at once, as after the restart of " +
    "a proxy.\n\n" +
    "For the last row of the table, the streams are closed, and the rate of requests rises in steps of " +
    "about a quarter. A step has 69,000 requests, so it lasts only 36 s at 1,900 requests a second. The " +
    "bench forces a major garbage collection if a step has none. The highest step that held counts, even if " +
    "a lower one failed.",
  command: "peak --parts clients,reconnect,rates --rates 700,950,1200,1500,1900,2400,3000",
  trial: `peak --parts clients,reconnect,rates --rates 40 ${trial}`,
  seconds: 2_700,
  ...kept,
  figures: {
    p99: alone("clients", "response time, p99", unit("ms"), ({ latency }) => latency.p99),
    slowest: alone("clients", "slowest request", unit("ms"), ({ latency }) => latency.max),
    failed: alone("clients", "refused or failed requests", unit("", 3), ({ failed }) => failed),
    serverCpu: alone("clients", "CPU time of a request in the server", unit("ms"), ({ nodeMillis }) => nodeMillis),
    postgresCpu: alone("clients", "CPU time of a request in Postgres", unit("ms"), (it) => it.postgresMillis),
    statements: alone("clients", "SQL statements in a visit", unit(), statementsOf),
    memory: alone("clients", "highest memory of the server, without Postgres", unit("GB"), gigabytesOf),
    hits: alone("clients", "posts that came from the cache, at the end", unit("%"), (it) => 100 * it.postHits.atEnd!),
    reconnect: { what: "time until 10,000 streams have reconnected", unit: unit("s"), of: reconnectSeconds },
    meanwhile: alone("reconnect", "slowest request during that time", unit("ms"), ({ latency }) => latency.max),
    refused: alone(
      "reconnect",
      "refused or failed requests in the 20 s around it",
      unit("", 3),
      ({ failed }) => failed
    ),
    rate: {
      what: "highest rate with a p99 under 100 ms and no load shedding",
      unit: unit("requests/s", 3),
      of: rateOf("rookery"),
      baseline: { what: "bare", of: rateOf("bare") }
    }
  }
} satisfies Run<PeakData>
