/**
 * Gives each key a slot: a small number from 0 up. So data about keys can be stored in arrays instead of objects.
 * Freed slots are reused, so the arrays only grow with the number of keys that exist at the same time.
 */
import * as IdIndex from "./IdIndex.ts"

export interface SlotAllocator<K> {
  /** Returns the slot of a key, or -1. */
  readonly get: (key: K) => number
  /** Gives a slot to a key that has none. */
  readonly allocate: (key: K) => number
  /** Frees a slot that is in use. Its key has none afterwards. */
  readonly free: (slot: number) => void
  readonly clear: () => void
  readonly size: () => number
  /** Returns the key of a slot that is in use. Only a cache that lists its keys needs it. */
  readonly keyAt?: (slot: number) => unknown
}

/** Maps keys to slots, and slots to keys. */
interface Table<K> {
  readonly get: (key: K) => number
  readonly add: (key: K, slot: number) => void
  readonly remove: (slot: number) => void
  readonly keyAt: (slot: number) => K
  readonly clear: () => void
  readonly size: () => number
}

const make = <K>(table: Table<K>): SlotAllocator<K> => {
  let free: Array<number> = []
  let nextSlot = 0
  return {
    get: table.get,
    keyAt: table.keyAt,
    allocate: (key) => {
      const slot = free.pop() ?? nextSlot++
      table.add(key, slot)
      return slot
    },
    free: (slot) => {
      table.remove(slot)
      free.push(slot)
    },
    clear: () => {
      table.clear()
      free = []
      nextSlot = 0
    },
    size: table.size
  }
}

/** Makes an allocator for keys of any type. They are compared as in a `Map`. */
export const ofAny = <K>(): SlotAllocator<K> => {
  const slots = new Map<K, number>()
  let keys: Array<K | undefined> = []
  return make<K>({
    get: (key) => slots.get(key) ?? -1,
    keyAt: (slot) => keys[slot]!,
    add: (key, slot) => {
      slots.set(key, slot)
      keys[slot] = key
    },
    remove: (slot) => {
      slots.delete(keys[slot]!)
      keys[slot] = undefined
    },
    clear: () => {
      slots.clear()
      keys = []
    },
    size: () => slots.size
  })
}

const idsMin = 16

/** Makes an allocator for ids. It stores them in typed arrays, which the garbage collector does not scan. */
export const ofIds = (): SlotAllocator<bigint> => {
  const slots = IdIndex.make()
  let ids = new BigUint64Array(idsMin)
  const grow = (): void => {
    const old = ids
    ids = new BigUint64Array(old.length * 2)
    ids.set(old)
  }
  return make<bigint>({
    get: slots.get,
    keyAt: (slot) => ids[slot]!,
    add: (id, slot) => {
      if (slot === ids.length) grow()
      slots.set(id, slot)
      ids[slot] = id
    },
    remove: (slot) => slots.delete(ids[slot]!),
    clear: () => {
      slots.clear()
      ids = new BigUint64Array(idsMin)
    },
    size: slots.size
  })
}
