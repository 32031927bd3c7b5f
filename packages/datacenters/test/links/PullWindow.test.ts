import { assert, describe, it } from "@effect/vitest"
import { inFlightMax } from "../../src/links/LinkBounds.ts"
import * as PullWindow from "../../src/nats/PullWindow.ts"

const held = (window: PullWindow.PullWindow, now: number): number =>
  window.requests.filter(({ at }) => at + PullWindow.holdMillis > now).reduce((sum, { left }) => sum + left, 0)

describe("the number of messages requested from another datacenter", () => {
  it("never falls to zero on an idle link, at any interval of requests", () => {
    for (let tick = 1; tick <= 400; tick += 7) {
      const window = PullWindow.make()
      PullWindow.nextBatchSize(window, 0, 0)
      for (let now = tick; now < 20_000; now += tick) {
        assert.isAbove(held(window, now), 0, `requested every ${tick} ms, at ${now}`)
        PullWindow.nextBatchSize(window, now, 0)
      }
    }
  })

  it("grows when messages are small, so that no round trip is lost", () => {
    const window = PullWindow.make()
    for (let i = 0; i < 200; i++) PullWindow.arrived(window, 60)
    let requested = 0
    for (let i = 0; i < 10; i++) requested += PullWindow.nextBatchSize(window, 10_000, 0)
    assert.isAtLeast(requested, inFlightMax / 2)
    assert.isAtMost(requested, inFlightMax)
  })

  it("stays small when messages are large, so that they are processed in time", () => {
    const window = PullWindow.make()
    for (let i = 0; i < 200; i++) PullWindow.arrived(window, 60_000)
    let requested = 0
    for (let i = 0; i < 100; i++) requested += PullWindow.nextBatchSize(window, 10_000, 0)
    assert.isAtMost(requested * 60_000, 2 * 1_024 * 1_024)
    assert.isAbove(requested, 0)
  })

  it("is reduced by the messages that wait to be read", () => {
    const window = PullWindow.make()
    assert.strictEqual(PullWindow.nextBatchSize(window, 0, 64), 0)
    assert.isAbove(PullWindow.nextBatchSize(window, 0, 16), 0)
  })

  it("is requested again when the server has ended all requests", () => {
    const window = PullWindow.make()
    assert.isAbove(PullWindow.nextBatchSize(window, 0, 0), 0)
    assert.strictEqual(PullWindow.nextBatchSize(window, 1, 0), 0)
    PullWindow.ended(window, false)
    assert.isAbove(PullWindow.nextBatchSize(window, 2, 0), 0)
  })
})
