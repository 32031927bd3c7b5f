import { assert, describe, it } from "@effect/vitest"
import * as JsonBytes from "../../src/read/json/JsonBytes.ts"

const written = (text: string): string => {
  JsonBytes.begin()
  JsonBytes.string(text)
  return JsonBytes.finish()
}

describe("JSON written into bytes", () => {
  it("has the length of its UTF-8, however short or long it is", () => {
    for (const length of [0, 1, 24, 1_000, 31_000, 64 * 1024, 300_000]) {
      for (const letter of ["x", "é", "鳥", "🐦"]) {
        const text = letter.repeat(length)
        const whole = written(text)
        assert.strictEqual(whole.length, Buffer.byteLength(text) + 2, `${length} times ${letter}`)
        assert.strictEqual(JsonBytes.textOf(whole), `"${text}"`)
      }
    }
  })

  it("is not changed by later writes", () => {
    const first = written("first")
    const long = written('é"\\\u2028'.repeat(40_000))
    written("third")
    assert.strictEqual(JsonBytes.textOf(first), '"first"')
    assert.strictEqual(JSON.parse(JsonBytes.textOf(long)), 'é"\\\u2028'.repeat(40_000))
  })

  it("does not contain an unfinished earlier write", () => {
    JsonBytes.begin()
    JsonBytes.string("thrown away")
    assert.strictEqual(JsonBytes.textOf(written("whole")), '"whole"')
  })
})
