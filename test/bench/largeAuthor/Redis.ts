/** Delivers the same post in Redis to as many timelines. Each is a full sorted set in the encoding for large sets. */
import { windowEntriesMax } from "@rookery/domain/Limits"
import { Effect } from "effect"
import { fillTimelines, idAt, timelineOf } from "../baselines/FillTimelines.ts"
import * as OwnRedis from "../baselines/OwnRedis.ts"
import * as RespClient from "../baselines/RespClient.ts"
import { type Way, zaddPipelined, zaddScript } from "../baselines/TimelinesInRedis.ts"
import * as BenchCluster from "../cluster/BenchCluster.ts"
import { processCpu } from "../harness/ProcessCpu.ts"
import type { LargeAuthorFigure } from "./LargeAuthor.ts"

const ways = [zaddPipelined, zaddScript]

/** Memory limit for the timelines of one measurement, and the size of a timeline and of an entry, in bytes. */
const memoryMax = 3e9
const timelineBytes = 1_000
const entryBytes = 130
/** There is no baseline if memory allows fewer entries in a timeline. */
const entriesMin = 10

/** Time limit for one method and size. No further post starts after it. */
const secondsMax = 5

/**
 * Timelines in one command or script, and the number of these in flight. Redis is never idle, and no command blocks it
 * for long.
 */
const timelinesAtOnce = 1_000
const inFlight = 8

const entriesOf = (followers: number): number =>
  Math.min(windowEntriesMax, Math.floor((memoryMax / followers - timelineBytes) / entryBytes))

/** Resolves with the last answer. */
const push = async (client: RespClient.RespClient, way: Way, id: string, followers: number): Promise<void> => {
  let at = 0
  const next = async (): Promise<void> => {
    while (at < followers) {
      const readers = Array.from({ length: Math.min(timelinesAtOnce, followers - at) }, (_, i) => timelineOf(at + i))
      at += readers.length
      const { bytes, replies } = way.deliver(id, readers)
      await client.send(bytes, replies)
    }
  }
  await Promise.all(Array.from({ length: inFlight }, next))
}

/** Checks that the last timeline contains the post and respects the maximum length. */
const check = async (client: RespClient.RespClient, way: Way, id: string, followers: number): Promise<void> => {
  const key = timelineOf(followers - 1)
  const length = await client.ask(RespClient.command("ZCARD", key))
  const newest = await client.ask(RespClient.command("ZRANGE", key, "-1", "-1"))
  if (length === `:${way.entries}\r\n` && newest.includes(id)) return
  throw new Error(
    `${way.name}: the last timeline has ${length.trim()} entries, and its newest is ${
      JSON.stringify(newest)
    } instead of ${id}`
  )
}

let posts = 0

const pushOnce = (client: RespClient.RespClient, pid: number, way: Way, followers: number) =>
  Effect.gen(function*() {
    const id = idAt(Date.now(), posts++)
    const watched = [{ name: "redis", pid }]
    const before = yield* processCpu(watched)
    const start = performance.now()
    yield* Effect.promise(() => push(client, way, id, followers))
    const seconds = (performance.now() - start) / 1_000
    const after = yield* processCpu(watched)
    yield* Effect.promise(() => check(client, way, id, followers))
    return { seconds, messages: undefined, cpuSeconds: after["redis"]! - before["redis"]! }
  })

/** Returns the median of as many posts as the time allows. The first one only warms up, if there are several. */
const measureWay = Effect.fnUntraced(
  function*(client: RespClient.RespClient, pid: number, way: Way, followers: number, repeats: number) {
    const runs = [yield* pushOnce(client, pid, way, followers)]
    let spent = runs[0]!.seconds
    while (runs.length <= repeats && spent < secondsMax) {
      const run = yield* pushOnce(client, pid, way, followers)
      spent += run.seconds
      runs.push(run)
    }
    const counted = runs.length > 1 ? runs.slice(1) : runs
    const middle = counted.sort((a, b) => a.seconds - b.seconds)[counted.length >> 1]!
    yield* BenchCluster.say(`${way.name} to ${followers} of ${way.entries}: ${(middle.seconds * 1_000).toFixed(1)} ms`)
    return { followers, mode: `Redis, ${way.name}`, entries: way.entries, ...middle } satisfies LargeAuthorFigure
  }
)

/** Uses a new server for each size, since stopping one is faster than emptying it. */
const measureSize = Effect.fnUntraced(function*(followers: number, repeats: number) {
  const server = yield* OwnRedis.start(["--zset-max-listpack-entries", "0"])
  const client = yield* OwnRedis.connect(server.port)
  const entries = entriesOf(followers)
  yield* Effect.promise(() => fillTimelines(client, zaddPipelined(entries), followers))
  return yield* Effect.forEach(ways, (way) => measureWay(client, server.pid, way(entries), followers, repeats))
})

/** Measures each method for each number of followers that memory allows, in the order of the methods. */
export const measureRedis = (sizes: ReadonlyArray<number>, repeats: number) =>
  Effect.map(
    Effect.forEach(
      sizes.filter((followers) => entriesOf(followers) >= entriesMin),
      (followers) => Effect.scoped(measureSize(followers, repeats))
    ),
    (figures) => ways.flatMap((_, i) => figures.map((ofSize) => ofSize[i]!))
  )
