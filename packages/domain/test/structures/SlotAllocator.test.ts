import { assert, describe, it } from "@effect/vitest"
import * as SlotAllocator from "@rookery/domain/structures/SlotAllocator"

describe.each([{ kind: "any", make: SlotAllocator.ofAny<bigint> }, { kind: "ids", make: SlotAllocator.ofIds }])(
  "SlotAllocator for $kind",
  ({ make }) => {
    it("numbers keys from 0 up, and reuses freed numbers", () => {
      const slots = make()
      const ids = Array.from({ length: 100 }, (_, n) => (1n << 40n) + BigInt(n))
      assert.deepStrictEqual(ids.map(slots.allocate), ids.map((_, n) => n))
      for (const slot of [7, 50, 99]) slots.free(slot)
      assert.deepStrictEqual([7, 50, 99].map((n) => slots.get(ids[n]!)), [-1, -1, -1])
      assert.strictEqual(slots.size(), 97)
      const again = [1n, 2n, 3n].map(slots.allocate)
      assert.deepStrictEqual(again.toSorted((a, b) => a - b), [7, 50, 99])
      assert.deepStrictEqual([1n, 2n, 3n].map(slots.get), again)
      assert.strictEqual(slots.allocate(4n), 100)
      slots.free(slots.get(2n))
      assert.deepStrictEqual([1n, 2n, 3n].map(slots.get), [again[0], -1, again[2]])
    })

    it("starts from 0 again when cleared", () => {
      const slots = make()
      for (let n = 0n; n < 40n; n++) slots.allocate(n)
      slots.free(3)
      slots.clear()
      assert.deepStrictEqual([slots.size(), slots.get(1n), slots.allocate(9n), slots.allocate(1n)], [0, -1, 0, 1])
    })
  }
)
