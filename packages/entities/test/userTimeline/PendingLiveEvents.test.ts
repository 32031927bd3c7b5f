import { assert, describe, it } from "@effect/vitest"
import { LocalNo, PostId } from "@rookery/domain/ids/Ids"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as EntryBytes from "@rookery/domain/timelines/EntryBytes"
import * as TimelineWindow from "@rookery/domain/timelines/TimelineWindow"
import * as PendingLiveEvents from "../../src/userTimeline/PendingLiveEvents.ts"

const minute = 60_000
const now = Date.now()
/** An id created `agoMillis` ago. */
const idOf = (agoMillis: number): bigint => Snowflake.floorAt(now - agoMillis)
const everybody = () => true

describe("posts that were loaded before their fan-out", () => {
  it("cause one live event, for the reader whose window was loaded", () => {
    const events = PendingLiveEvents.make()
    const [one, two] = [idOf(10), idOf(20)]
    PendingLiveEvents.add(events, 7, [one], 0)
    PendingLiveEvents.add(events, 7, [two], 0)
    assert.deepStrictEqual([8, 7, 7].map((reader) => PendingLiveEvents.take(events, reader, one)), [false, true, false])
    assert.isTrue(PendingLiveEvents.take(events, 7, two))
  })

  it("are dropped when their ids are old, when no fan-out arrives, or when the reader goes offline", () => {
    const events = PendingLiveEvents.make()
    const id = idOf(10)
    PendingLiveEvents.add(events, 7, [idOf(16 * minute)], 0)
    assert.strictEqual(events.size, 0)
    PendingLiveEvents.add(events, 7, [id], 0)
    PendingLiveEvents.add(events, 8, [id], 0)
    PendingLiveEvents.prune(events, (reader) => reader === 7, minute - 1)
    assert.deepStrictEqual([...events.keys()], [7])
    PendingLiveEvents.prune(events, everybody, minute)
    assert.strictEqual(events.size, 0)
  })

  it("are limited to the newest 256 for each reader", () => {
    const events = PendingLiveEvents.make()
    const ids = Array.from({ length: 400 }, (_, n) => idOf(n * 10))
    PendingLiveEvents.add(events, 7, ids.slice(300), 0)
    PendingLiveEvents.add(events, 7, ids.slice(0, 200), 0)
    assert.strictEqual(events.get(7)!.ids.size, 256)
    assert.isTrue(PendingLiveEvents.take(events, 7, ids[199]!))
    PendingLiveEvents.add(events, 7, ids, 0)
    assert.deepStrictEqual([...events.get(7)!.ids], ids.slice(0, 256))
  })

  it("are the loaded posts that the window did not have", () => {
    const window = TimelineWindow.make(8)
    const [old, held, fresh] = [idOf(30), idOf(20), idOf(10)]
    TimelineWindow.insert(window, Snowflake.high(held), Snowflake.low(held), 5)
    const entries = EntryBytes.of([fresh, held, old].map((id) => ({ id: PostId.make(id), authorNo: LocalNo.make(5) })))
    assert.deepStrictEqual(PendingLiveEvents.missingIn(window, entries), [fresh, old])
    assert.deepStrictEqual([...PendingLiveEvents.newestOf(window)], [held])
  })
})
