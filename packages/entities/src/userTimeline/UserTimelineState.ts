/**
 * The state of a `UserTimeline` actor, and every change of it: one person's home timeline in memory, and the data that
 * decides which posts enter it. Plain code on the hot path.
 *
 * - Follows, blocks and mutes reach it through `UserTimelineLive.ts`, which commits them, and `FollowChanges.ts`.
 * - Posts and reads come in batches for a whole shard, which hosts the states (`ShardWindows.ts`, `TimelineReads.ts`).
 *   So they start no entity, and the state outlives the entity.
 * - `Residency.ts` loads and drops it, and `SnapshotSaver.ts` copies it.
 */
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as Slices from "@rookery/domain/structures/Slices"
import type { Slab } from "@rookery/domain/structures/WindowSlab"
import * as EntryBytes from "@rookery/domain/timelines/EntryBytes"
import * as TimelineWindow from "@rookery/domain/timelines/TimelineWindow"
import type { NotFound } from "@rookery/protocol/Errors"
import type { StoreError } from "@rookery/store/StoreError"
import type { Deferred, Effect } from "effect"
import type { ReadOnly } from "../ReadOnly.ts"
import type { PulledAuthor, PulledAuthors } from "../timelines/PulledAuthors.ts"

/** The window was dropped during its load, by a pause, an eviction or a move of the shard. The caller should retry. */
export class LoadAbandoned {
  readonly _tag = "LoadAbandoned"
}

export type LoadError = StoreError | NotFound | LoadAbandoned

/** The fields that a delivery reads come first, so that they share one or two cache lines. */
export interface ResidentWindow {
  /** Undefined while the window is loading. Posts that arrive meanwhile go into `window`. */
  followees: Uint32Array | undefined
  /**
   * Accounts that the reader blocks, mutes or has in an exclusive list, or that block the reader. Ascending. The window
   * has none of their posts.
   */
  hidden: Uint32Array
  readonly window: TimelineWindow.TimelineWindow
  /** Changed since the last snapshot. */
  dirty: boolean
  readonly readerNo: number
  readonly reader: bigint
  followVersion: number
  /** When the next mute ends, in milliseconds. The window must then be loaded again. */
  hiddenUntil: number
  /** Pulled authors whom the reader follows, as of `pulledVersion` of the runner's table. */
  pulled: ReadonlyArray<PulledAuthor>
  pulledVersion: number
  /** The window has the posts of all feed caches up to this number of `evictions` of the runner's table. */
  evictionsCovered: number
  /** Hashtags that the reader follows. Their posts are not in `window`. */
  tags: ReadonlyArray<string>
  /** Ends with the load. Undefined once the window is loaded. */
  loading: Deferred.Deferred<void, LoadError> | undefined
  /** Whether only the newest entries were loaded. The first read below them extends the window. */
  isPartial: boolean
  /**
   * Set while older entries load. Posts that arrive below the floor meanwhile wait here, since the load may miss them.
   */
  latePosts: TimelineWindow.TimelineWindow | undefined
  /** A load that read an older follow set than this version must run again. */
  followVersionMin: number
  /** Number of new followees whose older posts are still being loaded. Until then no snapshot is saved. */
  filling: number
  /** Last read in milliseconds, for choosing which windows to evict. */
  lastReadAt: number
  /** Posts of the previous window, for which the reader already got live events. Undefined once loaded. */
  alreadySent: ReadonlySet<bigint> | undefined
}

export interface ReadonlyWindow extends ReadOnly<ResidentWindow> {}

const nobody = new Uint32Array(0)
const noAuthors: ReadonlyArray<PulledAuthor> = []
const noTags: ReadonlyArray<string> = []

export const make = (
  readerNo: number,
  reader: bigint,
  entriesMax: number,
  now: number,
  slab?: Slab
): ResidentWindow => ({
  followees: undefined,
  hidden: nobody,
  window: TimelineWindow.make(entriesMax, slab),
  dirty: true,
  readerNo,
  reader,
  followVersion: 0,
  hiddenUntil: Number.POSITIVE_INFINITY,
  pulled: noAuthors,
  pulledVersion: -1,
  evictionsCovered: 0,
  tags: noTags,
  loading: undefined,
  isPartial: false,
  latePosts: undefined,
  followVersionMin: 0,
  filling: 0,
  lastReadAt: now,
  alreadySent: undefined
})

