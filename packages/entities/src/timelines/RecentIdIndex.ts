/**
 * Builds cold windows from this runner's index of recent post ids (docs/decisions/0003). A job fills the index once
 * enough cold readers come. After that, the statement that reads a reader's follows also brings what has changed. So
 * the index is current at each use, and an idle runner reads nothing.
 */
import type { AccountId } from "@rookery/domain/ids/Ids"
import * as Limits from "@rookery/domain/Limits"
import * as EntryBytes from "@rookery/domain/timelines/EntryBytes"
import * as RecentIds from "@rookery/domain/timelines/RecentIds"
import * as Jobs from "@rookery/observe/Jobs"
import { recentIdsBytes, windowsFromRecentIds } from "@rookery/observe/Metrics"
import type { StoreError } from "@rookery/store/StoreError"
import type { Changes, Position, TimelineStore, WindowRows } from "@rookery/store/timelines/TimelineStore"
import { Duration, Effect, Latch, type Scope } from "effect"
import * as Budget from "./RecentIdBudget.ts"

export interface Settings {
  /** Memory for the index, in bytes. 0 disables the index. */
  readonly recentIdsBytesMax: number
  /** The index is filled when cold windows have looked up this many followees within a minute. At least 1. */
  readonly recentIdsDemandMin: number
}

/** `recentIdsDemandMin` estimates the demand at which an index saves more work than the fill costs. */
export const defaults: Settings = { recentIdsBytesMax: 64 * 1024 * 1024, recentIdsDemandMin: 4_000 }

/** An index ends at this age, so that a runner without cold readers frees the memory. */
const lifeMillis = 3 * 3_600_000

/** Older posts get this share of the memory. The rest is for new posts. */
const fillShare = 0.75
const fillRowsMax = 10_000

/** If a statement finds this many changes, the index is suspended. */
const changedRowsMax = 20_000

/**
 * For this long after a read of all recent posts, statements leave out the posts of transactions that had ended by
 * then. The next full read has no such filter, since a failover can reuse the ids of transactions.
 */
const fullReadMillis = 1_000

interface Current {
  readonly ids: RecentIds.RecentIds
  readonly createdAt: number
  isFilled: boolean
  /** The index has all posts that were being written at this time, in milliseconds since 1970. */
  completeAt: number
  /** The next `completeAt`, once the transactions that were open at this position have ended. */
  pending: Position
  lastFullRead: { readonly at: number; readonly xmin: bigint }
}

export interface RecentIdIndex {
  readonly settings: Settings
  readonly store: Pick<TimelineStore["Service"], "idsBelow" | "readersAndChanges">
  readonly now: () => number
  readonly due: Latch.Latch
  budget: Budget.Budget
  current: Current | undefined
}

export const make = (options: Pick<RecentIdIndex, "now" | "settings" | "store">): RecentIdIndex => ({
  ...options,
  due: Latch.makeUnsafe(),
  budget: Budget.make(),
  current: undefined
})

export const isFilled = (index: RecentIdIndex): boolean => index.current?.isFilled === true

/** Counts the followees of a window that Postgres has built. */
export const noteLookups = (index: RecentIdIndex, followees: number): void => {
  const { recentIdsBytesMax, recentIdsDemandMin } = index.settings
  if (index.current !== undefined || recentIdsBytesMax === 0) return
  if (Budget.addDemand(index.budget, followees, index.now()) >= recentIdsDemandMin) index.due.openUnsafe()
}

/** Frees the index. New demand fills a new index. */
const drop = (index: RecentIdIndex): void => {
  index.current = undefined
  index.budget = Budget.make()
  recentIdsBytes.value = 0
}

const suspend = (index: RecentIdIndex): void => {
  drop(index)
  index.budget = Budget.aside(index.now())
}

/** Adds the next older posts. */
const fillStep = Effect.fnUntraced(function*(index: RecentIdIndex): Effect.fn.Return<void, StoreError> {
  const { recentIdsBytesMax } = index.settings
  const at = index.now()
  const ids = index.current?.ids ?? RecentIds.make(recentIdsBytesMax)
  // A step must leave room for new posts, even in a small index.
  const rows = Math.min(fillRowsMax, Math.ceil(recentIdsBytesMax / EntryBytes.entryBytes / 16))
  const { entries, floor, ...position } = yield* index.store.idsBelow(ids.floor, rows)
  if (position.generation === null || !RecentIds.add(ids, entries)) return suspend(index)
  ids.floor = floor
  index.current ??= {
    ids,
    createdAt: at,
    isFilled: false,
    completeAt: Math.min(at, position.millis),
    pending: { ...position, millis: Math.min(at, position.millis) },
    lastFullRead: { at, xmin: 0n }
  }
  recentIdsBytes.value = RecentIds.usedBytes(ids)
  index.current.isFilled = floor === 0n || RecentIds.usedBytes(ids) >= fillShare * recentIdsBytesMax
})

