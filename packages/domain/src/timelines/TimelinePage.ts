/**
 * Reads one page of a timeline from memory. It merges the reader's window with the newest posts of the pulled authors
 * and hashtags that they follow. Memory is only complete from the highest floor of these sources up; older entries come
 * from the database.
 */
import * as Snowflake from "../ids/Snowflake.ts"
import * as TimelineWindow from "./TimelineWindow.ts"

/** Bounds of a page, all exclusive. A missing bound is 0n (`sinceId`, `minId`) or undefined (`maxId`). */
export interface PageQuery {
  readonly maxId: bigint | undefined
  readonly sinceId: bigint
  /** Unless it is 0n, the page has the oldest entries above this id instead of the newest ones. */
  readonly minId: bigint
  readonly limit: number
}

export interface Entry {
  readonly id: bigint
  readonly authorNo: number
}

export interface MemoryPage {
  /** Newest first. */
  readonly entries: Array<Entry>
  /** False if the rest of the page, below `floor`, must come from the database. */
  readonly complete: boolean
  /** The highest floor of the sources. */
  readonly floor: bigint
}

const wordsOf = (id: bigint): readonly [hi: number, lo: number] => [Number(id >> 32n), Number(id & 0xffff_ffffn)]

const idAt = (window: TimelineWindow.TimelineWindow, rank: number): bigint =>
  Snowflake.fromWords(TimelineWindow.hiAt(window, rank), TimelineWindow.loAt(window, rank))

export const highestFloor = (sources: ReadonlyArray<TimelineWindow.TimelineWindow>): bigint => {
  let hi = 0
  let lo = 0
  for (const source of sources) {
    if (source.floorHi > hi || (source.floorHi === hi && TimelineWindow.floorLo(source) > lo)) {
      hi = source.floorHi
      lo = TimelineWindow.floorLo(source)
    }
  }
  return (BigInt(hi) << 32n) | BigInt(lo)
}

const emptyPage = (floor: bigint, complete: boolean): MemoryPage => ({ entries: [], complete, floor })

/** Merges the sources from `maxId` down to `lowest`, inclusive. */
const newest = (
  sources: ReadonlyArray<TimelineWindow.TimelineWindow>,
  maxId: bigint | undefined,
  lowest: bigint,
  limit: number
): Array<Entry> => {
  const entries: Array<Entry> = []
  const ranks = sources.map((source) =>
    maxId === undefined ? source.length - 1 : TimelineWindow.rankOf(source, ...wordsOf(maxId)) - 1
  )
  let last = -1n
  while (entries.length < limit) {
    let best = -1
    let bestId = -1n
    for (let i = 0; i < sources.length; i++) {
      if (ranks[i]! < 0) continue
      const id = idAt(sources[i]!, ranks[i]!)
      if (id > bestId) {
        best = i
        bestId = id
      }
    }
    if (best === -1 || bestId < lowest) break
    if (bestId !== last) entries.push({ id: bestId, authorNo: TimelineWindow.authorAt(sources[best]!, ranks[best]!) })
    last = bestId
    ranks[best]!--
  }
  return entries
}

/** Merges the sources upwards from `above`. Returns the newest entry first, like {@link newest}. */
const rightAbove = (
  sources: ReadonlyArray<TimelineWindow.TimelineWindow>,
  above: bigint,
  query: PageQuery
): Array<Entry> => {
  const entries: Array<Entry> = []
  const ranks = sources.map((source) => TimelineWindow.rankOf(source, ...wordsOf(above + 1n)))
  let last = -1n
  while (entries.length < query.limit) {
    let best = -1
    let bestId = -1n
    for (let i = 0; i < sources.length; i++) {
      if (ranks[i]! >= sources[i]!.length) continue
      const id = idAt(sources[i]!, ranks[i]!)
      if (best === -1 || id < bestId) {
        best = i
        bestId = id
      }
    }
    if (best === -1 || (query.maxId !== undefined && bestId >= query.maxId)) break
    if (bestId !== last) entries.push({ id: bestId, authorNo: TimelineWindow.authorAt(sources[best]!, ranks[best]!) })
    last = bestId
    ranks[best]!++
  }
  return entries.reverse()
}

/**
 * Reads the part of a page that is in memory. Source 0 is the reader's window, the others are author feed caches and
 * followed hashtags.
 */
export const read = (sources: ReadonlyArray<TimelineWindow.TimelineWindow>, query: PageQuery): MemoryPage => {
  const floor = highestFloor(sources)
  if (query.minId > 0n) {
    const above = query.minId > query.sinceId ? query.minId : query.sinceId
    if (above + 1n < floor) return emptyPage(floor, false)
    return { entries: rightAbove(sources, above, query), complete: true, floor }
  }
  const lowest = query.sinceId + 1n > floor ? query.sinceId + 1n : floor
  const entries = newest(sources, query.maxId, lowest, query.limit)
  const complete = entries.length === query.limit || query.sinceId + 1n >= floor
  return { entries, complete, floor }
}
