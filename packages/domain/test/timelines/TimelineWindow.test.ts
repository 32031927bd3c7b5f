import { assert, describe, it } from "@effect/vitest"
import * as WindowSlab from "@rookery/domain/structures/WindowSlab"
import * as TimelineWindow from "@rookery/domain/timelines/TimelineWindow"
import { Schema } from "effect"

const between = (minimum: number, maximum: number) => Schema.Int.check(Schema.isBetween({ minimum, maximum }))

/** Consecutive ids around the point where the lower word overflows. */
const border = 0xffff_ffe0
const hiOf = (n: number) => 5 + Math.floor((border + n) / 2 ** 32)
const loOf = (n: number) => (border + n) % 2 ** 32
const numberOf = (hi: number, lo: number) => (hi - 5) * 2 ** 32 + lo - border

const Step = Schema.Struct({
  what: Schema.Literals(["insert", "insert", "insert", "insert", "remove", "removeAuthor", "raiseFloor"]),
  id: between(0, 63),
  author: between(1, 5)
})

/** The model: a list sorted by id, and the floor. */
interface Model {
  entries: Array<readonly [id: number, author: number]>
  floor: number
}

const insertInto = (model: Model, capacity: number, id: number, author: number): boolean => {
  if (id < model.floor || model.entries.some(([other]) => other === id)) return false
  model.entries = [...model.entries, [id, author] as const].sort((a, b) => a[0] - b[0])
  if (model.entries.length <= capacity) return true
  const [dropped] = model.entries.shift()!
  model.floor = dropped + 1
  return dropped !== id
}

const removeWhere = (model: Model, isRemoved: (id: number, author: number) => boolean): number => {
  const before = model.entries.length
  model.entries = model.entries.filter(([id, author]) => !isRemoved(id, author))
  return before - model.entries.length
}

const apply = (window: TimelineWindow.TimelineWindow, model: Model, step: typeof Step.Type): void => {
  const { author, id } = step
  if (step.what === "insert") {
    assert.strictEqual(
      TimelineWindow.insert(window, hiOf(id), loOf(id), author),
      insertInto(model, window.capacityMax, id, author)
    )
  }
  if (step.what === "remove") {
    assert.strictEqual(
      TimelineWindow.remove(window, hiOf(id), loOf(id)),
      removeWhere(model, (other) => other === id) === 1
    )
  }
  if (step.what === "removeAuthor") {
    assert.strictEqual(TimelineWindow.removeAuthor(window, author), removeWhere(model, (_, other) => other === author))
  }
  if (step.what === "raiseFloor") {
    TimelineWindow.raiseFloor(window, hiOf(id), loOf(id))
    model.floor = Math.max(model.floor, id)
    removeWhere(model, (other) => other < model.floor)
  }
}

const entriesOf = (window: TimelineWindow.TimelineWindow) =>
  Array.from(
    { length: window.length },
    (_, rank) =>
      [
        numberOf(TimelineWindow.hiAt(window, rank), TimelineWindow.loAt(window, rank)),
        TimelineWindow.authorAt(window, rank)
      ] as const
  )

const floorOf = (window: TimelineWindow.TimelineWindow) =>
  window.floorHi === 0 ? 0 : Math.max(0, numberOf(window.floorHi, TimelineWindow.floorLo(window)))

