/** Edit lists and packets that our ffmpeg does not write. */
import { assert, expect, it } from "@effect/vitest"
import * as EditList from "../../../src/features/video/EditList.ts"
import * as H264 from "../../../src/features/video/H264.ts"

const words = (...values: ReadonlyArray<number>): Buffer => Buffer.from(Int32Array.from(values).buffer).swap32()
const box = (type: string, ...content: ReadonlyArray<Buffer>): Buffer =>
  Buffer.concat([words(8 + Buffer.concat(content).length), Buffer.from(type), ...content])

/** Each edit has a length and a start in milliseconds, and a speed. */
const spanOf = (edits: ReadonlyArray<ReadonlyArray<number>>, ...more: ReadonlyArray<Buffer>) => {
  const list = words(0, edits.length, ...edits.flatMap(([length, from, speed = 1]) => [length, from, speed * 65_536]))
  const media = box("mdia", box("mdhd", words(0, 0, 0, 1_000)))
  const track = box("trak", box("tkhd", words(0, 0, 0, 7)), box("edts", box("elst", list)), media)
  return EditList.spanOf(box("moov", box("mvhd", words(0, 0, 0, 1_000)), track, ...more), 7)
}

it("an edit list may pause first, continue in a second edit, or leave its end open", () => {
  assert.deepStrictEqual(spanOf([[500, -1], [2_000, 3_000], [1_000, 5_000]]), { start: 0.5, end: 3.5 })
  assert.deepStrictEqual(spanOf([[0, 100]]), EditList.whole)
  assert.deepStrictEqual(spanOf([[1_000, 0]], box("mvex")), EditList.whole)
})

it("an edit list that skips a part or changes the speed needs ffmpeg", () => {
  expect(() => spanOf([[1_000, 0], [1_000, 2_000]])).toThrow("trimmed from the middle")
  expect(() => spanOf([[1_000, 0, 2]])).toThrow("speed")
})

it("filler takes exactly the place of user data of any size", () => {
  // A recovery point whose zeros need an escape before the filler's type.
  const kept = [6, 2, 0, 0]
  for (let size = 0; size < 600; size++) {
    const data = [
      5,
      ...Buffer.alloc(Math.floor(size / 255), 255),
      size % 255,
      ...Buffer.alloc(size + 1, "a").subarray(1)
    ]
    const unit = Buffer.of(6, ...kept, ...data, 0x80)
    const result = H264.withoutUserData(Buffer.concat([words(unit.length), unit]), 4).subarray(5)
    // Without any data, there is no room for the escape.
    let at = size === 0 ? 0 : kept.length + 1
    if (size > 0) assert.deepStrictEqual([...result.subarray(0, at)], [...kept, 3])
    for (; result[at] === 3; at += 2 + result[at + 1]!) {
      assert.isTrue(result.subarray(at + 2, at + 2 + result[at + 1]!).every((byte) => byte === 0xff))
    }
    assert.deepStrictEqual([...result.subarray(at)], [0x80], `${size} bytes`)
  }
})

const userData = Buffer.of(6, 5, 4, ...Buffer.from("Home"), 0x80)
const filler = Buffer.of(6, 3, 4, 0xff, 0xff, 0xff, 0xff, 0x80)
const slice = Buffer.of(0x65, 0x88, 0x84, 0, 0, 3, 1, 0x21)

it("units that share one length lose their user data, and keep their pictures", () => {
  const delimiter = Buffer.of(9, 0xf0)
  for (const startCode of [Buffer.of(0, 0, 1), Buffer.of(0, 0, 0, 1)]) {
    for (const before of [[], [delimiter], [slice]]) {
      const packetWith = (message: Buffer) => {
        const joined = Buffer.concat([...before, message, slice].flatMap((unit) => [startCode, unit]).slice(1))
        return Buffer.concat([words(joined.length), joined])
      }
      assert.deepStrictEqual(H264.withoutUserData(packetWith(userData), 4), packetWith(filler))
    }
  }
})

it("a packet whose lengths are wrong is refused, since its pictures cannot be told from user data", () => {
  const withoutLengths = Buffer.concat([words(1), userData, words(1), slice])
  expect(() => H264.withoutUserData(withoutLengths, 4)).toThrow("damaged")
})
