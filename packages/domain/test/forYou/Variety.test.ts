import { assert, describe, it } from "@effect/vitest"
import { arrange, type Placeable } from "../../src/forYou/Variety.ts"

/** Each post has its own author and thread, and a lower score than the one before. */
const posts = (from: number, count: number, more: Partial<Placeable> = {}): Array<Placeable> =>
  Array.from({ length: count }, (_, i) => ({
    score: 1 / (from + i),
    author: from + i,
    thread: BigInt(from + i),
    isStranger: false,
    isSmall: false,
    ...more
  }))

const strangersIn = (page: ReadonlyArray<Placeable>) => page.filter(({ isStranger }) => isStranger).length

describe("the order of a ranked list", () => {
  it("gives strangers the reader's share, whatever their scores, and the rest if nothing else is left", () => {
    const all = [...posts(1, 30, { isStranger: true }), ...posts(100, 30)]
    assert.deepStrictEqual([0, 0.25, 0.5, 1].map((share) => strangersIn(arrange(all, share, 20))), [0, 5, 10, 20])
    assert.deepStrictEqual([0, 0.25].map((share) => arrange(all, share, 100).length), [30, 60])
  })

  it.each([{ author: 1 }, { thread: 1n }])("keeps three posts between two with the same %o", (same) => {
    const repeated = posts(1, 3, same)
    const page = arrange([...repeated, ...posts(100, 20)], 0.5, 20)
    assert.deepStrictEqual(repeated.map((post) => page.indexOf(post)), [0, 4, 8])
    assert.deepStrictEqual(arrange(repeated, 0.5, 20), repeated)
  })

  it("reserves every fifth place of strangers for a small account", () => {
    const all = [...posts(1, 50, { isStranger: true }), ...posts(100, 9, { isStranger: true, isSmall: true })]
    assert.deepStrictEqual(arrange(all, 0.5, 20).flatMap(({ isSmall }, at) => isSmall ? [at] : []), [4, 9, 14, 19])
  })
})
