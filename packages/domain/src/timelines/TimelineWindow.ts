/**
 * The newest entries of one timeline, or of one pulled author (then it is an author feed cache). Entries are unique and
 * sorted by id. At most `capacityMax` of them are in a circular buffer, with 12 bytes for each.
 *
 * The **floor** is an id. From the floor up, the window is complete: it has every post that belongs in the timeline.
 * Eviction raises the floor. Removing an entry does not. Nothing is inserted below it. With floor 0 the window has the
 * whole timeline.
 *
 * Mutable, synchronous and owned by one actor. Ids are pairs of 32-bit words (`hi`, `lo`).
 */
import * as WindowSlab from "../structures/WindowSlab.ts"

const stride = 3

/** A window starts with 8 slots, doubles up to 32, and then grows by 32. So it never wastes more than 384 bytes. */
const entriesMin = 8
const entriesStep = 32

/** The fields that an insertion reads come first, so that they share one or two cache lines. */
export interface TimelineWindow {
  /**
   * Has `lo`, `hi` and author of each slot, from `base` up. The entry of rank r (0 is the oldest) is in slot `(head +
   * r) % slots`.
   */
  words: Uint32Array
  base: number
  slots: number
  head: number
  length: number
  floorHi: number
  /**
   * The lower word of the floor as a signed number (see `floorLo`). V8 would allocate an object for a number from 2³¹
   * up.
   */
  floorLoSigned: number
  readonly capacityMax: number
  chunk: WindowSlab.Chunk | undefined
  /** The slab that the window's memory comes from. Without one, the window has its own array. */
  readonly slab: WindowSlab.Slab | undefined
}

const noWords = new Uint32Array(0)

/** Makes an empty window. With a slab, the caller must `release` the window in the end. */
export const make = (capacityMax: number, slab?: WindowSlab.Slab): TimelineWindow => ({
  words: noWords,
  base: 0,
  slots: 0,
  head: 0,
  length: 0,
  floorHi: 0,
  floorLoSigned: 0,
  capacityMax,
  chunk: undefined,
  slab
})

/** The lower word of the floor, 0 to 2³² − 1. */
export const floorLo = (window: TimelineWindow): number => window.floorLoSigned >>> 0

const offset = (window: TimelineWindow, rank: number): number => {
  const slot = window.head + rank
  return window.base + (slot >= window.slots ? slot - window.slots : slot) * stride
}

export const loAt = (window: TimelineWindow, rank: number): number => window.words[offset(window, rank)]!
export const hiAt = (window: TimelineWindow, rank: number): number => window.words[offset(window, rank) + 1]!
export const authorAt = (window: TimelineWindow, rank: number): number => window.words[offset(window, rank) + 2]!

const isAboveAll = (window: TimelineWindow, hi: number, lo: number): boolean => {
  if (window.length === 0) return true
  const newest = offset(window, window.length - 1)
  const newestHi = window.words[newest + 1]!
  return newestHi < hi || (newestHi === hi && window.words[newest]! < lo)
}

/** The number of entries below an id. This is the id's rank, or the rank that it would get. */
export const rankOf = (window: TimelineWindow, hi: number, lo: number): number => {
  // New posts usually go to the end. This avoids the binary search, where nearly every step is a cache miss.
  if (isAboveAll(window, hi, lo)) return window.length
  let from = 0
  let to = window.length
  while (from < to) {
    const middle = (from + to) >>> 1
    const at = offset(window, middle)
    const otherHi = window.words[at + 1]!
    if (otherHi < hi || (otherHi === hi && window.words[at]! < lo)) from = middle + 1
    else to = middle
  }
  return from
}

export const isBelowFloor = (window: TimelineWindow, hi: number, lo: number): boolean =>
  hi < window.floorHi || (hi === window.floorHi && lo < floorLo(window))

const isAt = (window: TimelineWindow, rank: number, hi: number, lo: number): boolean =>
  rank < window.length && loAt(window, rank) === lo && hiAt(window, rank) === hi

export const has = (window: TimelineWindow, hi: number, lo: number): boolean =>
  isAt(window, rankOf(window, hi, lo), hi, lo)

/** Copies the entries, oldest first. */
const copyTo = ({ base, head, length, slots, words }: TimelineWindow, to: Uint32Array, at: number): void => {
  const firstPart = Math.min(length, slots - head)
  to.set(words.subarray(base + head * stride, base + (head + firstPart) * stride), at)
  to.set(words.subarray(base, base + (length - firstPart) * stride), at + firstPart * stride)
}

const freeMemory = ({ base, chunk, slab }: TimelineWindow): void => {
  if (slab !== undefined && chunk !== undefined) WindowSlab.free(slab, chunk, base)
}

const moveTo = (window: TimelineWindow, slots: number): void => {
  const { slab } = window
  const chunk = slab && WindowSlab.chunkFor(slab, slots * stride)
  const words = chunk?.words ?? new Uint32Array(slots * stride)
  const base = slab === undefined || chunk === undefined ? 0 : WindowSlab.allocate(slab, chunk)
  copyTo(window, words, base)
  freeMemory(window)
  window.chunk = chunk
  window.words = words
  window.base = base
  window.slots = slots
  window.head = 0
}

