import { assert, describe, it } from "@effect/vitest"
import { Effect } from "effect"
import * as Fixture from "./Fixture.ts"
import { killDuringFanout, prepare, warm } from "./KillDuringFanout.ts"

const followers = 10_000
/**
 * Limit from the kill until all readers get answers. It is much longer than usual. The test and `npm run soak` print
 * the measured time.
 */
const servedMillis = 30_000

describe("a post to 10,000 followers", () => {
  it.live(
    "reaches each of them once, even if any runner is killed meanwhile",
    () =>
      Fixture.withFixture({ FANOUT_PUSH_THRESHOLD: "1000000", LOG_LEVEL: "Warn" }, (fixture) =>
        Effect.gen(function*() {
          const stage = yield* prepare("crowd", followers)
          yield* Effect.all([fixture.startRunner(), fixture.startRunner()], { concurrency: 2 })
          yield* warm(stage)
          for (const whose of ["other", "own"] as const) {
            const { doneMillis, millis, open } = yield* killDuringFanout(fixture, stage, whose)
            console.log(
              `${whose} runner killed: readers were served again after ${
                Math.round(millis)
              } ms, the ${open} open fan-outs done after ${Math.round(doneMillis)} ms`
            )
            assert.isAbove(open, 0)
            assert.isBelow(millis, servedMillis)
          }
        })),
    180_000
  )
})
