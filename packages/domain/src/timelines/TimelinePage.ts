/**
 * Reads a page of a timeline from memory, by merging the reader's window with the newest posts of followed pulled
 * authors and hashtags. Each source is complete only down to an id, the source's floor. Entries below the highest floor
 * come from the database.
 */
import * as Snowflake from "../ids/Snowflake.ts"
import * as IdHeap from "../structures/IdHeap.ts"
import * as TimelineWindow from "./TimelineWindow.ts"

/** Bounds of a page, all exclusive. A missing bound is 0n (`sinceId`, `minId`) or undefined (`maxId`). */
export interface PageQuery {
  readonly maxId: bigint | undefined
  readonly sinceId: bigint
  /** Unless 0n, the page has the oldest entries above this id instead of the newest entries. */
  readonly minId: bigint
  readonly limit: number
}

/** The direction of a page, and its exclusive bounds. */
export const boundsOf = (query: PageQuery) => ({
  upwards: query.minId > 0n,
  above: query.minId > query.sinceId ? query.minId : query.sinceId,
  below: query.maxId ?? Snowflake.idMax
})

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

/** Merges are synchronous, and so can share a heap. */
const heap = IdHeap.make()

/** A k-way merge without duplicates. Starts at the positions `ranks`, and stops at the first id that is not wanted. */
const merge = (
  sources: ReadonlyArray<TimelineWindow.TimelineWindow>,
  ranks: Array<number>,
  step: 1 | -1,
  limit: number,
  isWanted: (id: bigint) => boolean
): Array<Entry> => {
  // With all bits flipped, the lowest id is on top of the heap.
  const flip = step === 1 ? -1 : 0
  const hasMore = (i: number): boolean => ranks[i]! >= 0 && ranks[i]! < sources[i]!.length
  const hiOf = (i: number): number => (TimelineWindow.hiAt(sources[i]!, ranks[i]!) ^ flip) >>> 0
  const loOf = (i: number): number => (TimelineWindow.loAt(sources[i]!, ranks[i]!) ^ flip) >>> 0
  IdHeap.reset(heap, sources.length)
  for (let i = 0; i < sources.length; i++) if (hasMore(i)) IdHeap.push(heap, hiOf(i), loOf(i), i)

  const entries: Array<Entry> = []
  for (let last = -1n; heap.size > 0 && entries.length < limit;) {
    const i = IdHeap.topSource(heap)
    const id = idAt(sources[i]!, ranks[i]!)
    if (!isWanted(id)) break
    if (id !== last) entries.push({ id, authorNo: TimelineWindow.authorAt(sources[i]!, ranks[i]!) })
    last = id
    ranks[i]! += step
    if (!hasMore(i)) IdHeap.pop(heap)
    else if (heap.size > 1) IdHeap.replaceTop(heap, hiOf(i), loOf(i), i)
  }
  return entries
}

/** The rank of the first entry of each source from `id` up. */
const ranksOf = (sources: ReadonlyArray<TimelineWindow.TimelineWindow>, id: bigint): Array<number> => {
  const [hi, lo] = wordsOf(id)
  return sources.map((source) => TimelineWindow.rankOf(source, hi, lo))
}

/** Merges the sources from `maxId` down to `lowest`, inclusive. */
const newest = (
  sources: ReadonlyArray<TimelineWindow.TimelineWindow>,
  maxId: bigint | undefined,
  lowest: bigint,
  limit: number
): Array<Entry> => {
  const ends = maxId === undefined ? sources.map(({ length }) => length) : ranksOf(sources, maxId)
  return merge(sources, ends.map((end) => end - 1), -1, limit, (id) => id >= lowest)
}

/** Merges the sources upwards from `above`. Returns the newest entry first, like {@link newest}. */
const rightAbove = (
  sources: ReadonlyArray<TimelineWindow.TimelineWindow>,
  above: bigint,
  { limit, maxId }: PageQuery
): Array<Entry> =>
  merge(sources, ranksOf(sources, above + 1n), 1, limit, (id) => maxId === undefined || id < maxId).reverse()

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
