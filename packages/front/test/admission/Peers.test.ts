import { assert, describe, it } from "@effect/vitest"
import { EventEmitter } from "node:events"
import type { Socket } from "node:net"
import { vi } from "vitest"
import * as Peers from "../../src/admission/Peers.ts"
import { defaultLimits as limits } from "../../src/Settings.ts"

describe("Peers", () => {
  it("takes a second's connections at once, and reports further ones once", ({ onTestFinished }) => {
    vi.useFakeTimers({ toFake: ["Date"] })
    onTestFinished(() => void vi.useRealTimers())
    const [reported, never] = [[], () => false]
    const onRefused = (address) => reported.push(address)
    const peers = Peers.make({ limits, addressOf: () => "", isProxy: never, isExempt: never, onRefused })
    const connect = () => peers.connect(Object.assign(new EventEmitter(), { remoteAddress: "192.0.2.1" }) as Socket)
    for (let second = 0; second < 2; second++) {
      assert.lengthOf(Array.from({ length: 210 }, connect).filter(Boolean), 200)
      vi.advanceTimersByTime(1_000)
    }
    assert.deepStrictEqual(reported, ["192.0.2.1"])
  })

  it("bans an address that floods for a while, but not one that is a little too fast", ({ onTestFinished }) => {
    vi.useFakeTimers({ toFake: ["Date"] })
    onTestFinished(() => void vi.useRealTimers())
    const peers = Peers.make({ limits, addressOf: () => "", isProxy: () => false, isExempt: () => false })
    const [flooding, fast] = ["192.0.2.1", "192.0.2.2"]
    for (
      const [remoteAddress, refusals] of [
        [flooding, Peers.flood.refusalsMax],
        [fast, Peers.flood.refusalsMax - 1]
      ] as const
    ) {
      for (let i = 0; i < limits.newConnectionsPerAddressMax + refusals; i++) {
        peers.connect(Object.assign(new EventEmitter(), { remoteAddress }) as Socket)
      }
    }
    vi.advanceTimersByTime(Peers.flood.banMillis - 1)
    assert.deepStrictEqual([flooding, fast].map(peers.refuses), [true, false])
    vi.advanceTimersByTime(1)
    assert.isFalse(peers.refuses(flooding))
  })
})
