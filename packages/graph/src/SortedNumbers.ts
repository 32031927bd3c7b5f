/** Operations on ascending numbers without duplicates. */

/**
 * The first index from `from` on whose number is at least `no`. Doubles its steps first, so that near numbers are found
 * fast.
 */
const lowerBound = (numbers: Uint32Array, no: number, from: number): number => {
  let step = 1
  let low = from
  while (low + step < numbers.length && numbers[low + step]! < no) {
    low += step
    step *= 2
  }
  let high = Math.min(low + step, numbers.length)
  while (low < high) {
    const middle = (low + high) >>> 1
    if (numbers[middle]! < no) low = middle + 1
    else high = middle
  }
  return low
}

export const includes = (numbers: Uint32Array, no: number): boolean => numbers[lowerBound(numbers, no, 0)] === no

/** Returns the numbers that are in both. Takes time for the shorter one, times the logarithm of the other's length. */
export const intersection = (one: Uint32Array, other: Uint32Array): Uint32Array => {
  const [short, long] = one.length <= other.length ? [one, other] : [other, one]
  const common: Array<number> = []
  for (let i = 0, at = 0; i < short.length && at < long.length; i++) {
    at = lowerBound(long, short[i]!, at)
    if (long[at] === short[i]) common.push(short[i]!)
  }
  return new Uint32Array(common)
}

/** A Bloom filter with one hash: the low bits of a number. It is empty between calls. */
const filter = new Uint8Array(2 ** 14)

/** Like {@link intersection}, but `other` may be in any order. Takes time for both lengths. */
export const intersectionWithUnsorted = (sorted: Uint32Array, other: Uint32Array): Uint32Array => {
  const mask = filter.length - 1
  const common: Array<number> = []
  for (let i = 0; i < sorted.length; i++) filter[sorted[i]! & mask] = 1
  for (let i = 0; i < other.length; i++) {
    if (filter[other[i]! & mask] === 1 && includes(sorted, other[i]!)) common.push(other[i]!)
  }
  filter.fill(0)
  return new Uint32Array(common).sort()
}

/** Returns the numbers that are in at least one of them. */
export const union = (one: Uint32Array, other: Uint32Array): Uint32Array =>
  Uint32Array.from(new Set([...one, ...other])).sort()

/** Returns at most `max` numbers, evenly spread over the list. */
export const sample = (numbers: Uint32Array, max: number): Uint32Array => {
  if (numbers.length <= max) return numbers
  const step = numbers.length / max
  const chosen = new Uint32Array(max)
  // `Uint32Array.from` would take ten times as long.
  for (let i = 0; i < max; i++) chosen[i] = numbers[Math.floor(i * step)]!
  return chosen
}
