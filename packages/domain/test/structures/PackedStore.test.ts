import { assert, describe, inject, it } from "@effect/vitest"
import * as PackedStore from "@rookery/domain/structures/PackedStore"
import * as Seeded from "@rookery/testkit/Seeded"

const seed = inject("oracleSeed")

const contentOf = (mark: number, length: number) => Buffer.alloc(length, `${mark} `)
const range = (from: number, to: number) => Array.from({ length: to - from }, (_, i) => BigInt(from + i))

/** Makes random changes, and compares each answer with a `Map`. Returns how many of the map's ids the store has lost. */
const play = (bytesMax: number, idCount: number, lengthMax: number) => {
  const random = Seeded.make(seed + bytesMax + lengthMax)
  const store = PackedStore.make(bytesMax)
  const model = new Map()
  const check = (id) => {
    const place = store.find(id)
    if (place === -1) return
    const { content, until } = model.get(id) ?? assert.fail(`${id} is back`)
    if (!store.bytesAt(place).equals(content) || store.untilAt(place) !== until) assert.fail(`${id} differs`)
  }
  for (let step = 0; step < 40_000; step++) {
    const id = (1n << 62n) + BigInt(random.int(idCount))
    const action = random.weighted({ set: 0.5, read: 0.3998, delete: 0.1, clear: 0.0002 })
    if (action === "set") {
      const content = contentOf(step, random.int(lengthMax))
      assert.strictEqual(store.set(id, content, step), store.has(id))
      if (store.has(id)) model.set(id, { content, until: step })
      else model.delete(id)
    } else if (action === "delete") {
      store.delete(id)
      model.delete(id)
    } else if (action === "clear") {
      store.clear()
      model.clear()
    }
    check(id)
    if (store.bytes() > bytesMax) assert.fail(`step ${step}: ${store.bytes()} bytes`)
  }
  const keys = [...store.keys()]
  assert.strictEqual(new Set(keys).size, store.size())
  assert.isTrue(keys.every(store.has))
  keys.forEach(check)
  return model.size - keys.length
}

describe("PackedStore", () => {
  it(`loses nothing while the records fit, however often they change (seed ${seed})`, () =>
    assert.strictEqual(play(400_000, 1_000, 300), 0))

  it.each([[50_000, 300], [20_000, 8], [20_000, 1_500], [300, 30]])(
    `has only current records within %i bytes, with lengths up to %i (seed ${seed})`,
    (bytesMax, lengthMax) => assert.isAtLeast(play(bytesMax, 3_000, lengthMax), 0)
  )

  it("does not grow for deleted records", () => {
    const store = PackedStore.make(100_000_000)
    for (let round = 0; round < 100; round++) {
      for (const id of range(0, 2_000)) store.set(id, contentOf(round, 200 + round % 2 * 8), 0)
    }
    assert.strictEqual(store.size(), 2_000)
    assert.isBelow(store.bytes(), 3 * 2_000 * 230)
  })

  it("keeps the records in use, and stays full, while others pass through", () => {
    const store = PackedStore.make(1_000_000)
    const used = range(0, 1_000)
    for (const id of used) store.set(id, contentOf(0, 200), 0)
    for (const id of range(1_000, 100_000)) {
      store.set(id, contentOf(0, 200), 0)
      store.find(id % 1_000n)
      if (id % 5n === 0n) store.delete(id - 1n < 1_000n ? id : id - 1n)
    }
    assert.isTrue(used.every(store.has))
    assert.isAbove(store.size() * 220, 0.6 * 1_000_000)
  })

  it("takes new records when all have been read", () => {
    const store = PackedStore.make(100_000)
    for (const id of range(0, 5_000)) {
      assert.isTrue(store.set(id, contentOf(0, 100), 0))
      assert.notStrictEqual(store.find(id), -1)
    }
  })

  it("deletes a record whose replacement is too long", () => {
    const store = PackedStore.make(100_000_000)
    assert.isTrue(store.set(1n, contentOf(1, 65_000), 0))
    assert.isFalse(store.set(1n, contentOf(2, 66_000), 0))
    assert.isFalse(store.has(1n))
  })

  it("reuses its chunks after `clear`", () => {
    const store = PackedStore.make(100_000_000)
    const fill = () => range(0, 10_000).forEach((id) => store.set(id, contentOf(0, 200), 0))
    fill()
    const bytes = store.bytes()
    store.clear()
    assert.deepStrictEqual([store.size(), store.find(5n), [...store.keys()]], [0, -1, []])
    fill()
    assert.strictEqual(store.bytes(), bytes)
  })
})
