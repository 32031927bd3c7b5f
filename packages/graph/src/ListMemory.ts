/**
 * Keeps lists of numbers in large arrays (segments), up to a size limit. An array for each list would cost about 200
 * bytes besides its content, and most lists are shorter than that.
 *
 * New lists go to the end of the newest segment. When the memory is full, the oldest segment is replaced. Its lists
 * that were read since they were written are copied to the new one, and the others are forgotten. This is the CLOCK
 * algorithm, and it leaves no gaps. A segment is never written again once it was replaced, so lists that callers still
 * hold stay valid.
 */
import * as IdIndex from "@rookery/domain/structures/IdIndex"

export interface ListMemory {
  /** Returns a list and marks it as read. Callers must not change it. */
  readonly get: (kind: number, no: number) => Uint32Array | undefined
  /**
   * Returns the first number of a list that is not empty. This is faster than `get`. Undefined if the list is not in
   * memory, or is empty.
   */
  readonly first: (kind: number, no: number) => number | undefined
  /** Adds or replaces a list of at most {@link lengthMax} numbers. `kind` is below 8. */
  readonly put: (kind: number, no: number, numbers: Uint32Array) => void
  readonly delete: (kind: number, no: number) => void
  readonly clear: () => void
  readonly size: () => number
  /** Bytes of all segments and of the index. */
  readonly bytes: () => number
}

/** A position is the segment's slot and the offset in it. The index can store 31 bits, which is enough for 8 GB. */
const offsetBits = 18
const segmentWords = 2 ** offsetBits
const segmentBytes = segmentWords * 4
const segmentsMax = 2 ** (31 - offsetBits) - 1

/** Each list starts with its account and a word with the rest: its length, its kind, and whether it was read. */
const headerWords = 2
const kindShift = 28
const lengthMask = 2 ** kindShift - 1
const readBit = 0x8000_0000

export const lengthMax = segmentWords / 2 - headerWords

/** At most this part of a replaced segment survives, so that each replacement makes room. */
const survivingWordsMax = segmentWords / 2

/** Makes a memory of about `bytesMax` bytes. It has at least two segments, of 1 MB each. */
export const make = (bytesMax: number): ListMemory => {
  const index = IdIndex.makePairs()
  let segments: Array<Uint32Array> = []
  /** Slots, the oldest segment first. */
  let order: Array<number> = []
  let slot = -1
  let end = segmentWords

  const append = (kind: number, no: number, numbers: Uint32Array): void => {
    const words = segments[slot]!
    words[end] = no
    words[end + 1] = (kind << kindShift) | numbers.length
    words.set(numbers, end + headerWords)
    index.set(no, kind, slot * segmentWords + end)
    end += headerWords + numbers.length
  }

  /** Copies the lists of a replaced segment that were read. Forgets the others. */
  const keepRead = (old: Uint32Array, oldSlot: number): void => {
    let length = 0
    for (let at = 0; at + headerWords <= segmentWords && old[at] !== 0; at += headerWords + length) {
      const no = old[at]!
      const header = old[at + 1]!
      const kind = (header >>> kindShift) & 7
      length = header & lengthMask
      if (index.get(no, kind) !== oldSlot * segmentWords + at) continue
      const wasRead = (header & readBit) !== 0
      if (wasRead && end + headerWords + length <= survivingWordsMax) {
        append(kind, no, old.subarray(at + headerWords, at + headerWords + length))
      } else index.delete(no, kind)
    }
  }

  const bytes = (): number => order.length * segmentBytes + index.bytes()

  const openSegment = (): void => {
    const isFull = order.length >= segmentsMax || (order.length > 1 && bytes() + segmentBytes > bytesMax)
    slot = isFull ? order.shift()! : order.length
    const old = segments[slot]
    segments[slot] = new Uint32Array(segmentWords)
    order.push(slot)
    end = 0
    if (old !== undefined) keepRead(old, slot)
  }

  const markRead = (words: Uint32Array, at: number): number => {
    const header = words[at + 1]!
    if ((header & readBit) === 0) words[at + 1] = header | readBit
    return header & lengthMask
  }

  return {
    get: (kind, no) => {
      const position = index.get(no, kind)
      if (position === -1) return undefined
      const words = segments[position >>> offsetBits]!
      const at = position & (segmentWords - 1)
      const length = markRead(words, at)
      return words.subarray(at + headerWords, at + headerWords + length)
    },
    first: (kind, no) => {
      const position = index.get(no, kind)
      if (position === -1) return undefined
      const words = segments[position >>> offsetBits]!
      const at = position & (segmentWords - 1)
      return markRead(words, at) === 0 ? undefined : words[at + headerWords]
    },
    put: (kind, no, numbers) => {
      if (numbers.length > lengthMax) {
        throw new RangeError(`a list has ${numbers.length} numbers; the limit is ${lengthMax}`)
      }
      if (end + headerWords + numbers.length > segmentWords) openSegment()
      append(kind, no, numbers)
    },
    delete: (kind, no) => index.delete(no, kind),
    clear: () => {
      index.clear()
      segments = []
      order = []
      slot = -1
      end = segmentWords
    },
    size: index.size,
    bytes
  }
}
