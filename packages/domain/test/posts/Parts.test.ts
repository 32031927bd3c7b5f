import { assert, describe, it } from "@effect/vitest"
import { Result, Schema } from "effect"
import { PostId } from "../../src/ids/Ids.ts"
import * as Parts from "../../src/posts/Parts.ts"
import * as PartsBlob from "../../src/posts/PartsBlob.ts"

const nested = (levels: number): Schema.Json => levels === 0 ? 1 : [nested(levels - 1)]

describe("a blob of parts", () => {
  it("is the same text for the same content", () => {
    assert.strictEqual<unknown>(
      PartsBlob.parse('{ "b": {"y": 1, "x": null}, "a": [], "c": null }'),
      '{"a":[],"b":{"x":null,"y":1}}'
    )
    assert.strictEqual<unknown>(PartsBlob.parse('{"__proto__":{"a":1}}'), '{"__proto__":{"a":1}}')
  })

  it("has no U+0000 and no lone surrogate, in keys or values", () => {
    const blob = PartsBlob.ofJson({ "a\0\ud800": ["b\0\udc00🐦", "\\u0000"] })
    assert.deepStrictEqual(PartsBlob.toJson(blob), { "a\ufffd": ["b\ufffd🐦", "\\u0000"] })
    assert.isTrue(Schema.is(PartsBlob.Checked)(blob))
    assert.isFalse(Schema.is(PartsBlob.Checked)('{"a":"\\u0000"}'))
  })

  it("is missing for anything but an object with keys, within the limits", () => {
    const deep = `{"a":${"[".repeat(7_000)}${"]".repeat(7_000)}}`
    for (const text of ["", "{", "null", "{}", "[1]", '"a"', "1", deep, `{"a":"${"a".repeat(PartsBlob.bytesMax)}"}`]) {
      assert.isUndefined(PartsBlob.parse(text), text.slice(0, 10))
    }
  })

  it("keeps the keys that a patch does not name", () => {
    const blob = PartsBlob.ofJson({ kept: 1, replaced: { a: 1 }, removed: 1 })
    const after = Result.getOrThrow(PartsBlob.patched(blob, { replaced: { b: 2 }, removed: null, added: false }))
    assert.deepStrictEqual(PartsBlob.toJson(after), { kept: 1, replaced: { b: 2 }, added: false })
    assert.isUndefined(Result.getOrThrow(PartsBlob.patched(blob, { kept: null, replaced: null, removed: null })))
  })

  it("refuses a patch whose result exceeds a limit, and says which", () => {
    const full = Result.getOrThrow(PartsBlob.patched(undefined, { a: "é".repeat((PartsBlob.bytesMax - 8) / 2) }))
    assert.include(Result.merge(PartsBlob.patched(full, { b: 1 })), "16384 bytes")
    assert.isTrue(Result.isSuccess(PartsBlob.patched(undefined, { a: nested(15) })))
    assert.include(Result.merge(PartsBlob.patched(undefined, { a: nested(16) })), "16 levels")
  })
})

describe("described parts", () => {
  const { patchOf, read } = Parts.codecOf({ other: PostId, note: Schema.String.check(Schema.isMaxLength(3)) })
  const other = PostId.make(2n ** 62n + 1n)

  it("are read as they were written, ids included", () => {
    const patch = Result.getOrThrow(patchOf({ other, note: "abc" }))
    assert.deepStrictEqual(read(PartsBlob.ofJson(patch)), { other, note: "abc" })
    assert.deepStrictEqual(Result.getOrThrow(patchOf({ other: undefined, note: null })), { note: null })
  })

  it("are read without unknown fields and those that fail their Schema", () => {
    assert.deepStrictEqual(read(PartsBlob.ofJson({ other: String(other), note: "too long", later: 1 })), { other })
    assert.deepStrictEqual(read(undefined), {})
  })

  it("are not written if they fail their Schema", () => {
    assert.include(Result.merge(patchOf({ note: "too long" })), "note is invalid")
  })
})
