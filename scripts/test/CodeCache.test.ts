import { afterAll, assert, it } from "@effect/vitest"
import * as CodeCache from "@rookery/scripts/package/CodeCache"
import { chmodSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"

const folder = mkdtempSync(join(tmpdir(), "rookery-code-cache-"))
afterAll(() => rmSync(folder, { recursive: true }))

const code = Buffer.from("compiled code")
const written = (name) => {
  const file = join(folder, name, "cache")
  CodeCache.write(file, "digest", code)
  assert.deepStrictEqual(CodeCache.read(file, "digest"), code)
  return file
}

it("returns code only for the source that it was compiled from", () => {
  assert.isUndefined(CodeCache.read(written("other"), "another digest"))
  assert.deepStrictEqual(readdirSync(join(folder, "other")), ["cache"])
})

it("ignores a file that is changed, cut or empty", () => {
  const file = written("damaged")
  const whole = readFileSync(file)
  for (const bytes of [Buffer.from(whole).fill(0, 2, 3), whole.subarray(0, -1), Buffer.alloc(0)]) {
    writeFileSync(file, bytes)
    assert.isUndefined(CodeCache.read(file, "digest"))
  }
})

it("ignores a file that others can write to", () => {
  const file = written("open")
  chmodSync(file, 0o666)
  assert.isUndefined(CodeCache.read(file, "digest"))
})

it("works without a place to write to", () => {
  const file = join(written("blocked"), "below-a-file")
  CodeCache.write(file, "digest", code)
  assert.isUndefined(CodeCache.read(file, "digest"))
})
