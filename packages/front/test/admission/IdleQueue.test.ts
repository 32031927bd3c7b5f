import { afterEach, assert, beforeEach, it } from "@effect/vitest"
import { Effect } from "effect"
import { vi } from "vitest"
import * as IdleQueue from "../../src/admission/IdleQueue.ts"
import * as Overload from "../../src/admission/Overload.ts"
import * as Bursts from "../../src/features/streaming/channels/Bursts.ts"
import { defaultLimits } from "../../src/Settings.ts"
import { frozenLoopTime } from "../fixtures/LoopTime.ts"

beforeEach(() => void vi.useFakeTimers({ toFake: ["setTimeout"] }))
afterEach(() => void vi.useRealTimers())

/** A task is a letter, whose lower case is its key. `after` lets time pass, and returns the tasks that ran. */
const makeQueue = Effect.fnUntraced(function*(isBehind?: () => boolean) {
  const time = yield* frozenLoopTime
  const queue = IdleQueue.make({ batchSize: 2, isBehind })
  const ran = []
  const add = (tasks: string) => {
    for (const task of tasks) queue.add(task.toLowerCase(), () => ran.push(task))
    return ran.splice(0).join("")
  }
  const after = ({ active = 0, idle = 0 }) => {
    time.active += active
    time.idle += idle
    vi.runOnlyPendingTimers()
    return ran.splice(0).join("")
  }
  return { add, after, queue }
})

it.effect("without a burst, tasks run at once, also in a process that is never idle", () =>
  Effect.gen(function*() {
    const { add, after } = yield* makeQueue()
    for (const task of "abcdefg") {
      assert.strictEqual(add(task), task)
      after({ active: IdleQueue.pauseMillisMax })
    }
    assert.strictEqual(vi.getTimerCount(), 0)
  }))

it.effect("a batch waits for idle time in proportion to the work since the last one, but not for ever", () =>
  Effect.gen(function*() {
    const { add, after, queue } = yield* makeQueue()
    assert.strictEqual(add("abcdefg"), "ab")
    assert.strictEqual(after({ active: 20, idle: 5 }), "")
    assert.strictEqual(after({ idle: 5 }), "cd")
    assert.strictEqual(after({ active: IdleQueue.pauseMillisMax - 1 }), "")
    assert.strictEqual(after({ active: 1 }), "ef")
    assert.strictEqual(after({ active: 1, idle: 1 }), "g")
    assert.deepStrictEqual([queue.waiting(), vi.getTimerCount()], [0, 0])
  }))

it.effect("an idle process takes the longest pause while another server is behind", () =>
  Effect.gen(function*() {
    const { add, after } = yield* makeQueue(() => true)
    assert.strictEqual(add("abcde"), "ab")
    assert.strictEqual(after({ idle: IdleQueue.pauseMillisMax - 1 }), "")
    assert.strictEqual(after({ idle: 1 }), "cd")
  }))

it.effect("keys take turns, and the tasks of a key keep their order", () =>
  Effect.gen(function*() {
    const { add, after, queue } = yield* makeQueue()
    assert.strictEqual(add("aaaAaabBc"), "aa")
    assert.deepStrictEqual([queue.waiting(), queue.waiting("a"), queue.waiting("d")], [7, 4, 0])
    assert.deepStrictEqual([1, 2, 3, 4].map(() => after({ idle: 1 })), ["ab", "cA", "Ba", "a"])
  }))

it.effect.each([
  { kind: "opening", count: 10_000, isShed: false },
  { kind: "closing", count: 10_000, isShed: false },
  { kind: "opening", count: Bursts.largeBurstMin, isShed: true }
])(
  "two busy seconds with $count $kind streams: load is shed: $isShed",
  ({ count, isShed, kind }) =>
    Effect.gen(function*() {
      yield* frozenLoopTime
      let now = 0
      const overload = Overload.makeState(20, undefined, undefined, () => now)
      /** 200 requests a second arrive throughout. */
      const pass = (turns: number, waitMillis: number, busyShare: number) => {
        for (let turn = 0; turn < turns; turn++) {
          for (let request = 0; request < 20; request++) overload.mustDecide(0)
          overload.observe(waitMillis, busyShare, now += 100)
        }
      }
      pass(100, 0, 0.3)
      const clientOf = () => ({ address: "", isLimited: false })
      const bursts = Bursts.make(defaultLimits, { clientOf, beginGrace: overload.beginGrace }, () => 0)
      for (let stream = 0; stream < count; stream++) {
        if (kind === "opening") bursts.open({}, () => {})
        else bursts.close(() => {})
      }
      pass(20, 80, 1)
      assert.strictEqual(overload.isSaving(), isShed)
    })
)

it.effect("bursts of streams that never end suspend load shedding only for a part of the time", () =>
  Effect.gen(function*() {
    yield* frozenLoopTime
    let now = 0
    const overload = Overload.makeState(20, undefined, undefined, () => now)
    const clientOf = () => ({ address: "192.0.2.1", isLimited: true })
    const bursts = Bursts.make(defaultLimits, { clientOf, beginGrace: overload.beginGrace }, () => 0, () => now)
    const open = () => bursts.open({}, () => {})
    for (let stream = 0; stream < Bursts.largeBurstMin + Bursts.batchSizes.opening; stream++) open()
    /** A front that waits for an overloaded Postgres has idle time, which allows the next grace period. */
    const secondsOfGraceIn = (seconds: number) =>
      Array.from({ length: seconds }, () => {
        overload.observe(0, 0.3, now += 1_000)
        open()
        return overload.isCollecting()
      }).filter(Boolean).length
    assert.strictEqual(secondsOfGraceIn(30), 30)
    assert.isBelow(secondsOfGraceIn(560), 30)
    assert.isAbove(secondsOfGraceIn(50), 30)
  }))
