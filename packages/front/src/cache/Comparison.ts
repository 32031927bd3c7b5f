/** Compares the entries of one cache with freshly loaded values, for the audit. */
import type { StoreError } from "@rookery/store/StoreError"
import { Array as Arrays, Effect } from "effect"
import { isDeepStrictEqual } from "node:util"
import type { Difference, RenewedCache } from "./Renewal.ts"

export interface Options<K, V> {
  readonly name: string
  /** Iterates over the cached keys. The cache may change meanwhile. */
  readonly keys: () => Iterator<K>
  /** Returns a cached value if the change log renews it. Other values may be stale until they expire. */
  readonly peek: (key: K) => V | undefined
  /** Returns something that changes with the key's entry. Default: `peek`, whose value then keeps its identity. */
  readonly versionOf?: (key: K) => unknown
  readonly load: (keys: ReadonlyArray<K>) => Effect.Effect<ReadonlyMap<K, V>, StoreError>
  readonly batchMax: number
  readonly drop: (key: K) => void
  /** Default: deep equality. */
  readonly isSame?: (cached: V, loaded: V) => Effect.Effect<boolean, StoreError>
  /** Whether a value may stay although it differs, since no reader gets it. */
  readonly isUnreachable?: (cached: V) => Effect.Effect<boolean, StoreError>
  /** Names an entry in the log. Default: its key. */
  readonly describe?: (value: V) => string
}

/** Keys that one sample looks at for each entry that it wants. A cache may have few renewed entries. */
const attemptsMax = 100

export const make = <K, V>(options: Options<K, V>): RenewedCache => {
  const { batchMax, describe, drop, isUnreachable = () => Effect.succeed(false), keys, load, name, peek } = options
  const { isSame = (cached, loaded) => Effect.succeed(isDeepStrictEqual(cached, loaded)) } = options
  const { versionOf = peek } = options
  let cursor: Iterator<K> | undefined

  /** Continues where the last sample has ended, and wraps around once. */
  const sample = (count: number): ReadonlyMap<K, V> => {
    const entries = new Map<K, V>()
    let mayWrap = cursor !== undefined
    for (let attempts = 0; entries.size < count && attempts < count * attemptsMax; attempts++) {
      const next = (cursor ??= keys()).next()
      if (next.done === true) {
        cursor = undefined
        if (!mayWrap) break
        mayWrap = false
      } else {
        const value = peek(next.value)
        if (value !== undefined) entries.set(next.value, value)
      }
    }
    return entries
  }

  const compare: RenewedCache["compare"] = Effect.fnUntraced(function*(count) {
    const entries = sample(count)
    const versions = new Map(Array.from(entries.keys(), (key) => [key, versionOf(key)]))
    const differences: Array<Difference> = []
    for (const batch of Arrays.chunksOf(entries, batchMax)) {
      const found = yield* load(batch.map(([key]) => key))
      for (const [key, cached] of batch) {
        const loaded = found.get(key)
        if ((loaded !== undefined && (yield* isSame(cached, loaded))) || (yield* isUnreachable(cached))) continue
        differences.push({
          key: describe?.(cached) ?? String(key),
          isStillCached: () => versionOf(key) === versions.get(key) && peek(key) !== undefined,
          drop: () => drop(key)
        })
      }
    }
    return { compared: entries.size, differences }
  })
  return { name, compare }
}
