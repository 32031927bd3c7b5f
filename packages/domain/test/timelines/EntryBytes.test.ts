import { assert, describe, it } from "@effect/vitest"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as EntryBytes from "@rookery/domain/timelines/EntryBytes"
import * as TimelineWindow from "@rookery/domain/timelines/TimelineWindow"
import { Schema } from "effect"

const between = (minimum: number, maximum: number) => Schema.Int.check(Schema.isBetween({ minimum, maximum }))

/** Ids where the lower word overflows, and the largest ids that Postgres can store. */
const idOf = (n: number): bigint => n < 40 ? 0x5_ffff_ffecn + BigInt(n) : Snowflake.idMax - BigInt(n)

const entriesOf = (numbers: ReadonlyArray<number>) =>
  [...new Set(numbers)].map((n) => ({ id: idOf(n), authorNo: 0xffff_ffff - n })).sort((a, b) => (a.id < b.id ? 1 : -1))

const windowOf = (capacity: number, bytes: Uint8Array): TimelineWindow.TimelineWindow => {
  const window = TimelineWindow.make(capacity)
  EntryBytes.insertInto(window, bytes)
  return window
}

describe("EntryBytes", () => {
  it.prop("packs and unpacks windows without loss, also from the middle of a message", {
    numbers: Schema.Array(between(0, 79)),
    capacity: between(1, 90),
    offset: between(0, 9)
  }, ({ capacity, numbers, offset }) => {
    const entries = entriesOf(numbers)
    const message = new Uint8Array(offset + entries.length * EntryBytes.entryBytes)
    message.set(EntryBytes.of(entries), offset)
    const window = windowOf(capacity, message.subarray(offset))
    assert.deepStrictEqual(EntryBytes.entriesOf(EntryBytes.pack(window)), entries.slice(0, capacity))
  })

  it.prop("keeps only entries from the floor up, and at most a given number", {
    numbers: Schema.Array(between(0, 79)),
    floor: between(0, 79),
    most: between(0, 90)
  }, ({ floor, most, numbers }) => {
    const entries = entriesOf(numbers)
    const cut = EntryBytes.above(EntryBytes.of(entries), idOf(floor), most)
    assert.deepStrictEqual(EntryBytes.entriesOf(cut), entries.filter((entry) => entry.id >= idOf(floor)).slice(0, most))
    assert.strictEqual(EntryBytes.countOf(cut), EntryBytes.entriesOf(cut).length)
    EntryBytes.entriesOf(cut).forEach((entry, i) => assert.strictEqual(EntryBytes.idAt(cut, i), entry.id))
  })
})
