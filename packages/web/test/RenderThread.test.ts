import { assert, describe, expect, it } from "@effect/vitest"
import { soon } from "@rookery/testkit/runner/Waiting"
import * as RenderThread from "../src/server/RenderThread.ts"

const assets = { boot: "", script: "", styles: [], preloads: [], fonts: [] }
const data = { renderer: new URL("programs/renderer.mjs", import.meta.url).href, assets }
const patient = RenderThread.make(data)
const pageAt = (path: string, render = patient) =>
  render(
    path,
    "",
    { title: "", description: "", publicUrl: "" },
    (address) => Promise.resolve({ status: 200, body: path + address, link: undefined })
  )

describe("pages", () => {
  it("are rendered in another thread, each with its own reads", async () => {
    const pages = await Promise.all([pageAt("/a"), pageAt("/b")])
    assert.deepStrictEqual(pages.map((page) => `${page?.type}: ${page?.body}`), [
      "thread: /a/one /a/two",
      "thread: /b/one /b/two"
    ])
  })

  it("fail if they take too long", () =>
    expect(pageAt("/loop", RenderThread.make(data, 500))).rejects.toThrow("has ended"))

  it("work again after one has failed, or has ended the thread", async () => {
    await expect(pageAt("/throw")).rejects.toThrow("broken page")
    await expect(pageAt("/exit")).rejects.toThrow("has ended")
    await soon(() => pageAt("/a"))
  })
})
