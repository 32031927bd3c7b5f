/**
 * Posts loaded from Postgres before their fan-out arrived. Online readers still need a live event for them. Plain code,
 * owned by the shard's windows.
 */
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as EntryBytes from "@rookery/domain/timelines/EntryBytes"
import * as TimelineWindow from "@rookery/domain/timelines/TimelineWindow"

interface PendingPosts {
  readonly ids: Set<bigint>
  /** When the entry expires, in milliseconds. */
  until: number
}

/** Keyed by the reader's local number. */
export type PendingLiveEvents = Map<number, PendingPosts>

export const make = (): PendingLiveEvents => new Map()

/**
 * Fan-out may still arrive for posts younger than this, by the time in their ids. Clocks of other datacenters may be
 * minutes off. Milliseconds.
 */
const youngMillis = 900_000

/** If the fan-out does not arrive within this time, it came earlier or will never come. Milliseconds. */
const pendingMillis = 60_000

/** Maximum ids for one reader. Only the newest are kept. */
const idsMax = 256

/** The lowest id of a post whose fan-out may still arrive. */
export const oldestInFlight = (): bigint => Snowflake.floorAt(Date.now() - youngMillis)

/** Remembers posts that a reader's window got from the database. `ids` are newest first. */
export const add = (events: PendingLiveEvents, readerNo: number, ids: ReadonlyArray<bigint>, now: number): void => {
  const since = oldestInFlight()
  const young = ids.slice(0, idsMax).filter((id) => id >= since)
  if (young.length === 0) return
  const before = [...events.get(readerNo)?.ids ?? []].slice(young.length - idsMax)
  events.set(readerNo, {
    ids: new Set([...(young.length < idsMax ? before : []), ...young]),
    until: now + pendingMillis
  })
}

/** Removes a post that fan-out delivers, and returns whether it was pending. */
export const take = (events: PendingLiveEvents, readerNo: number, id: bigint): boolean =>
  events.get(readerNo)?.ids.delete(id) ?? false

/** Drops expired posts, and all posts of readers who are offline. */
export const prune = (events: PendingLiveEvents, isOnline: (readerNo: number) => boolean, now: number): void => {
  for (const [readerNo, { ids, until }] of events) {
    if (ids.size === 0 || until <= now || !isOnline(readerNo)) events.delete(readerNo)
  }
}

/** Returns the newest entries that the window does not contain, newest first, down to the id `since`. */
export const missingIn = (window: TimelineWindow.TimelineWindow, entries: Uint8Array, since = 0n): Array<bigint> => {
  const missing: Array<bigint> = []
  for (let i = 0; i < Math.min(idsMax, EntryBytes.countOf(entries)); i++) {
    const id = EntryBytes.idAt(entries, i)
    if (id < since) break
    if (!TimelineWindow.has(window, Snowflake.high(id), Snowflake.low(id))) missing.push(id)
  }
  return missing
}

/** Returns those of the ids that the window does not contain. */
export const notIn = (window: TimelineWindow.TimelineWindow, ids: ReadonlyArray<bigint>): Array<bigint> =>
  ids.filter((id) => !TimelineWindow.has(window, Snowflake.high(id), Snowflake.low(id)))

/** Returns the newest ids of a window. */
export const newestOf = (window: TimelineWindow.TimelineWindow): ReadonlySet<bigint> => {
  const ids = new Set<bigint>()
  for (let rank = window.length - 1; rank >= Math.max(0, window.length - idsMax); rank--) {
    ids.add(Snowflake.fromWords(TimelineWindow.hiAt(window, rank), TimelineWindow.loAt(window, rank)))
  }
  return ids
}
