import { expect, it, onTestFinished, vi } from "vitest"
import { setTitle, setUnread } from "../src/parts/Title.ts"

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
