/**
 * The second level of a `LoadingCache`: its values as MessagePack, outside the JavaScript heap. The time of a major
 * collection grows with the number of objects, so only the values in frequent use stay objects, in the first level.
 */
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as IdIndex from "@rookery/domain/structures/IdIndex"
import * as PackedStore from "@rookery/domain/structures/PackedStore"
// This entry point loads no native addon.
import { Packr } from "msgpackr/pack"

/** `D` is plain data: objects with fixed keys, arrays, maps, typed arrays, and primitive values. */
export interface Packing<K, V, D = V> {
  /** The part of the cache's memory that holds objects, from 0 to 1. */
  readonly unpackedShare: number
  readonly idOf: (key: K) => bigint
  /** `read` serves keys that do not follow from their id. */
  readonly keyOf: (id: bigint, read: () => D) => K
  readonly toData: (value: V) => D
  /** Runs for each read of a value that is not in the first level. */
  readonly fromData: (data: D) => V
}

export interface Entry<V> {
  readonly value: V
  readonly until: number
}

export interface PackedValues<K, V> extends Pick<PackedStore.PackedStore, "bytes" | "clear" | "size"> {
  /** Returns undefined if the entry is missing, or its `until` is not after `now`. */
  readonly get: (key: K, now: number) => Entry<V> | undefined
  readonly has: (key: K) => boolean
  /** Returns false, and deletes the key, if the value cannot be packed. */
  readonly set: (key: K, value: V, until: number) => boolean
  readonly delete: (key: K) => void
  /** Counts a read, and says whether the key is read often enough for the first level. */
  readonly isFrequent: (key: K) => boolean
  /** Returns a text that changes with the key's entry. */
  readonly versionOf: (key: K) => string | undefined
  readonly keys: () => Generator<K>
}

/** For values that are plain data already, and whose keys are ids. */
export const plain = <K extends bigint, V>(unpackedShare: number): Packing<K, V> => ({
  unpackedShare,
  idOf: (key) => key,
  keyOf: (id) => id as K,
  toData: (value) => value,
  fromData: (data) => data
})

/** The library stores the keys of so many shapes of objects once. Further shapes repeat their keys in each record. */
const shapesMax = 256

/** The library drops this character from the start of a long text, so values that contain it are not packed. */
const byteOrderMark = Buffer.from("\ufeff")

/**
 * Reads are counted in a hash table with this many places, in which a key replaces another. So a count lasts for about
 * as many reads of the second level.
 */
const countedKeys = 65_536
/** One visit often reads a post twice. Each value that moves up becomes garbage in the old generation later. */
const frequentReads = 3
const countMask = 3

export const make = <K, V, D>(
  { fromData, idOf, keyOf, toData }: Packing<K, V, D>,
  bytesMax: number
): PackedValues<K, V> => {
  const store = PackedStore.make(bytesMax)
  const packr = new Packr({ structures: [], maxSharedStructures: shapesMax, moreTypes: true, copyBuffers: true })
  /** The key's hash, with the count in its lowest bits. */
  const reads = new Int32Array(countedKeys)
  const dataAt = (place: number): D => packr.unpack(store.bytesAt(place)) as D

  return {
    get: (key, now) => {
      const place = store.find(idOf(key))
      if (place === -1 || store.untilAt(place) <= now) return undefined
      return { until: store.untilAt(place), value: fromData(dataAt(place)) }
    },
    has: (key) => store.has(idOf(key)),
    set: (key, value, until) => {
      const bytes = packr.pack(toData(value))
      if (!bytes.includes(byteOrderMark)) return store.set(idOf(key), bytes, until)
      store.delete(idOf(key))
      return false
    },
    delete: (key) => store.delete(idOf(key)),
    isFrequent: (key) => {
      const id = idOf(key)
      const hash = IdIndex.hash(Snowflake.low(id), Snowflake.high(id))
      const [at, tag] = [hash & (countedKeys - 1), hash & ~countMask]
      const count = Math.min((reads[at]! & ~countMask) === tag ? (reads[at]! & countMask) + 1 : 1, frequentReads)
      reads[at] = tag | count
      return count === frequentReads
    },
    versionOf: (key) => {
      const place = store.find(idOf(key))
      return place === -1 ? undefined : `${store.untilAt(place)} ${store.bytesAt(place).toString("latin1")}`
    },
    *keys() {
      for (const id of store.keys()) if (store.has(id)) yield keyOf(id, () => dataAt(store.find(id)))
    },
    clear: store.clear,
    bytes: store.bytes,
    size: store.size
  }
}
