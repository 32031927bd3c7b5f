/** The timelines in a runner's memory: the windows of its shards, and the caches that their pages merge in. */
import * as WindowSlab from "@rookery/domain/structures/WindowSlab"
import * as ClusterHealth from "@rookery/observe/ClusterHealth"
import { pauses } from "@rookery/observe/Metrics"
import { Effect } from "effect"
import * as FollowedTags from "../hashtags/FollowedTags.ts"
import * as PauseGuard from "../PauseGuard.ts"
import type { Runtime } from "../Runtime.ts"
import * as SessionState from "../session/SessionState.ts"
import * as FeedCacheReader from "../timelines/FeedCacheReader.ts"
import * as PublicTimelineCache from "../timelines/PublicTimelineCache.ts"
import * as PulledAuthors from "../timelines/PulledAuthors.ts"
import * as ShardWindows from "./ShardWindows.ts"
import * as UserTimelineState from "./UserTimelineState.ts"
import * as WindowLoader from "./WindowLoader.ts"

export interface TimelineMemory {
  /** The shards that are on this runner now. */
  readonly shards: Map<number, ShardWindows.ShardWindows>
  /** Memory for the windows of all shards. */
  readonly slab: WindowSlab.Slab
  readonly pulled: PulledAuthors.PulledAuthors
  readonly followedTags: FollowedTags.FollowedTags
  /** Says whether this runner certainly still owns its shards. */
  readonly guard: PauseGuard.PauseGuard
  readonly loader: WindowLoader.WindowLoader
}

/** The read-only view for code outside this folder. */
export interface ReadonlyTimelineMemory extends Pick<TimelineMemory, "followedTags" | "guard" | "pulled"> {
  readonly shards: ReadonlyMap<number, ShardWindows.ReadonlyShard>
}

/** Drops all windows and feed caches after a pause, since another runner may own the shards by now. */
const drop = (
  { followedTags, pulled, runFork, shards }:
    & Pick<TimelineMemory, "followedTags" | "pulled" | "shards">
    & Pick<Runtime, "runFork">
): void => {
  pauses.value++
  PublicTimelineCache.clear(followedTags.cache)
  const detached = Array.from(shards.values(), (shard) => {
    // People get no live events without a window. Their fronts now connect them again, which loads it.
    SessionState.closeAll(shard.sessions)
    const windows = ShardWindows.detachOffline(shard)
    ShardWindows.clear(shard)
    return windows
  })
  PulledAuthors.dropFeedCaches(pulled)
  runFork(UserTimelineState.releaseAll(detached))
}

export const make = ({ now, runFork, settings }: Runtime) =>
  Effect.gen(function*() {
    const shards: TimelineMemory["shards"] = new Map()
    const pulled = PulledAuthors.make({
      feedCacheBytesMax: settings.feedCacheBytesMax ?? PulledAuthors.defaults.feedCacheBytesMax,
      feedCacheEntriesMax: settings.windowEntriesMax,
      readFeedCache: yield* FeedCacheReader.make(settings.windowEntriesMax),
      now,
      runFork
    })
    const followedTags = yield* FollowedTags.make({ maxAgeMillis: settings.feedCacheMaxAgeMillis, now, runFork })
    const guard = yield* PauseGuard.make({
      pauseMaxMillis: settings.pauseMaxMillis,
      confirmMillis: settings.confirmMillis,
      now: () => performance.now(),
      access: ClusterHealth.shardAccess,
      // Fronts must look for the owner again: perhaps only this runner has lost Postgres.
      onLocksLost: () => shards.forEach((shard) => SessionState.closeAll(shard.sessions)),
      onPause: () => drop({ followedTags, pulled, runFork, shards })
    })
    const loader = yield* WindowLoader.make(settings)
    return { shards, slab: WindowSlab.make(), pulled, followedTags, guard, loader } satisfies TimelineMemory
  })
