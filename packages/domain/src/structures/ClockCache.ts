/**
 * A cache with a size limit in bytes, whose entries expire. It evicts by the CLOCK algorithm: first the entries that
 * were not used since the clock's hand last passed them. Entries are in slots that are reused, so eviction takes a few
 * steps. A plain `Map` is slower: a walk from its oldest key first skips all deleted keys. That once made a full cache
 * the most expensive part of the front.
 */
import * as SlotAllocator from "./SlotAllocator.ts"

export interface ClockCache<K, V> {
  /**
   * Returns the slot of a key and marks it as used, or -1 (since `undefined` may be a value). The slot is valid until
   * the cache changes.
   */
  readonly find: (key: K, now: number) => number
  /** `find` for many keys. It is faster, since the processor waits for the memory of several keys at once. */
  readonly findAll: (keys: ReadonlyArray<K>, now: number) => Array<number>
  readonly valueAt: (slot: number) => V
  readonly untilAt: (slot: number) => number
  /** Adds or replaces a value. `until` is its expiry in milliseconds, on the same clock as `now` of `find`. */
  readonly set: (key: K, value: V, bytes: number, until: number) => void
  readonly delete: (key: K) => void
  readonly forEach: (visit: (value: V) => void) => void
  /** Iterates over the keys. The cache may change meanwhile. */
  readonly keys: () => Iterator<K>
  readonly clear: () => void
  readonly bytes: () => number
  readonly size: () => number
}

/** States of a slot: free, or holding an entry that was or was not used since the hand last passed. */
const states = { free: 0, unused: 1, used: 2 } as const

const slotsMin = 16

/**
 * Makes a cache. `slots` numbers its keys; no other cache may use it. There is one array for each field instead of an
 * object for each entry, since the garbage collector would have to scan the objects.
 */
export const make = <K, V>(
  bytesMax: number,
  slots: SlotAllocator.SlotAllocator<K> = SlotAllocator.ofAny()
): ClockCache<K, V> => {
  let values: Array<V | undefined> = []
  let state = new Uint8Array(slotsMin)
  let until = new Float64Array(slotsMin)
  let size = new Float64Array(slotsMin)
  let hand = 0
  let bytes = 0

  const grow = (): void => {
    const old = { state, until, size }
    state = new Uint8Array(state.length * 2)
    until = new Float64Array(state.length)
    size = new Float64Array(state.length)
    state.set(old.state)
    until.set(old.until)
    size.set(old.size)
  }
  const remove = (slot: number): void => {
    slots.free(slot)
    values[slot] = undefined
    state[slot] = states.free
    bytes -= size[slot]!
  }
  /**
   * Evicts entries until `needed` bytes fit. Ends within two turns, since the first turn marks all entries as unused.
   */
  const makeRoom = (needed: number): void => {
    const isFull = () => bytes + needed > bytesMax && slots.size() > 0
    while (isFull()) {
      if (state[hand] === states.used) state[hand] = states.unused
      else if (state[hand] === states.unused) remove(hand)
      hand = hand + 1 < values.length ? hand + 1 : 0
    }
  }
  const drop = (key: K): void => {
    const slot = slots.get(key)
    if (slot !== -1) remove(slot)
  }

  const use = (slot: number, now: number): number => {
    if (slot === -1 || until[slot]! <= now) return -1
    state[slot] = states.used
    return slot
  }

  return {
    find: (key, now) => use(slots.get(key), now),
    findAll: (keys, now) => {
      const found = keys.map((key) => slots.get(key))
      for (let i = 0; i < found.length; i++) found[i] = use(found[i]!, now)
      return found
    },
    valueAt: (slot) => values[slot]!,
    untilAt: (slot) => until[slot]!,
    set: (key, value, entryBytes, entryUntil) => {
      drop(key)
      if (entryBytes > bytesMax) return
      makeRoom(entryBytes)
      const slot = slots.allocate(key)
      if (slot === state.length) grow()
      values[slot] = value
      state[slot] = states.unused
      until[slot] = entryUntil
      size[slot] = entryBytes
      bytes += entryBytes
    },
    delete: drop,
    forEach: (visit) =>
      values.forEach((value, slot) => {
        if (state[slot] !== states.free) visit(value!)
      }),
    *keys() {
      for (let slot = 0; slot < values.length; slot++) if (state[slot] !== states.free) yield slots.keyAt!(slot) as K
    },
    clear: () => {
      slots.clear()
      values = []
      state = new Uint8Array(slotsMin)
      until = new Float64Array(slotsMin)
      size = new Float64Array(slotsMin)
      hand = 0
      bytes = 0
    },
    bytes: () => bytes,
    size: slots.size
  }
}
