import { assert, describe, it } from "@effect/vitest"
import * as WordCodec from "@rookery/protocol/WordCodec"

describe("WordCodec", () => {
  it("reads words from a Node Buffer at an odd offset, as sockets return them", () => {
    const frame = Buffer.alloc(64)
    frame.writeUInt32LE(7, 3)
    frame.writeUInt32LE(0xffff_fffe, 7)
    assert.deepStrictEqual([...WordCodec.words(frame.subarray(3, 11))], [7, 0xffff_fffe])
  })
})
