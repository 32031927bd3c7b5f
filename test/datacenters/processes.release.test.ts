/** Compares three cells with the oracle. They run as separate processes, and the test uses only HTTP. */
import { assert, describe, it } from "@effect/vitest"
import * as Replay from "@rookery/testkit/Replay"
import * as Seeded from "@rookery/testkit/Seeded"
import { Effect, References } from "effect"
import { inject } from "vitest"
import * as Program from "../cluster/Program.ts"
import { linkCell } from "./processes/AddCell.ts"
import * as Faults from "./processes/Faults.ts"
import * as Fixture from "./processes/Fixture.ts"
import * as Round from "./processes/Round.ts"

const seed = inject("oracleSeed")
const limitMillis = 500_000
const agreeMillis = 90_000

describe("three datacenters as processes", () => {
  it.live(
    "take in the third under load, answer in time during faults, and agree with the oracle after a repair",
    () =>
      Effect.gen(function*() {
        const random = Seeded.make(seed)
        const fixture = yield* Fixture.make(yield* Program.folder, { datacenters: 3, runners: 1, fronts: 1 }, random)
        yield* linkCell(fixture)
        const growth = yield* Round.run(fixture, {
          run: "early",
          // With the same seed, both rounds would use the same hashtags.
          replay: { ...Replay.fromSeed(seed), seed: seed + 1 },
          faults: ["addCell"],
          agreeMillis
        })
        console.log(`a cell is added: seed ${seed}`, JSON.stringify(growth))
        assert.strictEqual(growth.unknownOutcomes, 0, "no write fails while a cell is added")
        const report = yield* Round.run(fixture, {
          run: "one",
          replay: Replay.fromSeed(seed),
          faults: Seeded.shuffled(random, Faults.kinds),
          agreeMillis
        })
        console.log(`processes: seed ${seed}`, JSON.stringify(report))
        assert.isAbove(report.operations, 60)
      }).pipe(Effect.scoped, Effect.provideService(References.MinimumLogLevel, "Error")),
    limitMillis
  )

  it.live(
    "give clients a valid history while a cell is added, and during cuts (I3, I6, I9)",
    () =>
      Effect.gen(function*() {
        const random = Seeded.make(seed)
        const fixture = yield* Fixture.make(yield* Program.folder, { datacenters: 3, runners: 1, fronts: 1 }, random)
        yield* linkCell(fixture)
        const rounds = { growth: ["addCell"], cuts: Seeded.shuffled(random, Faults.historyKinds) }
        for (const [run, faults] of Object.entries(rounds)) {
          const report = yield* Round.checkHistory(fixture, { run, replay: Replay.fromSeed(seed), faults, agreeMillis })
          console.log(`${faults.join(" ")}: seed ${seed}`, JSON.stringify(report))
        }
      }).pipe(Effect.scoped, Effect.provideService(References.MinimumLogLevel, "Error")),
    2 * limitMillis
  )
})
