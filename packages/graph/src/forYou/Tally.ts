/** Sums the signals of posts by slot, or of people by local number, for one search at a time. Its arrays are reused. */

/** More than twice the number of posts that one search can touch. */
const places = 2 ** 16

export interface Tally {
  /** Returns the row of a post, and adds an empty one if it has none. Rows count from 0. */
  readonly rowOf: (slot: number) => number
  readonly size: () => number
  readonly clear: () => void
  /** The columns. All but the first are as in `Score.Engaged`. */
  readonly slot: Uint32Array
  readonly followees: Float64Array
  readonly similar: Float64Array
  readonly related: Float64Array
  readonly followee: Uint32Array
  readonly kind: Uint8Array
}

export const make = (): Tally => {
  /** Has the row plus 1, or 0. */
  const index = new Uint16Array(places)
  const rowsMax = places / 2
  let size = 0
  const tally: Tally = {
    slot: new Uint32Array(rowsMax),
    followees: new Float64Array(rowsMax),
    similar: new Float64Array(rowsMax),
    related: new Float64Array(rowsMax),
    followee: new Uint32Array(rowsMax),
    kind: new Uint8Array(rowsMax),
    rowOf: (slot) => {
      let place = Math.imul(slot, 0x9e37_79b1) >>> 16
      for (; index[place] !== 0; place = (place + 1) & (places - 1)) {
        if (tally.slot[index[place]! - 1] === slot) return index[place]! - 1
      }
      if (size === rowsMax) throw new RangeError(`a search touched more than ${rowsMax} posts`)
      tally.slot[size] = slot
      index[place] = ++size
      return size - 1
    },
    size: () => size,
    clear: () => {
      for (const column of [tally.followees, tally.similar, tally.related, tally.followee, tally.kind]) {
        column.fill(0, 0, size)
      }
      index.fill(0)
      size = 0
    }
  }
  return tally
}

/** Returns the indexes of the `count` highest values above 0, in any order. */
export const highest = (values: Float64Array, count: number): Array<number> => {
  // A heap with the lowest at the top. Most values need only one comparison with it.
  const heap: Array<number> = []
  for (let i = 0; i < values.length; i++) {
    const value = values[i]!
    if (value <= (heap.length < count ? 0 : values[heap[0]!]!)) continue
    if (heap.length < count) {
      if (heap.push(i) === count) heap.sort((a, b) => values[a]! - values[b]!)
      continue
    }
    let at = 0
    for (let child = 1; child < count; child = 2 * at + 1) {
      if (child + 1 < count && values[heap[child + 1]!]! < values[heap[child]!]!) child++
      if (values[heap[child]!]! >= value) break
      heap[at] = heap[child]!
      at = child
    }
    heap[at] = i
  }
  return heap
}
