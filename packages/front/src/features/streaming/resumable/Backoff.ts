/** How often a stream reads again while an open transaction may hold its events back. */

const pauseMillisMin = 100

/**
 * Returns a function for the next pause, in milliseconds: half of the time for which the same transaction has been the
 * oldest. Most transactions end at once, but one of another program may stay open for days.
 */
export const make = (pauseMillisMax: number) => {
  let oldest: bigint | undefined
  let since = 0
  return (transaction: bigint, now: number): number => {
    if (transaction !== oldest) [oldest, since] = [transaction, now]
    return Math.min(pauseMillisMax, Math.max(pauseMillisMin, (now - since) / 2))
  }
}
