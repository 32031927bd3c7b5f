/**
 * Caches the newest posts of public and hashtag timelines (`domain/timelines/PublicTimelines.ts`). Each timeline is
 * cached on the shard that its name hashes to. Each runner has another cache for the hashtags that its readers follow
 * (FollowedTags.ts).
 *
 * A cached timeline is a window with a floor. It is loaded once, however many readers wait. Fan-out adds new posts, and
 * newer posts are read from Postgres when it is old. Pages below its floor come from Postgres.
 *
 * There is no actor per hashtag: each would cost as much memory as a home timeline or more, and a post with ten
 * hashtags would wake ten. A deleted post stays cached until the next load; fronts leave it out and fill the page.
 */
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as RecentKeys from "@rookery/domain/structures/RecentKeys"
import * as TimelinePage from "@rookery/domain/timelines/TimelinePage"
import * as TimelineWindow from "@rookery/domain/timelines/TimelineWindow"
import { feedCacheHits, feedCacheLoads } from "@rookery/observe/Metrics"
import type { StoreError } from "@rookery/store/StoreError"
import type { PublicTimelineStore } from "@rookery/store/timelines/PublicTimelineStore"
import { Deferred, Effect, type Exit } from "effect"
import { committedBelow } from "./FeedCacheReader.ts"

/** Maximum entries of a cached timeline, and maximum cached timelines of a shard. */
export const entriesMax = 400
export const timelinesMax = 100

/**
 * How often to read the whole timeline again, in milliseconds. This removes posts that were deleted or lost their
 * hashtag.
 */
const wholeMillis = 15_000

interface CachedTimeline {
  window: TimelineWindow.TimelineWindow | undefined
  /** During a load, new posts go in here. */
  arriving: TimelineWindow.TimelineWindow | undefined
  loading: Deferred.Deferred<void, StoreError> | undefined
  /** Start of the last read from Postgres, and of the last one that read the whole timeline. Milliseconds. */
  readAt: number
  wholeAt: number
}

export interface PublicTimelineCache {
  /** Least recently read first. These are dropped first when there are more than `timelinesMax`. */
  readonly byTimeline: Map<string, CachedTimeline>
  readonly timelinesMax: number
}

export interface CacheOptions {
  readonly page: PublicTimelineStore["Service"]["page"]
  /** After this time, the next read starts a reload in the background. Milliseconds. */
  readonly maxAgeMillis: number
  readonly now: () => number
  /** Starts work that continues after its caller has ended. */
  readonly runFork: (effect: Effect.Effect<void>) => void
}

export const make = (most = timelinesMax): PublicTimelineCache => ({ byTimeline: new Map(), timelinesMax: most })

export const clear = (cache: PublicTimelineCache): void => cache.byTimeline.clear()

const insert = (window: TimelineWindow.TimelineWindow | undefined, id: bigint): void => {
  if (window !== undefined) TimelineWindow.insert(window, Snowflake.high(id), Snowflake.low(id), 0)
}

/** Adds a new or changed post to the given timelines, where they are cached. Repeats are harmless. */
export const publish = (cache: PublicTimelineCache, timelines: ReadonlyArray<string>, id: bigint): void => {
  for (const timeline of timelines) {
    const cached = cache.byTimeline.get(timeline)
    insert(cached?.arriving, id)
    insert(cached?.window, id)
  }
}

/** Removes a deleted post from the given timelines, where they are cached. */
export const remove = (cache: PublicTimelineCache, timelines: ReadonlyArray<string>, id: bigint): void => {
  for (const timeline of timelines) {
    const cached = cache.byTimeline.get(timeline)
    for (const window of [cached?.arriving, cached?.window]) {
      if (window !== undefined) TimelineWindow.remove(window, Snowflake.high(id), Snowflake.low(id))
    }
  }
}

/** Returns the cached timeline, creates it if needed, and marks it as the most recently read. */
const touch = (cache: PublicTimelineCache, timeline: string): CachedTimeline => {
  const known = cache.byTimeline.get(timeline)
  const cached: CachedTimeline = known ??
    { window: undefined, arriving: undefined, loading: undefined, readAt: 0, wholeAt: 0 }
  RecentKeys.put(cache.byTimeline, timeline, cached, cache.timelinesMax)
  return cached
}

