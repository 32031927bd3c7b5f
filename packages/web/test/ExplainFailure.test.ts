import { codes } from "@rookery/domain/errors/ErrorCodes"
import { readFileSync } from "node:fs"
import { expect, test } from "vitest"
import { explainFailure } from "../src/parts/ExplainFailure.ts"
import { de } from "../src/words/de.ts"
import { en } from "../src/words/en.ts"
import { languages } from "../src/words/Words.ts"

const refusal = (status, code, message = "", more = {}) =>
  new Error(message, { cause: new Response(null, { status, headers: { "x-rookery-error": code, ...more } }) })

test.each(languages)("$name has another text for each code", async ({ load }) => {
  const words = await load()
  expect(new Set(codes.map((code) => explainFailure(refusal(422, code), words))).size).toBe(codes.length)
})

test("the manual lists every code", () => {
  const page = readFileSync(new URL("../../../docs/api/mastodon-api.md", import.meta.url), "utf8")
  expect(codes.filter((code) => !page.includes(`\`${code}\``))).toEqual([])
})

test("says the server's limit and wait", () => {
  expect(explainFailure(refusal(422, "too_many_pins;limit=7"), en)).toBe("You can pin 7 posts. Unpin one first.")
  expect(explainFailure(refusal(429, "", "", { "retry-after": "1790" }), de)).toContain("in 30 Minuten")
})

test.each(["", "from_the_future", "constructor"])("keeps the server's sentence for the unknown code '%s'", (code) => {
  expect(explainFailure(refusal(403, code, "Not today"), de)).toBe("Dazu bist du nicht berechtigt. (Not today)")
  expect(explainFailure(refusal(422, code, "Validation failed: Not today"), en)).toBe("Not today.")
})