/**
 * Binary search: returns the index of the last number in `numbers[from…end)` that is at most `no`. Requires
 * `numbers[from] <= no`.
 */
const lastUpTo = (numbers: Uint32Array, no: number, from: number, end: number): number => {
  let to = end
  while (to - from > 1) {
    const middle = (from + to) >>> 1
    if (numbers[middle]! <= no) from = middle
    else to = middle
  }
  return from
}

/**
 * Estimates the index of `no` in ascending numbers that are spread more or less evenly. `no` must lie between the first
 * and the last.
 */
export const guess = (numbers: Uint32Array, no: number): number => {
  const lowest = numbers[0]!
  const last = numbers.length - 1
  return Math.floor((no - lowest) / (numbers[last]! - lowest) * last)
}

/**
 * Whether ascending `numbers` contain `no`. It starts at an estimate and widens the range in doubling steps. This has
 * fewer cache misses than a binary search.
 */
const includes = (numbers: Uint32Array, no: number): boolean => {
  const { length } = numbers
  if (length === 0) return false
  const lowest = numbers[0]!
  const highest = numbers[length - 1]!
  if (no <= lowest || no >= highest) return no === lowest || no === highest
  let from = guess(numbers, no)
  let to = from + 1
  for (let step = 1; from > 0 && numbers[from]! > no; step *= 2) {
    to = from
    from = Math.max(0, from - step)
  }
  for (let step = 1; to < length && numbers[to]! <= no; step *= 2) {
    from = to
    to = Math.min(length, to + step)
  }
  return numbers[lastUpTo(numbers, no, from, to)] === no
}

/** Whether `followees` contain `authorNo`. They include the reader. */
export const follows = (followees: Uint32Array, authorNo: number): boolean => includes(followees, authorNo)

/** Whether the reader does not see posts of `authorNo`. */
export const hides = (resident: ResidentWindow, authorNo: number): boolean =>
  resident.hidden.length > 0 && includes(resident.hidden, authorNo)

/** Whether posts of `authorNo` may enter the window. During a load, all may. */
export const accepts = (resident: ResidentWindow, authorNo: number): boolean =>
  resident.followees === undefined || (includes(resident.followees, authorNo) && !hides(resident, authorNo))

/** Adds a pushed post. Returns false if it is not for this reader, or is in the window already. */
export const deliver = (resident: ResidentWindow, hi: number, lo: number, authorNo: number): boolean => {
  if (!accepts(resident, authorNo)) return false
  if (!TimelineWindow.insert(resident.window, hi, lo, authorNo)) {
    if (resident.latePosts !== undefined) TimelineWindow.insert(resident.latePosts, hi, lo, authorNo)
    return false
  }
  resident.dirty = true
  return true
}

/** Removes a deleted post. */
export const remove = (resident: ResidentWindow, hi: number, lo: number): void => {
  if (TimelineWindow.remove(resident.window, hi, lo)) resident.dirty = true
}

/** Copies the posts of an author who is no longer pulled, and raises the floor to that of their feed cache. */
export const absorb = (resident: ResidentWindow, authorNo: number, feedCache: TimelineWindow.TimelineWindow): void => {
  if (!accepts(resident, authorNo)) return
  for (let rank = 0; rank < feedCache.length; rank++) {
    deliver(resident, TimelineWindow.hiAt(feedCache, rank), TimelineWindow.loAt(feedCache, rank), authorNo)
  }
  TimelineWindow.raiseFloor(resident.window, feedCache.floorHi, TimelineWindow.floorLo(feedCache))
  resident.dirty = true
}

/** Records the version of the follow set that the window has from now on. */
export const setFollowVersion = (resident: ResidentWindow, followVersion: number): void => {
  resident.followVersion = followVersion
}

