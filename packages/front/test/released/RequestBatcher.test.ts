import { afterEach, assert, beforeEach, describe, it, vi } from "@effect/vitest"
import * as RequestBatcher from "../../released/RequestBatcher.ts"

describe("requests that start in batches", () => {
  beforeEach(() => void vi.useFakeTimers({ toFake: ["setTimeout", "performance"] }))
  afterEach(() => void vi.useRealTimers())

  const started: Array<string> = []
  const make = (isBusy = true) => {
    started.length = 0
    const start = RequestBatcher.make(() => isBusy ? 5 : 0)
    return (...names: ReadonlyArray<string>) => names.forEach((name) => start(() => void started.push(name)))
  }

  it("start at once after a quiet time", () => {
    const come = make()
    come("first")
    assert.deepStrictEqual(started, ["first"])
    vi.advanceTimersByTime(5)
    come("second")
    assert.deepStrictEqual(started, ["first", "second"])
  })

  it("wait until the interval since the last batch has passed, and start together in order", () => {
    const come = make()
    come("a", "b")
    vi.advanceTimersByTime(2)
    come("c")
    vi.advanceTimersByTime(2)
    assert.deepStrictEqual(started, ["a"])
    vi.advanceTimersByTime(1)
    assert.deepStrictEqual(started, ["a", "b", "c"])
    come("d")
    vi.advanceTimersByTime(4)
    assert.deepStrictEqual(started, ["a", "b", "c"])
    vi.advanceTimersByTime(1)
    assert.deepStrictEqual(started, ["a", "b", "c", "d"])
  })

  it("start at once on a quiet front", () => {
    const come = make(false)
    come("a", "b")
    vi.advanceTimersByTime(1)
    come("c")
    assert.deepStrictEqual(started, ["a", "b", "c"])
  })

  it("wait longer if more requests are active, and not at all if there are few", () => {
    assert.deepStrictEqual([0, 4, 5, 16, 17, 10_000].map(RequestBatcher.intervalMillis), [0, 0, 8, 8, 16, 16])
  })

  it("may add others, which wait for the next batch", () => {
    started.length = 0
    const start = RequestBatcher.make(() => 5)
    start(() => {
      started.push("outer")
      start(() => void started.push("inner"))
    })
    assert.deepStrictEqual(started, ["outer"])
    vi.advanceTimersByTime(5)
    assert.deepStrictEqual(started, ["outer", "inner"])
  })
})
