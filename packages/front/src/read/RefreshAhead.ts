/**
 * Reloads cache entries that are in use before they expire, many in one query. Otherwise each expired entry makes a reader wait for a query
 * of its own, and a query costs far more than a row. Entries that nobody reads expire as usual, and none gets older than its lifetime.
 */
import { Effect } from "effect"

export interface Options<K> {
  /** Lifetime of an entry, in milliseconds. */
  readonly millis: number
  /** Maximum number of keys in one reload. */
  readonly batchMax: number
  /** Loads the keys and caches their values. */
  readonly reload: (keys: ReadonlyArray<K>) => Effect.Effect<unknown, unknown>
}

/** Reports a read of a cached entry that expires at `until`. Times are milliseconds of one clock. It may start a reload, and never waits. */
export type OnHit<K> = (key: K, until: number, now: number) => void

/** Shares of the lifetime: a read in the last `dueShare` asks for a reload, and a batch collects keys for `collectShare`. */
const dueShare = 1 / 2
const collectShare = 1 / 30

/** Runs one reload at a time, and only reads start one. So it needs no timer, and a slow database gets no pile of queries. */
export const make = <K>({ batchMax, millis, reload }: Options<K>): Effect.Effect<OnHit<K>> =>
  Effect.map(Effect.context<never>(), (services) => {
    const run = Effect.runCallbackWith(services)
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
      // After a failure the entries expire. The next reader then loads them, and gets the error.
      run(reload(keys), { onExit: () => void (isReloading = false) })
    }
  })
