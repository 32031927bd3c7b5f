import { expect, test } from "vitest"
import { factsOf } from "../src/files/Attached.ts"

test("the size of a file keeps its own direction after the format", () => {
  const file = { name: "a.pdf", size: 8_800, format: "pdf" }
  expect(factsOf(file, "en")).toBe("PDF · 8.8 kB")
  expect(factsOf(file, "ar")).toMatch(/^PDF · \u2068.+ كيلوبايت\u2069$/)
})
