/**
 * Says how this process is doing, for the page for the cluster. Rates compare the counters with those of an earlier
 * call, so nothing is sampled while nobody asks.
 */
import { Effect, type Scope } from "effect"
import * as Counters from "./Counters.ts"
import * as Metrics from "./Metrics.ts"
import { targetShare } from "./Scaling.ts"
import * as SlowRoutes from "./slow/SlowRoutes.ts"

/** Each read of a home timeline that a runner answers counts in one of them. */
export const homeReads = { fromMemory: 0, withPostgres: 0 }

/** What only the actors' code knows. */
export interface Runner {
  readonly authors: () => number
  readonly postOwners: () => number
  readonly timelinesMax: number
  readonly graphBytesMax: number
}

const runners = new Set<Runner>()

/** Makes this process report as a runner until the scope closes. */
export const addRunner = (runner: Runner): Effect.Effect<void, never, Scope.Scope> =>
  Effect.asVoid(
    Effect.acquireRelease(Effect.sync(() => runners.add(runner)), () => Effect.sync(() => runners.delete(runner)))
  )

const counters = {
  requests: () => Counters.total(Metrics.httpRequests),
  busMessages: () => Metrics.busMessages.at("out").value,
  fullMailboxes: () => Metrics.retries.at("MailboxFull").value,
  poolWait: () => Metrics.poolWaitSeconds.value,
  deliveries: () => Metrics.deliveries.value,
  memoryReads: () => homeReads.fromMemory,
  postgresReads: () => homeReads.withPostgres,
  loads: () => Metrics.windowLoads.value,
  evictions: () => Metrics.windowEvictions.value,
  graphLoads: () => Metrics.graphListsLoaded.value
}

interface Sample {
  /** By `performance.now()`. */
  readonly at: number
  readonly counts: ReadonlyMap<string, number>
  /** By the cell that the posts came from. */
  readonly delays: ReadonlyMap<string, { readonly posts: number; readonly seconds: number }>
}

const take = (): Sample => ({
  at: performance.now(),
  counts: new Map(Object.entries(counters).map(([name, count]) => [name, count()])),
  delays: new Map(
    Counters.labelled(Metrics.gossipDelaySeconds).map((
      [[cell = ""], { buckets, sum }]
    ) => [cell, { posts: buckets.reduce((all, count) => all + count, 0), seconds: sum }])
  )
})

const windowMillis = 15_000
const apartMillis = 1_000

/** Oldest first, at least `apartMillis` apart. The first stands for the start of the process. */
const samples: Array<Sample> = [{ at: 0, counts: new Map(), delays: new Map() }]

/** Returns the oldest sample of the window. After a pause it is an older one, until a newer is old enough. */
const earlierThan = (now: Sample): Sample => {
  while (samples.length > 1 && now.at - samples[0]!.at > windowMillis && now.at - samples[1]!.at >= apartMillis) {
    samples.shift()
  }
  if (now.at - samples.at(-1)!.at >= apartMillis) samples.push(now)
  return samples[0]!
}

export const read = (version: string) => {
  const now = take()
  const before = earlierThan(now)
  const seconds = (now.at - before.at) / 1_000
  const rate = (name: keyof typeof counters): number =>
    (now.counts.get(name)! - (before.counts.get(name) ?? 0)) / seconds
  const needed = Math.max(Metrics.frontsNeeded.value, Metrics.runnersNeeded.value)
  const reads = rate("memoryReads") + rate("postgresReads")
  const timelines = Metrics.residentTimelines.value
  const runner = [...runners].at(-1)
  return {
    version,
    seconds,
    load: needed * targetShare,
    needed,
    memory_bytes: process.memoryUsage.rss(),
    requests_per_second: rate("requests"),
    streams: Counters.gaugeValue(Metrics.streams),
    bus_messages_per_second: rate("busMessages"),
    full_mailboxes_per_second: rate("fullMailboxes"),
    pool_waiters: rate("poolWait"),
    lags: [...now.delays].flatMap(([cell, sum]) => {
      const earlier = before.delays.get(cell) ?? { posts: 0, seconds: 0 }
      const posts = sum.posts - earlier.posts
      return posts > 0 ? [{ cell, posts, seconds: (sum.seconds - earlier.seconds) / posts }] : []
    }),
    slow_routes: SlowRoutes.read(),
    runner: runner === undefined ? null : {
      actors: {
        author: runner.authors(),
        post_owner: runner.postOwners(),
        user_timeline: timelines,
        session: Metrics.sessions.value
      },
      timelines,
      timelines_max: runner.timelinesMax,
      deliveries_per_second: rate("deliveries"),
      reads_per_second: reads,
      postgres_share: reads === 0 ? null : rate("postgresReads") / reads,
      timeline_loads_per_second: rate("loads"),
      timeline_evictions_per_second: rate("evictions"),
      graph_loads_per_second: rate("graphLoads"),
      graph_share: Metrics.graphMemory.value / Math.max(1, runner.graphBytesMax)
    }
  }
}
