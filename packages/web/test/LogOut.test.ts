import { afterEach, expect, test, vi } from "vitest"
import { logOut } from "../src/logIn/LogOut.ts"
import { makeNote } from "../src/timelines/Place.ts"

afterEach(() => {
  vi.unstubAllGlobals()
  vi.useRealTimers()
})

test("no marker reaches the server after the log-out has ended the token", async () => {
  vi.useFakeTimers()
  const stored = new Map()
  vi.stubGlobal("localStorage", {
    getItem: (key) => stored.get(key) ?? null,
    setItem: (key, value) => stored.set(key, value),
    removeItem: (key) => stored.delete(key)
  })
  vi.stubGlobal("window", new EventTarget())
  const arrived = []
  const arriving = (what, millis) => new Promise((resolve) => setTimeout(() => resolve(arrived.push(what)), millis))
  // The answer to the log-out is slow, so the next marker is due while the account is still in the browser.
  vi.stubGlobal("fetch", () => arriving("log-out", 10).then(() => new Promise(() => {})))
  const note = makeNote({ v1: { markers: { create: ({ home }) => arriving(`marker ${home.lastReadId}`, 500) } } }, "7")

  note("1")
  await vi.advanceTimersByTimeAsync(10_000)
  note("2")
  void logOut({ id: "7", token: "token" })
  await vi.advanceTimersByTimeAsync(100_000)
  expect(arrived).toEqual(["marker 1", "marker 2", "log-out"])
})
