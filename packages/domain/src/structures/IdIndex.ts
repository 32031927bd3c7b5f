/**
 * A map from ids, or from pairs of 32-bit words, to numbers in one typed array. In a `Map` of bigints, a look-up reads
 * a bucket, an entry and the key's object, which usually costs three cache misses. The garbage collector scans all of
 * them; it does not scan a typed array.
 *
 * Uses open addressing with linear probing, and deletion without tombstones: Knuth, The Art of Computer Programming,
 * volume 3, section 6.4, algorithms L and R.
 */
import * as Snowflake from "../ids/Snowflake.ts"

export interface IdIndex {
  /** Returns the number of an id, or -1. */
  readonly get: (id: bigint) => number
  /** `value` is an integer from 0 to {@link valueMax}. */
  readonly set: (id: bigint, value: number) => void
  readonly delete: (id: bigint) => void
  /** Also frees the memory. */
  readonly clear: () => void
  readonly size: () => number
}

/** The same for keys that are two 32-bit words. */
export interface PairIndex {
  readonly get: (lo: number, hi: number) => number
  readonly set: (lo: number, hi: number, value: number) => void
  readonly delete: (lo: number, hi: number) => void
  readonly clear: () => void
  readonly size: () => number
  readonly bytes: () => number
}

export const valueMax = 0x7fff_fffe

/**
 * A place is `low | high | value + 1`, or all 0 if it is free. The words are adjacent, so a look-up rarely needs a
 * second cache line.
 */
const placeWords = 3

/**
 * The number of places is a power of two. It doubles before more than half of them are used. Only `clear` shrinks it.
 * So each id takes 24 to 48 bytes, counted at the index's largest size.
 */
const placesMin = 16

/**
 * Hashes both words with the finalizer of MurmurHash3 (Appleby, 2011). Ids of one machine differ in few bits, and
 * rarely in the lowest.
 */
export const hash = (lo: number, hi: number): number => {
  let mixed = lo ^ Math.imul(hi, 0x9e37_79b1)
  mixed = Math.imul(mixed ^ (mixed >>> 16), 0x85eb_ca6b)
  mixed = Math.imul(mixed ^ (mixed >>> 13), 0xc2b2_ae35)
  return mixed ^ (mixed >>> 16)
}

/** Makes an empty index. It never evicts keys, so the caller must limit their number. */
export const makePairs = (): PairIndex => {
  let words = new Int32Array(placesMin * placeWords)
  let mask = placesMin - 1
  let size = 0

  /** Returns the offset of an id's place. If the id is missing, returns the free place where it would go. */
  const find = (lo: number, hi: number): number => {
    let place = hash(lo, hi) & mask
    for (;;) {
      const at = place * placeWords
      if (words[at + 2] === 0 || (words[at] === lo && words[at + 1] === hi)) return at
      place = (place + 1) & mask
    }
  }
  const fill = (at: number, lo: number, hi: number, stored: number): void => {
    words[at] = lo
    words[at + 1] = hi
    words[at + 2] = stored
  }
  const resize = (places: number): void => {
    const old = words
    words = new Int32Array(places * placeWords)
    mask = places - 1
    for (let at = 0; at < old.length; at += placeWords) {
      const lo = old[at]!
      const hi = old[at + 1]!
      if (old[at + 2] !== 0) fill(find(lo, hi), lo, hi, old[at + 2]!)
    }
  }
  /**
   * Empties a place. Look-ups stop at a free place, so this moves later entries back where they could no longer be
   * found.
   */
  const close = (gap: number): void => {
    let hole = gap
    for (let place = (gap + 1) & mask; words[place * placeWords + 2] !== 0; place = (place + 1) & mask) {
      const at = place * placeWords
      const ideal = hash(words[at]!, words[at + 1]!) & mask
      if (((place - ideal) & mask) < ((place - hole) & mask)) continue
      fill(hole * placeWords, words[at]!, words[at + 1]!, words[at + 2]!)
      hole = place
    }
    fill(hole * placeWords, 0, 0, 0)
  }

  return {
    get: (lo, hi) => words[find(lo | 0, hi | 0) + 2]! - 1,
    set: (lo, hi, value) => {
      let at = find(lo | 0, hi | 0)
      if (words[at + 2] === 0) {
        if (size * 2 > mask) {
          resize((mask + 1) * 2)
          at = find(lo | 0, hi | 0)
        }
        size++
      }
      fill(at, lo | 0, hi | 0, value + 1)
    },
    delete: (lo, hi) => {
      const at = find(lo | 0, hi | 0)
      if (words[at + 2] === 0) return
      size--
      close(at / placeWords)
    },
    clear: () => {
      words = new Int32Array(placesMin * placeWords)
      mask = placesMin - 1
      size = 0
    },
    size: () => size,
    bytes: () => words.byteLength
  }
}

/** Makes an empty index of ids. It never evicts them, so the caller must limit their number. */
export const make = (): IdIndex => {
  const { clear, delete: remove, get, set, size } = makePairs()
  return {
    get: (id) => get(Snowflake.low(id), Snowflake.high(id)),
    set: (id, value) => set(Snowflake.low(id), Snowflake.high(id), value),
    delete: (id) => remove(Snowflake.low(id), Snowflake.high(id)),
    clear,
    size
  }
}
