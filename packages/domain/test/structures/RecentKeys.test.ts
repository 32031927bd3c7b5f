import { assert, it } from "@effect/vitest"
import * as RecentKeys from "../../src/structures/RecentKeys.ts"

it("a small map keeps exactly its newest keys, and a key that is set again is new", () => {
  const recent = new Map()
  for (const key of ["a", "b", "c", "a", "d"]) RecentKeys.put(recent, key, 0, 3)
  assert.deepStrictEqual([...recent.keys()], ["c", "a", "d"])
})

it("a large set stays nearly full, and rarely searches for its oldest key", () => {
  const [max, count] = [10_000, 30_000]
  let searches = 0
  const recent = new class extends Set {
    keys() {
      searches++
      return super.keys()
    }
  }()
  for (let key = 0; key < count; key++) {
    assert.isFalse(RecentKeys.isRepeat(recent, key, max))
    if (key >= max) assert.isTrue(recent.size <= max && recent.size > 0.99 * max)
  }
  assert.isBelow(searches, count / 50)
  assert.isTrue(RecentKeys.isRepeat(recent, count - 0.99 * max, max))
  assert.isFalse(RecentKeys.isRepeat(recent, count - max - 1, max))
})
