import { assert, describe, it } from "@effect/vitest"
import * as WindowSlab from "@rookery/domain/structures/WindowSlab"

const words = 2_400
const cellsPerChunk = 16

const take = (slab: WindowSlab.Slab) => {
  const chunk = WindowSlab.chunkFor(slab, words)
  return { chunk, at: WindowSlab.allocate(slab, chunk) }
}

const give = (slab: WindowSlab.Slab, cells: ReadonlyArray<ReturnType<typeof take>>) =>
  cells.forEach(({ at, chunk }) => WindowSlab.free(slab, chunk, at))

const takeMany = (slab: WindowSlab.Slab, count: number) => Array.from({ length: count }, () => take(slab))

describe("WindowSlab", () => {
  it("allocates cells that do not overlap, in as few chunks as possible", () => {
    const slab = WindowSlab.make()
    const cells = takeMany(slab, 3 * cellsPerChunk)
    cells.forEach(({ at, chunk }, i) => chunk.words.fill(i, at, at + words))
    cells.forEach(({ at, chunk }, i) => assert.isTrue(chunk.words.subarray(at, at + words).every((word) => word === i)))
    assert.strictEqual(new Set(cells.map(({ chunk }) => chunk)).size, 3)
    assert.strictEqual(slab.bytes, 3 * cellsPerChunk * words * 4)
  })

  it("reuses freed cells before it allocates more memory", () => {
    const slab = WindowSlab.make()
    const cells = takeMany(slab, 3 * cellsPerChunk)
    const { bytes } = slab
    for (let round = 0; round < 50; round++) {
      const some = cells.filter((_, i) => i % 5 === round % 5)
      give(slab, some)
      for (const cell of some) Object.assign(cell, take(slab))
    }
    assert.strictEqual(slab.bytes, bytes)
    const numbers = new Map([...new Set(cells.map(({ chunk }) => chunk))].map((chunk, i) => [chunk, i]))
    assert.strictEqual(new Set(cells.map(({ at, chunk }) => `${numbers.get(chunk)} ${at}`)).size, cells.length)
  })

  it("frees all unused chunks except one", () => {
    const slab = WindowSlab.make()
    give(slab, takeMany(slab, 10 * cellsPerChunk))
    assert.strictEqual(slab.bytes, cellsPerChunk * words * 4)
    assert.strictEqual(slab.open.get(words)!.length, 1)
  })

  it("allocates cells that are larger than a normal chunk", () => {
    const slab = WindowSlab.make()
    const chunk = WindowSlab.chunkFor(slab, 100_000)
    assert.strictEqual(WindowSlab.allocate(slab, chunk), 0)
    assert.notStrictEqual(WindowSlab.chunkFor(slab, 100_000), chunk)
  })
})