describe("TimelineWindow", () => {
  it.prop("equals its model after random inserts, removals and floor changes", {
    steps: Schema.Array(Step),
    capacity: between(1, 20),
    reserved: between(0, 30)
  }, ({ capacity, reserved, steps }) => {
    const window = TimelineWindow.make(capacity)
    TimelineWindow.reserve(window, reserved)
    const model: Model = { entries: [], floor: 0 }
    for (const step of steps) {
      apply(window, model, step)
      assert.deepStrictEqual(entriesOf(window), model.entries)
      assert.strictEqual(floorOf(window), model.floor)
      for (let id = 0; id < 64; id++) {
        assert.strictEqual(
          TimelineWindow.has(window, hiOf(id), loOf(id)),
          model.entries.some(([other]) => other === id)
        )
      }
    }
    assert.isAtMost(window.slots, Math.max(capacity, 1))
  }, { arbitrary: { runs: 150, size: 80 } })

  it("holds the newest entries after its circular buffer wrapped around many times", () => {
    const window = TimelineWindow.make(10)
    for (let id = 1; id <= 1_000; id++) TimelineWindow.insert(window, 1, id, id % 7)
    assert.deepStrictEqual(
      Array.from({ length: 10 }, (_, rank) => TimelineWindow.loAt(window, rank)),
      [991, 992, 993, 994, 995, 996, 997, 998, 999, 1_000]
    )
    assert.deepStrictEqual([window.floorHi, TimelineWindow.floorLo(window)], [1, 991])
    assert.strictEqual(TimelineWindow.byteLength(window), 120)
  })

  it("takes no memory while it is empty, little more than it needs, and 9,600 bytes for 800 entries", () => {
    const window = TimelineWindow.make(800)
    assert.strictEqual(TimelineWindow.byteLength(window), 0)
    for (let id = 1; id <= 800; id++) {
      TimelineWindow.insert(window, 1, id, 1)
      assert.isAtMost(TimelineWindow.byteLength(window), Math.max(12 * 8, 12 * (id + 31)))
    }
    for (let id = 801; id <= 5_000; id++) TimelineWindow.insert(window, 1, id, 1)
    assert.strictEqual(TimelineWindow.byteLength(window), 9_600)
  })

  it.prop("equals its model if several windows share a slab, while some are released and replaced", {
    steps: Schema.Array(Schema.Struct({ ...Step.fields, which: between(0, 5), ends: between(0, 9) })),
    capacity: between(1, 50)
  }, ({ capacity, steps }) => {
    const slab = WindowSlab.make()
    const begin = () => ({ window: TimelineWindow.make(capacity, slab), model: { entries: [], floor: 0 } as Model })
    const all = Array.from({ length: 6 }, begin)
    for (const step of steps) {
      const { model, window } = all[step.which]!
      if (step.ends > 0) apply(window, model, step)
      else {
        TimelineWindow.release(window)
        all[step.which] = begin()
      }
      for (const each of all) assert.deepStrictEqual(entriesOf(each.window), each.model.entries)
    }
  }, { arbitrary: { runs: 150, size: 80 } })

  it("frees its old memory when it grows", () => {
    const slab = WindowSlab.make()
    for (let round = 0; round < 40; round++) {
      const window = TimelineWindow.make(800, slab)
      for (let id = 1; id <= 900; id++) TimelineWindow.insert(window, 1, id, 1)
      TimelineWindow.release(window)
    }
    for (const chunks of slab.open.values()) {
      assert.deepStrictEqual(
        chunks.map(({ everUsed, free }) => everUsed - free.length),
        [0],
        "one unused chunk of each size remains"
      )
    }
  })

  it("is empty after its release, refuses entries, and has the highest floor", () => {
    const slab = WindowSlab.make()
    const window = TimelineWindow.make(10, slab)
    for (let id = 1; id <= 10; id++) TimelineWindow.insert(window, 1, id, 1)
    TimelineWindow.release(window)
    const other = TimelineWindow.make(10, slab)
    TimelineWindow.insert(other, 1, 5, 9)
    assert.isFalse(TimelineWindow.insert(window, 1, 6, 1))
    assert.isFalse(TimelineWindow.remove(window, 1, 5))
    TimelineWindow.raiseFloor(window, 1, 3)
    TimelineWindow.release(window)
    assert.deepStrictEqual(
      [window.length, TimelineWindow.has(window, 1, 5), TimelineWindow.byteLength(window)],
      [0, false, 0]
    )
    assert.deepStrictEqual([window.floorHi, TimelineWindow.floorLo(window)], [0x7fff_ffff, 0xffff_ffff])
    assert.deepStrictEqual(entriesOf(other), [[numberOf(1, 5), 9]])
  })

  it("raises the floor correctly if its lower word overflows", () => {
    const window = TimelineWindow.make(1)
    TimelineWindow.insert(window, 1, 0xffff_ffff, 1)
    TimelineWindow.insert(window, 2, 7, 1)
    assert.deepStrictEqual([window.floorHi, TimelineWindow.floorLo(window)], [2, 0])
  })
})
