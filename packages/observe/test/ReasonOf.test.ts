import { assert, it } from "@effect/vitest"
import { reasonOf } from "../src/ReasonOf.ts"

it("returns the message of the innermost cause", () => {
  assert.strictEqual(reasonOf(new Error("outer", { cause: new Error("inner") })), "inner")
  assert.strictEqual(reasonOf(new Error("outer", { cause: "text" })), "text")
})

it("describes causes that cannot be converted to text", () => {
  const circular: { self?: unknown } = {}
  circular.self = circular
  for (const cause of [Object.create(null), circular, 1n, Symbol("s")]) {
    assert.isNotEmpty(reasonOf(new Error("outer", { cause })))
  }
})
