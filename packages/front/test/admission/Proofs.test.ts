import { assert, it } from "@effect/vitest"
import { RateLimits } from "@rookery/store/admission/RateLimits"
import * as RateLimitsMemory from "@rookery/store/admission/RateLimitsMemory"
import { Effect } from "effect"
import * as Proofs from "../../src/admission/Proofs.ts"

it.live("an invitation's sign-ups have one rate, and its failed forms one for each address", () =>
  Effect.gen(function*() {
    const count = Proofs.makeCount(yield* RateLimits)
    const allowed = []
    for (const kind of ["attempt", "invitation"] as const) {
      for (const address of ["192.0.2.1", "192.0.2.2"]) {
        const all = yield* Effect.replicateEffect(count({ kind, id: 1n, steps: 1 }, address), 301)
        allowed.push(all.filter(Boolean).length)
      }
    }
    assert.deepStrictEqual(allowed, [300, 300, 300, 0])
  }).pipe(Effect.provide(RateLimitsMemory.layer)))
