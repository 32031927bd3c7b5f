/**
 * Step one of reading a list timeline: gets post ids. It caches the newest ids of lists that were read recently, with
 * their members. New posts come from the announcements that every front gets (RecentPosts.ts). Later steps remove
 * deleted posts and posts hidden from the viewer. Older pages come from the database.
 */
import { AccountId } from "@rookery/domain/ids/Ids"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as TimelinePage from "@rookery/domain/timelines/TimelinePage"
import * as TimelineWindow from "@rookery/domain/timelines/TimelineWindow"
import * as Metrics from "@rookery/observe/Metrics"
import type { List, ListStore, ListWithMembers } from "@rookery/store/lists/ListStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import * as LoadingCache from "../../cache/LoadingCache.ts"
import type { SkeletonRead } from "../../read/Reader.ts"
import * as RecentPosts from "./RecentPosts.ts"

/** A list in memory. */
export interface CachedList {
  readonly list: List
  readonly members: ReadonlySet<bigint>
  readonly filter: RecentPosts.AccountFilter
  /** The newest posts of the members. */
  readonly window: TimelineWindow.TimelineWindow
  /** Position in the announcements up to which `window` is complete. */
  position: number
}

export interface ListCache {
  /** Returns a list of this person; undefined if they have no such list. */
  readonly of: (owner: AccountId, list: bigint) => Effect.Effect<CachedList | undefined, StoreError>
  /** Reads the ids of the list's timeline. */
  readonly idsOf: (cached: CachedList) => SkeletonRead<StoreError>
  readonly couldShow: ListStore["Service"]["couldShow"]
  /** Records a new post. Pass 0 if only the author is known; then their lists are loaded again. */
  readonly posted: (author: bigint, post: bigint) => void
  /** Drops a list that has changed. Results of loads under way are not cached. */
  readonly drop: (owner: bigint, list: bigint) => void
  readonly clear: () => void
}

/** Ids of one list in memory. This is enough for ten pages, even if many posts are hidden. */
const windowEntriesMax = 400

/**
 * Lists in one load, and concurrent loads. Each list of a load is a query, which takes some milliseconds with 500
 * members.
 */
const listsPerLoad = 8
const loadsMax = 2

const idBytes = 8

const idsIn = (packed: Uint8Array): ReadonlyArray<bigint> => {
  const view = new DataView(packed.buffer, packed.byteOffset, packed.byteLength)
  return Array.from({ length: packed.byteLength / idBytes }, (_, i) => view.getBigInt64(i * idBytes))
}

const insert = ({ window }: Pick<CachedList, "window">, id: bigint): void =>
  void TimelineWindow.insert(window, Snowflake.high(id), Snowflake.low(id), 0)

/** The owner is part of the key. So nobody can make this front load the lists of others, which is expensive. */
const keyOf = (owner: bigint, list: bigint): string => `${owner} ${list}`

const wantedBy = (key: string): Pick<List, "id" | "owner"> => {
  const [owner, id] = key.split(" ").map(BigInt)
  return { id: id!, owner: AccountId.make(owner!) }
}

const newest = { maxId: undefined, sinceId: 0n, minId: 0n, limit: windowEntriesMax }

/** `position` is the one before the load, since `ids` may lack posts that were announced during the load. */
const cachedOf = (
  { members: packed, ...list }: ListWithMembers,
  ids: ReadonlyArray<bigint>,
  position: number
): CachedList => {
  const members = idsIn(packed)
  const cached = {
    list,
    members: new Set(members),
    filter: RecentPosts.filterOf(members),
    window: TimelineWindow.make(windowEntriesMax),
    position
  }
  TimelineWindow.reserve(cached.window, ids.length)
  for (const id of ids) insert(cached, id)
  const floor = ids.length < windowEntriesMax ? 0n : ids[ids.length - 1]!
  TimelineWindow.raiseFloor(cached.window, Snowflake.high(floor), Snowflake.low(floor))
  return cached
}

const load = (lists: ListStore["Service"], recent: RecentPosts.RecentPosts) => (keys: ReadonlyArray<string>) =>
  Effect.gen(function*() {
    const position = recent.position()
    const found = yield* lists.withMembers(keys.map(wantedBy))
    const pages = yield* Effect.forEach(found, (list) => lists.page(list, newest))
    return new Map(found.map((list, i) => [keyOf(list.owner, list.id), cachedOf(list, pages[i]!, position)]))
  })

/**
 * Adds the posts that were announced since the last call. Returns false if some are unknown, so that the list must be
 * loaded again.
 */
const catchUp = (cached: CachedList, recent: RecentPosts.RecentPosts): boolean => {
  let isKnown = true
  const position = recent.since(cached.position, cached.filter, (author, post) => {
    if (!cached.members.has(author)) return
    if (post === 0n) isKnown = false
    else insert(cached, post)
  })
  cached.position = position ?? cached.position
  return isKnown && position !== undefined
}

/** `bytesMax` limits the cache. `millis` is the lifetime of its lists, in case an announcement was lost. */
export const make = (lists: ListStore["Service"], bytesMax: number, millis: number): Effect.Effect<ListCache> => {
  const recent = RecentPosts.make()
  return Effect.map(
    LoadingCache.make<string, CachedList>({
      bytesMax,
      sizeOf: ({ members }) => 12 * windowEntriesMax + 60 * members.size + 2_000,
      millis,
      missingMillis: () => 0,
      batchMax: listsPerLoad,
      loadsMax,
      load: load(lists, recent),
      onHit: (count) => void (Metrics.listCacheHits.value += count),
      onMiss: (count) => void (Metrics.listCacheMisses.value += count)
    }),
    (cache) => {
      const current = (key: string): Effect.Effect<CachedList | undefined, StoreError> =>
        Effect.flatMap(cache.all([key]), ([cached]) => {
          if (cached === undefined || catchUp(cached, recent)) return Effect.succeed(cached)
          cache.invalidate(key)
          return Effect.map(cache.all([key]), ([again]) => again)
        })

      /** Reads the part of a page below the window, or the whole page if `minId` is below it. */
      const complete = (
        { list }: CachedList,
        query: TimelinePage.PageQuery,
        { entries, floor }: TimelinePage.MemoryPage
      ) => {
        const ids = entries.map((entry) => entry.id)
        const below = query.minId > 0n || (query.maxId !== undefined && query.maxId < floor) ? query.maxId : floor
        return Effect.map(
          lists.page(list, { ...query, maxId: below, limit: query.limit - ids.length }),
          (rest) => [...ids, ...rest]
        )
      }

      return {
        of: (owner, list) => current(keyOf(owner, list)),
        idsOf: (cached) => (query) => {
          if (query.shownTo !== undefined) return lists.page(cached.list, query)
          const page = TimelinePage.read([cached.window], query)
          return page.complete ? Effect.succeed(page.entries.map((entry) => entry.id)) : complete(cached, query, page)
        },
        couldShow: lists.couldShow,
        posted: recent.add,
        drop: (owner, list) => cache.invalidate(keyOf(owner, list)),
        clear: cache.clear
      }
    }
  )
}
