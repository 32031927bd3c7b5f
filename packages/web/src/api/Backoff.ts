/** How long to wait before another attempt. Chance spreads the browsers that failed at the same moment. */

const firstMillis = 1_000
const doubledMillisMax = 30_000
/** A proxy may ask for any time. */
const askedMillisMax = 300_000

/** The wait doubles with each of the `failures` before, and is never shorter than the server has asked for. */
export const millisAfter = (failures: number, askedSeconds = 0): number =>
  Math.max(
    Math.min(firstMillis * 2 ** failures, doubledMillisMax) * (1 + Math.random()),
    Math.min(1_000 * askedSeconds, askedMillisMax) + firstMillis * Math.random()
  )
