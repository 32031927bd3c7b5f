import { assert, describe, it } from "@effect/vitest"
import * as FanoutMode from "@rookery/domain/timelines/FanoutMode"
import { Schema } from "effect"

const threshold = { promoteAt: 100, demoteShare: 0.7 }
const from = (mode: FanoutMode.Mode, followers: number, heading: "push" | "pull" = "push") =>
  FanoutMode.target(mode, heading, "auto", followers, threshold)

describe("FanoutMode", () => {
  it("switches to pull at the threshold, and back to push below the lower one", () => {
    assert.strictEqual(from("push", 99), "push")
    assert.strictEqual(from("push", 100), "pull")
    assert.strictEqual(from("pull", 70), "pull")
    assert.strictEqual(from("pull", 69), "push")
  })

  it("continues a transition between the thresholds, and reverses it beyond them", () => {
    assert.strictEqual(from("both", 85, "pull"), "pull")
    assert.strictEqual(from("both", 85, "push"), "push")
    assert.strictEqual(from("both", 100, "push"), "pull")
    assert.strictEqual(from("both", 69, "pull"), "push")
  })

  it("obeys an override at any follower count", () => {
    assert.strictEqual(FanoutMode.target("push", "push", "pull", 0, threshold), "pull")
    assert.strictEqual(FanoutMode.target("pull", "pull", "push", 1_000_000, threshold), "push")
  })

  const Count = Schema.Int.check(Schema.isBetween({ minimum: 70, maximum: 99 }))
  it.prop("does not switch while the count stays between the two thresholds", {
    counts: Schema.Array(Count),
    start: Schema.Literals(["push", "pull"])
  }, ({ counts, start }) => {
    for (const count of counts) assert.strictEqual(from(start, count, start), start)
  })
})
