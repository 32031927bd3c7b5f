/**
 * A binary heap for merging sorted sources of ids. It holds the next id of each source as two 32-bit words, so a merge
 * allocates nothing. The highest id is on top, and of equal ids that of the lowest source.
 */

export interface IdHeap {
  /** `hi`, `lo` and source of each place. */
  words: Uint32Array
  size: number
}

const stride = 3

export const make = (): IdHeap => ({ words: new Uint32Array(0), size: 0 })

/** Empties the heap, and makes room for this many sources. */
export const reset = (heap: IdHeap, sources: number): void => {
  if (heap.words.length < sources * stride) heap.words = new Uint32Array(2 * sources * stride)
  heap.size = 0
}

export const topSource = (heap: IdHeap): number => heap.words[2]!

const precedes = (words: Uint32Array, place: number, hi: number, lo: number, source: number): boolean => {
  const at = place * stride
  if (words[at] !== hi) return words[at]! > hi
  return words[at + 1] === lo ? words[at + 2]! < source : words[at + 1]! > lo
}

const put = (words: Uint32Array, place: number, hi: number, lo: number, source: number): void => {
  words[place * stride] = hi
  words[place * stride + 1] = lo
  words[place * stride + 2] = source
}

const move = (words: Uint32Array, from: number, to: number): void =>
  put(words, to, words[from * stride]!, words[from * stride + 1]!, words[from * stride + 2]!)

export const push = (heap: IdHeap, hi: number, lo: number, source: number): void => {
  let place = heap.size++
  while (place > 0) {
    const parent = (place - 1) >> 1
    if (precedes(heap.words, parent, hi, lo, source)) break
    move(heap.words, parent, place)
    place = parent
  }
  put(heap.words, place, hi, lo, source)
}

export const replaceTop = ({ size, words }: IdHeap, hi: number, lo: number, source: number): void => {
  let place = 0
  for (let child = 1; child < size; child = 2 * place + 1) {
    const at = child * stride
    if (child + 1 < size && precedes(words, child + 1, words[at]!, words[at + 1]!, words[at + 2]!)) child++
    if (!precedes(words, child, hi, lo, source)) break
    move(words, child, place)
    place = child
  }
  put(words, place, hi, lo, source)
}

export const pop = (heap: IdHeap): void => {
  const last = --heap.size * stride
  replaceTop(heap, heap.words[last]!, heap.words[last + 1]!, heap.words[last + 2]!)
}
