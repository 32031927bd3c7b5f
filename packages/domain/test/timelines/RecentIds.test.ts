import { assert, describe, it } from "@effect/vitest"
import * as Seeded from "@rookery/testkit/Seeded"
import { inject } from "vitest"
import * as EntryBytes from "../../src/timelines/EntryBytes.ts"
import * as RecentIds from "../../src/timelines/RecentIds.ts"
import type { Entry } from "../../src/timelines/TimelinePage.ts"

const seed = inject("oracleSeed")
const newestFirst = (entries: Array<Entry>) => entries.toSorted((a, b) => Number(b.id - a.id))

describe("RecentIds", () => {
  it(`merges like a sorted list, after additions in any order, repeats and deletions (seed ${seed})`, () => {
    const random = Seeded.make(seed)
    const authors = [-2, -1, 1, 2, 3, 4, 5, 6, 7, 90]
    const anyId = () => (BigInt(random.int(8)) << 32n) + BigInt(1 + random.int(15) * 0x1100_0000)
    for (let round = 0; round < 30; round++) {
      const index = RecentIds.make(8_192)
      const [all, deleted] = [[], new Set()]
      for (let step = 0; step < 20; step++) {
        const added = Array.from({ length: random.int(20) }, () => ({ id: anyId(), authorNo: random.pick(authors) }))
        const gone = anyId()
        assert.isTrue(RecentIds.add(index, EntryBytes.of(newestFirst(added))) && RecentIds.remove(index, [gone]))
        all.push(...added)
        deleted.add(gone)
        index.floor = random.pick([0n, anyId()])
        const wanted = Seeded.shuffled(random, [...authors, 1_000]).slice(random.int(10))
        const most = 1 + random.int(80)
        const expected = newestFirst(wanted.flatMap((no) => all.filter(({ authorNo }) => authorNo === no)))
          .filter(({ id }, i, sorted) => id >= index.floor && !deleted.has(id) && id !== sorted[i - 1]?.id)
          .slice(0, most).map(({ authorNo, id }) => ({ id, authorNo: Math.abs(authorNo) }))
        assert.deepStrictEqual(EntryBytes.entriesOf(RecentIds.merge(index, wanted, most)), expected)
      }
    }
  })

  it("needs no room for a repeat, and refuses what does not fit (I12)", () => {
    const index = RecentIds.make(64)
    const add = (authorNo, ...ids) => RecentIds.add(index, EntryBytes.of(ids.map((id) => ({ id, authorNo }))))
    assert.isTrue(add(1, 3n, 2n, 1n) && add(1, 3n, 2n, 1n))
    assert.strictEqual(RecentIds.usedBytes(index), 48)
    assert.isFalse(add(5, 4n))
    assert.isFalse(add(1, 5n, 4n))
    assert.isFalse(RecentIds.remove(index, Array.from({ length: 40_000 }, () => 1n)))
  })
})
