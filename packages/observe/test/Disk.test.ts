import { assert, it } from "@effect/vitest"
import * as Disk from "../src/Disk.ts"

it("counts blocks in the size of fragments, where Node reports it", () => {
  const found = { blocks: 10, bavail: 2, bsize: 1_048_576 }
  assert.deepStrictEqual(Disk.bytesOf({ ...found, frsize: 4_096 }), { totalBytes: 40_960, freeBytes: 8_192 })
  assert.strictEqual(Disk.bytesOf({ ...found, frsize: undefined }).freeBytes, 2_097_152)
})
