/**
 * Sums scores by account number, for one query at a time. Its arrays are reused, since a new `Map` of 30,000 entries
 * takes longer than the search.
 */

/** Must be larger than the number of accounts that one query can touch. */
const places = 2 ** 16

export interface ScoreTable {
  readonly add: (no: number, score: number) => void
  /** 0 for accounts without a score. */
  readonly get: (no: number) => number
  /** Returns the accounts with the highest scores, best first. Skips those for which `isSkipped` is true. */
  readonly best: (count: number, isSkipped: (no: number) => boolean) => ReadonlyArray<number>
  readonly clear: () => void
}

export const make = (): ScoreTable => {
  /** 0 marks a free place, since numbers count from 1. */
  const keys = new Uint32Array(places)
  const scores = new Float64Array(places)
  const used = new Uint32Array(places)
  let size = 0

  const placeOf = (no: number): number => {
    let place = (Math.imul(no, 0x9e37_79b1) >>> 16) & (places - 1)
    while (keys[place] !== 0 && keys[place] !== no) place = (place + 1) & (places - 1)
    return place
  }

  return {
    add: (no, score) => {
      const place = placeOf(no)
      if (keys[place] === 0) {
        if (size === places - 1) throw new RangeError(`more than ${places - 1} accounts have scores`)
        keys[place] = no
        scores[place] = 0
        used[size++] = place
      }
      scores[place]! += score
    },
    get: (no) => {
      const place = placeOf(no)
      return keys[place] === 0 ? 0 : scores[place]!
    },
    best: (count, isSkipped) => {
      const top: Array<{ readonly no: number; readonly score: number }> = []
      for (let i = 0; i < size; i++) {
        const no = keys[used[i]!]!
        const score = scores[used[i]!]!
        if ((top.length === count && score <= top[count - 1]!.score) || isSkipped(no)) continue
        let at = Math.min(top.length, count - 1)
        for (; at > 0 && top[at - 1]!.score < score; at--) top[at] = top[at - 1]!
        top[at] = { no, score }
      }
      return top.map(({ no }) => no)
    },
    clear: () => {
      for (let i = 0; i < size; i++) keys[used[i]!] = 0
      size = 0
    }
  }
}
