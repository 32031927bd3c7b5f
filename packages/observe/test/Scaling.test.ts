import { assert, describe, it } from "@effect/vitest"
import { frontsFor, runnersFor, type Work } from "@rookery/observe/Scaling"

const busy = (share: number, more: Partial<Work> = {}): Work => ({
  millis: 30_000,
  busyMillis: share * 30_000,
  requests: 900,
  refused: 0,
  ...more
})

describe("the signals for scaling", () => {
  it("have the same sum however many processes share the load", () => {
    for (const neededFor of [frontsFor, runnersFor]) {
      for (const processes of [2, 3, 10]) assert.closeTo(processes * neededFor(busy(1.8 / processes), 0), 3, 1e-9)
    }
  })

  it("count refused requests as demand, up to a limit", () => {
    assert.closeTo(frontsFor(busy(0.9, { refused: 600 }), 0), 4.5, 1e-9)
    assert.closeTo(frontsFor(busy(0.9, { refused: 900 }), 0), 6, 1e-9)
  })

  it("follow connected people if those fill the process first", () => {
    for (const neededFor of [frontsFor, runnersFor]) assert.closeTo(neededFor(busy(0.1), 0.9), 1.5, 1e-9)
  })

  it("do not ask for another process because a new one is busy for its first seconds", () => {
    assert.strictEqual(frontsFor({ millis: 0, busyMillis: 0, requests: 0, refused: 0 }, 0), 0)
    assert.isBelow(runnersFor(busy(1, { millis: 5_000, busyMillis: 5_000 }), 0), 1)
  })
})