/** Makes the running load repeat if it has read an older follow set. */
export const requireFollowVersion = (resident: ResidentWindow, followVersion: number): void => {
  resident.followVersionMin = Math.max(resident.followVersionMin, followVersion)
}

const withMember = (numbers: Uint32Array, no: number): Uint32Array => {
  if (includes(numbers, no)) return numbers
  const next = new Uint32Array(numbers.length + 1)
  next.set(numbers)
  next[numbers.length] = no
  return next.sort()
}

/** Adds a followee. A backfill adds their earlier posts. */
export const follow = (resident: ResidentWindow, authorNo: number): void => {
  resident.followees = withMember(resident.followees!, authorNo)
  resident.pulledVersion = -1
  resident.dirty = true
}

export const beginBackfill = (resident: ResidentWindow): void => {
  resident.filling++
}

export const endBackfill = (resident: ResidentWindow): void => {
  resident.filling--
}

/** Declares the window incomplete below this id. */
export const raiseFloor = (resident: ResidentWindow, id: bigint): void => {
  TimelineWindow.raiseFloor(resident.window, Snowflake.high(id), Snowflake.low(id))
}

/** Removes a followee and all their posts. */
export const unfollow = (resident: ResidentWindow, authorNo: number): void => {
  resident.followees = resident.followees!.filter((no) => no !== authorNo)
  resident.pulledVersion = -1
  TimelineWindow.removeAuthor(resident.window, authorNo)
  resident.dirty = true
}

/** Hides an author: removes their posts, and accepts no new ones. */
export const hide = (resident: ResidentWindow, authorNo: number): void => {
  resident.hidden = withMember(resident.hidden, authorNo)
  resident.pulledVersion = -1
  TimelineWindow.removeAuthor(resident.window, authorNo)
  resident.dirty = true
}

/** Records when a mute ends, in milliseconds since 1970. An earlier end stays. */
export const hideUntil = (resident: ResidentWindow, end: number): void => {
  resident.hiddenUntil = Math.min(resident.hiddenUntil, end)
}

/** Stops hiding an author. A backfill adds their earlier posts. Returns false if they were not hidden. */
export const unhide = (resident: ResidentWindow, authorNo: number): boolean => {
  if (!hides(resident, authorNo)) return false
  resident.hidden = resident.hidden.filter((no) => no !== authorNo)
  resident.pulledVersion = -1
  resident.dirty = true
  return true
}

/** Returns the floor of a window as an id. */
export const floorOf = (window: TimelineWindow.TimelineWindow): bigint =>
  Snowflake.fromWords(window.floorHi, TimelineWindow.floorLo(window))

export interface Loaded {
  readonly followees: Uint32Array
  /** As in `ResidentWindow`. */
  readonly hidden: Uint32Array
  /** As `EntryBytes`, the older part first. The parts may overlap. */
  readonly entries: ReadonlyArray<Uint8Array>
  readonly floor: bigint
  readonly tags: ReadonlyArray<string>
}

/** Begins a load, or with undefined ends it. */
export const setLoading = (resident: ResidentWindow, loading: ResidentWindow["loading"]): void => {
  resident.loading = loading
}

export const setAlreadySent = (resident: ResidentWindow, ids: ResidentWindow["alreadySent"]): void => {
  resident.alreadySent = ids
}

/** Merges loaded entries with the posts that were delivered during the load. */
export const mergeLoaded = (resident: ResidentWindow, { entries, floor, followees, hidden, tags }: Loaded): void => {
  const { window } = resident
  resident.followees = followees
  resident.hidden = hidden
  resident.tags = tags
  TimelineWindow.keepAuthors(window, (authorNo) => accepts(resident, authorNo))
  TimelineWindow.reserve(window, entries.reduce((sum, part) => sum + EntryBytes.countOf(part), window.length))
  for (const part of entries) EntryBytes.insertInto(window, part)
  TimelineWindow.raiseFloor(window, Snowflake.high(floor), Snowflake.low(floor))
  resident.isPartial = floor > 0n && window.length < window.capacityMax
  resident.pulledVersion = -1
  resident.dirty = true
}

