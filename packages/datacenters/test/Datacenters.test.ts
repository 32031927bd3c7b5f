import { assert, describe, it } from "@effect/vitest"
import * as UsernameSlots from "@rookery/domain/accounts/UsernameSlots"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as Datacenters from "../src/Datacenters.ts"

const blocks = [
  { name: "east", machines: { first: 0, last: 299 } },
  { name: "west", machines: { first: 300, last: 599 } },
  { name: "south", machines: { first: 700, last: 1023 } }
]
const idOf = (machine: number) => Snowflake.make(Snowflake.epochMillis + 1_000, machine, 1)

describe("Datacenters", () => {
  it("own the ids of their machines, including the first and the last; an id of any other machine has no owner", () => {
    const datacenters = Datacenters.make(blocks, "west")
    assert.deepStrictEqual(
      [0, 299, 300, 599, 700, 1023].map((machine) => Datacenters.ownerOf(datacenters, idOf(machine))),
      [0, 0, 1, 1, 2, 2]
    )
    assert.isUndefined(Datacenters.ownerOf(datacenters, idOf(600)))
    assert.isTrue(Datacenters.isOwn(datacenters, idOf(300)))
    assert.isFalse(Datacenters.isOwn(datacenters, idOf(299)))
    assert.isFalse(Datacenters.isOwn(datacenters, idOf(650)))
  })

  it("refuse an unknown name for this datacenter", () => {
    assert.throws(() => Datacenters.make(blocks, "north"), RangeError)
  })

  it("split the username slots evenly, in order, if the topology names none", () => {
    const datacenters = Datacenters.make(blocks, "east")
    const { slotOwners: slots } = datacenters
    // Slots 123, 628 and 726.
    assert.deepStrictEqual(["ada", "größe", "user-17"].map((key) => Datacenters.usernameOwnerOf(datacenters, key)), [
      0,
      1,
      2
    ])
    assert.deepStrictEqual([0, 340, 341, 681, 682, 1023].map((slot) => slots[slot]), [0, 0, 1, 1, 2, 2])
  })

  it("own the slots that the topology gives them, also in several ranges", () => {
    const given = [[{ first: 0, last: 9 }, { first: 20, last: 1023 }], [{ first: 10, last: 19 }], undefined]
    const { slotOwners: slots } = Datacenters.make(blocks.map((block, i) => ({ ...block, slots: given[i] })), "east")
    assert.deepStrictEqual([9, 10, 19, 20].map((slot) => slots[slot]), [0, 1, 1, 0])
  })
})

describe("Username slots", () => {
  it("never change for a name", () => {
    assert.deepStrictEqual(["ada", "bob", "größe", "user-17"].map(UsernameSlots.slotOf), [123, 272, 628, 726])
  })

  it("each get about the same number of names", () => {
    const counts = new Uint32Array(UsernameSlots.slotCount)
    for (let i = 0; i < 102_400; i++) counts[UsernameSlots.slotOf(`user${i}`)]!++
    assert.isAbove(Math.min(...counts), 50)
    assert.isBelow(Math.max(...counts), 160)
  })

  it("are refused if one is given twice or to nobody, or if a range ends before it begins", () => {
    const all = { first: 0, last: 1023 }
    assert.isUndefined(UsernameSlots.problem([[all], undefined]))
    assert.isUndefined(UsernameSlots.problem([undefined, undefined]))
    assert.include(UsernameSlots.problem([[all], [{ first: 5, last: 6 }]]), "slot 5 is given twice")
    assert.include(UsernameSlots.problem([[{ first: 1, last: 1023 }]]), "slot 0 is given to nobody")
    assert.include(UsernameSlots.problem([[{ first: 9, last: 3 }]]), "above its last")
  })
})
