/**
 * Reloads entries of a cache that may be out of date, because a process died before it announced a change. If the cache
 * dropped all entries, the database would reload them all at once, at the worst time. So each entry is reloaded after
 * its own delay, when somebody reads it.
 */
import * as Limits from "@rookery/domain/internal/Limits"

/**
 * How long outdated values may still enter the cache, in milliseconds. Transactions of the dead process may commit for
 * half of this time. Loads that began before then end within the other half.
 */
export const commitMillis = 2 * Limits.transactionMillisMax
/** The reloads are spread over this time after that, in milliseconds. */
const spreadMillis = 60_000

/** Times are milliseconds of one clock. */
export interface Revalidation {
  readonly start: (now: number) => void
  /** Whether an entry that expires at `until` must be reloaded. */
  readonly isStale: (until: number, now: number) => boolean
}

/**
 * `millis` is the lifetime of entries. However often `start` is called, an entry that may be stale now is reloaded
 * within two and a half minutes.
 */
export const make = (millis: number): Revalidation => {
  /**
   * Entries loaded before one of these times may be stale. Each call of `start` postpones `last`, but `first` stays
   * until its minute is over.
   */
  let first = Number.NEGATIVE_INFINITY
  let last = Number.NEGATIVE_INFINITY
  // Entries were loaded at different times, so their expiry times spread the reloads evenly.
  const isStaleBy = (since: number, until: number, now: number): boolean =>
    until - millis <= since && now - since >= until % spreadMillis
  return {
    start: (now) => {
      if (now >= first + spreadMillis) first = last
      last = now + commitMillis
      if (now >= first + spreadMillis) first = last
    },
    isStale: (until, now) => isStaleBy(last, until, now) || isStaleBy(first, until, now)
  }
}
