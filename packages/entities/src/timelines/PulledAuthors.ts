/**
 * The authors whose posts this runner pulls: their fan-out modes, and a feed cache of recent post ids for each. All
 * shards of the runner share them. Readers that wait for the same feed cache share one load.
 */
import * as Snowflake from "@rookery/domain/internal/ids/Snowflake"
import * as TimelineWindow from "@rookery/domain/internal/timelines/TimelineWindow"
import { feedCacheHits, feedCacheLoads } from "@rookery/observe/internal/Metrics"
import type { ModeRow } from "@rookery/store/internal/author/AuthorStore"
import type { StoreError } from "@rookery/store/internal/StoreError"
import { Data, Deferred, Effect, type Exit } from "effect"
import { committedBelow, type FeedCacheIds, type ReadFeedCache } from "./FeedCacheReader.ts"

class FeedCacheDropped extends Data.TaggedError("FeedCacheDropped")<{ readonly message: string }> {}

export type RefreshError = StoreError | FeedCacheDropped

export interface PulledAuthor {
  readonly authorNo: number
  readonly author: bigint
  /** Undefined until the first load. */
  feedCache: TimelineWindow.TimelineWindow | undefined
  /** During a load, new posts go in here. */
  arriving: TimelineWindow.TimelineWindow | undefined
  loading: Deferred.Deferred<void, RefreshError> | undefined
  /** Start of the last load, in milliseconds. */
  readAt: number
  /** When the database stopped listing this author as pulled. 0 while it lists them. */
  absentSince: number
}

export interface PulledAuthors {
  readonly byNo: Map<number, PulledAuthor>
  /** The newest known epoch of each author, including pushed ones. */
  readonly epochs: Map<number, number>
  /** Rises when an author is added to `byNo` or removed from it. */
  version: number
  readonly feedCacheEntriesMax: number
  readonly readFeedCache: ReadFeedCache
  readonly now: () => number
  /** Starts work that continues after its caller has ended. It ends with the runner. */
  readonly runFork: (effect: Effect.Effect<void>) => void
}

export const make = (
  options: Pick<PulledAuthors, "feedCacheEntriesMax" | "readFeedCache" | "now" | "runFork">
): PulledAuthors => ({ byNo: new Map(), epochs: new Map(), version: 0, ...options })

/** Starts pulling an author. Returns false if the author is pulled already, or if a newer mode is known. */
export const enter = (table: PulledAuthors, row: Omit<ModeRow, "mode">): boolean => {
  const known = table.epochs.get(row.authorNo) ?? -1
  if (row.epoch < known) return false
  table.epochs.set(row.authorNo, row.epoch)
  const present = table.byNo.get(row.authorNo)
  if (present !== undefined) {
    present.absentSince = 0
    return false
  }
  table.byNo.set(row.authorNo, {
    authorNo: row.authorNo,
    author: row.author,
    feedCache: undefined,
    arriving: undefined,
    loading: undefined,
    readAt: 0,
    absentSince: 0
  })
  table.version++
  return true
}

/** Stops pulling an author. The caller must first copy the feed cache into the windows. */
export const leave = (table: PulledAuthors, authorNo: number, epoch: number): void => {
  table.epochs.set(authorNo, Math.max(epoch, table.epochs.get(authorNo) ?? 0))
  if (table.byNo.delete(authorNo)) table.version++
}

/** Adds a new post to the author's feed cache. */
export const publish = (pulled: PulledAuthor, hi: number, lo: number): void => {
  if (pulled.arriving !== undefined) TimelineWindow.insert(pulled.arriving, hi, lo, pulled.authorNo)
  if (pulled.feedCache !== undefined) TimelineWindow.insert(pulled.feedCache, hi, lo, pulled.authorNo)
}

/** Removes a deleted post from the author's feed cache. */
export const removePost = (pulled: PulledAuthor, hi: number, lo: number): void => {
  if (pulled.arriving !== undefined) TimelineWindow.remove(pulled.arriving, hi, lo)
  if (pulled.feedCache !== undefined) TimelineWindow.remove(pulled.feedCache, hi, lo)
}

/** Drops all feed caches. The modes stay. */
export const dropFeedCaches = (table: PulledAuthors): void => {
  for (const pulled of table.byNo.values()) {
    pulled.feedCache = undefined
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

/** Adds the posts since the last load. If these alone fill the feed cache, loads it anew instead. */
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

/** Updates the feed cache. Parallel callers share one load. It continues if a caller is interrupted. */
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
    const read = pulled.feedCache === undefined ? load(table, pulled) : renew(table, pulled, pulled.feedCache)
    table.runFork(Effect.ignore(Effect.onExit(read, finish)))
    return Deferred.await(loading)
  })

/** Whether the feed cache is in memory. */
export const isReady = (pulled: PulledAuthor): boolean => {
  if (pulled.feedCache === undefined) return false
  feedCacheHits.value++
  return true
}
