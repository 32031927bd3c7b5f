/**
 * What repair reads from the database for a tick (`RepairRanges.ts`). All datacenters compare the same ranges, so one
 * read serves this datacenter as the asker of all origins, and as the origin for all askers.
 */
import type { Stored } from "@rookery/store/db/Statement"
import { idTime } from "@rookery/store/ids/IdSource"
import { Array, Cache, Effect, Exit, Semaphore } from "effect"
import * as DatacenterCalls from "../links/DatacenterCalls.ts"
import * as ReplicationRequests from "../messages/requests/ReplicationRequests.ts"
import type { GossipContext } from "./GossipContext.ts"
import type { GossipRange, Scanned } from "./GossipStore.ts"
import * as OwnerAnswers from "./OwnerAnswers.ts"
import { hour, skewMillisMax } from "./RepairRanges.ts"
import type { ScanStore } from "./ScanStore.ts"

/** Lower than for a single digest, since a row costs more. A statement reads at most twice as many. */
const rowsMax = 20_000

/** A loop's results wait this long for slower datacenters, as long as their sizes add up to no more than some 10 MB. */
const kept = { millisMax: hour, sizeMax: 50_000 }

/** `deletedAfter` differs from tick to tick, so no result serves a later one. */
const keyOf = ({ deletedAfter, from, kind, to }: GossipRange): string => `${kind} ${from} ${to} ${deletedAfter}`

const needsFollowers = ({ rowsFrom, to }: GossipRange): boolean => rowsFrom !== undefined && rowsFrom < to

/**
 * Returns a function that gives the digests of the first ranges, at least of one, with at most one statement. They
 * are from scans that began at `time` or later.
 */
const sharedScans = ({ gossip, settings }: GossipContext) => {
  const results = new Map<string, Scanned & { readonly at: number; readonly withFollowers: boolean }>()
  const reading = Semaphore.makeUnsafe(1)
  let size = 0
  const forget = (key: string): void => {
    size -= results.get(key)?.size ?? 0
    results.delete(key)
  }
  const read = Effect.fnUntraced(function*(missing: ReadonlyArray<GossipRange>) {
    const at = yield* idTime
    const spans = missing.map((range) => ({ ...range, withFollowers: needsFollowers(range) }))
    for (const [i, scanned] of (yield* gossip.scan(spans, rowsMax)).entries()) {
      const span = spans[i]!
      forget(keyOf(span))
      results.set(keyOf(span), { ...scanned, at, withFollowers: span.withFollowers })
      size += scanned.size
    }
  })
  const trim = (now: number): void => {
    for (const [key, { at }] of results) {
      if (size <= kept.sizeMax && at > now - kept.millisMax) return
      forget(key)
    }
  }
  return Effect.fnUntraced(function*(ranges: ReadonlyArray<GossipRange>, time: number) {
    const now = yield* idTime
    const oldest = Math.min(time, now) - skewMillisMax(settings)
    const isKnown = (range: GossipRange): boolean => {
      const result = results.get(keyOf(range))
      return result !== undefined && result.at >= oldest && (result.withFollowers || !needsFollowers(range))
    }
    const known = () => Array.takeWhile(ranges, isKnown).map((range) => results.get(keyOf(range))!.digestOf(range))
    if (ranges.every(isKnown)) return known()
    return yield* reading.withPermits(1)(Effect.gen(function*() {
      trim(now)
      const missing = ranges.filter((range) => !isKnown(range))
      if (missing.length > 0) yield* read(missing)
      return known()
    }))
  })
}

export const make = Effect.fnUntraced(function*(context: GossipContext, store: ScanStore) {
  const { gossip, settings: { graceMillis, repairMillis } } = context
  const { listedMax } = ReplicationRequests
  // These results must not serve the next tick.
  const millis = Math.min(graceMillis, repairMillis) / 2
  const shared = <K, A>(read: (key: K) => Stored<A>) =>
    Effect.map(
      Cache.makeWith(read, { capacity: 16, timeToLive: (exit) => Exit.isSuccess(exit) ? millis : 0 }),
      (cache) => (key: K) => Cache.get(cache, key)
    )
  const sharedValue = <A>(read: () => Stored<A>) => Effect.map(shared(read), (get) => get(undefined))
  // Apart, so that large scans neither delay nor displace more urgent ones.
  const scans = { recent: sharedScans(context), hourly: sharedScans(context), days: sharedScans(context) }
  return {
    digests: (ranges: ReadonlyArray<GossipRange>, { loop, time }: ReplicationRequests.Due) => scans[loop](ranges, time),
    changedPosts: yield* shared(({ after, millis }: typeof ReplicationRequests.changedPosts.request.Type) =>
      gossip.changedPosts(after ?? millis + graceMillis, graceMillis, listedMax)
    ),
    pollVersions: yield* shared(({ from, to }: typeof ReplicationRequests.pollVersions.request.Type) =>
      gossip.pollVersions(from, to, listedMax)
    ),
    imports: yield* sharedValue(() => store.imports()),
    retention: yield* sharedValue(() => gossip.retention),
    placeholders: yield* sharedValue(() => gossip.placeholders(undefined, ReplicationRequests.idsMax)),
    lossMarks: yield* sharedValue(() => store.lossMarks())
  }
})

export type SharedReads = Effect.Success<ReturnType<typeof make>>

/** Answers the other datacenters until the scope closes. Only the runner that repairs does so, since it has the results. */
export const answer = Effect.fnUntraced(function*(context: GossipContext, reads: SharedReads) {
  const { changedPosts, listedMax, pollVersions, sharedDigests } = ReplicationRequests
  // A handler runs without the services of this runner.
  const services = yield* Effect.context<never>()
  const serve: typeof DatacenterCalls.answer = (topology, kind, handle) =>
    DatacenterCalls.answer(topology, kind, (...given) => Effect.provideContext(handle(...given), services))
  yield* serve(
    context,
    changedPosts,
    Effect.fnUntraced(function*(question, asker) {
      const [imports, all] = [yield* reads.imports, yield* reads.changedPosts(question)]
      const posts = all.filter(({ recipients }) => recipients?.includes(asker) ?? true).map(
        // All datacenters keep tombstones, and an edit may have added a mention.
        ({ id, mentioned, version }) => [id, version, version === null || mentioned.includes(asker)] as const
      )
      return { posts, next: all[listedMax - 1]?.position ?? null, imports, now: yield* idTime }
    })
  )
  yield* serve(context, pollVersions, (ids) => Effect.map(reads.pollVersions(ids), (polls) => ({ polls })))
  yield* serve(context, sharedDigests, ({ ranges, ...due }, asker) => {
    const known = Array.takeWhile(ranges, OwnerAnswers.isKnown).map((one) => OwnerAnswers.ownRange(context, asker, one))
    return known.length === 0
      ? Effect.succeed({ digests: [OwnerAnswers.emptyDigest] })
      : Effect.map(reads.digests(known, due), (digests) => ({ digests }))
  })
})
