import { assert, describe, it } from "@effect/vitest"
import { streamEventKinds } from "@rookery/store/streaming/StreamEventStore"
import * as Cursor from "../../../src/features/streaming/Cursor.ts"

const position = {
  transaction: 812n,
  kind: streamEventKinds.update,
  id: 252508951935979520n,
  millis: 1_795_000_000_000
}

describe("the cursor of a stream", () => {
  it("is one text with the position and the pending events", () => {
    const pendingEvents = [
      { kind: streamEventKinds.update, id: 252508951935979519n },
      { kind: streamEventKinds.notification, id: 7n }
    ]
    for (const cursor of [{ position, pending: [] }, { position, pending: pendingEvents }]) {
      assert.deepStrictEqual(Cursor.decode(Cursor.encode(cursor)), cursor)
    }
    assert.strictEqual(
      Cursor.encode({ position, pending: [] }),
      "812-1-252508951935979520-1795000000000",
      "the format without pending events"
    )
  })

  it("is refused if it is malformed or has too many pending events", () => {
    const text = Cursor.encode({ position, pending: [] })
    for (const wrong of [
      "",
      "1-2-3",
      `${text}.`,
      `${text}.1`,
      `${text}~ `,
      `${text}.1-x`,
      `${text} `,
      text + ".1-1".repeat(Cursor.pendingMax + 1)
    ]) {
      assert.isUndefined(Cursor.decode(wrong), wrong)
    }
    assert.lengthOf(Cursor.decode(text + ".1-1".repeat(Cursor.pendingMax))!.pending, Cursor.pendingMax)
  })
})
