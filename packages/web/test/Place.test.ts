import { afterEach, beforeEach, expect, test, vi } from "vitest"
import { makeNote } from "../src/timelines/Place.ts"

beforeEach(() => {
  vi.useFakeTimers()
  const stored = new Map()
  vi.stubGlobal("localStorage", { getItem: (key) => stored.get(key), setItem: (key, value) => stored.set(key, value) })
  vi.stubGlobal("window", new EventTarget())
  vi.stubGlobal("document", { hidden: true })
})

afterEach(() => {
  vi.unstubAllGlobals()
  vi.useRealTimers()
})

const setUp = (failures = 0) => {
  const sent = []
  const create = ({ home }) =>
    sent.push(home.lastReadId) > failures ? Promise.resolve() : Promise.reject(new Error("offline"))
  return { sent, note: makeNote({ v1: { markers: { create } } }, "7") }
}

test("steady scrolling sends a marker about once a minute, and a rest sends the last", async () => {
  const { note, sent } = setUp()
  for (let second = 0; second <= 90; second += 3) {
    note(String(second))
    await vi.advanceTimersByTimeAsync(3_000)
  }
  await vi.advanceTimersByTimeAsync(7_000)
  expect(sent).toEqual(["69", "90"])
})

test.each(["visibilitychange", "pagehide", "blur"])("%s sends the place until the server has it", async (name) => {
  const { note, sent } = setUp(1)
  note("1")
  note("2")
  for (let i = 0; i < 3; i++) {
    window.dispatchEvent(new Event(name))
    await vi.advanceTimersByTimeAsync(0)
  }
  expect(sent).toEqual(["2", "2"])
})

test("a marker that failed long ago is not sent over another device's", async () => {
  const { note, sent } = setUp(1)
  note("1")
  await vi.advanceTimersByTimeAsync(3_600_000)
  window.dispatchEvent(new Event("blur"))
  expect(sent).toEqual(["1"])
})