/** Begins the load of older entries. Returns where posts below the floor wait until {@link endExtension}. */
export const beginExtension = (resident: ResidentWindow): TimelineWindow.TimelineWindow =>
  resident.latePosts = TimelineWindow.make(resident.window.capacityMax)

export const endExtension = (resident: ResidentWindow): void => {
  resident.latePosts = undefined
}

/**
 * Adds older entries to a partial window, and lowers its floor to theirs. They must be loaded with the window's follow
 * version.
 */
export const extend = (
  resident: ResidentWindow,
  entries: Uint8Array,
  floor: bigint,
  latePosts: TimelineWindow.TimelineWindow
): void => {
  const { window } = resident
  resident.isPartial = false
  if (floor >= floorOf(window)) return
  const older = entries.subarray(EntryBytes.above(entries, floorOf(window), window.capacityMax).byteLength)
  const parts = [older, EntryBytes.pack(window), EntryBytes.pack(latePosts)]
  // Appending is much cheaper than inserting at the old end.
  TimelineWindow.clear(window)
  TimelineWindow.raiseFloor(window, Snowflake.high(floor), Snowflake.low(floor))
  TimelineWindow.raiseFloor(window, latePosts.floorHi, TimelineWindow.floorLo(latePosts))
  TimelineWindow.reserve(window, EntryBytes.countOf(entries))
  for (const part of parts) EntryBytes.insertInto(window, part)
  resident.dirty = true
}

/** Whether the post may be in the part of the window that is not loaded yet. */
export const isInUnloadedPart = (resident: ResidentWindow, hi: number, lo: number, authorNo: number): boolean =>
  resident.isPartial && TimelineWindow.isBelowFloor(resident.window, hi, lo) && accepts(resident, authorNo)

/**
 * Returns the pulled authors whom the reader follows and does not hide. The list is computed again only after a change
 * of the runner's table or the follow set. The window must be loaded.
 */
export const pulledOf = (resident: ResidentWindow, table: PulledAuthors): ReadonlyArray<PulledAuthor> => {
  if (resident.pulledVersion !== table.version) {
    const followed: Array<PulledAuthor> = []
    const { followees } = resident
    for (const no of followees !== undefined && followees.length < table.byNo.size ? followees : table.byNo.keys()) {
      const pulled = table.byNo.get(no)
      if (pulled !== undefined && accepts(resident, no)) followed.push(pulled)
    }
    resident.pulled = followed.length === 0 ? noAuthors : followed
    resident.pulledVersion = table.version
  }
  return resident.pulled
}

/** Returns the followees whose feed caches were evicted with posts that the window may lack. */
export const evictedOf = (resident: ResidentWindow, table: PulledAuthors): ReadonlyArray<PulledAuthor> =>
  resident.evictionsCovered === table.evictions
    ? noAuthors
    : pulledOf(resident, table).filter(({ evictedAt }) => evictedAt > resident.evictionsCovered)

/** Records that the window has the posts of evicted feed caches. Read `evictions` before loading those posts. */
export const coverEvictions = (resident: ResidentWindow, evictions: number): void => {
  resident.evictionsCovered = Math.max(resident.evictionsCovered, evictions)
}

export const noteRead = (resident: ResidentWindow, now: number): void => {
  resident.lastReadAt = now
}

export const noteSnapshot = (resident: ResidentWindow): void => {
  resident.dirty = false
}

/** Frees the window's memory. Code that still holds it finds it empty. */
export const release = (resident: ResidentWindow): void => TimelineWindow.release(resident.window)

function* allOf<A>(lists: ReadonlyArray<ReadonlyArray<A>>): Generator<A> {
  for (const list of lists) yield* list
}

/** Frees the memory of many windows, in slices. */
export const releaseAll = (lists: ReadonlyArray<ReadonlyArray<ResidentWindow>>): Effect.Effect<void> =>
  Slices.forEach(allOf(lists), release)
