import { afterEach, assert, beforeEach, it, vi } from "vitest"
import { makePace } from "../src/streaming/Pace.ts"

beforeEach(() => void vi.useFakeTimers({ toFake: ["setTimeout", "Date"] }))
afterEach(() => void vi.useRealTimers())

it("a few reloads run at once, and those of a busy class stay far below the rate limit", () => {
  const pace = makePace()
  const times = []
  const notify = () => pace(() => times.push(Date.now()))
  for (let n = 0; n < 20; n++) notify()
  assert.lengthOf(times, 20)
  for (let second = 0; second < 300; second++) {
    vi.advanceTimersByTime(1_000)
    notify()
  }
  const lastAt = Date.now()
  vi.advanceTimersByTime(15_000)
  assert.lengthOf(times, 20 + 300 / 15 + 1)
  assert.isAbove(times.at(-1), lastAt)
})
