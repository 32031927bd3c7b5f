/**
 * Reloads cache entries before they expire, many in one query. Otherwise each expired entry makes a reader wait for a
 * query of its own, and one query with 50 rows costs far less than 50 queries. Only a read asks for a reload. Entries
 * keep their lifetime.
 */
import type { Fiber } from "effect"

export interface Options<K, E = unknown> {
  /** Lifetime of an entry, in milliseconds. */
  readonly millis: number
  /** Maximum number of keys in one reload. */
  readonly batchMax: number
  /**
   * Starts to load the keys and to cache their values. If it fails, the entries expire, and their next reader gets the
   * error.
   */
  readonly reload: (keys: ReadonlyArray<K>) => Fiber.Fiber<unknown, E>
}

/**
 * Call it for every cache hit. `until` is when the entry expires; both times are milliseconds of one clock. It never
 * waits.
 */
export type OnHit<K> = (key: K, until: number, now: number) => void

/** A read asks for a reload if only this share of the lifetime is left: 15 s of 30 s. */
const dueShare = 1 / 2
/** A batch that is not full collects keys for at least this share of the lifetime: 1 s of 30 s. */
const collectShare = 1 / 30

/**
 * Runs one reload at a time, and ignores hits meanwhile. There is no timer: on a quiet server, entries may expire
 * before a later hit sends their batch. Single queries do no harm there.
 */
export const make = <K>({ batchMax, millis, reload }: Options<K>): OnHit<K> => {
  const due = new Set<K>()
  let dueSince = 0
  let isReloading = false

  return (key, until, now) => {
    if (until - now > millis * dueShare || isReloading) return
    if (due.size === 0) dueSince = now
    due.add(key)
    if (due.size < batchMax && now - dueSince < millis * collectShare) return
    const keys = [...due]
    due.clear()
    isReloading = true
    reload(keys).addObserver(() => void (isReloading = false))
  }
}
