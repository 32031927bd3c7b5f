/**
 * A cache that loads each missing key once, however many readers wait. One query loads all keys that one turn of the
 * event loop needs. Keys that arrive while all queries are busy share the next query. The cache's size is limited in
 * bytes (CacheEntries.ts). Absent keys are remembered too. If a key is invalidated during a load, the
 * waiting readers get the value, but the value is not cached.
 */
import * as Waits from "@rookery/observe/slow/Waits"
import * as Tracing from "@rookery/observe/Tracing"
import type { StoreError } from "@rookery/store/StoreError"
import { Context, Effect, Exit } from "effect"
import * as WithoutDatabase from "../read/WithoutDatabase.ts"
import * as CacheEntries from "./CacheEntries.ts"
import * as Comparison from "./Comparison.ts"
import * as RefreshAhead from "./RefreshAhead.ts"
import * as Renewal from "./Renewal.ts"
import * as Revalidation from "./Revalidation.ts"
import * as SideLoads from "./SideLoads.ts"

export interface Options<K, V, D = V> extends CacheEntries.Options<K, V, D> {
  /** Lifetime of a value, in milliseconds. */
  readonly millis: number
  /**
   * Lets the change log renew the lifetimes (Renewal.ts), and the audit compare the values. Every table that `load` reads
   * then needs a trigger for the log, or a reason in `loggedTables.test.ts`. `covers` selects the values to renew.
   */
  readonly renewed?: Pick<Comparison.Options<K, V>, "describe" | "isSame" | "isUnreachable" | "name"> & {
    readonly covers?: (value: V, loadedAt: number) => boolean
  }
  /** A longer lifetime, for values that the source reports as unchanged. `loadedAt` is by `performance.now()`. */
  readonly extension?: { readonly millis: number; readonly isUnchanged: (key: K, loadedAt: number) => boolean }
  /**
   * Whether values in use are reloaded before expiry (RefreshAhead.ts). Useful if many keys are read several times in
   * each lifetime.
   */
  readonly refreshesAhead?: boolean
  /** How long to remember that a key is absent, in milliseconds. 0 means not at all. */
  readonly missingMillis: (key: K) => number
  /** Maximum number of keys in one query, and of concurrent queries. */
  readonly batchMax: number
  readonly loadsMax: number
  readonly load: (keys: ReadonlyArray<K>) => Effect.Effect<ReadonlyMap<K, V>, StoreError>
  /** Whether `load` may return values that nobody has asked for yet. Such values are cached as in `fillDuring`. */
  readonly loadsAhead?: boolean
  readonly onHit?: (count: number) => void
  readonly onMiss?: (count: number) => void
}

export interface LoadingCache<K, V> {
  /** Returns values in the order of `keys`; undefined for absent keys. */
  readonly all: (keys: ReadonlyArray<K>) => Effect.Effect<ReadonlyArray<V | undefined>, StoreError>
  readonly invalidate: (key: K) => void
  /**
   * Replaces a cached value without changing the expiry; undefined drops the entry. Results of loads under way are not
   * cached.
   */
  readonly change: (key: K, to: (value: V) => V | undefined) => void
  /** Calls `visit` for every cached value, in one step. That takes seconds for a large cache of packed values. */
  readonly forEach: (visit: (value: V) => void) => void
  readonly clear: () => void
  /** Gradually reloads all cached values (Revalidation.ts), for when an invalidation may have been lost. */
  readonly revalidate: () => void
  readonly bytes: () => number
  readonly size: () => number
}

export interface Fillable<K, V> {
  /** Runs a caller's own query. `offer` caches a result, unless the key is cached or was invalidated meanwhile. */
  readonly fillDuring: <A, E>(query: (offer: (key: K, value: V) => void) => Effect.Effect<A, E>) => Effect.Effect<A, E>
}

export interface Inspectable<K> {
  /** Whether the key has an entry, expired or not, or is being loaded. */
  readonly has: (key: K) => boolean
  /** Drops all values that are held as objects. Later reads make them anew from their packed form. */
  readonly clearUnpacked: () => void
}

/** A load under way. */
interface PendingLoad<K, V> {
  readonly key: K
  /**
   * Emptied when the load ends. An old table of `pendingLoads` may keep this object in memory, and must not keep the
   * readers too.
   */
  readonly listeners: Array<(exit: Exit.Exit<V | undefined, StoreError>) => void>
  stale: boolean
  /** The first sampled request that waits for the load. */
  trace: Tracing.Parent | undefined
}

