/** Programs of a release call functions without the parts that came later. */
import { assert, describe, it } from "@effect/vitest"
import { Effect } from "effect"
import { supply } from "../../released/defaults/Defaults.ts"
import * as Notifications from "../../released/defaults/Notifications.ts"
import * as HealthRoutes from "../../released/defaults/routes/HealthRoutes.ts"

describe("defaults for programs of a release", () => {
  it("fill in only what is missing or undefined", () => {
    const call = supply((needs, more) => ({ ...needs, more }), { a: 1, b: 2, c: 3 })
    assert.deepStrictEqual(call({ a: 7, b: undefined }, 9), { a: 7, b: 2, c: 3, more: 9 })
  })

  it("make the routes of health without settings", () => {
    const pathsOf = (needs) => HealthRoutes.routes(needs).map(({ pattern }) => pattern)
    assert.deepStrictEqual(pathsOf({}), ["/health", "/ready"])
    assert.include(pathsOf({ settings: { servesLocalMetrics: true } }), "/metrics")
  })

  it.effect("show notifications without their subjects", () =>
    Effect.gen(function*() {
      const nothing = () => Effect.succeed([])
      const part = new Proxy({}, { get: () => nothing })
      assert.deepStrictEqual(yield* Notifications.show({ hydration: part, reader: part }, {}, []), [])
    }))
})
