import { assert, describe, it } from "@effect/vitest"
import * as Seeded from "@rookery/testkit/Seeded"
import { inject } from "vitest"
import * as ListMemory from "../src/ListMemory.ts"

const mebibyte = 1024 * 1024

const listOf = (no: number, version: number, length: number): Uint32Array =>
  Uint32Array.from({ length }, (_, i) => no * 1_000 + version + i)

const isEqual = (one: Uint32Array, other: Uint32Array): boolean =>
  one.length === other.length && one.every((no, i) => no === other[i])

describe("ListMemory", () => {
  it("returns what was put last, and stays within its limit", () => {
    const random = Seeded.make(inject("oracleSeed"))
    const memory = ListMemory.make(4 * mebibyte)
    const newest = new Map<number, Uint32Array>()
    let found = 0
    for (let step = 0; step < 30_000; step++) {
      const no = 1 + Math.floor(20_000 * random.next() ** 3)
      const kind = no % 4
      const known = memory.get(kind, no)
      if (known !== undefined) {
        found++
        assert.isTrue(isEqual(known, newest.get(no)!), `step ${step}`)
      }
      if (random.chance(0.1)) {
        memory.delete(kind, no)
        newest.delete(no)
      } else if (known === undefined || random.chance(0.2)) {
        const list = listOf(no, step, random.int(400))
        memory.put(kind, no, list)
        newest.set(no, list)
      }
    }
    assert.isAbove(found, 3_000)
    assert.isAtMost(memory.bytes(), 5 * mebibyte)
    memory.clear()
    assert.isUndefined(memory.get(1, 1))
  })

  it("keeps lists that are read, and lists that callers still hold", () => {
    const memory = ListMemory.make(2 * mebibyte)
    memory.put(0, 1, listOf(1, 0, 100))
    const held = memory.get(0, 1)!
    for (let no = 2; no < 10_000; no++) {
      memory.put(0, no, listOf(no, 0, 100))
      if (memory.get(0, 1) === undefined) assert.fail(`lost after ${no}`)
    }
    assert.isUndefined(memory.get(0, 2))
    assert.deepStrictEqual(held, listOf(1, 0, 100))
  })
})
