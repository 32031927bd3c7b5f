/**
 * Reloads entries of a cache that may be out of date, because a process died before it announced a change. If the cache
 * dropped all entries, the database would reload them all at once, at the worst time. So each entry is reloaded after
 * its own delay, when somebody reads it.
 */
import * as Limits from "@rookery/domain/Limits"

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
 * `millis` is the lifetime of entries. An entry that may be stale now is reloaded within 81 s, however often `start` is
 * called.
 */
export const make = (millis: number): Revalidation => {
  /**
   * Entries that were loaded before one of these times may be stale. They ascend in whole seconds, and only the first
   * can be over a minute old, so there are at most 82.
   */
  let limits: ReadonlyArray<number> = []
  let last = Number.NEGATIVE_INFINITY
  return {
    start: (now) => {
      const limit = Math.ceil((now + commitMillis) / 1_000) * 1_000
      if (limit <= last) return
      last = limit
      // A limit whose minute is over covers all earlier ones.
      const over = limits.findLastIndex((one) => one + spreadMillis <= now)
      limits = [...limits.slice(Math.max(over, 0)), limit]
    },
    isStale: (until, now) => {
      const loadedAt = until - millis
      // Entries were loaded at different times, so their expiry times spread the reloads evenly.
      return loadedAt <= last && now - limits.find((limit) => loadedAt <= limit)! >= until % spreadMillis
    }
  }
}