const load = (options: CacheOptions, timeline: string, cached: CachedTimeline) =>
  Effect.gen(function*() {
    feedCacheLoads.value++
    const startedAt = options.now()
    const arriving = TimelineWindow.make(entriesMax)
    cached.arriving = arriving
    const ids = yield* options.page(timeline, { maxId: undefined, sinceId: 0n, minId: 0n, limit: entriesMax })
    for (const id of ids) insert(arriving, id)
    const floor = ids.length < entriesMax ? 0n : ids[ids.length - 1]!
    TimelineWindow.raiseFloor(arriving, Snowflake.high(floor), Snowflake.low(floor))
    cached.window = arriving
    cached.readAt = startedAt
    cached.wholeAt = startedAt
  })

/** Adds the posts since the last read. If there are more than the cache holds, it reads the whole timeline. */
const renew = (
  options: CacheOptions,
  timeline: string,
  cached: CachedTimeline,
  window: TimelineWindow.TimelineWindow
): Effect.Effect<void, StoreError> =>
  Effect.gen(function*() {
    const startedAt = options.now()
    const ids = yield* options.page(timeline, {
      maxId: undefined,
      sinceId: committedBelow(cached.readAt),
      minId: 0n,
      limit: entriesMax
    })
    if (ids.length === entriesMax) return yield* load(options, timeline, cached)
    for (const id of ids) insert(window, id)
    cached.readAt = startedAt
  })

/** Reads the timeline from Postgres. Parallel callers share one load. */
const refresh = (options: CacheOptions, timeline: string, cached: CachedTimeline): Effect.Effect<void, StoreError> =>
  Effect.suspend(() => {
    if (cached.loading !== undefined) return Deferred.await(cached.loading)
    const loading = Deferred.makeUnsafe<void, StoreError>()
    cached.loading = loading
    const finish = (exit: Exit.Exit<void, StoreError>) =>
      Effect.sync(() => {
        cached.loading = undefined
        cached.arriving = undefined
        Deferred.doneUnsafe(loading, exit)
      })
    const { window } = cached
    const read = window === undefined || options.now() - cached.wholeAt > wholeMillis
      ? load(options, timeline, cached)
      : renew(options, timeline, cached, window)
    options.runFork(Effect.ignore(Effect.onExit(read, finish)))
    return Deferred.await(loading)
  })

/** Returns a page: the part in the cache, and the rest from the database. */
const complete = (
  options: CacheOptions,
  timeline: string,
  window: TimelineWindow.TimelineWindow,
  query: TimelinePage.PageQuery
) => {
  const { complete: isWhole, entries, floor } = TimelinePage.read([window], query)
  const ids = entries.map((entry) => entry.id)
  if (isWhole) return Effect.succeed(ids)
  if (query.minId > 0n) return options.page(timeline, query)
  const below = query.maxId === undefined || floor < query.maxId ? floor : query.maxId
  return Effect.map(
    options.page(timeline, { ...query, maxId: below, limit: query.limit - ids.length }),
    (rest) => [...ids, ...rest]
  )
}

/** Returns the newest posts, if they are in memory. If they are old, an update starts in the background. */
export const windowOf = (
  cache: PublicTimelineCache,
  options: CacheOptions,
  timeline: string
): TimelineWindow.TimelineWindow | undefined => {
  const cached = touch(cache, timeline)
  if (cached.window === undefined) return undefined
  feedCacheHits.value++
  if (cached.loading === undefined && options.now() - cached.readAt > options.maxAgeMillis) {
    options.runFork(Effect.ignore(refresh(options, timeline, cached)))
  }
  return cached.window
}

/** Loads a timeline that is not in memory. */
export const ensureLoaded = (
  cache: PublicTimelineCache,
  options: CacheOptions,
  timeline: string
): Effect.Effect<void, StoreError> =>
  Effect.suspend(() => {
    const cached = touch(cache, timeline)
    return cached.window === undefined ? refresh(options, timeline, cached) : Effect.void
  })

/** Reads one page of a timeline, newest first. The page is shorter than its limit only at the end of the timeline. */
export const read = (
  cache: PublicTimelineCache,
  options: CacheOptions,
  timeline: string,
  query: TimelinePage.PageQuery
): Effect.Effect<ReadonlyArray<bigint>, StoreError> =>
  Effect.gen(function*() {
    const known = windowOf(cache, options, timeline)
    if (known !== undefined) return yield* complete(options, timeline, known, query)
    const cached = touch(cache, timeline)
    yield* refresh(options, timeline, cached)
    return yield* complete(options, timeline, cached.window!, query)
  })
