/**
 * Records latencies in buckets that grow with the value. Each doubling has 64 buckets, so a percentile is accurate to
 * 1.6 %. Values are milliseconds. The buckets cover 1 µs to 18 minutes, and values outside count in the first or last
 * one.
 */

const perDoubling = 64
const doublings = 30
const perMilli = 1000

export interface Histogram {
  readonly buckets: Uint32Array
  count: number
  sum: number
  max: number
}

export const make = (): Histogram => ({ buckets: new Uint32Array(perDoubling * doublings), count: 0, sum: 0, max: 0 })

export const record = (histogram: Histogram, millis: number): void => {
  const at = Math.floor(Math.log2(Math.max(1, millis * perMilli)) * perDoubling)
  histogram.buckets[Math.min(at, histogram.buckets.length - 1)]!++
  histogram.count++
  histogram.sum += millis
  if (millis > histogram.max) histogram.max = millis
}

/**
 * Returns the value that a share `at` (0…1) of the recorded values does not exceed, in milliseconds. 0 if there are
 * none.
 */
export const percentile = (histogram: Histogram, at: number): number => {
  if (histogram.count === 0) return 0
  let left = Math.ceil(histogram.count * at)
  for (let i = 0; i < histogram.buckets.length; i++) {
    left -= histogram.buckets[i]!
    if (left <= 0) return Math.min(histogram.max, 2 ** ((i + 1) / perDoubling) / perMilli)
  }
  return histogram.max
}

export interface Summary {
  readonly count: number
  readonly mean: number
  readonly p50: number
  readonly p90: number
  readonly p99: number
  readonly p999: number
  readonly max: number
}

/** All values are milliseconds, except `count`. */
export const summary = (histogram: Histogram): Summary => ({
  count: histogram.count,
  mean: histogram.count === 0 ? 0 : histogram.sum / histogram.count,
  p50: percentile(histogram, 0.5),
  p90: percentile(histogram, 0.9),
  p99: percentile(histogram, 0.99),
  p999: percentile(histogram, 0.999),
  max: histogram.max
})
