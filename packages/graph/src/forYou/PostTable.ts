/** Gives each post of the engagement log a small number, its slot, and keeps the post's popularity. */
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as IdIndex from "@rookery/domain/structures/IdIndex"

export interface PostTable {
  /** Takes the words of an id. Returns -1 for an unknown post. Slots count from 1. */
  readonly slotOf: (low: number, high: number) => number
  readonly acquire: (low: number, high: number) => number
  readonly release: (slot: number) => void
  readonly idOf: (slot: number) => bigint
  /** The position of the post's newest engagement in the log, or -1. */
  readonly newestOf: (slot: number) => number
  readonly setNewest: (slot: number, position: number) => void
  /** Adds engagements of established accounts, or subtracts them. `weight` is what they are worth at `minute`. */
  readonly count: (slot: number, count: number, weight: number, minute: number) => void
  readonly countOf: (slot: number) => number
  /** The sum of the weights of these engagements, as they have faded by now. */
  readonly popularityOf: (slot: number) => number
  readonly clearPopularity: () => void
  /** All slots are below this. Free ones have a count of 0. */
  readonly end: () => number
  readonly bytes: () => number
}

/** A row is `low | high | newest | count | popularity | its minute`. In a free row, `newest` is the next free slot. */
const rowWords = 6
const growth = 1.25

/** `fadeSince` returns what is left now of a weight from that minute. */
export const make = (fadeSince: (minute: number) => number): PostTable => {
  const index = IdIndex.makePairs()
  let words = new Int32Array(256 * rowWords)
  let floats = new Float32Array(words.buffer)
  let end = 1
  let free = 0

  const takeSlot = (): number => {
    if (free !== 0) {
      const slot = free
      free = words[slot * rowWords + 2]!
      return slot
    }
    if (end * rowWords === words.length) {
      const old = words
      words = new Int32Array(Math.ceil(end * growth) * rowWords)
      words.set(old)
      floats = new Float32Array(words.buffer)
    }
    return end++
  }
  const popularityOf = (slot: number): number => floats[slot * rowWords + 4]! * fadeSince(words[slot * rowWords + 5]!)

  return {
    slotOf: index.get,
    acquire: (low, high) => {
      const known = index.get(low, high)
      if (known !== -1) return known
      const slot = takeSlot()
      words.set([low, high, -1, 0, 0, 0], slot * rowWords)
      index.set(low, high, slot)
      return slot
    },
    release: (slot) => {
      const at = slot * rowWords
      index.delete(words[at]!, words[at + 1]!)
      words[at + 2] = free
      free = slot
    },
    idOf: (slot) => Snowflake.fromWords(words[slot * rowWords + 1]! >>> 0, words[slot * rowWords]! >>> 0),
    newestOf: (slot) => words[slot * rowWords + 2]!,
    setNewest: (slot, position) => void (words[slot * rowWords + 2] = position),
    count: (slot, count, weight, minute) => {
      const at = slot * rowWords
      words[at + 3]! += count
      // Despite rounding errors, popularity is never negative, and is 0 without engagements.
      floats[at + 4] = words[at + 3] === 0 ? 0 : Math.max(0, popularityOf(slot) + weight)
      words[at + 5] = minute
    },
    countOf: (slot) => words[slot * rowWords + 3]!,
    popularityOf,
    clearPopularity: () => {
      for (let slot = 1; slot < end; slot++) floats[slot * rowWords + 4] = 0
    },
    end: () => end,
    bytes: () => words.byteLength + index.bytes()
  }
}
