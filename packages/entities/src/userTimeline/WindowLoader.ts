/**
 * Loads windows from the index of recent ids, or else from a snapshot and newer posts in the database. One query serves
 * many readers. A snapshot with another follow version is ignored.
 */
import type { AccountId } from "@rookery/domain/ids/Ids"
import { windowLoads } from "@rookery/observe/Metrics"
import * as Batcher from "@rookery/protocol/Batcher"
import type { ModeRow } from "@rookery/store/author/AuthorStore"
import type { StoreError } from "@rookery/store/StoreError"
import { SnapshotStore, type WindowSnapshot } from "@rookery/store/timelines/SnapshotStore"
import { TimelineStore, type WindowRows } from "@rookery/store/timelines/TimelineStore"
import { Effect, type Scope } from "effect"
import type { Settings } from "../Settings.ts"
import * as RecentIdIndex from "../timelines/RecentIdIndex.ts"
import * as BackfillReads from "./BackfillReads.ts"
import type * as UserTimelineState from "./UserTimelineState.ts"

/** Maximum readers in one query, for first loads and for whole windows, and number of parallel queries. */
const readersMax = 256
const wholeReadersMax = 64
const queriesMax = 2

/** Entries from the index cost little, so a first load takes this many times as many. That covers three full pages. */
const indexedFactor = 2

export interface Loaded extends UserTimelineState.Loaded {
  readonly followVersion: number
  /** As in `WindowRows`. */
  readonly hiddenMillis: number | null
  readonly modes: ReadonlyArray<ModeRow>
}

export interface WindowLoader {
  /**
   * Loads the snapshot and the newest entries, enough for a first page. People who are online have their own queue,
   * since they get no live events until then. Undefined if the account does not exist.
   */
  readonly load: (reader: AccountId, isOnline: boolean) => Effect.Effect<Loaded | undefined, StoreError>
  /** Loads as many entries as a window can hold. */
  readonly loadWhole: (reader: AccountId) => Effect.Effect<WindowRows | undefined, StoreError>
  /** Loads the newest posts of authors, for the window of a new follower. */
  readonly newestOf: TimelineStore["Service"]["newestOf"]
  readonly recentIds: RecentIdIndex.RecentIdIndex
}

interface Wanted {
  readonly reader: AccountId
  readonly snapshot: WindowSnapshot | undefined
}

/** Joins the rows with the older snapshot. If the rows were cut off, there may be a gap below them. */
const joined = (rows: WindowRows, snapshot: WindowSnapshot | undefined): Loaded => {
  if (snapshot === undefined) return { ...rows, entries: [rows.entries] }
  return {
    ...rows,
    entries: [snapshot.entries, rows.entries],
    floor: rows.floor > 0n ? rows.floor : snapshot.floor
  }
}

export const make = Effect.fnUntraced(function*(
  settings: Settings
): Effect.fn.Return<WindowLoader, never, Scope.Scope | SnapshotStore | TimelineStore> {
  const snapshots = yield* SnapshotStore
  const timelines = yield* TimelineStore
  const recentIds = RecentIdIndex.make({
    settings: { ...RecentIdIndex.defaults, ...settings },
    store: timelines,
    now: () => Date.now()
  })

  const query = (entriesMax: number, wanted: ReadonlyArray<Wanted>) =>
    timelines.loadWindows(
      wanted.map(({ reader, snapshot }) => ({ reader, since: snapshot?.completeBelow ?? 0n })),
      entriesMax,
      settings.loadPostsPerAuthorMax
    )

  const readWindows = (entriesMax: number) => (wanted: ReadonlyArray<Wanted>) =>
    Effect.map(query(entriesMax, wanted), (rows) => {
      for (const { followees } of rows) RecentIdIndex.noteLookups(recentIds, followees.length)
      const byReader = new Map(rows.map((row) => [row.reader, row]))
      return wanted.map(({ reader }) => byReader.get(reader))
    })

  const firstEntries = Math.min(settings.firstLoadEntries, settings.windowEntriesMax)
  const readNewest = readWindows(firstEntries)
  const online = yield* Batcher.make({ batchMax: readersMax, inFlightMax: queriesMax, send: readNewest })
  const others = yield* Batcher.make({ batchMax: readersMax, inFlightMax: queriesMax, send: readNewest })
  const wholeWindows = yield* Batcher.make({
    batchMax: wholeReadersMax,
    send: readWindows(settings.windowEntriesMax)
  })

  const indexed = yield* Batcher.make({
    batchMax: readersMax,
    inFlightMax: queriesMax,
    send: (wanted: ReadonlyArray<RecentIdIndex.Wanted>) => RecentIdIndex.windowsOf(recentIds, wanted)
  })
  const fromIndex = (reader: AccountId, entriesMin: number): Effect.Effect<WindowRows | undefined, StoreError> => {
    const entriesMax = Math.min(indexedFactor * entriesMin, settings.windowEntriesMax)
    return RecentIdIndex.isFilled(recentIds) ? indexed.request({ reader, entriesMin, entriesMax }) : Effect.undefined
  }

  // If the snapshot store is unavailable, the load reads everything from the database.
  const snapshotOf = (reader: AccountId) =>
    Effect.catch(
      snapshots.loadWindow(reader),
      (error) => Effect.as(Effect.logDebug("no window snapshot", error), undefined)
    )

  const fromDatabase: WindowLoader["load"] = Effect.fnUntraced(function*(reader, isOnline) {
    const windows = isOnline ? online : others
    const snapshot = yield* snapshotOf(reader)
    const rows = yield* windows.request({ reader, snapshot })
    if (rows === undefined) return undefined
    if (snapshot === undefined) return joined(rows, undefined)
    if (snapshot.followVersion === rows.followVersion) return joined(rows, snapshot)
    const fresh = yield* windows.request({ reader, snapshot: undefined })
    return fresh === undefined ? undefined : joined(fresh, undefined)
  })

  return {
    load: Effect.fnUntraced(function*(reader, isOnline) {
      const rows = yield* fromIndex(reader, firstEntries)
      const loaded = rows === undefined ? yield* fromDatabase(reader, isOnline) : joined(rows, undefined)
      windowLoads.value++
      return loaded
    }),
    loadWhole: Effect.fnUntraced(function*(reader) {
      const rows = yield* fromIndex(reader, settings.windowEntriesMax)
      return rows ?? (yield* wholeWindows.request({ reader, snapshot: undefined }))
    }),
    newestOf: yield* BackfillReads.make(timelines.newestOf),
    recentIds
  }
})
