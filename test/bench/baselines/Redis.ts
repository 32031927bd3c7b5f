/** Measures how many deliveries per second Redis reaches alone. Fan-out must be as fast. */
import { windowEntriesMax } from "@rookery/domain/Limits"
import { higgsFollowerCounts } from "@rookery/testkit/GraphShape"
import * as Seeded from "@rookery/testkit/Seeded"
import { Effect } from "effect"
import { type Bench, type BenchOptions, whole } from "../harness/Bench.ts"
import { fillTimelines, idAt, timelineOf } from "./FillTimelines.ts"
import * as OwnRedis from "./OwnRedis.ts"
import * as RespClient from "./RespClient.ts"
import { listScript, type Way, zaddPipelined, zaddScript } from "./TimelinesInRedis.ts"

/** The result of one method. */
export interface RedisFigure {
  readonly name: string
  readonly deliveriesPerSecond: number
  readonly posts: number
}

/**
 * Number of full timelines. The fan-out bench has more, but 100,000 sorted sets of 800 entries would take 10 GB. Fewer
 * timelines fit the CPU caches better, which favours Redis.
 */
const timelinesAtFull = 20_000
const postsInFlight = 8

/** Delivers posts for `seconds`. The authors have 403 followers on average. */
const deliver = async (client: RespClient.RespClient, way: Way, timelines: number, seconds: number, seed: number) => {
  const random = Seeded.make(seed)
  const counts = higgsFollowerCounts(403).map((count) => Math.min(count, timelines >> 1))
  const until = performance.now() + seconds * 1000
  const started = performance.now()
  let deliveries = 0
  let posts = 0
  const post = async (): Promise<void> => {
    while (performance.now() < until) {
      const count = random.pick(counts)
      const from = random.int(timelines)
      // The stride and the number of timelines have no common factor, so the readers are spread without repeats.
      const readers = Array.from({ length: count }, (_, i) => timelineOf((from + i * 7919) % timelines))
      const { bytes, replies } = way.deliver(idAt(Date.now(), posts++ & 0xfff), readers)
      await client.send(bytes, replies)
      deliveries += count
    }
  }
  await Promise.all(Array.from({ length: postsInFlight }, post))
  return { name: way.name, deliveriesPerSecond: deliveries / ((performance.now() - started) / 1000), posts }
}

const measureWay = Effect.fnUntraced(function*(port: number, way: Way, timelines: number, options: BenchOptions) {
  const client = yield* OwnRedis.connect(port)
  return yield* Effect.promise(async () => {
    await client.ask(RespClient.command("FLUSHALL"))
    await fillTimelines(client, way, timelines)
    return deliver(client, way, timelines, options.seconds, options.seed)
  })
})

/** Measures all methods, one after the other, on a separate Redis. */
export const measureRedis = (options: BenchOptions) =>
  Effect.scoped(Effect.gen(function*() {
    const server = yield* OwnRedis.start()
    const timelines = Math.max(1000, whole(options, "redis-timelines", Math.round(timelinesAtFull * options.scale)))
    return yield* Effect.forEach(
      [zaddPipelined, zaddScript, listScript],
      (way) => Effect.scoped(measureWay(server.port, way(windowEntriesMax), timelines, options))
    )
  }))

export const redisTable = (figures: ReadonlyArray<RedisFigure>) => ({
  title: "Redis alone: timelines of 800, posts to 403 followers on average",
  columns: ["way", "deliveries/s", "posts"],
  rows: figures.map((figure) => [figure.name, figure.deliveriesPerSecond, figure.posts])
})

export const redis: Bench = {
  name: "redis",
  about: "only the Redis baselines of fanout",
  options: { "redis-timelines": `timelines in Redis (${timelinesAtFull})` },
  run: (options) =>
    Effect.map(measureRedis(options), (figures) => ({
      tables: [redisTable(figures)],
      charts: [{
        name: "deliveries",
        title: "Deliveries per second in Redis",
        kind: "bars" as const,
        x: { label: "way" },
        y: { label: "deliveries/s" },
        series: figures.map((figure) => ({ label: figure.name, points: [[0, figure.deliveriesPerSecond] as const] }))
      }],
      goals: [],
      data: figures
    }))
}
