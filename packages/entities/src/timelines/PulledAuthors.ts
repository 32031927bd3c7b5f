/**
 * The authors whose posts this runner pulls, and a feed cache of post ids for each author. All shards of the runner
 * share the table. A pulled post is stored once and merged into each page that a follower reads, instead of being
 * pushed into every follower's window (the newest entries of a home timeline, in memory).
 *
 * A window is loaded with the posts of all followees, pulled or not. So a feed cache needs only the posts that have
 * been delivered here since that load, and reads never load or renew a feed cache (docs/decisions/0003). After an
 * eviction, the followers' windows read the author's posts from Postgres. Only the change back to push loads a whole
 * feed cache.
 */
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as TimelineWindow from "@rookery/domain/timelines/TimelineWindow"
import { feedCacheEvictions, feedCacheLoads } from "@rookery/observe/Metrics"
import type { ModeRow } from "@rookery/store/author/AuthorStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Data, Deferred, Effect, type Exit } from "effect"
import { committedBelow, type FeedCacheIds, type ReadFeedCache } from "./FeedCacheReader.ts"

class FeedCacheDropped extends Data.TaggedError("FeedCacheDropped")<{ readonly message: string }> {}

export type RefreshError = StoreError | FeedCacheDropped

export interface PulledAuthor {
  readonly authorNo: number
  readonly author: bigint
  /** The table's `version` that added the author. */
  readonly enteredAt: number
  /** The table's `evictions` after the last eviction of this author's feed cache. */
  evictedAt: number
  /** Undefined until a post arrives. */
  feedCache: TimelineWindow.TimelineWindow | undefined
  /** During a load, new posts go in here. */
  arriving: TimelineWindow.TimelineWindow | undefined
  loading: Deferred.Deferred<void, RefreshError> | undefined
  /** Set while the feed cache is copied into the followers' windows, after a change to push. Ends with the copy. */
  copying?: Deferred.Deferred<void> | undefined
  /** Start of the last load, in milliseconds. 0 while the feed cache has only delivered posts. */
  readAt: number
}

export interface PulledAuthors {
  readonly byNo: Map<number, PulledAuthor>
  /** The newest known epoch (version of the fan-out mode) of each author, including pushed authors. */
  readonly epochs: Map<number, number>
  /** Rises with each addition to `byNo`, and each removal. */
  version: number
  /** Authors whose pulled posts have arrived before the change of mode. `Modes.ts` looks up the modes. */
  readonly unknown: Set<number>
  /** The bytes of each feed cache with delivered posts, the oldest cache first. */
  readonly cached: Map<PulledAuthor, number>
  cachedBytes: number
  /** Counts evictions, so that a window can tell whether a feed cache was evicted after the window's load. */
  evictions: number
  readonly feedCacheBytesMax: number
  readonly feedCacheEntriesMax: number
  readonly readFeedCache: ReadFeedCache
  readonly now: () => number
  /** Forks an effect that outlives the caller, and ends with the runner. */
  readonly runFork: (effect: Effect.Effect<void>) => void
}

export interface Settings {
  /** Memory for all feed caches, in bytes. */
  readonly feedCacheBytesMax: number
}

export const defaults: Settings = { feedCacheBytesMax: 64 * 1024 * 1024 }

/** Memory for the objects around a feed cache, in bytes. */
const objectBytes = 350

/** The size limit of `unknown`. An author who does not fit is added at a later post. */
const unknownMax = 4_096

export const make = (
  options: Pick<PulledAuthors, "feedCacheEntriesMax" | "readFeedCache" | "now" | "runFork"> & Partial<Settings>
): PulledAuthors => ({
  byNo: new Map(),
  epochs: new Map(),
  version: 0,
  unknown: new Set(),
  cached: new Map(),
  cachedBytes: 0,
  evictions: 0,
  ...defaults,
  ...options
})

/** Starts pulling an author. Returns false if the author is pulled already, or if a newer mode is known. */
export const enter = (table: PulledAuthors, row: Omit<ModeRow, "mode">): boolean => {
  const known = table.epochs.get(row.authorNo) ?? -1
  if (row.epoch < known) return false
  table.epochs.set(row.authorNo, row.epoch)
  if (table.byNo.has(row.authorNo)) return false
  table.byNo.set(row.authorNo, {
    authorNo: row.authorNo,
    author: row.author,
    enteredAt: ++table.version,
    evictedAt: 0,
    feedCache: undefined,
    arriving: undefined,
    loading: undefined,
    readAt: 0
  })
  return true
}

/** Notes an author who is not in the table, unless the post is older than the author's last known mode. */
export const noteUnknown = (table: PulledAuthors, authorNo: number, epoch: number): void => {
  if (epoch > (table.epochs.get(authorNo) ?? -1) && table.unknown.size < unknownMax) table.unknown.add(authorNo)
}

const evict = (table: PulledAuthors, pulled: PulledAuthor): void => {
  table.cachedBytes -= table.cached.get(pulled) ?? 0
  table.cached.delete(pulled)
  pulled.feedCache = undefined
  pulled.readAt = 0
  pulled.evictedAt = ++table.evictions
}

