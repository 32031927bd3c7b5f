import { assert, it } from "@effect/vitest"
import { defaults } from "@rookery/domain/admission/RequestLimits"
import * as Crowds from "../../src/admission/Crowds.ts"

it("an address gets more for each further person, up to a maximum, until they are forgotten", () => {
  let now = 0
  const crowds = Crowds.make(() => now)
  const extra = crowds.extraFor("anonymous", defaults.anonymous)!
  const allowed = (address: string, isEntrance = false): number => {
    let count = 0
    while (extra.take(address, isEntrance)) count++
    return count
  }
  for (const account of [1, 1, 1]) crowds.see("alone", account)
  for (const account of [1, 2, 3]) crowds.see("three", account)
  crowds.see("hall", "invitation", 1_000)
  assert.deepStrictEqual([allowed("alone"), allowed("three"), allowed("hall")], [0, 60, 6_000])
  assert.strictEqual(allowed("strangers", true), 6_000)
  now += 25 * 3_600_000
  assert.strictEqual(allowed("three"), 60)
  now += 25 * 3_600_000
  assert.strictEqual(allowed("three"), 0)
})
