/**
 * The recent post ids of all authors in one typed array, from which any reader's window can be merged. Mutable and
 * synchronous. It only grows; its owner replaces it when it is full.
 *
 * Each account has two lists: what it delivers to followers, and what only its own window takes. The array begins with
 * a pointer for each list, by local number, and entries fill it from the end. A list is circular, from new to old, and
 * its pointer names the oldest entry. So one word reaches both ends, where nearly all entries are added.
 */
import * as Snowflake from "../ids/Snowflake.ts"
import * as IdHeap from "../structures/IdHeap.ts"
import * as IdIndex from "../structures/IdIndex.ts"
import { entryBytes } from "./EntryBytes.ts"

export interface RecentIds {
  readonly words: Uint32Array
  /** The words between these two offsets are free. */
  listsEnd: number
  entriesStart: number
  /** Deleted posts stay in their lists, where finding them would take a walk. */
  readonly deleted: IdIndex.PairIndex
  /** No post is missing from this id up. */
  floor: bigint
}

/** An entry is `hi | lo | offset of the next older entry`. */
const entryWords = 3
const next = 2

/** They take 768 kB, and a merge may have to skip them all. */
const deletedMax = 32_768

/** The system provides the memory only when it is written. */
export const make = (bytesMax: number): RecentIds => {
  const words = new Uint32Array(Math.floor(bytesMax / 4))
  return { words, listsEnd: 0, entriesStart: words.length, deleted: IdIndex.makePairs(), floor: Snowflake.idMax }
}

export const usedBytes = ({ entriesStart, listsEnd, words }: RecentIds): number =>
  4 * (listsEnd + words.length - entriesStart)

/** A negative number stands for the posts that only the author's own window takes. */
const listOf = (authorNo: number): number => authorNo < 0 ? 1 - 2 * authorNo : 2 * authorNo

/** Positive if the entry at `at` is newer than the id. */
const compare = (words: Uint32Array, at: number, hi: number, lo: number): number =>
  words[at]! - hi || words[at + 1]! - lo

/** Links a new entry behind `previous`, or with 0 to itself. */
const link = (index: RecentIds, previous: number, hi: number, lo: number): number => {
  const { words } = index
  const at = index.entriesStart -= entryWords
  words[at] = hi
  words[at + 1] = lo
  words[at + next] = previous === 0 ? at : words[previous + next]!
  if (previous !== 0) words[previous + next] = at
  return at
}

/**
 * Adds entries, packed as `EntryBytes` but with signed authors. Known ones are skipped. Returns false if some did not
 * fit.
 */
export const add = (index: RecentIds, entries: Uint8Array): boolean => {
  const { words } = index
  const view = new DataView(entries.buffer, entries.byteOffset, entries.byteLength)
  // The entries descend, so the walk through a list goes on where the last one ended.
  const walked = new Map<number, number>()
  for (let at = 0; at < entries.byteLength; at += entryBytes) {
    const hi = view.getUint32(at)
    const lo = view.getUint32(at + 4)
    const list = listOf(view.getInt32(at + 8))
    const listsEnd = Math.max(index.listsEnd, list + 1)
    if (index.entriesStart - entryWords < listsEnd) return false
    index.listsEnd = listsEnd
    const oldest = words[list]!
    if (oldest === 0 || compare(words, oldest, hi, lo) > 0) {
      words[list] = link(index, oldest, hi, lo)
      continue
    }
    let previous = walked.get(list) ?? oldest
    while (compare(words, words[previous + next]!, hi, lo) > 0) previous = words[previous + next]!
    if (compare(words, words[previous + next]!, hi, lo) < 0) link(index, previous, hi, lo)
    walked.set(list, previous)
  }
  return true
}

/** Leaves these posts out from now on, even if they are added later. Returns false if there are too many. */
export const remove = ({ deleted }: RecentIds, ids: ReadonlyArray<bigint>): boolean => {
  if (deleted.size() + ids.length > deletedMax) return false
  for (const id of ids) deleted.set(Snowflake.low(id), Snowflake.high(id), 0)
  return true
}

/** Merges are synchronous, so all share it. */
const heap = IdHeap.make()

/**
 * Returns the newest entries of these authors from the floor up, as `EntryBytes`. A post that several have gets the
 * first of them.
 */
export const merge = (index: RecentIds, authors: ReadonlyArray<number>, entriesMax: number): Uint8Array => {
  const { deleted, listsEnd, words } = index
  const [floorHi, floorLo] = [Snowflake.high(index.floor), Snowflake.low(index.floor)]
  const ends = authors.map((authorNo) => listOf(authorNo) < listsEnd ? words[listOf(authorNo)]! : 0)
  const positions = ends.map((oldest) => oldest === 0 ? 0 : words[oldest + next]!)
  IdHeap.reset(heap, authors.length)
  positions.forEach((at, i) => at !== 0 && IdHeap.push(heap, words[at]!, words[at + 1]!, i))

  const merged = new DataView(new ArrayBuffer(entriesMax * entryBytes))
  let to = 0
  for (let last = 0; heap.size > 0 && to < merged.byteLength;) {
    const i = IdHeap.topSource(heap)
    const at = positions[i]!
    if (compare(words, at, floorHi, floorLo) < 0) break
    const hi = words[at]!
    const lo = words[at + 1]!
    if ((last === 0 || compare(words, last, hi, lo) !== 0) && deleted.get(lo, hi) === -1) {
      merged.setUint32(to, hi)
      merged.setUint32(to + 4, lo)
      merged.setUint32(to + 8, Math.abs(authors[i]!))
      to += entryBytes
    }
    last = at
    const older = positions[i] = words[at + next]!
    if (at === ends[i]) IdHeap.pop(heap)
    else IdHeap.replaceTop(heap, words[older]!, words[older + 1]!, i)
  }
  return new Uint8Array(merged.buffer, 0, to)
}
