import { assert, it } from "@effect/vitest"
import { wordsFor } from "../../src/http/input/AcceptLanguage.ts"

it.each([
  ["fr-CH, fr;q=0.9, DE;q=0.8, en;q=0.7", "de"],
  ["en;q=0.5, ja", "ja"],
  ["de;q=0, es", "es"],
  ["zh-Hant-TW", "zh"],
  ["ja_JP", "ja"],
  ["arn, est", "en"],
  ["*", "en"],
  [";,=", "en"],
  [undefined, "en"]
])("a request for %s gets %s", (header, expected) => {
  assert.strictEqual(wordsFor({ headers: { "accept-language": header } }).language.code, expected)
})
