import { assert, it } from "@effect/vitest"
import * as Invisible from "../../src/text/Invisible.ts"

it("Postgres and JavaScript know the same invisible characters", () => {
  const all = Array.from({ length: 0xe_1000 }, (_, n) => String.fromCodePoint(n + 1)).join(" ")
  const matchesOf = (content) => all.match(new RegExp(`[${content}]`, "gu"))
  const inPostgres = Invisible.postgresClass.replaceAll(/\\U(\w{8})/g, String.raw`\u{$1}`)
  assert.deepStrictEqual(matchesOf(inPostgres), matchesOf(Invisible.characters))
})
