import { expect, it, onTestFinished, vi } from "vitest"
import { mayLackUnread } from "../src/conversations/Queries.ts"
import { setTitle, setUnread, setUnreadTotal } from "../src/parts/Title.ts"

it("keeps the server's title until a page has loaded and set its own", () => {
  const document = { title: "Birds" }
  vi.stubGlobal("document", document)
  onTestFinished(() => void vi.unstubAllGlobals())
  setUnread(0)
  expect(document.title).toBe("Birds")
  setUnread(2)
  setUnread(3)
  expect(document.title).toBe("(3) Birds")
  setTitle("Search")
  expect(document.title).toBe("(3) Search")
})

it.each([
  [{ count: 1 }, "(1) Home"],
  [{ count: 1, isCut: true }, "(1+) Home"],
  [{ count: 100 }, "(99+) Home"],
  [{ count: 0, isCut: true }, "Home"]
])("shows %o as %s", ({ count, isCut }, title) => {
  vi.stubGlobal("document", {})
  onTestFinished(() => {
    setUnreadTotal(undefined)
    vi.unstubAllGlobals()
  })
  setTitle("Home")
  setUnreadTotal(count, isCut)
  expect(document.title).toBe(title)
})

it.each([[99, false], [100, true]])("a response with %i unread conversations is cut: %s", (length, isCut) => {
  expect(mayLackUnread(Array.from({ length }, () => ({ unread: true })))).toBe(isCut)
})
