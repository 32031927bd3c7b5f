import { assert, it } from "@effect/vitest"
import * as ClientRequests from "@rookery/store/admission/ClientRequests"
import * as Overload from "../../src/admission/Overload.ts"
import * as RouteShares from "../../src/admission/RouteShares.ts"
import * as WarmUp from "../../src/admission/WarmUp.ts"

it.each(["requests", "time"])("a front refuses only by an operator's level until its warm-up runs out of %s", (end) => {
  let now = 0
  const isWarmingUp = WarmUp.make(3, () => now)
  const overload = Overload.makeState(20, undefined, isWarmingUp)
  const share = RouteShares.make({ requestWaitMillisMax: 20 }, isWarmingUp)({ priority: "normal", rateClass: "read" })
  const admittedOfCrowd = () =>
    Array.from({ length: 330 }).filter((_, n) => {
      overload.observe(500, 1, now)
      return !overload.mustDecide(n) || overload.admits("extra", `Bearer ${n}`)
    }).length

  assert.deepStrictEqual([admittedOfCrowd(), overload.level(), share.waitMillisMax], [330, "saving", Infinity])
  overload.setByHand("reduced")
  assert.strictEqual(admittedOfCrowd(), 0)
  overload.setByHand("normal")

  if (end === "time") now = 120_000
  else for (let n = 0; n < 3; n++) ClientRequests.countHttpRequest()
  assert.isBelow(admittedOfCrowd(), 165)
  assert.strictEqual(share.waitMillisMax, 1_000)
})