/** A round of the job. During a fill, each step is followed by a pause of equal length. */
export const maintain = Effect.fnUntraced(
  function*(index: RecentIdIndex): Effect.fn.Return<Jobs.Pause | undefined, StoreError> {
    if (index.current !== undefined && index.now() - index.current.createdAt > lifeMillis) drop(index)
    if (isFilled(index) || index.budget.demand < index.settings.recentIdsDemandMin) return undefined
    const [duration] = yield* Effect.timed(fillStep(index))
    return Jobs.after(Duration.toMillis(duration))
  }
)

export const start = (index: RecentIdIndex): Effect.Effect<unknown, never, Scope.Scope> =>
  Jobs.start({
    name: "recent-ids",
    everyMillis: 60_000,
    due: index.due,
    retryMillis: "backoff",
    failure: "the index of recent post ids could not be filled"
  }, maintain(index))

/** Applies the changes, or drops the index if that is impossible. Statements may end in any order. */
const catchUp = (index: RecentIdIndex, { ids, pending }: Current, sinceMillis: number, changes: Changes): void => {
  const hasClockGoneBack = Math.min(index.now(), changes.millis) < sinceMillis - Limits.clockSkewMillisMax
  if (changes.rows >= changedRowsMax || changes.generation !== pending.generation || hasClockGoneBack) suspend(index)
  else if (!RecentIds.add(ids, changes.added) || !RecentIds.remove(ids, changes.deleted)) drop(index)
  else recentIdsBytes.value = RecentIds.usedBytes(ids)
}

/** `at` is this runner's time before the statement. The earlier of `at` and the database's time counts. */
const noteFullRead = (current: Current, at: number, { generation, millis, xmin, xnext }: Position): void => {
  current.lastFullRead = { at, xmin }
  if (xmin < current.pending.xnext) return
  current.completeAt = Math.min(at, millis, current.pending.millis)
  current.pending = { generation, millis: Math.min(at, millis), xmin, xnext }
}

export interface Wanted {
  readonly reader: AccountId
  /** A window may have fewer entries only if the timeline has no more. */
  readonly entriesMin: number
  readonly entriesMax: number
}

const merged = (ids: RecentIds.RecentIds, window: WindowRows, wanted: Wanted): WindowRows | undefined => {
  const hidden = new Set(window.hidden)
  // The reader comes first, so that the reader's post in a group is attributed to the reader.
  const authors = [-1 * window.readerNo]
  for (const authorNo of window.followees) if (!hidden.has(authorNo)) authors.push(authorNo)
  const entries = RecentIds.merge(ids, authors, wanted.entriesMax)
  const count = EntryBytes.countOf(entries)
  if (count < wanted.entriesMin && ids.floor > 0n) return undefined
  windowsFromRecentIds.value++
  return { ...window, entries, floor: count === wanted.entriesMax ? EntryBytes.idAt(entries, count - 1) : ids.floor }
}

/** Returns the windows in order, with undefined for each window that Postgres must build. */
export const windowsOf = Effect.fnUntraced(function*(
  index: RecentIdIndex,
  wanted: ReadonlyArray<Wanted>
): Effect.fn.Return<ReadonlyArray<WindowRows | undefined>, StoreError> {
  const { current } = index
  const none = wanted.map(() => undefined)
  if (current?.isFilled !== true) return none
  const at = index.now()
  const knownBelow = Math.abs(at - current.lastFullRead.at) < fullReadMillis ? current.lastFullRead.xmin : 0n
  const query = { sinceMillis: current.completeAt, knownBelow, rowsMax: changedRowsMax }
  const { changes, windows } = yield* index.store.readersAndChanges(wanted.map(({ reader }) => reader), query)
  if (changes === undefined) return none
  if (index.current === current) catchUp(index, current, query.sinceMillis, changes)
  if (index.current !== current) return none
  if (knownBelow === 0n) noteFullRead(current, at, changes)

  const byReader = new Map(windows.map((window) => [window.reader, window]))
  const built = wanted.map((one) => {
    const window = byReader.get(one.reader)
    return window && merged(current.ids, window, one)
  })
  const pays = Budget.settle(index.budget, {
    followees: built.reduce((sum, window) => sum + (window?.followees.length ?? 0), 0),
    rowsVisited: changes.rows,
    rowsReturned: EntryBytes.countOf(changes.added) + changes.deleted.length,
    hasFallenShort: built.includes(undefined)
  })
  if (!pays) suspend(index)
  return built
})
