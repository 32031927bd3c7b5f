import { assert, it } from "@effect/vitest"
import sharp from "sharp"
import * as Truncation from "../../src/backup/media/Truncation.ts"

const faultOf = (extension: string, bytes: Buffer, pieceBytes: number) => {
  const detector = Truncation.makeDetector(`a.${extension}`)
  for (let at = 0; at < bytes.length; at += pieceBytes) detector.add(bytes.subarray(at, at + pieceBytes))
  return detector.fault()
}

const picture = () => sharp({ create: { width: 40, height: 30, channels: 3, background: "teal" } })
// The last box has a length of 64 bits.
const mp4 = Buffer.from(`\0\0\0\x14ftypisom12345678\0\0\0\x01mdat\0\0\0\0\0\0\0\x30${"x".repeat(32)}`, "latin1")

it.each([
  ["jpg", () => picture().jpeg().toBuffer()],
  ["webp", () => picture().webp().toBuffer()],
  ["mp4", () => mp4]
])("%s: a whole file passes, however it arrives, and a cut one does not", async (extension, make) => {
  const bytes = await make()
  for (const pieceBytes of [1, 7, 16, 1_000]) {
    assert.isUndefined(faultOf(extension, bytes, pieceBytes))
    for (const size of [3, 24, 30, bytes.length - 1]) {
      assert.strictEqual(faultOf(extension, bytes.subarray(0, size), pieceBytes), "is cut off")
    }
  }
  assert.strictEqual(faultOf(extension, Buffer.alloc(bytes.length), 16), "begins with zeros")
  assert.isUndefined(faultOf("bin", bytes.subarray(0, 30), 16))
})
