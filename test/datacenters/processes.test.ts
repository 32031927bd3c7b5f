/** Compares three complete datacenters with the oracle. They run as separate processes, and the test uses only HTTP. */
import { assert, describe, it } from "@effect/vitest"
import * as Replay from "@rookery/testkit/Replay"
import * as Seeded from "@rookery/testkit/Seeded"
import { Effect, References } from "effect"
import { inject } from "vitest"
import * as Program from "../cluster/Program.ts"
import * as Faults from "./processes/Faults.ts"
import * as Fixture from "./processes/Fixture.ts"
import * as Round from "./processes/Round.ts"
import * as Scenario from "./processes/Scenario.ts"

const seed = inject("oracleSeed")
const limitMillis = 400_000
const agreeMillis = 90_000

describe("three datacenters as processes", () => {
  it.live("answer in time during faults, and agree with the oracle after a repair", () =>
    Effect.gen(function*() {
      const random = Seeded.make(seed)
      const fixture = yield* Fixture.make(yield* Program.folder, { datacenters: 3, runners: 1, fronts: 1 }, random)
      const tokens = yield* Scenario.programs(fixture)
      const report = yield* Round.run(fixture, tokens, {
        run: "one",
        replay: Replay.fromSeed(seed),
        faults: Seeded.shuffled(random, Faults.kinds),
        agreeMillis
      })
      console.log(`processes: seed ${seed}`, JSON.stringify(report))
      assert.isAbove(report.operations, 60)
    }).pipe(Effect.scoped, Effect.provideService(References.MinimumLogLevel, "Error")), limitMillis)
})
