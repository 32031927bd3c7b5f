/** When a job that polls another datacenter may rest, and what wakes it. */
import { afterEach, assert, beforeEach, it, vi } from "@effect/vitest"
import * as Stamps from "../../src/changeFeed/Stamps.ts"

beforeEach(() => void vi.useFakeTimers({ toFake: ["performance"] }))
afterEach(() => void vi.useRealTimers())

/** The job has polled the datacenter 1 after the first stamp, and rests. */
const start = () => {
  const stamps = Stamps.make()
  const { due, mayRest } = stamps.pollOf(1)
  assert.isFalse(mayRest(performance.now()), "no feed has arrived")
  stamps.record(1, "a")
  due.closeUnsafe()
  const readAt = performance.now()
  vi.advanceTimersByTime(3_000)
  return { stamps, mayRest, state: () => ({ isDue: due.isOpen(), mayRest: mayRest(readAt) }) }
}

it("a job rests while the stamp stays, whatever third datacenters send", () => {
  const { stamps, state } = start()
  stamps.record(1, "a")
  stamps.record(2, "b")
  vi.advanceTimersByTime(3_000)
  stamps.dropSilent()
  assert.deepStrictEqual(state(), { isDue: false, mayRest: true })
})

it.each([
  ["a new stamp", true, (stamps) => stamps.record(1, "b")],
  ["a change in its own database", true, (stamps) => stamps.renew()],
  ["a message from 0.11, which has no stamp", false, (stamps) => stamps.record(1, undefined)],
  ["silence", false, (stamps) => (vi.advanceTimersByTime(1_001), stamps.dropSilent())]
])("a job polls after %s", (_, restsAgain, happen) => {
  const { mayRest, stamps, state } = start()
  happen(stamps)
  assert.deepStrictEqual(state(), { isDue: true, mayRest: false })
  assert.strictEqual(mayRest(performance.now()), restsAgain)
})
