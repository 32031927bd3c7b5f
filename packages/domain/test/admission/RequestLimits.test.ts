import { assert, it } from "@effect/vitest"
import * as RequestLimits from "../../src/admission/RequestLimits.ts"

it("changes the limits that a text names, and turns off those set to off", () => {
  const limits = RequestLimits.parse("read=10/60, write=off")
  assert.deepStrictEqual(limits, {
    ...RequestLimits.defaults,
    read: { limit: 10, windowSeconds: 60 },
    write: undefined
  })
  assert.deepStrictEqual(RequestLimits.parse(RequestLimits.format(limits!)), limits)
  assert.deepStrictEqual(new Set(Object.values(RequestLimits.parse("off")!)), new Set([undefined]))
})

it.each([
  "",
  "read",
  "read=",
  "read=0/60",
  "read=10",
  "read=10/0",
  "read=10/604801",
  "read=1e3/60",
  "read=10/60/60",
  "read=1=2",
  "reads=10/60",
  "toString=off",
  "off,read=10/60"
])(
  "reads no limits from %j",
  (text) => assert.isUndefined(RequestLimits.parse(text))
)
