import { assert, describe, it } from "@effect/vitest"
import * as Seeded from "@rookery/testkit/Seeded"
import * as Admission from "../../src/admission/Admission.ts"
import { personNumber } from "../../src/admission/PersonNumber.ts"

const mix = { core: 0.6, normal: 0.25, extra: 0.15 }
/** Milliseconds of work for an answer and for a refusal, and between two measurements. */
const cost = { answer: 0.4, refusal: 0.04, apart: 20 }
const capacity = 1_000 / cost.answer

interface Second {
  readonly answered: Record<Admission.Priority, number>
  readonly refused: Record<Admission.Priority, number>
  /** The longest turn of the event loop, in milliseconds. */
  turnMax: number
}

const newSecond = (): Second => ({
  answered: { core: 0, normal: 0, extra: 0 },
  refused: { core: 0, normal: 0, extra: 0 },
  turnMax: 0
})

/**
 * Models an event loop: each turn handles the requests that arrived during the one before. `rateAt` gets seconds, and
 * returns requests/s.
 */
const simulate = (seconds: number, rateAt: (second: number) => number, pauseAt = -1): ReadonlyArray<Second> => {
  const admission = Admission.make(20)
  const random = Seeded.make(7)
  const result = Array.from({ length: seconds }, newSecond)
  let now = 0
  let turnStart = 0
  let due = 0
  let measuredAt = 0
  let idle = 0
  let pauseLeft = 150
  while (now < seconds * 1_000) {
    due += rateAt(now / 1_000) * (now - turnStart) / 1_000
    turnStart = now
    const second = result[Math.floor(now / 1_000)]!
    let turn = 0.05
    for (; due >= 1; due--) {
      const priority = random.weighted(mix)
      const isAdmitted = admission.admits(priority, random.next())
      turn += isAdmitted ? cost.answer : cost.refusal
      second[isAdmitted ? "answered" : "refused"][priority]++
    }
    if (now / 1_000 >= pauseAt && pauseAt >= 0) {
      turn += pauseLeft
      pauseLeft = 0
    }
    const sleep = Math.max(0, 2 - turn)
    idle += sleep
    now += turn + sleep
    second.turnMax = Math.max(second.turnMax, turn)
    if (now - measuredAt < cost.apart) continue
    admission.observe(now - measuredAt - cost.apart, 1 - idle / (now - measuredAt), true)
    measuredAt = now
    idle = 0
  }
  return result
}

const sum = (counts: Readonly<Record<Admission.Priority, number>>): number => counts.core + counts.normal + counts.extra

describe("a front that admits requests", () => {
  it("refuses nobody while it can follow, also after a long pause", () => {
    for (const second of simulate(10, () => 0.7 * capacity, 5)) assert.strictEqual(sum(second.refused), 0)
  })

  it("refuses only the least important requests when a few too many come", () => {
    for (const { refused } of simulate(20, () => 1.05 * capacity).slice(3)) {
      assert.strictEqual(refused.core, 0)
      assert.isAbove(refused.extra, 0)
    }
  })

  it("works on at three times its capacity, and answers everybody within two seconds afterwards", () => {
    const seconds = simulate(30, (second) => (second >= 5 && second < 20 ? 3 : 0.5) * capacity)
    for (const { answered, refused, turnMax } of seconds.slice(7, 20)) {
      assert.isAbove(answered.core, 0.55 * capacity)
      assert.strictEqual(answered.extra, 0)
      assert.isAbove(refused.core, 0)
      assert.isBelow(turnMax, 100)
    }
    for (const { refused } of seconds.slice(22)) assert.strictEqual(sum(refused), 0)
  })

  it("refuses nobody because other processes use the machine", () => {
    const admission = Admission.make(20)
    for (let i = 0; i < 1_000; i++) {
      assert.isTrue(admission.admits("extra", 0.9))
      if (i % 50 === 0) assert.isFalse(admission.observe(100, 0.8, true))
    }
  })

  it("does not blame a few requests for other work", () => {
    const admission = Admission.make(20)
    for (let i = 0; i < 10; i++) admission.admits("extra", 0.9)
    for (let i = 0; i < 10; i++) assert.strictEqual(admission.observe(100, 1, true), i > 0)
    assert.strictEqual(admission.limit(), 3)
  })
})

describe("the people who are refused", () => {
  const people = Array.from({ length: 10_000 }, (_, i) => `Bearer ${i}`)
  const now = 1_000 * 3_600_000

  it("are the same for one hour, and others in the next", () => {
    const refusedAt = (time: number) => new Set(people.filter((person) => personNumber(person, time) >= 0.5))
    const [first, later, next] = [refusedAt(now), refusedAt(now + 3_599_999), refusedAt(now + 3_600_000)]
    assert.deepStrictEqual(first, later)
    assert.approximately(first.size, 5_000, 300)
    assert.approximately([...first].filter((person) => next.has(person)).length, 2_500, 300)
  })
})
