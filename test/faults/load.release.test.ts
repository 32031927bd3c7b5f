/** Compares a real cluster under load with the oracle while its parts are killed, stopped, emptied and restarted. */
import { assert, describe, it } from "@effect/vitest"
import * as Replay from "@rookery/testkit/internal/Replay"
import { Effect } from "effect"
import { inject } from "vitest"
import { env, faults, runnersOf, underFault } from "./Faults.ts"
import * as Fixture from "./Fixture.ts"

const firstSeed = inject("oracleSeed")
const millis = 6_000

const manyStars = { ...env, FANOUT_PUSH_THRESHOLD: "1", FEED_CACHE_MEGABYTES_MAX: "0" }

describe.each([["some authors pulled", env], ["most authors pulled, and no memory for their posts", manyStars]])(
  "a cluster under load, with %s",
  (_, settings) => {
    it.live(
      "keeps its promises during every fault",
      () =>
        Fixture.withFixture(settings, (fixture) =>
          Effect.gen(function*() {
            yield* Effect.all([fixture.startRunner(), fixture.startRunner()], { concurrency: 2 })
            yield* Effect.forEach(Object.entries(faults), ([name, fault], n) =>
              Effect.gen(function*() {
                const seed = firstSeed + n
                const from = Date.now()
                const report = yield* underFault(fixture, {
                  run: `fault${n}`,
                  replay: Replay.fromSeed(seed, firstSeed),
                  millis,
                  fault,
                  promoteAt: Number(settings.FANOUT_PUSH_THRESHOLD)
                })
                console.log(`${name}: seed ${seed}, ${Date.now() - from} ms`, report)
              }), { discard: true })
            assert.strictEqual(runnersOf(fixture).length, 2)
          })),
      240_000
    )
  }
)
