/**
 * A cache for expensive results that are the same for all viewers. One front in the cluster loads each key. Meanwhile
 * other requests get the previous result, and wait only if there is none. Nothing invalidates these results.
 *
 * This is the lease of Nishtala et al., Scaling Memcache at Facebook (NSDI 2013). The holder waits for the new result,
 * or a quiet server would always show stale results. Without Redis, each front loads independently. Timelines need no
 * lease, since one actor loads each timeline. Posts and accounts load in batches, and would need invalidation.
 */
import * as ClockCache from "@rookery/domain/structures/ClockCache"
import * as Metrics from "@rookery/observe/Metrics"
import type { Lease, Lookup, SharedResults } from "@rookery/store/cache/SharedResults"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect, Option, Schedule, Schema } from "effect"
import * as WithoutDatabase from "../read/WithoutDatabase.ts"
import * as LoadingCache from "./LoadingCache.ts"

/** What all shared caches of a front have in common. */
export interface Sharing {
  readonly results: SharedResults["Service"]
  /** Whether the front sheds load. A stale result is then good enough. */
  readonly isSaving: () => boolean
}

export interface Options<V> {
  /**
   * Unique among the caches. Change the name if the meaning of the values changes, since two versions share the values
   * during an upgrade.
   */
  readonly name: string
  /** Encodes a value as JSON data. */
  readonly schema: Schema.Codec<V, unknown>
  readonly freshMillis: number
  /** For a result whose cost grows with the server: how long a front keeps this value, if longer than `freshMillis`. */
  readonly keptMillisOf?: (value: V) => number
  readonly load: (key: string) => Effect.Effect<V, StoreError>
}

export type SharedCache<V> = (key: string) => Effect.Effect<V, StoreError>

const bytesMax = 16 * 1024 * 1024
const loadsMax = 4
/** How long a stale result may be used, in milliseconds. */
const graceMillis = 600_000
/** Time after which another front loads the key, since the lease's holder may have died. */
const leaseMillis = 5_000
const pollMillis = 25
const polls = Schedule.upTo(Schedule.spaced(pollMillis), { duration: leaseMillis + pollMillis })

/** Estimates the bytes of an entry from the JSON of its value. */
const sizeOf = (key: string, text: string): number => 200 + 2 * key.length + 3 * text.length

const nothingShared: Lookup = { result: undefined, lease: undefined }

export const make = <V>(
  { isSaving, results }: Sharing,
  { freshMillis, keptMillisOf, load, name, schema }: Options<V>
): Effect.Effect<SharedCache<V>> => {
  const json = Schema.fromJsonString(schema)
  const encode = Schema.encodeSync(json)
  const decode = Schema.decodeUnknownOption(json)
  const lifetimes = { freshMillis, leaseMillis, staleMillis: freshMillis + graceMillis }
  const copies = ClockCache.make<string, V>(bytesMax)
  const refreshing = new Set<string>()

  const copyOf = (key: string, staleMillis: number): V | undefined => {
    const slot = copies.find(key, performance.now() - staleMillis)
    return slot === -1 ? undefined : copies.valueAt(slot)
  }
  const keep = (key: string, value: V, text: string, ageMillis: number): void => {
    const millis = Math.max(freshMillis, keptMillisOf?.(value) ?? 0)
    copies.set(key, value, sizeOf(key, text), performance.now() + millis - ageMillis)
  }
  const count = (source: "loaded" | "shared" | "stale", value: V): V => {
    Metrics.sharedResults.at(name, source).value++
    return value
  }

  // Failures of Redis are ignored here: the health check logs the outage, and each front loads independently.
  const loadAndShare = Effect.fnUntraced(function*(key: string, lease: Lease | undefined) {
    const value = yield* Effect.onError(
      load(key),
      () => lease === undefined ? Effect.void : Effect.ignore(lease.release)
    )
    const text = encode(value)
    keep(key, value, text, 0)
    if (lease !== undefined) yield* Effect.ignore(lease.save(text))
    return count("loaded", value)
  })
  /** Waits until there is a result of any age, or this front has the lease. */
  const lookUp = (key: string): Effect.Effect<Lookup> =>
    results.lookUp(`${name} ${key}`, lifetimes).pipe(
      Effect.repeat({
        schedule: polls,
        until: ({ lease, result }) => (lease ?? result ?? copyOf(key, graceMillis)) !== undefined
      }),
      Effect.orElseSucceed(() => nothingShared)
    )
  const refresh = Effect.fnUntraced(function*(key: string) {
    const found = yield* lookUp(key)
    const { lease, result } = found
    const shared = result && Option.getOrUndefined(decode(result.text))
    if (result !== undefined && shared !== undefined) keep(key, shared, result.text, result.ageMillis)
    const known = copyOf(key, graceMillis)
    if (lease !== undefined || found === nothingShared || known === undefined) return yield* loadAndShare(key, lease)
    return count(copyOf(key, 0) === undefined ? "stale" : "shared", known)
  })

  // This cache stores nothing, but lets the requests of this front share a refresh, and limits how many run at once.
  const makeRefreshes = LoadingCache.make<string, V>({
    bytesMax: 0,
    sizeOf: () => 0,
    millis: 0,
    missingMillis: () => 0,
    batchMax: 1,
    loadsMax,
    load: ([key]) =>
      refresh(key!).pipe(
        Effect.map((value) => new Map([[key!, value]])),
        Effect.ensuring(Effect.sync(() => refreshing.delete(key!)))
      )
  })
  return Effect.map(makeRefreshes, (refreshes) => (key) =>
    Effect.suspend(() => {
      const fresh = copyOf(key, 0)
      if (fresh !== undefined) return Effect.succeed(fresh)
      const stale = refreshing.has(key) || isSaving() || WithoutDatabase.isActive()
        ? copyOf(key, graceMillis)
        : undefined
      if (stale !== undefined) return Effect.succeed(count("stale", stale))
      refreshing.add(key)
      return Effect.catch(Effect.map(refreshes.all([key]), ([value]) => value!), (error) => {
        const last = copyOf(key, graceMillis)
        return last === undefined
          ? Effect.fail(error)
          : Effect.as(Effect.logDebug("a shared result could not be refreshed", error), count("stale", last))
      })
    }))
}