/** Stops pulling an author. The caller must first copy the feed cache into the windows. */
export const leave = (table: PulledAuthors, authorNo: number, epoch: number): void => {
  table.epochs.set(authorNo, Math.max(epoch, table.epochs.get(authorNo) ?? 0))
  const pulled = table.byNo.get(authorNo)
  if (pulled === undefined) return
  evict(table, pulled)
  table.byNo.delete(authorNo)
  table.version++
}

/** Adds a post to the author's feed cache, if the cache exists. */
export const publish = (pulled: PulledAuthor, hi: number, lo: number): void => {
  if (pulled.arriving !== undefined) TimelineWindow.insert(pulled.arriving, hi, lo, pulled.authorNo)
  if (pulled.feedCache !== undefined) TimelineWindow.insert(pulled.feedCache, hi, lo, pulled.authorNo)
}

/**
 * Caches a delivered post; `hi` and `lo` are the halves of the post's id. Beyond the memory limit, the oldest feed
 * caches are evicted whole: truncating a cache would raise every follower's floor, the id below which pages come from
 * Postgres.
 */
export const receive = (table: PulledAuthors, pulled: PulledAuthor, hi: number, lo: number): void => {
  pulled.feedCache ??= TimelineWindow.make(table.feedCacheEntriesMax)
  publish(pulled, hi, lo)
  const bytes = objectBytes + TimelineWindow.byteLength(pulled.feedCache)
  table.cachedBytes += bytes - (table.cached.get(pulled) ?? 0)
  table.cached.set(pulled, bytes)
  while (table.cachedBytes > table.feedCacheBytesMax) {
    evict(table, table.cached.keys().next().value!)
    feedCacheEvictions.value++
  }
}

/** Removes a deleted post from the author's feed cache. */
export const removePost = (pulled: PulledAuthor, hi: number, lo: number): void => {
  if (pulled.arriving !== undefined) TimelineWindow.remove(pulled.arriving, hi, lo)
  if (pulled.feedCache !== undefined) TimelineWindow.remove(pulled.feedCache, hi, lo)
}

/** Drops all feed caches. The modes stay. */
export const dropFeedCaches = (table: PulledAuthors): void => {
  for (const pulled of table.byNo.values()) {
    evict(table, pulled)
    pulled.arriving = undefined
  }
}

const fill = (feedCache: TimelineWindow.TimelineWindow, authorNo: number, { floor, ids }: FeedCacheIds): void => {
  for (const id of ids) TimelineWindow.insert(feedCache, Snowflake.high(id), Snowflake.low(id), authorNo)
  TimelineWindow.raiseFloor(feedCache, Snowflake.high(floor), Snowflake.low(floor))
}

const load = (table: PulledAuthors, pulled: PulledAuthor): Effect.Effect<void, RefreshError> =>
  Effect.gen(function*() {
    feedCacheLoads.value++
    const arriving = TimelineWindow.make(table.feedCacheEntriesMax)
    const startedAt = table.now()
    pulled.arriving = arriving
    const read = yield* table.readFeedCache(pulled.author, undefined)
    if (pulled.arriving !== arriving) {
      return yield* Effect.fail(new FeedCacheDropped({ message: "the feed cache was dropped while it was loading" }))
    }
    fill(arriving, pulled.authorNo, read)
    pulled.feedCache = arriving
    pulled.arriving = undefined
    pulled.readAt = startedAt
  })

/** Adds the posts since the last load. If the new posts alone fill the feed cache, does a full load instead. */
const renew = (
  table: PulledAuthors,
  pulled: PulledAuthor,
  feedCache: TimelineWindow.TimelineWindow
): Effect.Effect<void, RefreshError> =>
  Effect.gen(function*() {
    const startedAt = table.now()
    const since = committedBelow(pulled.readAt)
    const read = yield* table.readFeedCache(pulled.author, since)
    if (read.floor > since) return yield* load(table, pulled)
    if (pulled.feedCache !== feedCache) {
      return yield* Effect.fail(new FeedCacheDropped({ message: "the feed cache was dropped while it was updated" }))
    }
    fill(feedCache, pulled.authorNo, { ids: read.ids, floor: 0n })
    pulled.readAt = startedAt
  })

/**
 * Completes the feed cache from Postgres. Concurrent callers share a load, which continues if a caller is interrupted.
 */
export const refresh = (table: PulledAuthors, pulled: PulledAuthor): Effect.Effect<void, RefreshError> =>
  Effect.suspend(() => {
    if (pulled.loading !== undefined) return Deferred.await(pulled.loading)
    const loading = Deferred.makeUnsafe<void, RefreshError>()
    pulled.loading = loading
    const finish = (exit: Exit.Exit<void, RefreshError>) =>
      Effect.sync(() => {
        pulled.loading = undefined
        Deferred.doneUnsafe(loading, exit)
      })
    const read = pulled.feedCache === undefined || pulled.readAt === 0
      ? load(table, pulled)
      : renew(table, pulled, pulled.feedCache)
    table.runFork(Effect.ignore(Effect.onExit(read, finish)))
    return Deferred.await(loading)
  })
