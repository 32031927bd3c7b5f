import { assert, describe, it } from "@effect/vitest"
import * as ClockCache from "../../src/structures/ClockCache.ts"
import * as SlotAllocator from "../../src/structures/SlotAllocator.ts"

const kinds = [{ kind: "any", slots: SlotAllocator.ofAny<bigint> }, { kind: "ids", slots: SlotAllocator.ofIds }]

describe.each(kinds)("ClockCache with slots for $kind", ({ slots }) => {
  const make = (values: number) => {
    const { delete: drop, find, set, ...map } = ClockCache.make<bigint, string>(values * 10, slots())
    return {
      ...map,
      set: (key: number, value: string, bytes: number, until: number) => set(BigInt(key), value, bytes, until),
      get: (key: number, now: number) => {
        const slot = find(BigInt(key), now)
        return slot === -1 ? undefined : { value: map.valueAt(slot), until: map.untilAt(slot) }
      },
      delete: (key: number) => drop(BigInt(key)),
      put: (key: number) => set(BigInt(key), `v${key}`, 10, 100),
      has: (key: number) => find(BigInt(key), 0) !== -1
    }
  }

  it("evicts entries that were not used since the hand last passed", () => {
    const map = make(3)
    for (const key of [1, 2, 3]) map.put(key)
    map.get(1, 0)
    map.put(4)
    map.put(5)
    assert.deepStrictEqual([1, 2, 3, 4, 5].filter(map.has), [1, 4, 5])
    assert.strictEqual(map.bytes(), 30)
  })

  it("reuses the slots of deleted entries", () => {
    const map = make(100)
    for (let key = 0; key < 10_000; key++) {
      map.put(key)
      if (key % 3 === 0) map.delete(key - 1)
    }
    assert.isAtMost(map.size(), 100)
    assert.isAbove(map.size(), 60)
    assert.strictEqual(map.bytes(), map.size() * 10)
    let visited = 0
    map.forEach(() => visited++)
    assert.strictEqual(visited, map.size())
    map.clear()
    assert.deepStrictEqual([map.size(), map.bytes()], [0, 0])
    map.put(1)
    assert.isTrue(map.has(1))
  })

  it("updates its size when it replaces a value, forgets expired entries, and refuses entries above its limit", () => {
    const map = make(2)
    map.put(1)
    map.set(1, "again", 15, 100)
    assert.strictEqual(map.bytes(), 15)
    assert.strictEqual(map.get(1, 99)?.value, "again")
    assert.isUndefined(map.get(1, 100))
    map.set(2, "huge", 21, 100)
    assert.isUndefined(map.get(2, 0))
    map.set(1, "huge", 21, 100)
    assert.isUndefined(map.get(1, 0), "the old value is removed too")
  })
})
