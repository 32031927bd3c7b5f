/**
 * What repair reads from the database at a tick (`RepairRanges.ts`). All datacenters compare the same ranges at the same
 * time, so one read serves this datacenter as the asker of all origins, and as the origin for all askers.
 */
import type { Stored } from "@rookery/store/db/Statement"
import { Cache, Effect, Exit } from "effect"
import * as DatacenterCalls from "../links/DatacenterCalls.ts"
import * as ReplicationRequests from "../messages/requests/ReplicationRequests.ts"
import type { GossipContext } from "./GossipContext.ts"
import type { GossipRange, Span } from "./GossipStore.ts"
import * as OwnerAnswers from "./OwnerAnswers.ts"
import type { ScanStore } from "./ScanStore.ts"

/** Lower than for a single digest, since a row costs more, and all ranges of a request share one time limit. */
const rowsMax = 20_000

/** With 64 datacenters, a result may have a megabyte. */
const resultsMax = 64

export const make = Effect.fnUntraced(function*({ gossip, settings }: GossipContext, store: ScanStore) {
  const { graceMillis, repairMillis } = settings
  // A result must be newer than the ranges that it is used for, and must not serve the next tick.
  const millis = Math.min(graceMillis, repairMillis) / 2
  const shared = <K, A>(read: (key: K) => Stored<A>) =>
    Effect.map(
      Cache.makeWith(read, { capacity: resultsMax, timeToLive: (exit) => Exit.isSuccess(exit) ? millis : 0 }),
      (cache) => (key: K) => Cache.get(cache, key)
    )
  const sharedValue = <A>(read: () => Stored<A>) => Effect.map(shared(read), (get) => get(undefined))
  const scan = yield* shared((spans: ReadonlyArray<Span>) => gossip.scan(spans, rowsMax))
  return {
    digests: (ranges: ReadonlyArray<GossipRange>) =>
      Effect.map(
        scan(ranges.map(({ deletedAfter, from, kind, to }) => ({ kind, from, to, deletedAfter }))),
        (scanned) => ranges.map((range, i) => scanned[i]!(range))
      ),
    changedPosts: yield* shared((within: number) =>
      gossip.changedPosts(within + graceMillis, graceMillis, ReplicationRequests.changedPostsMax + 1)
    ),
    retention: yield* sharedValue(() => gossip.retention),
    placeholders: yield* sharedValue(() => gossip.placeholders(undefined, ReplicationRequests.idsMax)),
    lossMarks: yield* sharedValue(() => store.lossMarks())
  }
})

export type SharedReads = Effect.Success<ReturnType<typeof make>>

/** Answers the other datacenters until the scope closes. Only the runner that repairs does so, since it has the results. */
export const answer = (context: GossipContext, reads: SharedReads) => {
  const changedPosts = Effect.fnUntraced(function*({ millis }: { readonly millis: number }, asker: number) {
    const all = yield* reads.changedPosts(millis)
    if (all.length > ReplicationRequests.changedPostsMax) return { posts: [], isWhole: false }
    const posts = all.filter(({ recipients }) => recipients?.includes(asker) ?? true).map(
      // All datacenters keep tombstones, and an edit may have added a mention.
      ({ id, mentioned, version }) => [id, version, version === null || mentioned.includes(asker)] as const
    )
    return { posts, isWhole: true }
  })
  return Effect.andThen(
    DatacenterCalls.answer(context, ReplicationRequests.changedPosts, changedPosts),
    OwnerAnswers.answer(
      context,
      ReplicationRequests.names.sharedDigest,
      (asker, data) => OwnerAnswers.digests(context, asker, data, OwnerAnswers.ownRange, reads.digests)
    )
  )
}
