import { assert, describe, it } from "@effect/vitest"
import { Cause, Effect, Exit } from "effect"
import * as Replay from "../src/Replay.ts"

const errorOf = <A, E>(replay: Replay.Replay, run: Effect.Effect<A, E>) =>
  Effect.map(
    Effect.exit(Replay.nameSeedOnFailure(replay, run, () => "batch 3", () => "; members said")),
    (exit) => Exit.isFailure(exit) ? String(Cause.squash(exit.cause)) : "nothing"
  )

describe("a random run that fails", () => {
  it.effect("reports its seed, the command to repeat it, how far it came and the error", () =>
    Effect.gen(function*() {
      const error = yield* errorOf({ seed: 7, again: "npm run soak -- --seed 7" }, Effect.fail("a page differs"))
      for (
        const part of ["seed 7", "batch 3", "run again with npm run soak -- --seed 7", "a page differs", "members said"]
      ) assert.include(error, part)
      assert.strictEqual(yield* errorOf({ seed: 7, again: "" }, Effect.void), "nothing")
    }))

  it.effect("reports the seed of the whole test if its own seed was drawn from that", () =>
    Effect.gen(function*() {
      assert.include(
        yield* errorOf(Replay.fromSeed(45, 42), Effect.die("broken")),
        "seed 45, batch 3: run again with ROOKERY_SEED=42\n"
      )
    }))
})
