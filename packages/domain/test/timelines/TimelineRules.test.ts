import { assert, describe, inject, it } from "@effect/vitest"
import * as Seeded from "@rookery/testkit/Seeded"
import type { AccountId } from "../../src/ids/Ids.ts"
import * as TimelineRules from "../../src/timelines/TimelineRules.ts"

const account = (id: bigint): AccountId => id as AccountId
const [me, friend, otherFriend, stranger] = [1n, 2n, 3n, 4n].map(account) as [
  AccountId,
  AccountId,
  AccountId,
  AccountId
]

describe("a reply in a timeline", () => {
  it("is shown unless it answers a stranger", () => {
    const isWanted = (author: AccountId, replyToAuthor: AccountId | null) =>
      TimelineRules.isReplyWanted({ author, replyToAuthor }, me, (other) => other === friend || other === otherFriend)
    assert.isTrue(isWanted(friend, null), "no reply")
    assert.isTrue(isWanted(friend, otherFriend), "to somebody the reader follows")
    assert.isTrue(isWanted(friend, friend), "in their own thread")
    assert.isTrue(isWanted(friend, me), "to the reader")
    assert.isTrue(isWanted(me, stranger), "by the reader")
    assert.isFalse(isWanted(friend, stranger), "to a stranger")
  })
})

type Entry = TimelineRules.TimelineEntry

const entryOf = (entry: Entry): Entry => entry
const plain = (id: bigint): Entry => ({ id, repostOf: null })
const repost = (id: bigint, repostOf: bigint): Entry => ({ id, repostOf })
const fillers = (from: bigint, count: number): Array<Entry> =>
  Array.from({ length: count }, (_, i) => plain(from - BigInt(i)))

/** The rule without optimizations, for comparison. */
const isRepeat = (entries: ReadonlyArray<Entry>, i: number): boolean => {
  const { repostOf } = entries[i]!
  return repostOf !== null &&
    entries.slice(i + 1, i + 1 + TimelineRules.repostDistance).some((older) =>
      (older.repostOf ?? older.id) === repostOf
    )
}

describe("a repost in a timeline", () => {
  const idsOf = (entries: ReadonlyArray<Entry>) =>
    TimelineRules.withoutRepeats(entries, entries.length, entryOf).map(({ id }) => id)

  it("is hidden if the post or another repost is among the 40 next older entries", () => {
    assert.deepStrictEqual(idsOf([repost(90n, 5n), repost(80n, 5n), plain(5n)]), [5n])
    assert.deepStrictEqual(idsOf([repost(90n, 5n), repost(80n, 5n)]), [80n])
    const [near, far] = [39, 40].map((count) => idsOf([repost(900n, 5n), ...fillers(500n, count), plain(5n)]))
    assert.notInclude(near!, 900n)
    assert.include(far!, 900n)
  })

  it("never hides the post itself", () => {
    assert.deepStrictEqual(idsOf([plain(9n), repost(8n, 9n), plain(7n)]), [9n, 8n, 7n])
  })

  const seed = inject("oracleSeed")
  it(`is compared with all older entries, including hidden ones (seed ${seed})`, () => {
    const random = Seeded.make(seed)
    for (let run = 0; run < 200; run++) {
      const entries = Array.from(
        { length: random.int(150) },
        (_, i) =>
          random.chance(0.4)
            ? repost(BigInt(1_000 - i), BigInt(random.int(30)))
            : plain(BigInt(random.chance(0.1) ? random.int(30) : 1_000 - i))
      )
      const count = random.int(entries.length + 1)
      assert.deepStrictEqual(
        TimelineRules.withoutRepeats(entries, count, entryOf),
        entries.filter((_, i) => i < count && !isRepeat(entries, i)),
        `seed ${seed}, run ${run}`
      )
    }
  })
})
