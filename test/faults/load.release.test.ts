/**
 * Runs a real cluster under load while its parts fail. It checks the history that the clients of two fronts saw
 * meanwhile, and compares the state afterwards with the oracle.
 */
import { assert, describe, it } from "@effect/vitest"
import * as Replay from "@rookery/testkit/Replay"
import { Effect } from "effect"
import { inject } from "vitest"
import { deliveryFaults } from "./DeliveryFaults.ts"
import { env, faults, runnersOf } from "./Faults.ts"
import * as Fixture from "./Fixture.ts"
import { underFault } from "./Round.ts"

const firstSeed = inject("oracleSeed")
const millis = 6_000

const manyStars = { ...env, FANOUT_PUSH_THRESHOLD: "1", FEED_CACHE_MEGABYTES_MAX: "0" }

describe("a cluster under load keeps its promises", () => {
  it.live.each([
    ["while processes fail, with some authors pulled", env, faults],
    ["while processes fail, with most authors pulled and no memory for their posts", manyStars, faults],
    ["during faults of delivery", env, deliveryFaults]
  ])("%s", ([, settings, chosen]) =>
    Fixture.withFixture(settings, (fixture) =>
      Effect.gen(function*() {
        const { startFront, startRunner } = fixture
        yield* Effect.all([startRunner(), startRunner(), startFront(), startFront()], { concurrency: 4 })
        for (const [n, [name, fault]] of Object.entries(chosen).entries()) {
          const seed = firstSeed + n
          console.log(`${name}: seed ${seed}`)
          const report = yield* underFault(fixture, {
            run: `fault${n}`,
            replay: Replay.fromSeed(seed, firstSeed),
            millis,
            fault,
            promoteAt: Number(settings.FANOUT_PUSH_THRESHOLD)
          })
          console.log(JSON.stringify(report))
        }
        assert.strictEqual(runnersOf(fixture).length, 2)
      })), 900_000)
})
