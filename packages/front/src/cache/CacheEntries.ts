/**
 * The entries of a `LoadingCache`, within one size limit. With a packing they have two levels: objects for the values
 * in frequent use, and bytes for many more (PackedValues.ts). Every change goes to both, so they never differ. Each level
 * evicts on its own.
 */
import * as ClockCache from "@rookery/domain/structures/ClockCache"
import type * as SlotAllocator from "@rookery/domain/structures/SlotAllocator"
import { Context } from "effect"
import * as PackedValues from "./PackedValues.ts"

export interface Options<K, V, D = V> {
  readonly bytesMax: number
  /** Size in bytes of a value in the first level. */
  readonly sizeOf: (value: V) => number
  /** Makes the index of keys. Default: a `Map`. */
  readonly slots?: () => SlotAllocator.SlotAllocator<K>
  /** Keeps most values outside the heap. For caches that grow with the number of people. */
  readonly packed?: PackedValues.Packing<K, V, D>
}

/** The value of an absent key is undefined. */
export type Entry<V> = PackedValues.Entry<V | undefined>

export interface CacheEntries<K, V> {
  /** The first level, which hot paths read by slot. */
  readonly unpacked: Pick<ClockCache.ClockCache<K, V | undefined>, "findAll" | "keys" | "untilAt" | "valueAt">
  readonly packed: Pick<PackedValues.PackedValues<K, V>, "get" | "keys" | "versionOf"> | undefined
  /** Returns an entry of the first level whose `until` is after `now`. */
  readonly getUnpacked: (key: K, now: number) => Entry<V> | undefined
  /** Returns such an entry of either level. */
  readonly get: (key: K, now: number) => Entry<V> | undefined
  /** Like `get`, and moves a value that is read often to the first level. So slots are invalid afterwards. */
  readonly read: (key: K, now: number) => Entry<V> | undefined
  /** Whether the key has an entry, expired or not. */
  readonly has: (key: K) => boolean
  readonly set: (key: K, value: V | undefined, until: number) => void
  readonly delete: (key: K) => void
  /** Iterates over the keys of both levels. The cache may change meanwhile. */
  readonly keys: () => Generator<K>
  readonly forEach: (visit: (value: V) => void) => void
  readonly clearUnpacked: () => void
  readonly clear: () => void
  readonly bytes: () => number
  /** The number of entries in the larger level. */
  readonly size: () => number
}

/** Tests lower the size of each first level, in bytes, so that a few values are enough to reach the second. */
export const UnpackedBytesMax = Context.Reference<number>("@rookery/front/cache/UnpackedBytesMax", {
  defaultValue: () => Infinity
})

/** Size of an entry without its value. */
export const entryBytes = 120

/** A small cache has only the first level, since the second would refuse its larger values. */
const unpackedBytesMin = 256 * 1024

/** Until the first level is this full, it takes every value. So a small server never unpacks any. */
const fullShare = 0.9

export const make = <K, V, D>(options: Options<K, V, D>, unpackedBytesMax: number): CacheEntries<K, V> => {
  const { bytesMax, packed: packing } = options
  const shareBytes = Math.min(
    bytesMax,
    Math.max(unpackedBytesMin, Math.floor(bytesMax * (packing?.unpackedShare ?? 1)))
  )
  const unpacked = ClockCache.make<K, V | undefined>(shareBytes, options.slots?.())
  const packed = packing && shareBytes < bytesMax ? PackedValues.make(packing, bytesMax - shareBytes) : undefined
  const hasRoom = (): boolean => unpacked.bytes() < Math.min(shareBytes * fullShare, unpackedBytesMax)
  const isUnpacked = (key: K): boolean => unpacked.find(key, -Infinity) !== -1

  const setUnpacked = (key: K, value: V | undefined, until: number): void => {
    unpacked.set(key, value, entryBytes + (value === undefined ? 0 : options.sizeOf(value)), until)
  }
  const getUnpacked: CacheEntries<K, V>["getUnpacked"] = (key, now) => {
    const slot = unpacked.find(key, now)
    return slot === -1 ? undefined : { value: unpacked.valueAt(slot), until: unpacked.untilAt(slot) }
  }

  function* keysOnlyPacked(): Generator<K> {
    for (const key of packed?.keys() ?? []) if (!isUnpacked(key)) yield key
  }

  return {
    unpacked,
    packed,
    getUnpacked,
    get: (key, now) => getUnpacked(key, now) ?? packed?.get(key, now),
    read: (key, now) => {
      const known = getUnpacked(key, now)
      if (known !== undefined || packed === undefined) return known
      const entry = packed.get(key, now)
      if (entry !== undefined && (hasRoom() || packed.isFrequent(key))) setUnpacked(key, entry.value, entry.until)
      return entry
    },
    has: (key) => packed?.has(key) === true || isUnpacked(key),
    set: (key, value, until) => {
      if (value === undefined) packed?.delete(key)
      const isPacked = value !== undefined && packed?.set(key, value, until) === true
      if (!isPacked || hasRoom() || isUnpacked(key)) setUnpacked(key, value, until)
    },
    delete: (key) => {
      unpacked.delete(key)
      packed?.delete(key)
    },
    *keys() {
      yield* { [Symbol.iterator]: unpacked.keys }
      yield* keysOnlyPacked()
    },
    forEach: (visit) => {
      unpacked.forEach((value) => {
        if (value !== undefined) visit(value)
      })
      for (const key of keysOnlyPacked()) visit(packed!.get(key, -Infinity)!.value)
    },
    clearUnpacked: unpacked.clear,
    clear: () => {
      unpacked.clear()
      packed?.clear()
    },
    bytes: () => unpacked.bytes() + (packed?.bytes() ?? 0),
    size: () => Math.max(unpacked.size(), packed?.size() ?? 0)
  }
}