const slotsFor = (capacityMax: number, entries: number): number => {
  let slots = entriesMin
  while (slots < entries) slots = slots < entriesStep ? slots * 2 : Math.ceil(entries / entriesStep) * entriesStep
  return Math.min(capacityMax, slots)
}

/** Grows the window once, so that `entries` entries fit. */
export const reserve = (window: TimelineWindow, entries: number): void => {
  const slots = slotsFor(window.capacityMax, entries)
  if (slots > window.slots) moveTo(window, slots)
}

/** The floor of a released window, which has no entries at all. It is the largest id that fits into Postgres. */
const floorMax = { hi: 0x7fff_ffff, lo: 0xffff_ffff }

/**
 * Frees the window's memory. Code that still holds the window finds it empty, with the highest floor, and reads from
 * the database.
 */
export const release = (window: TimelineWindow): void => {
  freeMemory(window)
  window.chunk = undefined
  window.words = noWords
  window.base = 0
  window.slots = 0
  window.head = 0
  window.length = 0
  window.floorHi = floorMax.hi
  window.floorLoSigned = floorMax.lo | 0
}

const move = (window: TimelineWindow, fromRank: number, toRank: number): void => {
  const from = offset(window, fromRank)
  const to = offset(window, toRank)
  const { words } = window
  words[to] = words[from]!
  words[to + 1] = words[from + 1]!
  words[to + 2] = words[from + 2]!
}

const put = (window: TimelineWindow, rank: number, hi: number, lo: number, author: number): void => {
  const at = offset(window, rank)
  window.words[at] = lo
  window.words[at + 1] = hi
  window.words[at + 2] = author
}

const setFloorAbove = (window: TimelineWindow, hi: number, lo: number): void => {
  window.floorLoSigned = (lo + 1) | 0
  window.floorHi = window.floorLoSigned === 0 ? hi + 1 : hi
}

const dropOldest = (window: TimelineWindow): void => {
  setFloorAbove(window, hiAt(window, 0), loAt(window, 0))
  window.head = window.head + 1 === window.slots ? 0 : window.head + 1
  window.length--
}

/**
 * Inserts an entry at its rank. Returns false if the window has it already, or if it is below the floor.
 * In a full window, an entry older than all others only raises the floor; this returns false too.
 */
export const insert = (window: TimelineWindow, hi: number, lo: number, author: number): boolean => {
  if (isBelowFloor(window, hi, lo)) return false
  let rank = rankOf(window, hi, lo)
  if (isAt(window, rank, hi, lo)) return false
  if (window.length === window.capacityMax) {
    if (rank === 0) {
      setFloorAbove(window, hi, lo)
      return false
    }
    dropOldest(window)
    rank--
  } else if (window.length === window.slots) reserve(window, window.length + 1)
  window.length++
  for (let at = window.length - 1; at > rank; at--) move(window, at - 1, at)
  put(window, rank, hi, lo, author)
  return true
}

/**
 * Closes the gap with block copies. Moving entries one by one would take hundreds of steps for an old post in a full
 * window.
 */
const removeAt = (window: TimelineWindow, rank: number): void => {
  const { base, slots, words } = window
  const gap = offset(window, rank)
  const last = offset(window, window.length - 1)
  window.length--
  if (gap <= last) {
    words.copyWithin(gap, gap + stride, last + stride)
    return
  }
  // The array is circular: the entries continue at its start.
  const end = base + slots * stride
  words.copyWithin(gap, gap + stride, end)
  words.copyWithin(end - stride, base, base + stride)
  words.copyWithin(base, base + stride, last + stride)
}

/** Removes an entry. The floor stays. Returns false if the window did not have it. */
export const remove = (window: TimelineWindow, hi: number, lo: number): boolean => {
  const rank = rankOf(window, hi, lo)
  if (!isAt(window, rank, hi, lo)) return false
  removeAt(window, rank)
  return true
}

/**
 * Removes the entries of all authors except those for whom `isKept` is true. Returns how many it removed. The floor
 * stays.
 */
export const keepAuthors = (window: TimelineWindow, isKept: (author: number) => boolean): number => {
  let kept = 0
  for (let rank = 0; rank < window.length; rank++) {
    if (!isKept(authorAt(window, rank))) continue
    if (kept !== rank) move(window, rank, kept)
    kept++
  }
  const removed = window.length - kept
  window.length = kept
  return removed
}

export const removeAuthor = (window: TimelineWindow, author: number): number =>
  keepAuthors(window, (other) => other !== author)

/** Raises the floor and removes all entries below it. Does nothing if the floor is higher already. */
export const raiseFloor = (window: TimelineWindow, hi: number, lo: number): void => {
  if (!isBelowFloor(window, hi, lo) && (hi !== window.floorHi || lo !== floorLo(window))) {
    while (window.length > 0 && (hiAt(window, 0) < hi || (hiAt(window, 0) === hi && loAt(window, 0) < lo))) {
      dropOldest(window)
    }
    window.floorHi = hi
    window.floorLoSigned = lo | 0
  }
}

/** Removes all entries and the floor, so that the window can be filled anew. */
export const clear = (window: TimelineWindow): void => {
  window.length = window.floorHi = window.floorLoSigned = 0
}

/** The window's memory in bytes: 12 for each slot. */
export const byteLength = (window: TimelineWindow): number => window.slots * stride * 4