export const make = <K, V, D = V>(
  options: Options<K, V, D>
): Effect.Effect<LoadingCache<K, V> & Fillable<K, V> & Inspectable<K>> =>
  Effect.map(Effect.context<never>(), (services) => {
    const run = Effect.runCallbackWith(services)
    const entries = CacheEntries.make(options, Context.get(services, CacheEntries.UnpackedBytesMax))
    const { packed, unpacked } = entries
    const pendingLoads = new Map<K, PendingLoad<K, V>>()
    const sideLoads = SideLoads.make<K>()
    const { extension, renewed } = options
    const renewal = renewed && Context.get(services, Renewal.Current)
    const storedMillis = renewal === undefined ? extension?.millis ?? options.millis : Renewal.ageMillisMax
    const revalidation = Revalidation.make(storedMillis)
    let queue: Array<PendingLoad<K, V>> = []
    const loading: Waits.Waiter = []
    let loads = 0
    /** Whether loads will start at the end of this turn of the event loop. */
    let isScheduled = false

    const storeLoaded = (key: K, value: V | undefined): void => {
      const millis = value === undefined ? options.missingMillis(key) : storedMillis
      if (millis <= 0) entries.delete(key)
      else entries.set(key, value, performance.now() + millis)
    }
    /** Entries of absent keys expire too soon to become stale. */
    const isStale = (value: V | undefined, until: number, now: number): boolean =>
      value !== undefined && revalidation.isStale(until, now)
    const expiryOf = (key: K, value: V | undefined, until: number): number => {
      const loadedAt = until - storedMillis
      if (value === undefined || extension?.isUnchanged(key, loadedAt) === true) return until
      if (renewal === undefined || renewed?.covers?.(value, loadedAt) === false) return loadedAt + options.millis
      return Math.min(until, Math.max(loadedAt, renewal.renewedAt) + options.millis)
    }
    const isCached = (key: K, now: number): boolean => {
      const entry = entries.get(key, now)
      return entry !== undefined && expiryOf(key, entry.value, entry.until) > now
    }
    const finishLoads = (
      batch: ReadonlyArray<PendingLoad<K, V>>,
      exit: Exit.Exit<ReadonlyMap<K, V>, StoreError>
    ): void => {
      for (const load of batch) {
        if (pendingLoads.get(load.key) === load) pendingLoads.delete(load.key)
        const value = Exit.isSuccess(exit) ? exit.value.get(load.key) : undefined
        if (Exit.isSuccess(exit) && !load.stale) storeLoaded(load.key, value)
        const outcome = Exit.isSuccess(exit) ? Exit.succeed(value) : Exit.failCause(exit.cause)
        for (const listener of load.listeners.splice(0)) listener(outcome)
      }
    }
    const fillDuring: Fillable<K, V>["fillDuring"] = (query) =>
      sideLoads.run((isCurrent) =>
        query((key, value) => {
          // A cached value may be from a later query.
          if (isCurrent(key) && !isCached(key, performance.now())) storeLoaded(key, value)
        })
      )
    const loadKeys: Options<K, V>["load"] = options.loadsAhead !== true ?
      options.load :
      (keys) =>
        fillDuring((offer) =>
          Effect.map(options.load(keys), (found) => {
            for (const [key, value] of found) if (!pendingLoads.has(key)) offer(key, value)
            return found
          })
        )
    const startLoads = (): void => {
      while (loads < options.loadsMax && queue.length > 0) {
        const batch = queue.slice(0, options.batchMax)
        queue = queue.slice(batch.length)
        loads++
        run(Waits.as(loading, Tracing.batch("cache miss", batch, loadKeys(batch.map((load) => load.key)))), {
          onExit: (exit) => {
            loads--
            finishLoads(batch, exit)
            startLoads()
          }
        })
      }
    }
    const scheduleLoads = (): void => {
      if (isScheduled || loads >= options.loadsMax) return
      isScheduled = true
      setImmediate(() => {
        isScheduled = false
        startLoads()
      })
    }
    const pendingLoadOf = (key: K): PendingLoad<K, V> => {
      const known = pendingLoads.get(key)
      if (known !== undefined) return known
      const load: PendingLoad<K, V> = { key, listeners: [], stale: false, trace: undefined }
      pendingLoads.set(key, load)
      queue.push(load)
      return load
    }
    const loadAll = (values: Array<V | undefined>, keys: ReadonlyArray<K>, missing: ReadonlyArray<number>) =>
      Effect.callback<ReadonlyArray<V | undefined>, StoreError>((resume) => {
        let waiting = missing.length
        for (const at of missing) {
          const load = pendingLoadOf(keys[at]!)
          load.trace ??= Tracing.current()
          load.listeners.push((exit) => {
            if (Exit.isSuccess(exit)) values[at] = exit.value
            else resume(Effect.failCause(exit.cause))
            if (--waiting === 0) resume(Effect.succeed(values))
          })
        }
        scheduleLoads()
      }).pipe(Waits.on(loading))
    /** Loads all keys even if cached. Readers get the cached values meanwhile. */
    const reload = (keys: ReadonlyArray<K>) => Effect.runForkWith(services)(loadAll([], keys, keys.map((_, i) => i)))
    const refreshAhead = options.refreshesAhead === true
      ? RefreshAhead.make({ millis: options.millis, batchMax: options.batchMax, reload })
      : undefined

    const forgetLoads = (): void => {
      for (const load of pendingLoads.values()) load.stale = true
      pendingLoads.clear()
      sideLoads.invalidateAll()
    }

    const forgetLoadsOf = (key: K): void => {
      sideLoads.invalidate(key)
      const load = pendingLoads.get(key)
      if (load === undefined) return
      load.stale = true
      pendingLoads.delete(key)
    }
    const invalidate = (key: K): void => {
      entries.delete(key)
      forgetLoadsOf(key)
    }

    /** Puts one level under the audit. */
    const audit = (
      level: Pick<Comparison.Options<K, V>, "keys" | "versionOf">,
      get: CacheEntries.CacheEntries<K, V>["get"]
    ): void => {
      const peek = (key: K): V | undefined => {
        const { until, value } = get(key, performance.now()) ?? { until: 0 }
        // An entry that awaits its revalidation is allowed to differ.
        if (value === undefined || isStale(value, until, Infinity)) return undefined
        return renewed?.covers?.(value, until - storedMillis) === false ? undefined : value
      }
      renewal?.caches.push(Comparison.make({ ...options, ...renewed!, ...level, peek, drop: invalidate }))
    }
    audit({ keys: unpacked.keys }, entries.getUnpacked)
    if (packed !== undefined) audit({ keys: packed.keys, versionOf: packed.versionOf }, packed.get)

    /** Whether a reader may have an entry. One that expires soon may be reloaded ahead. */
    const use = (key: K, value: V | undefined, storedUntil: number, now: number): boolean => {
      const until = expiryOf(key, value, storedUntil)
      if (until <= now || isStale(value, storedUntil, now)) return false
      if (value !== undefined) refreshAhead?.(key, until, now)
      return true
    }
    /** Fills `values` from the second level, and returns the positions that are still missing. */
    const unpack = (values: Array<V | undefined>, keys: ReadonlyArray<K>, wanted: Array<number>, now: number) =>
      wanted.filter((i) => {
        const entry = entries.read(keys[i]!, now)
        if (entry === undefined || !use(keys[i]!, entry.value, entry.until, now)) return true
        values[i] = entry.value
        return false
      })

    return {
      all: (keys) =>
        Effect.suspend(() => {
          if (renewal !== undefined) renewal.isInUse = true
          // While Postgres is unavailable, expired entries are better than none. The entries look fresh then, so no
          // refresh starts.
          const now = performance.now() - WithoutDatabase.graceMillis()
          const values: Array<V | undefined> = new Array(keys.length)
          let missing: Array<number> | undefined
          const slots = unpacked.findAll(keys, now)
          for (let i = 0; i < keys.length; i++) {
            const slot = slots[i]!
            const value = slot === -1 ? undefined : unpacked.valueAt(slot)
            if (slot !== -1 && use(keys[i]!, value, unpacked.untilAt(slot), now)) values[i] = value
            else (missing ??= []).push(i)
          }
          if (missing !== undefined && packed !== undefined) missing = unpack(values, keys, missing, now)
          options.onHit?.(keys.length - (missing?.length ?? 0))
          if (missing === undefined || missing.length === 0) return Effect.succeed(values)
          options.onMiss?.(missing.length)
          return loadAll(values, keys, missing)
        }),
      fillDuring,
      invalidate,
      change: (key, to) => {
        const known = entries.get(key, performance.now())
        const value = known?.value === undefined ? undefined : to(known.value)
        forgetLoadsOf(key)
        if (value === undefined) entries.delete(key)
        else if (value !== known!.value) entries.set(key, value, known!.until)
      },
      has: (key) => pendingLoads.has(key) || entries.has(key),
      forEach: entries.forEach,
      clearUnpacked: entries.clearUnpacked,
      clear: () => {
        entries.clear()
        forgetLoads()
      },
      revalidate: () => revalidation.start(performance.now()),
      bytes: entries.bytes,
      size: entries.size
    }
  })
