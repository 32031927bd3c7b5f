/** Tests the record of sent live events. */
import { assert, describe, it } from "@effect/vitest"
import { kinds } from "@rookery/protocol/EventBatch"
import * as SentEvents from "../../../../src/features/streaming/channels/SentEvents.ts"

const update = (n: number, people: ReadonlyArray<number>) => ({
  kind: kinds.update,
  postId: 2n ** 60n + BigInt(n),
  people
})

describe("the record of sent events", () => {
  it("forgets the oldest when it is full, and says from when on it is complete", () => {
    const sent = SentEvents.make()
    const last = 3 * SentEvents.entriesMax
    for (let time = 1; time <= last; time++) SentEvents.add(sent, update(time, [7]), time)
    assert.isAtLeast(sent.completeAfter, last - SentEvents.entriesMax)
    assert.lengthOf(SentEvents.ofPerson(sent, 7, 0), last - sent.completeAfter)
    assert.deepStrictEqual(SentEvents.lacking(sent, update(sent.completeAfter, [7, 8])), [7, 8])
    assert.deepStrictEqual(SentEvents.lacking(sent, update(sent.completeAfter + 1, [7, 8])), [8])
  })
})
