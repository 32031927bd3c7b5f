import { afterEach, assert, beforeEach, describe, it, vi } from "@effect/vitest"
import { Effect, Stream } from "effect"
import { backlog } from "../../src/admission/Admission.ts"
import type { Level } from "../../src/admission/Levels.ts"
import * as Overload from "../../src/admission/Overload.ts"

const make = () => {
  const levels: Array<Level> = []
  const state = Overload.makeState(20, (to) => void levels.push(to))
  /** Requests of all people for each measurement, 20 ms apart. Starts after `from` milliseconds. */
  const live = (from: number, millis: number, waitMillis: number, requests = 50) => {
    for (let now = from; now < from + millis; now += 20) {
      for (let i = 0; i < requests; i++) {
        if (state.mustDecide(0)) state.admits(i % 2 === 0 ? "core" : "extra", `Bearer ${now} ${i}`)
      }
      state.observe(waitMillis, waitMillis === 0 ? 0.1 : 1, now)
    }
  }
  /** Returns the classes that are admitted beside so many running requests. */
  const admitted = (underWay: number) => {
    state.mustDecide(underWay)
    return (["core", "normal", "extra"] as const).filter((priority) => state.admits(priority, "Bearer a"))
  }
  return { admitted, levels, live, state }
}

describe("the level of overload", () => {
  // Who is refused first changes every hour, and a few people never are.
  beforeEach(() => void vi.useFakeTimers({ toFake: ["Date"], now: Date.UTC(2026, 0, 1) }))
  afterEach(() => void vi.useRealTimers())

  it("stays normal after one long wait, such as a pause of the garbage collector", () => {
    const { levels, live, state } = make()
    for (const wait of [0, 150, 80, 40, 0]) state.observe(wait, 1, 0)
    live(0, 1_000, 0)
    assert.deepStrictEqual(levels, [])
  })

  it("refuses at once by class while the front is late and requests pile up, but not when they only wait for another server", () => {
    const { admitted, live } = make()
    const step = (backlog.to - backlog.from) / 3
    live(0, 40, 50)
    assert.deepStrictEqual([0, 1, 2].map((steps) => admitted(backlog.from + steps * step)), [
      ["core", "normal", "extra"],
      ["core", "normal"],
      ["core"]
    ])
    live(40, 500, 0)
    assert.lengthOf(admitted(backlog.to), 3)
  })

  it("does not count requests as a backlog that already waited for another server while the front rested", () => {
    const { admitted, state } = make()
    const waiting = 2 * backlog.to
    state.mustDecide(waiting)
    state.observe(0, 0.3, 0)
    state.observe(50, 1, 70)
    assert.deepStrictEqual([admitted(waiting), admitted(waiting + backlog.to)].map(({ length }) => length), [3, 0])
  })

  it("shows refusals because of a backlog", () => {
    const { admitted, live, state } = make()
    live(0, 40, 50)
    admitted(backlog.to)
    state.observe(0, 1, 60)
    assert.strictEqual(state.level(), "core")
  })

  it("is logged at once, except that a front may shed load for some seconds by itself", () => {
    const logged = (...steps: ReadonlyArray<readonly [Level, now: number, isByHand?: boolean]>) => {
      const lineFor = Overload.makeLog()
      return steps.map(([level, now, isByHand = false]) => lineFor(level, isByHand, now) !== undefined)
    }
    assert.deepStrictEqual(
      logged(
        ["saving", 0],
        ["normal", 3_000],
        ["saving", 12_000],
        ["saving", 14_000],
        ["saving", 15_000],
        ["normal", 16_000]
      ),
      [false, false, false, true, false, true]
    )
    assert.deepStrictEqual(logged(["saving", 0, true], ["core", 20], ["saving", 40]), [true, true, true])
  })

  it("rises if long and short waits alternate, and the front never rests", () => {
    const { levels, live, state } = make()
    for (let now = 0; now < 160; now += 40) {
      live(now, 20, 30)
      state.observe(5, 1, now + 20)
    }
    assert.deepStrictEqual(levels, ["saving"])
  })

  it("is saving while a runner is overloaded, and for three more seconds", () => {
    const { levels, state } = make()
    state.observeRunners(true, 0)
    state.observeRunners(false, 2_900)
    assert.deepStrictEqual(levels, ["saving"])
    state.observeRunners(false, 3_000)
    assert.deepStrictEqual(levels, ["saving", "normal"])
  })

  it("stays normal while other work than requests keeps the process busy", () => {
    const { levels, live } = make()
    live(0, 180, 50, 2)
    assert.deepStrictEqual(levels, [])
  })

  it("first sheds load, then refuses requests, and falls after three quiet seconds", () => {
    const { levels, live, state } = make()
    live(0, 40, 50)
    assert.deepStrictEqual(levels, ["saving"])
    live(40, 1_000, 50)
    assert.deepStrictEqual(levels, ["saving", "reduced", "core"])
    live(1_040, 2_500, 0)
    assert.strictEqual(state.level(), "core")
    // Nobody is refused meanwhile.
    assert.isTrue(state.admits("extra", "anybody"))
    live(3_540, 2_000, 0)
    assert.strictEqual(state.level(), "normal")
  })

  it("is at least the one that an operator has set", () => {
    const { live, state } = make()
    const served = () => (["core", "normal", "extra"] as const).filter((priority) => state.admits(priority, "anybody"))
    assert.deepStrictEqual(served(), ["core", "normal", "extra"])
    state.setByHand("reduced")
    assert.deepStrictEqual(served(), ["core", "normal"])
    state.setByHand("core")
    live(0, 10_000, 0)
    assert.deepStrictEqual([state.level(), served()], ["core", ["core"]])
    state.setByHand("normal")
    assert.deepStrictEqual([state.level(), served()], ["normal", ["core", "normal", "extra"]])
  })
})

it.live("a front measures once a second while it has few requests, and often as soon as it has many", () =>
  Effect.gen(function*() {
    const timers = yield* Effect.acquireRelease(
      Effect.sync(() => vi.spyOn(globalThis, "setInterval")),
      (spy) => Effect.sync(() => spy.mockRestore())
    )
    const pause = () => timers.mock.lastCall[1]
    const overload = yield* Overload.make(100, Stream.never)
    while (pause() !== 1_000) yield* Effect.delay(Effect.sync(() => overload.mustDecide(0)), 125)
    for (let i = 0; i < 8; i++) overload.mustDecide(0)
    assert.strictEqual(pause(), 1_000)
    for (let i = 0; i < 20; i++) overload.mustDecide(i)
    assert.strictEqual(pause(), 20)
  }).pipe(Effect.scoped))
